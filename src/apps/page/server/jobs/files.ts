import type { NamedBytes } from '../../../../simulation/plan/index.ts';
import { ofRequest, type Problem } from './problems.ts';

/** Limits for the files of a request; `MOST_BYTES` is their total size. */
const MOST_FILES = 100;
const LONGEST_NAME = 255;
const MOST_BYTES = 32 * 2 ** 20;

/** Checks the number, size and names of files, before they are read. */
export function fileProblems(files: readonly NamedBytes[]): Problem[] {
  if (files.length > MOST_FILES)
    return [ofRequest(`${files.length} files: at most ${MOST_FILES} are accepted at once`)];
  const bytes = files.reduce((sum, { content }) => sum + content.length, 0);
  if (bytes > MOST_BYTES) {
    return [
      ofRequest(
        `the files have ${Math.ceil(bytes / 2 ** 20)} MiB: at most ${MOST_BYTES / 2 ** 20} MiB are accepted; use gossip run for larger files`,
      ),
    ];
  }
  const names = new Set<string>();
  return files.flatMap(({ name }) => {
    const problem = names.has(name) ? 'another file has the same name' : nameProblem(name);
    names.add(name);
    return problem === null ? [] : [ofRequest(`${JSON.stringify(name.slice(0, 80))}: ${problem}`)];
  });
}

/** Checks a file name. Manifests contain it, and files are read again from there, so it must not contain a path. */
function nameProblem(name: string): string | null {
  if (name.length > LONGEST_NAME) return `the name is longer than ${LONGEST_NAME} characters`;
  if (/[/\\]/.test(name) || /^\.*$/.test(name))
    return 'the name must not be empty or contain a path';
  if (!name.isWellFormed() || /\p{C}/u.test(name)) return 'the name contains control characters';
  return null;
}
