/** Finds the characters of a key or a value that would go unnoticed. */

/** A stretch of text. `symbol` stands in for it if it would not be seen. */
export interface Piece {
  readonly text: string;
  readonly symbol?: string;
}

/** Whitespace other than a space, and control and format characters except the joiner of emoji. */
const UNSEEN = /((?! |\u200d)[\s\p{Cc}\p{Cf}])/u;
const SYMBOLS: Readonly<Record<string, string>> = { ' ': '·', '\n': '↵', '\r': 'CR', '\t': '→' };

/** Splits a text into what can be seen, and single characters that need a symbol. */
export function splitUnseen(text: string): Piece[] {
  return text.split(/(?<=\n)/).flatMap((line) => {
    const content = line.replace(/\r?\n$/, '');
    const start = content.length - content.trimStart().length;
    const end = Math.max(start, content.trimEnd().length);
    const inner = content
      .slice(start, end)
      .split(UNSEEN)
      .map((part, index) => (index % 2 === 1 ? mark(part) : { text: part }));
    return [
      ...[...line.slice(0, start)].map(mark),
      ...inner,
      ...[...line.slice(end)].map(mark),
    ].filter((piece) => piece.text !== '');
  });
}

function mark(text: string): Piece {
  const code = text.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0');
  return { text, symbol: SYMBOLS[text] ?? `U+${code}` };
}

/** Says in words how a text begins and ends, if that is with whitespace. Otherwise returns an empty string. */
export function describeEnds(subject: string, text: string): string {
  if (text === '') return `${subject} is empty.`;
  const name = (character: string): string =>
    /[\r\n]/.test(character) ? 'a line break' : 'whitespace';
  const clauses = [
    text.trimStart() !== text && `begins with ${name(text[0])}`,
    text.trimEnd() !== text && `ends with ${name(text.at(-1)!)}`,
  ].filter(Boolean);
  return clauses.length === 0 ? '' : `${subject} ${clauses.join(' and ')}.`;
}

/** A text area has only LF. Gives a value its CR LF back, if it had no other line breaks. */
export function restoreLineBreaks(edited: string, original = ''): string {
  const isCrLf = original.includes('\r\n') && !/[\r\n]/.test(original.replaceAll('\r\n', ''));
  return isCrLf ? edited.replace(/\r?\n/g, '\r\n') : edited;
}
