import { useState } from 'preact/hooks';
import { subjectOf } from '../simulation-titles.ts';
import { Figure } from './figure.tsx';
import type { GameChoices, GraphChoices } from './game.ts';
import { meanRounds, Rounds } from './rounds.tsx';
import { commandsOf, GRAPHS, PROBLEMS, STRATEGIES } from './sandbox-choices.ts';
import { useGame } from './use-game.ts';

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
  const choices: GameChoices = {
    graph,
    sides: names.map((algorithm) => ({
      label: subjectOf({ algorithm, fields: {} }),
      options: { ...options, algorithm },
    })),
  };
  const { game, problem, isPlaying } = useGame(choices);
  return (
    <div class="lesson">
      <article>
        <h1>Play</h1>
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
        <p class="result" role="status" aria-busy={isPlaying}>
          {game === null ? 'Simulating…' : resultOf(game.sides)}
        </p>
        {problem !== '' && <p class="wrong">{problem}</p>}
        {game !== null && <Rounds sides={game.sides} />}
        <details>
          <summary>The same numbers in a terminal</summary>
          <pre>{commandsOf(choices)}</pre>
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
  return (
    <label>
      {label}
      <select value={value} onChange={(event) => onChange(event.currentTarget.value as T)}>
        {Object.entries<{ readonly title: string }>(all).map(([name, { title }]) => (
          <option key={name} value={name}>
            {title}
          </option>
        ))}
      </select>
    </label>
  );
}

function resultOf(sides: Parameters<typeof Rounds>[0]['sides']): string {
  const [one, other] = sides.map(meanRounds);
  if (other === undefined) return `${one.toFixed(1)} rounds on average.`;
  const [fast, slow] = one <= other ? [0, 1] : [1, 0];
  if (one.toFixed(1) === other.toFixed(1)) return 'Both need the same number of rounds.';
  const [few, many] = [one, other].sort((a, b) => a - b);
  return `${sides[fast].label} needs ${few.toFixed(1)} rounds, ${sides[slow].label} ${many.toFixed(1)}.`;
}
