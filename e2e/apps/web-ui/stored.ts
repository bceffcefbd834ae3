/** Reads simulations from their folders without the code under test. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** The history of a run. */
export interface StoredRun {
  readonly folder: string;
  readonly graph: string;
  readonly run: number;
  /** Values by round from the start, and by node. */
  readonly values: readonly (readonly number[])[];
}

/** Returns the folder of the only simulation with this name. */
export async function folderOf(results: string, name: string): Promise<string> {
  const folders = (await readdir(results)).filter(
    (one) => one.replace(/-[0-9a-f]{8}$/, '') === name,
  );
  if (folders.length === 1) return folders[0];
  throw new Error(`there are ${folders.length} simulations called ${name} in ${results}`);
}

/** Returns a run of the simulation with this name. */
export async function storedRun(
  results: string,
  name: string,
  graph: string,
  run = 1,
): Promise<StoredRun> {
  const folder = await folderOf(results, name);
  const file = join(results, folder, graph, `run-${run}`, `${name}_node_value_history.json`);
  const rounds: { nodes: Record<string, number> }[] = JSON.parse(await readFile(file, 'utf8'));
  const values = rounds.map(({ nodes }) => Object.values(nodes));
  return { folder, graph, run, values };
}

/** Returns the expected values of a round for `minimum`. */
export function momentOf(run: StoredRun, round: number): string {
  const { values } = run;
  return `round ${round} of ${values.length - 1}: ${holdingOf(run, round)} of ${values[0].length} nodes hold ${leastOf(run)}`;
}

/** Returns the final value for `minimum`. */
export function leastOf({ values }: StoredRun): number {
  return Math.min(...values[0]);
}

/** Returns the number of nodes with the final value after a round. */
export function holdingOf(run: StoredRun, round: number): number {
  const least = leastOf(run);
  return run.values[round].filter((value) => value === least).length;
}

/** Returns the number of distinct values after a round. */
export function distinctOf({ values }: StoredRun, round: number): number {
  return new Set(values[round]).size;
}
