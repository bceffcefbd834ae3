/** Selects the tests that are most likely to notice a change of a file, for `npm run check`. */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, posix } from 'node:path';

/** The number of test files to select, which take about half a minute. */
const BUDGET = 40;
/** A file gets this many tests, however many others have changed. */
const MIN_TESTS_PER_FILE = 3;

/** For each file, the files that import it. Paths are relative to the checkout. */
export type Importers = ReadonlyMap<string, readonly string[]>;

/**
 * Reads the imports of the code in the current folder, including dynamic ones and the paths of workers. All tests of the
 * command line import all commands through one fixture, so a test also counts as an importer of the commands that it names.
 */
export function readImporters(): Importers {
  const importers = new Map<string, string[]>();
  const folders = globSync('src/apps/cli/*/command.ts').map((path) => basename(dirname(path)));
  const add = (imported: string, file: string) =>
    importers.set(imported, [...(importers.get(imported) ?? []), file]);
  for (const path of globSync('{src,testing,e2e}/**/*.{ts,tsx}')) {
    const file = path.replaceAll('\\', '/');
    // Types leave nothing behind that a test could run.
    const code = readFileSync(file, 'utf8').replace(/^(import|export) type [^;]*;/gm, '');
    for (const [, relative, worker] of code.matchAll(
      /'(?:(\.[^'\n]*\.tsx?)|(src\/[^'\n]*\.worker))'/g,
    )) {
      add(worker ? `${worker}.ts` : posix.join(posix.dirname(file), relative), file);
    }
    if (!code.includes('command.fixture.ts')) continue;
    for (const folder of folders) {
      const command = folder.replace(/-command$/, '');
      if (RegExp(`['\`]${command}[' ]`).test(code)) add(`src/apps/cli/${folder}/command.ts`, file);
    }
  }
  return importers;
}

/** Returns the changed tests, and the nearest tests of each changed file. The files share the budget. */
export function selectTests(
  changed: readonly string[],
  importers: Importers,
  budget = BUDGET,
): string[] {
  const lists = changed
    .map((file) => listTests(file, importers))
    .filter(({ length }) => length > 0);
  const share = Math.max(MIN_TESTS_PER_FILE, Math.floor(budget / lists.length));
  return [...new Set(lists.flatMap((tests) => tests.slice(0, share)))];
}

/** Lists the tests that import a file, directly or not, by the number of imports and folders between the two. */
function listTests(file: string, importers: Importers): string[] {
  const steps = new Map([[file, 0]]);
  for (const [reached, count] of steps) {
    for (const importer of importers.get(reached) ?? [])
      if (!steps.has(importer)) steps.set(importer, count + 1);
  }
  return (
    [...steps]
      // Tests in e2e/ take minutes, so only a change in that folder runs them.
      .filter(
        ([test]) =>
          test.endsWith('.test.ts') && test.startsWith(file.startsWith('e2e/') ? 'e2e/' : 'src/'),
      )
      .map(([test, count]) => ({ test, distance: count + countFoldersUp(file, test) }))
      .sort((a, b) => a.distance - b.distance || (a.test < b.test ? -1 : 1))
      .map(({ test }) => test)
  );
}

function countFoldersUp(from: string, to: string): number {
  return posix
    .relative(posix.dirname(from), to)
    .split('/')
    .filter((part) => part === '..').length;
}
