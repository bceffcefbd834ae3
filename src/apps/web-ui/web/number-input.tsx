import type { InputHTMLAttributes } from 'preact';

type NumberInputProps = Pick<
  InputHTMLAttributes,
  'id' | 'class' | 'aria-invalid' | 'aria-describedby' | 'onBlur' | 'onKeyDown'
> & {
  readonly value: string;
  readonly isWhole: boolean;
  readonly onInput: (text: string) => void;
};

/**
 * A field for `parseNumber`. It is a text field, because a browser's number field drops what it does not understand, and
 * so turns "0,5" into 5.
 */
export function NumberInput({ isWhole, onInput, ...attributes }: NumberInputProps) {
  return (
    <input
      {...attributes}
      type="text"
      // In many languages, the decimal keyboard of a phone has a comma and no point.
      inputMode={isWhole ? 'numeric' : undefined}
      autocomplete="off"
      spellcheck={false}
      onInput={({ currentTarget }) => onInput(currentTarget.value)}
    />
  );
}
