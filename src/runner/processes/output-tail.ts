/** The last lines that another process has written, for the message that explains its failure. */
export interface OutputTail {
  /** Adds UTF-8, which may end within a line or a character. */
  write(bytes: Uint8Array): void;
  text(): string;
}

/**
 * Keeps the lines that reach into the last `length` characters of an output. Every line keeps its beginning, which shows
 * whether it is a log entry, so a line of more than `length` characters loses its end.
 */
export function createOutputTail(length: number): OutputTail {
  const decoder = new TextDecoder();
  const shorten = (line: string): string =>
    line.length > length ? `${line.slice(0, length)}…` : line;
  let tail = '';
  return {
    write(bytes) {
      const lines = (tail + decoder.decode(bytes, { stream: true })).split('\n');
      const text = lines.map(shorten).join('\n');
      tail = text.slice(text.lastIndexOf('\n', text.length - length) + 1);
    },
    text: () => tail,
  };
}
