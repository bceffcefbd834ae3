import type { ComponentChildren } from 'preact';
import { useId, useState } from 'preact/hooks';
import { hintOf, labelOf } from '../../labels.ts';
import type { FieldSchema } from './schema.ts';

/** Attributes that connect an input with its label, help and error for screen readers. */
export interface Described {
  readonly id: string;
  readonly 'aria-describedby': string;
  readonly 'aria-invalid': boolean;
}

/** A form field: label, input, error and help. */
export function Field({
  label,
  help,
  problem,
  children,
}: {
  label: string;
  help?: ComponentChildren;
  problem?: string;
  children: (described: Described) => ComponentChildren;
}) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {children({
        id,
        'aria-describedby': `${id}-problem ${id}-help`,
        'aria-invalid': problem !== undefined,
      })}
      <p id={`${id}-problem`} class="wrong" aria-live="polite">
        {problem}
      </p>
      <p id={`${id}-help`} class="quiet">
        {help}
      </p>
    </div>
  );
}

/** A form field generated from a schema: a dropdown for enums and booleans, otherwise a text input. */
export function SchemaField({
  name,
  schema,
  value,
  defaultValue,
  problem,
  label = labelOf(name),
  help,
  onInput,
}: {
  name: string;
  schema: FieldSchema;
  value: string;
  /** The default value to display. If omitted, the schema's default is shown. */
  defaultValue?: string;
  problem?: string;
  label?: string;
  /** The help text. Defaults to `hintOf(name)`, the standard hint for this field of the Simulation spec. */
  help?: ComponentChildren;
  onInput: (text: string) => void;
}) {
  const words = schema.type === 'boolean' ? ['true', 'false'] : schema.enum;
  const fallback = `${defaultValue ?? schema.default ?? schema['x-default'] ?? ''}`;
  const common = { label, help: help ?? hintOf(name, schema), problem };
  if (words !== undefined) {
    return (
      <Field {...common}>
        {(described) => (
          <select
            {...described}
            value={value}
            onChange={({ currentTarget }) => onInput(currentTarget.value)}
          >
            <option value="">
              {fallback === '' ? 'default' : `${formatOption(fallback)} (default)`}
            </option>
            {/* A link can also name the default, or a list of values. */}
            {[...new Set([...words.filter((word) => word !== fallback), value])]
              .filter(Boolean)
              .map((word) => (
                <option key={word} value={word}>
                  {formatOption(word)}
                </option>
              ))}
          </select>
        )}
      </Field>
    );
  }
  // The numeric keyboard of a phone has no comma for lists.
  const isNumber = schema.type === 'integer' && !schema['x-list'];
  return (
    <Field {...common}>
      {(described) => (
        <input
          {...described}
          type="text"
          inputMode={isNumber ? 'numeric' : undefined}
          autocomplete="off"
          spellcheck={false}
          placeholder={fallback}
          value={value}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
        />
      )}
    </Field>
  );
}

function formatOption(text: string): string {
  return text === 'true' ? 'yes' : text === 'false' ? 'no' : text;
}

/** Checkboxes for the items of a list. `onChange` also gets the chosen values that are not among the options. */
export function Pills({
  legend,
  options,
  chosen,
  onChange,
}: {
  legend: string;
  options: readonly (readonly [value: string, label: string])[];
  chosen: readonly string[];
  onChange: (chosen: string[]) => void;
}) {
  return (
    <fieldset class="pills">
      <legend class="quiet">{legend}</legend>
      {options.map(([value, label]) => (
        <label key={value} class="pill">
          <input
            type="checkbox"
            checked={chosen.includes(value)}
            onChange={({ currentTarget }) =>
              onChange(
                currentTarget.checked
                  ? [...chosen, value]
                  : chosen.filter((other) => other !== value),
              )
            }
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}

/** Radio buttons that look like `Pills`, for the inside of a fieldset. */
export function Radios<T extends { readonly title: string }>(props: {
  options: readonly T[];
  chosen: T;
  onChange: (option: T) => void;
}) {
  const { options, chosen, onChange } = props;
  const id = useId();
  return options.map((option) => (
    <label key={option.title} class="pill">
      <input type="radio" name={id} checked={option === chosen} onChange={() => onChange(option)} />
      {option.title}
    </label>
  ));
}

/** A button that opens files. */
export function FileButton({
  label,
  isMultiple = false,
  onFiles,
}: {
  label: string;
  isMultiple?: boolean;
  onFiles: (files: File[]) => void;
}) {
  return (
    <label class="button file">
      {label}
      <input
        type="file"
        multiple={isMultiple}
        class="unseen"
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])];
          // Reset the input; otherwise the same file could not be selected again after it is edited.
          currentTarget.value = '';
          if (files.length > 0) onFiles(files);
        }}
      />
    </label>
  );
}

/** A collapsible section of the form, with a one-line summary of its settings. */
export function CollapsibleSection({
  title,
  says,
  isOpen,
  children,
}: {
  title: string;
  says: string;
  /** Forces the section open. Set this if the section contains an error. */
  isOpen: boolean;
  children: ComponentChildren;
}) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <details
      class="folded"
      open={isOpen || isExpanded}
      onToggle={({ currentTarget }) => setExpanded(currentTarget.open)}
    >
      <summary>
        <b>{title}</b> <span class="quiet">{says}</span>
      </summary>
      {children}
    </details>
  );
}
