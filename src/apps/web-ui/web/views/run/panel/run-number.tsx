import { useId, useState } from 'preact/hooks';
import { parseWholeNumber } from '../../../../../../base/text/index.ts';
import { count } from '../../../format.ts';
import { NumberInput } from '../../../number-input.tsx';

interface RunNumberProps {
  readonly run: number;
  /** The highest number of a run, if it is known. */
  readonly last: number | undefined;
  readonly onChoose: (run: number) => void;
}

/** The keys that open a run, and what they add to the number in the field. */
const STEPS: Readonly<Record<string, number>> = { Enter: 0, ArrowUp: 1, ArrowDown: -1 };

/** The field for the number of a run. A number that names no run stays in the field, with a message. */
export function RunNumber({ run, last, onChoose }: RunNumberProps) {
  const id = useId();
  const [typed, setTyped] = useState({ at: run, text: `${run}` });
  if (typed.at !== run) setTyped({ at: run, text: `${run}` });
  const chosen = parseWholeNumber(typed.text, 1, last);
  const isWrong = chosen === undefined;
  // Not at each keystroke, which would open run 5 on the way to 50.
  function commit(step: number): void {
    const next = chosen && Math.min(Math.max(1, chosen + step), last ?? Infinity);
    if (next === undefined) return;
    setTyped({ at: run, text: `${next}` });
    if (next !== run) onChoose(next);
  }
  return (
    <span>
      <label for={`${id}-field`}>
        Run{' '}
        <NumberInput
          id={`${id}-field`}
          isWhole
          class="run-number"
          value={typed.text}
          aria-invalid={isWrong}
          aria-describedby={id}
          onInput={(text) => setTyped({ at: run, text })}
          onBlur={() => commit(0)}
          onKeyDown={({ key }) => Object.hasOwn(STEPS, key) && commit(STEPS[key])}
        />
        {last !== undefined && ` of ${count(last)}`}
      </label>{' '}
      <span id={id} class="wrong" aria-live="polite">
        {isWrong && `Enter a whole number from 1${last === undefined ? '' : ` to ${count(last)}`}.`}
      </span>
    </span>
  );
}
