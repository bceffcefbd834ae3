import { useId, useState } from 'preact/hooks';
import { NumberInput } from '../../number-input.tsx';
import {
  findProblem,
  parseValue,
  type QuestionInput,
  type Range,
  resolveValues,
  type Setting,
  type Value,
  valueText,
} from './question-input.ts';

interface ControlsProps {
  readonly settings: readonly Setting[];
  readonly asked: QuestionInput;
  readonly onChange: (input: QuestionInput) => void;
}

/** The form controls for a question's settings. One setting can have a second value for comparison. */
export function Controls({ settings, asked, onChange }: ControlsProps) {
  const values = resolveValues(settings, asked);
  const { given, other } = asked;

  function set({ name, resets = [] }: Setting, value: Value): void {
    const kept = Object.entries(given).filter(([givenName]) => !resets.includes(givenName));
    // The URL stores a compared setting as "first,second". So the first value must be set explicitly, even if it is the
    // default.
    const compared = other && { [other.name]: values[other.name] };
    onChange({ given: { ...compared, ...Object.fromEntries(kept), [name]: value }, other });
  }

  function toggle(setting: Setting): void {
    const { name } = setting;
    const second =
      other?.name === name ? undefined : { name, value: nextValue(setting, values[name]) };
    onChange({ given: { ...given, [name]: values[name] }, other: second });
  }

  return (
    <section class="controls" aria-label="Settings">
      {settings
        .filter(({ matters }) => matters?.(asked) ?? true)
        .map((setting) => {
          const { name, label, phrase } = setting;
          const isCompared = other?.name === name;
          return (
            <div key={name} class={isCompared ? 'setting compared' : 'setting'}>
              <Control
                setting={setting}
                label={label}
                value={values[name]}
                onChange={(value) => set(setting, value)}
              />
              {phrase !== undefined && (
                <button
                  type="button"
                  aria-label={`Compare two values: ${label}`}
                  aria-pressed={isCompared}
                  onClick={() => toggle(setting)}
                >
                  Compare
                </button>
              )}
              {isCompared && (
                <Control
                  setting={setting}
                  label="Compared with"
                  value={other.value}
                  onChange={(value) => onChange({ given, other: { name, value } })}
                />
              )}
            </div>
          );
        })}
    </section>
  );
}

/** Suggests a second value to compare with `value`: another choice, or the slider position two steps away. */
function nextValue(setting: Setting, value: Value): Value {
  if ('choices' in setting) return Object.keys(setting.choices).find((choice) => choice !== value)!;
  const at = nearestStop(setting, Number(value));
  return setting.stops[at + 2] ?? setting.stops[at - 2];
}

function nearestStop({ stops }: Range, value: number): number {
  const distances = stops.map((stop) => Math.abs(stop - value));
  return distances.indexOf(Math.min(...distances));
}

interface ControlProps {
  readonly setting: Setting;
  readonly label: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

/** A dropdown for a choice, or a slider plus an input field for a number. */
function Control({ setting, label, value, onChange }: ControlProps) {
  const id = useId();
  // The field's text while it is being edited, because a value forgets its spelling, such as the zero of "0.0".
  const [typed, setTyped] = useState<string | null>(null);
  const problem = findProblem(setting, value);
  const message = problem && (
    <p id={`${id}-problem`} class="wrong" role="alert">
      {problem}
    </p>
  );
  const described = {
    id,
    'aria-invalid': problem !== undefined,
    'aria-describedby': problem && `${id}-problem`,
  };
  if ('choices' in setting) {
    return (
      <div class="control">
        <label for={id}>{label}</label>
        <select
          {...described}
          value={value}
          onChange={(event) => onChange(event.currentTarget.value)}
        >
          {problem && <option value={value}>{value}</option>}
          {Object.entries(setting.choices).map(([name, title]) => (
            <option key={name} value={name}>
              {title}
            </option>
          ))}
        </select>
        {message}
      </div>
    );
  }
  const { stops, unit } = setting;
  return (
    <div class="control">
      <label for={id}>
        {label}
        {unit !== undefined && <span class="unseen"> in {unit}</span>}
      </label>
      <input
        type="range"
        aria-label={`${label}, slider`}
        aria-valuetext={problem ?? valueText(setting, value)}
        min={0}
        max={stops.length - 1}
        value={nearestStop(setting, Number(value))}
        onInput={(event) => {
          setTyped(null);
          onChange(stops[event.currentTarget.valueAsNumber]);
        }}
      />
      <NumberInput
        {...described}
        isWhole={unit === undefined}
        value={typed ?? `${value}`.trim()}
        onInput={(text) => {
          setTyped(text);
          // A blank stands for an emptied field, because a URL without the parameter means the default.
          onChange(parseValue(setting, text) ?? (text || ' '));
        }}
        onBlur={() => setTyped(null)}
      />
      <span class="quiet" aria-hidden="true">
        {unit}
      </span>
      {message}
    </div>
  );
}
