/** The value and the text of an option. */
export type Option = readonly [value: string, text: string];

interface SelectProps {
  readonly label: string;
  /** Shows the label only to screen readers. */
  readonly isLabelHidden?: boolean;
  readonly value: string;
  readonly options: readonly Option[];
  readonly onChange: (value: string) => void;
}

/** A labeled dropdown. A link can name any value, so one that is not among the options is added to them. */
export function Select({ label, isLabelHidden, value, options, onChange }: SelectProps) {
  const isOffered = options.some(([offered]) => offered === value);
  return (
    <label>
      <span class={isLabelHidden ? 'unseen' : ''}>{label}</span>{' '}
      <select value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
        {(isOffered ? options : [...options, [value, value]]).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}
