import { capitalized } from '../../../../analysis/answer/format.ts';
import { NumberInput } from '../number-input.tsx';
import { useInUrl } from '../place.ts';
import { Select } from '../select.tsx';
import { Figure } from './figure.tsx';
import { meanRounds, Rounds } from './rounds.tsx';
import {
  findProblems,
  formatCommands,
  NODES,
  OPTIONS,
  parseSandbox,
  type SandboxTexts,
  toExperiment,
} from './sandbox-choices.ts';
import { useExperiment } from './use-experiment.ts';

/** Lets the user compare any two strategies on a generated graph. */
export function Sandbox({ params }: { params: URLSearchParams }) {
  const [texts, setTexts] = useInUrl('play', parseSandbox(params), (all) => all);
  const problems = findProblems(texts);
  const choices = Object.keys(problems).length === 0 ? toExperiment(texts) : null;
  const { game, problem, isRunning } = useExperiment(choices);
  return (
    <div class="lesson">
      <article>
        <div>
          <h1>Sandbox</h1>
          <Fields
            texts={texts}
            problems={problems}
            onChange={(changes) => setTexts({ ...texts, ...changes })}
          />
          <p class="result" role="status" aria-busy={isRunning}>
            {choices === null && 'To get a result, correct the marked fields.'}
            {choices !== null && (game === null ? 'Simulating…' : describeResult(game.sides))}
          </p>
          {problem !== '' && <p class="wrong">{problem}</p>}
        </div>
        <div class="after-figure">
          {game !== null && <Rounds sides={game.sides} />}
          {choices !== null && (
            <details>
              <summary>The same numbers in a terminal</summary>
              <pre>{formatCommands(choices)}</pre>
            </details>
          )}
        </div>
      </article>
      {game !== null && (
        <Figure key={game.key} game={game} communities={texts.network === 'communities'} />
      )}
    </div>
  );
}

interface FieldsProps {
  readonly texts: SandboxTexts;
  readonly problems: Partial<SandboxTexts>;
  readonly onChange: (changes: Partial<SandboxTexts>) => void;
}

function Fields({ texts, problems, onChange }: FieldsProps) {
  const message = (name: keyof SandboxTexts) =>
    problems[name] && (
      <p class="wrong" role="alert">
        {problems[name]}
      </p>
    );
  const choice = (name: keyof typeof OPTIONS) => (
    <>
      <Select
        label={capitalized(name)}
        value={texts[name]}
        options={Object.entries(OPTIONS[name]).map(([value, { title }]) => [value, title])}
        onChange={(value) => onChange({ [name]: value })}
      />
      {message(name)}
    </>
  );
  const nextSeed = problems.seed ? 1 : Number(texts.seed) + 1;
  return (
    <div class="form">
      {choice('network')}
      <label>
        Nodes
        <input
          type="range"
          {...NODES}
          step={10}
          value={texts.nodes}
          onInput={({ currentTarget }) => onChange({ nodes: currentTarget.value })}
        />
        <output>{texts.nodes}</output>
      </label>
      {message('nodes')}
      {choice('task')}
      {choice('strategy')}
      {choice('against')}
      <label>
        Seed
        <NumberInput
          isWhole
          value={texts.seed.trim()}
          aria-invalid={problems.seed !== undefined}
          // A blank stands for an emptied field, because a URL without the parameter means the default.
          onInput={(text) => onChange({ seed: text || ' ' })}
        />
        <button type="button" onClick={() => onChange({ seed: `${nextSeed}` })}>
          Another
        </button>
      </label>
      {message('seed')}
    </div>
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
