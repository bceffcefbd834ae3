/** The cost of an action for the API server of a cluster and its operator. */
import { type ApiFigures, apiFigures, growth, total } from './api-figures.ts';

/** The increase of each figure during the action. */
export interface Cost {
  readonly seconds: number;
  readonly everybody: ReadonlyMap<string, number>;
  readonly operator: ReadonlyMap<string, number>;
  readonly cpu: number;
  readonly stored: number;
}

const MEBIBYTE = 2 ** 20;
/** Number of request kinds that are named. */
const MAX_NAMED = 12;

/** Measures the cost of an action, including the cost of the measurement. */
export async function costOf(action: () => Promise<unknown>): Promise<Cost> {
  const before = apiFigures();
  const begin = performance.now();
  await action();
  const seconds = (performance.now() - begin) / 1000;
  const after = apiFigures();
  const more = (of: (figures: ApiFigures) => number) => of(after) - of(before);
  return {
    seconds,
    everybody: growth(before.everybody, after.everybody),
    operator: growth(before.operator, after.operator),
    cpu: more(({ cpu }) => cpu),
    stored: more(({ stored }) => stored),
  };
}

/** Prints the cost. */
export function tell(what: string, { seconds, everybody, operator, cpu, stored }: Cost): void {
  print(`${what}: ${seconds.toFixed(1)} s, etcd's file ${mebibytes(stored)} larger`);
  print(
    `  the operator: ${cpu.toFixed(2)} s of CPU, ${total(operator)} requests: ${named(operator)}`,
  );
  print(`  everybody: ${total(everybody)} requests: ${named(everybody)}`);
}

function named(counts: ReadonlyMap<string, number>): string {
  const all = [...counts].map(([key, count]) => `${count} ${key}`);
  const more = all.length > MAX_NAMED ? ` and ${all.length - MAX_NAMED} more kinds` : '';
  return all.slice(0, MAX_NAMED).join(', ') + more;
}

/** Returns bytes in a readable unit. */
export function mebibytes(bytes: number): string {
  return `${(bytes / MEBIBYTE).toFixed(1)} MiB`;
}

/** Prints a line below the result of the check. */
export function print(text: string): void {
  console.log(`      ${text}`);
}
