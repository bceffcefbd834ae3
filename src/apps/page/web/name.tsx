/**
 * A name from user input. A long name is truncated, with the full text as tooltip. Right-to-left names do not affect
 * the text around them.
 */
export function Name({ text }: { text: string }) {
  return (
    <bdi class="name" title={text}>
      {text}
    </bdi>
  );
}
