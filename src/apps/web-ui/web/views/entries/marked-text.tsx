import { useMemo } from 'preact/hooks';
import { splitUnseen } from './marks.ts';

/** Shows a key or a value as text, with symbols for what would not be seen. A selection copies the characters themselves. */
export function MarkedText({ text, isOneLine = false }: { text: string; isOneLine?: boolean }) {
  const pieces = useMemo(
    () =>
      splitUnseen(text).map(({ text, symbol }, index) =>
        symbol === undefined ? (
          text
        ) : (
          <span key={index} data-symbol={symbol}>
            <span class={text === '\n' && !isOneLine ? undefined : 'replaced'}>{text}</span>
          </span>
        ),
      ),
    [text, isOneLine],
  );
  return <bdi class="marked">{pieces}</bdi>;
}
