import type { Origin } from '../../graph/index.ts';
import type { Connection } from '../../simulation/plan/graphs/connection.ts';

/**
 * Everything that runs depend on except the algorithm and the random draws. Only runs with equal conditions are
 * compared.
 */
export interface Conditions {
  /** The graph's name; for a network, its size: "200 nodes". */
  readonly graph: string;
  /** Hash of everything in the graph that results depend on, except edge attributes; null: unknown. */
  readonly sha256: string | null;
  readonly nodes: number | null;
  readonly edges: number | null;
  /** How the graph was made of one in several parts; absent if it was not. */
  readonly connection?: Connection;
  /** The family and parameters that the graph was generated from; absent: none are known. */
  readonly origin?: Origin;
  /** Absent in rounds. */
  readonly isTimed?: true;
  /**
   * Whether the runs are in time on a number of nodes, where each protocol has the graph that suits it. That number then
   * stands for the hash, so that they are compared with each other.
   */
  readonly isNetwork?: true;
  /** Values by readable name: schedule, aggregate, start … Empty: unknown. */
  readonly fields: Readonly<Record<string, string>>;
  /** The population that intervals apply to: "further runs on the same graph with the same start values". */
  readonly furtherRuns: string;
}

/** Returns a key that is equal for runs that can be compared. */
export function conditionsKey({ graph, sha256, fields }: Conditions): string {
  return JSON.stringify([sha256 ?? `name ${graph}`, fields]);
}

/** The fields of conditions that describe the faults of runs, and their end. */
export interface EndFields {
  readonly faults?: string;
  readonly end?: string;
}

/** Returns what runs do whose nodes are cut off for good; null if no crash can do that to them. */
export function cutOffRuleOf({ faults = '', end = '' }: EndFields): 'end' | 'go on' | null {
  if (end.includes(', or until')) return 'end';
  return /crash \((?![^)]*recover)/.test(faults) && !end.includes('fixed end') ? 'go on' : null;
}
