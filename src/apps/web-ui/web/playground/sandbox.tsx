import { useState } from 'preact/hooks';
import { Select } from '../select.tsx';
import { formatSubject } from '../simulation-titles.ts';
import type { ExperimentChoices, GraphChoices } from './experiment.ts';
import { Figure } from './figure.tsx';
import { meanRounds, Rounds } from './rounds.tsx';
import { formatCommands, GRAPHS, PROBLEMS, STRATEGIES } from './sandbox-choices.ts';
import { useExperiment } from './use-experiment.ts';

/** Lets the user compare any two strategies on a generated graph. */
export function Sandbox() {
  const [family, setFamily] = useState<keyof typeof GRAPHS>('communities');
  const [nodes, setNodes] = useState(150);
  const [problemName, setProblem] = useState<keyof typeof PROBLEMS>('rumor');
  const [first, setFirst] = useState('default');
  const [second, setSecond] = useState('default_complex_memory');
  const [seed, setSeed] = useState(1);
  const graph: GraphChoices = { ...GRAPHS[family].graphOf(nodes), seed };
  const options = { ...PROBLEMS[problemName].options, seed, repetitions: 30 };
  const names = second === '' || second === first ? [first] : [first, second];
  const choices: ExperimentChoices = {
    graph,
    sides: names.map((algorithm) => ({
      label: formatSubject({ algorithm, fields: {} }),
      options: { ...options, algorithm },
    })),
  };
  const { game, problem, isRunning } = useExperiment(choices);
  return (
    <div class="lesson">
      <article>
        <h1>Sandbox</h1>
        <div class="form">
          <Choice label="Network" all={GRAPHS} value={family} onChange={setFamily} />
          <label>
            Nodes
            <input
              type="range"
              min={20}
              max={2000}
              step={10}
              value={nodes}
              onInput={(event) => setNodes(event.currentTarget.valueAsNumber)}
            />
            <output>{nodes}</output>
          </label>
          <Choice label="Task" all={PROBLEMS} value={problemName} onChange={setProblem} />
          <Choice label="Strategy" all={STRATEGIES} value={first} onChange={setFirst} />
          <Choice
            label="Against"
            all={{ ...STRATEGIES, '': { title: 'nothing' } }}
            value={second}
            onChange={setSecond}
          />
          <label>
            Seed
            <input
              type="number"
              min={0}
              value={seed}
              onInput={({ currentTarget: { valueAsNumber } }) => {
                if (Number.isSafeInteger(valueAsNumber) && valueAsNumber >= 0)
                  setSeed(valueAsNumber);
              }}
            />
            <button type="button" onClick={() => setSeed(seed + 1)}>
              Another
            </button>
          </label>
        </div>
        <p class="result" role="status" aria-busy={isRunning}>
          {game === null ? 'Simulating…' : describeResult(game.sides)}
        </p>
        {problem !== '' && <p class="wrong">{problem}</p>}
        {game !== null && <Rounds sides={game.sides} />}
        <details>
          <summary>The same numbers in a terminal</summary>
          <pre>{formatCommands(choices)}</pre>
        </details>
      </article>
      {game !== null && (
        <Figure key={game.key} game={game} communities={family === 'communities'} />
      )}
    </div>
  );
}

function Choice<T extends string>({
  label,
  all,
  value,
  onChange,
}: {
  label: string;
  all: Readonly<Record<T, { readonly title: string }>>;
  value: T;
  onChange: (value: T) => void;
}) {
  const options = Object.entries<{ readonly title: string }>(all).map(
    ([name, { title }]) => [name, title] as const,
  );
  return (
    <Select
      label={label}
      value={value}
      options={options}
      onChange={(name) => onChange(name as T)}
    />
  );
}

function describeResult(sides: Parameters<typeof Rounds>[0]['sides']): string {
  const [firstMean, secondMean] = sides.map(meanRounds);
  if (secondMean === undefined) return `${firstMean.toFixed(1)} rounds on average.`;
  const [fast, slow] = firstMean <= secondMean ? [0, 1] : [1, 0];
  if (firstMean.toFixed(1) === secondMean.toFixed(1))
    return 'Both strategies need the same number of rounds.';
  const [few, many] = [firstMean, secondMean].sort((a, b) => a - b);
  return `${sides[fast].label} needs ${few.toFixed(1)} rounds, ${sides[slow].label} ${many.toFixed(1)}.`;
}
