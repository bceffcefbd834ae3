import { readFileSync } from 'node:fs';

/** A row of .ci/paths: files whose paths begin with `prefix` call for these suites of .ci/run. */
export interface Row {
  readonly prefix: string;
  readonly suites: readonly string[];
}

/** The rows of .ci/paths. */
export const ROWS: readonly Row[] = readFileSync(new URL('../.ci/paths', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^[^#\s]/.test(line))
  .map((line) => {
    const [prefix, ...suites] = line.trim().split(/\s+/);
    return { prefix, suites: suites.filter((suite) => suite !== '-') };
  });

/** Returns the suites that a change of these files calls for besides the plain run, in alphabetical order. */
export function suitesFor(files: readonly string[]): string[] {
  const rows = ROWS.filter(({ prefix }) => files.some((file) => file.startsWith(prefix)));
  const suites = new Set(rows.flatMap((row) => row.suites));
  return suites.has('all') ? ['all'] : [...suites].sort();
}
