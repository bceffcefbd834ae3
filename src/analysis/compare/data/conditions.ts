import type { Origin } from '../../../graph/index.ts';
import type { Connection } from '../../../simulator/networks/connection.ts';

/**
 * Everything that runs depend on except the algorithm and the random draws. Only runs with equal conditions are
 * compared.
 */
export interface Conditions {
  /** The graph's name. If `isNetwork` is set, this is the node count instead, such as "200 nodes". */
  readonly graph: string;
  /** A hash of all graph data that results depend on, except edge attributes. Null if unknown. */
  readonly sha256: string | null;
  readonly nodes: number | null;
  readonly edges: number | null;
  /** How a disconnected input graph was made connected. Absent if no such change was made. */
  readonly connection?: Connection;
  /** The family and parameters that the graph was generated from. Absent if unknown. */
  readonly origin?: Origin;
  /** Absent for round-based runs. */
  readonly isTimed?: true;
  /**
   * Set for timed runs that specify only a node count, so that each protocol uses the graph that suits it. `sha256`
   * then holds the node count instead of a hash, so that such runs are comparable across protocols.
   */
  readonly isNetwork?: true;
  /** The condition values, keyed by readable name: schedule, aggregate, start and so on. Empty if unknown. */
  readonly fields: Readonly<Record<string, string>>;
  /**
   * The population that confidence intervals generalize to, such as "further runs on the same graph with the same start
   * values".
   */
  readonly furtherRuns: string;
}

/** Returns a grouping key. Runs are comparable if their conditions have the same key. */
export function conditionsKey({ graph, sha256, fields }: Conditions): string {
  return JSON.stringify([sha256 ?? `name ${graph}`, fields]);
}

/** The condition fields that describe the faults of runs and when runs end. */
export interface EndFields {
  readonly faults?: string;
  readonly end?: string;
}

/**
 * Infers whether runs end or go on once crashes have made some nodes permanently unreachable. Returns null if the
 * faults include no permanent crash that could make nodes unreachable.
 */
export function inferCutOffRule({ faults = '', end = '' }: EndFields): 'end' | 'go on' | null {
  if (end.includes(', or until')) return 'end';
  const endsAnyway = /fixed end|no node is active/.test(end);
  return /crash \((?![^)]*recover)/.test(faults) && !endsAnyway ? 'go on' : null;
}
