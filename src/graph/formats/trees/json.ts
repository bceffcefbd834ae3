import { inputError } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import { availableMemory, checkMemory } from '../read-text.ts';
import { createBranch, createScalar, type Tree, type TreeFile } from './tree.ts';

/** Matches the start of JSON that holds a table, but not a title such as "[ms]". */
export const JSON_START = /^\s*[[{][ \t]*["[{}\r\n]/;

const MAX_DEPTH = 100;
/** The heap that each value needs until its table or graph is built, in bytes, and what a list or an object needs in addition. */
const VALUE_BYTES = 170;
const BRANCH_BYTES = 330;
/** Python writes NaN and Infinity, which count as null. */
const LITERAL = /(-?\d[-+.\deE]*|true|false)|null|NaN|-?Infinity/y;

/**
 * Parses JSON. Several values in a row, as in JSON Lines, become a list.
 *
 * @throws GossipError `input` with the line if the text is invalid, nested too deeply, or too large for the memory
 */
export function parseJsonTree(file: string, text: string): TreeFile {
  let at = 0;
  let line = 1;
  const available = availableMemory();
  let bytes = text.length;

  const refuse = (problem: string) => inputError(problem, { place: { file, line } });

  function expected(what: string): Error {
    const found = at < text.length ? quoted(text.slice(at, at + 20)) : 'the end of the file';
    return refuse(`invalid JSON: expected ${what}, but found ${found}`);
  }

  /** Skips whitespace, and returns the character after it. */
  function peek(): string | undefined {
    for (; text[at]?.trim() === ''; at++) if (text[at] === '\n') line++;
    return text[at];
  }

  function skip(mark: string): boolean {
    if (peek() !== mark) return false;
    at++;
    return true;
  }

  function readString(): string {
    let end = at + 1;
    while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
    try {
      const value: string = JSON.parse(text.slice(at, end + 1));
      at = end + 1;
      return value;
    } catch {
      throw expected('a string on one line, with valid escapes');
    }
  }

  function readKey(): string {
    if (peek() !== '"') throw expected('a key in double quotes');
    const key = readString();
    if (!skip(':')) throw expected('":"');
    return key;
  }

  function readBranch(kind: 'list' | 'object', key: string, depth: number): Tree {
    if (depth === MAX_DEPTH) throw refuse(`this is nested more than ${MAX_DEPTH} levels deep`);
    bytes += BRANCH_BYTES;
    const children: Tree[] = [];
    const branch = createBranch(kind, key, line, children);
    const end = kind === 'list' ? ']' : '}';
    while (!skip(end)) {
      if (children.length > 0 && !skip(',')) throw expected(`"," or "${end}"`);
      children.push(readValue(kind === 'list' ? `${children.length}` : readKey(), depth + 1));
    }
    return branch;
  }

  function readValue(key: string, depth: number): Tree {
    bytes += VALUE_BYTES;
    if (bytes > available) checkMemory(file, bytes);
    if (skip('[')) return readBranch('list', key, depth);
    if (skip('{')) return readBranch('object', key, depth);
    if (peek() === '"') return createScalar(key, line, readString());
    LITERAL.lastIndex = at;
    const match = LITERAL.exec(text);
    if (match === null) throw expected('a value');
    at = LITERAL.lastIndex;
    return createScalar(key, line, match[1] ?? '');
  }

  const children: Tree[] = [];
  while (peek() !== undefined) children.push(readValue(`${children.length}`, 0));
  return {
    file,
    root: children.length === 1 ? children[0] : createBranch('list', '', 1, children),
  };
}
