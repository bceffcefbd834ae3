import type { RunsSummary } from './summarize.ts';

/** Checks whether nodes lose interest in some runs of a table, so that its rows are compared by what they reach. */
export function hasRumors({
  rows,
}: {
  readonly rows: readonly Pick<RunsSummary, 'rumor'>[];
}): boolean {
  return rows.some(({ rumor }) => rumor !== undefined);
}

/**
 * Returns the mean share of nodes that never got the value: 0 if all runs ended with all nodes agreeing; null: unknown.
 */
export function residueOf({
  rumor,
  runs,
  converged,
  reached,
}: Pick<RunsSummary, 'rumor' | 'runs' | 'converged' | 'reached'>): number | null {
  if (rumor !== undefined) return rumor.residue;
  // With faults, runs can converge although some nodes never got the value.
  return reached === undefined ? (converged === runs ? 0 : null) : 1 - reached;
}

/** Orders rows by the share of nodes that they reach, and then by their messages. */
export function byReach(one: RunsSummary, other: RunsSummary): number {
  const missed = (row: RunsSummary) => residueOf(row) ?? 1;
  return missed(one) - missed(other) || (one.messages ?? 0) - (other.messages ?? 0);
}
