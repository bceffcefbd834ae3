import { inputError } from '../../../base/errors/index.ts';

/** A line `key value` of a GML text. The value of a list is more pairs. */
export interface GmlPair {
  readonly key: string;
  readonly value: string | readonly GmlPair[];
  readonly line: number;
}

const token = /\s+|#.*|"([^"]*)"|[[\]]|[^\s[\]"#][^\s[\]"]*/gy;
const entities: Readonly<Record<string, string>> = {
  quot: '"',
  amp: '&',
  lt: '<',
  gt: '>',
  apos: "'",
};

/**
 * Parses a GML text into pairs. Numbers stay strings.
 *
 * @throws GossipError with file and line if it is not GML
 */
export function parseGml(file: string, text: string): readonly GmlPair[] {
  let pairs: GmlPair[] = [];
  const outer: GmlPair[][] = [];
  let key: string | null = null;
  let line = 1;
  let at = 0;
  const fail = (reason: string) => inputError(`invalid GML: ${reason}`, { place: { file, line } });

  for (const [word, quoted] of text.matchAll(token)) {
    at += word.length;
    if (word === ']') {
      const parent = outer.pop();
      if (key !== null || parent === undefined)
        throw fail(`${key === null ? '' : `${shorten(key)} `}] is unexpected here`);
      pairs = parent;
    } else if (/^[^\s#]/.test(word)) {
      if (key === null) {
        if (!/^[a-z]\w*$/i.test(word)) throw fail(`found ${shorten(word)} instead of a key`);
        key = word;
      } else {
        const value: string | GmlPair[] = word === '[' ? [] : decode(quoted ?? word);
        pairs.push({ key, value, line });
        key = null;
        if (typeof value !== 'string') {
          outer.push(pairs);
          pairs = value;
        }
      }
    }
    for (let end = word.indexOf('\n'); end >= 0; end = word.indexOf('\n', end + 1)) line++;
  }
  if (at < text.length) throw fail('a quoted string has no closing quote');
  if (key !== null || outer.length > 0) throw fail('the file ends too early and may be incomplete');
  return pairs;
}

/** Resolves references such as &#233;, because GML files contain only ASCII. */
function decode(text: string): string {
  if (!text.includes('&')) return text;
  return text.replace(/&(?:#(\d{1,7})|#x([\da-f]{1,6})|(\w+));/gi, (whole, decimal, hex, name) => {
    if (name !== undefined) return entities[name] ?? whole;
    const code = decimal === undefined ? Number.parseInt(hex, 16) : Number(decimal);
    return code <= 0x10ffff ? String.fromCodePoint(code) : whole;
  });
}

function shorten(word: string): string {
  return JSON.stringify(word.length > 60 ? `${word.slice(0, 60)}…` : word);
}
