import { inputError } from '../../base/errors/index.ts';

/** Matches valid JSON strings only, because JSON.parse would throw on others later. */
const TEXT = String.raw`"((?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4})){0,5000})"`;
/**
 * Matches a pair and the character after it. JSON.parse would keep only the last of two pairs with the same name, and
 * gives no line numbers.
 */
const PAIR = new RegExp(
  `\\s*${TEXT}\\s*:\\s*(?:${TEXT}|(-?\\d[-+.\\deE]*|true|false))\\s*(,|\\}\\s*$)`,
  'y',
);

/**
 * Reads the pairs of a JSON object whose values are strings or numbers, and passes them on in order.
 *
 * @throws GossipError `input` with the line if the text is something else
 */
export function readJsonPairs(
  file: string,
  text: string,
  onPair: (pair: readonly [string, string], line: number) => void,
): void {
  let at = text.indexOf('{') + 1;
  let line = linesIn(text.slice(0, at)) + 1;
  for (let ending = ','; ending === ','; ) {
    PAIR.lastIndex = at;
    const match = PAIR.exec(text);
    const blanks = /\s*/y;
    blanks.lastIndex = at;
    line += linesIn(blanks.exec(text)![0]);
    if (match === null) {
      throw inputError(
        'expected JSON such as {"ann": 0, "bob": 1}, with a community for each node',
        {
          place: { file, line },
        },
      );
    }
    const [all, node, words, plain, end] = match;
    onPair([unescaped(node), plain ?? unescaped(words)], line);
    line += linesIn(all.trimStart());
    at = PAIR.lastIndex;
    ending = end[0];
  }
}

function linesIn(text: string): number {
  return text.split('\n').length - 1;
}

function unescaped(text: string): string {
  return text.includes('\\') ? JSON.parse(`"${text}"`) : text;
}
