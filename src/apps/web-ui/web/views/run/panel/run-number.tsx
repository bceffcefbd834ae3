import { useId, useState } from 'preact/hooks';
import { count } from '../../../format.ts';

interface RunNumberProps {
  readonly run: number;
  /** The highest number of a run, if it is known. */
  readonly last: number | undefined;
  readonly onChoose: (run: number) => void;
}

/** The field for the number of a run. A number that names no run stays in the field, with a message. */
export function RunNumber({ run, last, onChoose }: RunNumberProps) {
  const id = useId();
  const [typed, setTyped] = useState({ at: run, text: `${run}` });
  if (typed.at !== run) setTyped({ at: run, text: `${run}` });
  const isValid = (text: string) => /^0*[1-9]\d*$/.test(text) && Number(text) <= (last ?? Infinity);
  const isWrong = !isValid(typed.text);
  const commit = (text: string) => isValid(text) && Number(text) !== run && onChoose(Number(text));
  return (
    <span>
      <label>
        Run{' '}
        <input
          type="number"
          class="run-number"
          min={1}
          max={last}
          value={typed.text}
          aria-invalid={isWrong}
          aria-describedby={id}
          onInput={({ currentTarget }) => setTyped({ at: run, text: currentTarget.value })}
          // preact/compat would call onChange at each keystroke, and so open run 5 on the way to 50.
          ref={(input) => {
            if (input !== null) input.onchange = () => commit(input.value);
          }}
        />
        {last !== undefined && ` of ${count(last)}`}
      </label>{' '}
      <span id={id} class="wrong" aria-live="polite">
        {isWrong && `Enter a whole number from 1${last === undefined ? '' : ` to ${count(last)}`}.`}
      </span>
    </span>
  );
}
