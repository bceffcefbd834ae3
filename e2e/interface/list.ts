import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';

const UPDATE = 'node e2e/interface/check.ts --update';

/** Returns the differences between what the program offers and a list in a git repository, as messages. */
export function compareWithList(offered: readonly string[], file: string): string[] {
  const listed = readList(file);
  const promised = readPromised(file);
  const report = (heading: string, entries: readonly string[], known: readonly string[]) => {
    const missing = sorted([...new Set(entries).difference(new Set(known))]);
    return missing.length === 0 ? [] : [[heading, ...missing].join('\n  ')];
  };
  return [
    ...report(
      'Gone from the public interface. Released programs may use these, so they must be brought back:',
      promised,
      offered,
    ),
    ...report(
      `Deleted from ${basename(file)}, which may only grow. Restore them with ${UPDATE}:`,
      promised,
      listed,
    ),
    ...report(
      `New in the public interface. If they are to stay for good, list them with ${UPDATE}:`,
      offered,
      promised,
    ),
  ];
}

/** Adds to a list what the program offers and what the list had in earlier commits. Never removes an entry. */
export function updateList(offered: readonly string[], file: string): void {
  writeFileSync(file, `${sorted([...readPromised(file), ...offered]).join('\n')}\n`);
}

/** Returns the entries that a list has, or had in an earlier commit. */
export function readPromised(file: string): string[] {
  return [...readList(file), ...readHistory(file)];
}

/** Checks whether the clone that has a file lacks earlier commits. */
export function isShallow(file: string): boolean {
  return git(file, 'rev-parse', '--is-shallow-repository').trim() === 'true';
}

function readList(file: string): string[] {
  return existsSync(file) ? (readFileSync(file, 'utf8').match(/.+/g) ?? []) : [];
}

/** Returns each line that a commit has added to the list, also on a branch whose merge dropped it. */
function readHistory(file: string): string[] {
  const options = [
    '--full-history',
    '--diff-merges=separate',
    '--root',
    '--patch',
    '--no-color',
    '--format=',
  ];
  return git(file, 'log', ...options, '--', basename(file)).match(/(?<=^\+)[^+\n].*/gm) ?? [];
}

function git(file: string, ...args: readonly string[]): string {
  return execFileSync('git', args, { cwd: dirname(file), encoding: 'utf8', maxBuffer: Infinity });
}

function sorted(entries: readonly string[]): string[] {
  return [...new Set(entries)].sort();
}
