/**
 * The content of a JSON or YAML file. Plain objects cannot hold it: they move integer keys to the front, drop repeated
 * keys, round long ids, and have no line numbers.
 */

import { toBoolean } from '../../../base/text/index.ts';

/** A value, with all the values inside it. */
export interface Tree {
  readonly kind: 'scalar' | 'list' | 'object';
  /** The value's key in an object, or its 0-based position in a list. */
  readonly key: string;
  /** 0 if the value was parsed without its line. */
  readonly line: number;
  /** A scalar as the file spells it. Empty for null, and for a list or an object. */
  readonly text: string;
  readonly children: readonly Tree[];
  /** Whether a reader has used the value. For a list or an object, that is its key. See unused.ts. */
  isUsed: boolean;
  /** The value in the file that this one is a changed copy of. */
  readonly original?: Tree;
}

/** A parsed file. */
export interface TreeFile {
  readonly file: string;
  readonly root: Tree;
  /** The comments at the top of a YAML file. */
  readonly comments?: string;
}

const NO_CHILDREN: readonly Tree[] = [];

/** Creates a value that is neither a list nor an object. */
export function createScalar(key: string, line: number, text: string): Tree {
  return { kind: 'scalar', key, line, text, children: NO_CHILDREN, isUsed: false };
}

/** Creates a list or an object. */
export function createBranch(
  kind: 'list' | 'object',
  key: string,
  line: number,
  children: readonly Tree[],
): Tree {
  return { kind, key, line, text: '', children, isUsed: false };
}

/** Returns a changed copy of a value. Using the copy uses the value. */
export function copyTree(tree: Tree, changes: Partial<Tree>): Tree {
  return { ...tree, ...changes, original: tree.original ?? tree };
}

/** Marks a value as used, and returns its text. */
export function use(tree: Tree): string {
  (tree.original ?? tree).isUsed = true;
  return tree.text;
}

/** Checks for a list or an object. */
export function isBranch({ kind }: Tree): boolean {
  return kind !== 'scalar';
}

/** Checks for null or an empty string. */
export function isNull({ kind, text }: Tree): boolean {
  return kind === 'scalar' && text === '';
}

/** Checks whether a reader has used a value itself. */
export function isUsed(tree: Tree): boolean {
  return (tree.original ?? tree).isUsed;
}

/** Returns the keys of an object, in the order of the file. */
export function keysOf({ children }: Tree): string[] {
  return children.map(({ key }) => key);
}

/** Converts a tree to plain values. Numbers other than plain integers stay text, because 007 and 1.10 may be names. */
export function toValue({ kind, text, children }: Tree): unknown {
  if (kind === 'list') return children.map(toValue);
  if (kind === 'object')
    return Object.fromEntries(children.map((field) => [field.key, toValue(field)]));
  if (text === '') return null;
  return /^(0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : toBoolean(text);
}
