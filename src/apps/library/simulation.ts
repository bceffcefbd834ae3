/** One run, with the same columns as `runs.csv`. */
export interface Row {
  readonly simulation: string;
  readonly graph: string;
  readonly algorithm: string;
  /** The parameters of the run; null if the algorithm does not have them. */
  readonly factor: number | null;
  readonly prior_partner_factor: number | null;
  readonly weighting_param_a: number | null;
  /** The number of the parameter combination, starting at 1. */
  readonly execution: number;
  /** The number of the repetition, starting at 1. */
  readonly run: number;
  readonly seed: number;
  /**
   * The number of rounds until all nodes agreed, or until the run ended because of an `until` rule, the round limit, or
   * nodes that were cut off.
   */
  readonly num_rounds: number;
  readonly converged: boolean;
  /** The value that all running nodes have at the end, or null if they do not agree. */
  readonly value: number | null;
  readonly exchanges: number;
  /**
   * The number of exchanges in which a node receives a value that is better (for a mean: different) than its previous
   * value. The previous value is the one before the exchange or, in a synchronous round, before the round.
   */
  readonly useful: number;
  /** The first round after which 50, 90 and 99 % of the nodes have the final value, or null if that never happened. */
  readonly t50: number | null;
  readonly t90: number | null;
  readonly t99: number | null;
  /** Exchanges per round of the busiest node. */
  readonly max_load: number;
  /**
   * The share of all nodes that have crashed or are outside the largest connected component. It is above 0 if the run
   * ended without converging because nodes were permanently cut off and no value could change anymore. Present only if
   * there is a crash without `recover`, or if a disconnected graph is simulated.
   */
  readonly cut_off?: number;
  /** The id of the simulation, as in the name of its results folder; null for custom strategies and protocols. */
  readonly id: string | null;
  /** The version of Gossip. */
  readonly version: string;
  readonly nodes: number;
  readonly edges: number;
  /** The number of nodes outside the connected component that was simulated. Present only for a disconnected graph. */
  readonly left_out_nodes?: number;
  /** The number of edges that `connect: 'edges'` added. Present only for a disconnected graph. */
  readonly added_edges?: number;
  /** The first 12 hex digits of the graph's SHA-256. */
  readonly graph_hash: string;
  readonly favor: string | null;
  readonly schedule: string;
  readonly aggregate: string;
  readonly start: string;
  readonly source: string | null;
  readonly redraw: string;
  readonly tolerance: number;
  readonly max_rounds: number;
  readonly measure_decimals: number | null;
  readonly betweenness_sample: number | null;
  /**
   * Outcomes that only some simulations have, and parameters of custom strategies, by name. Undefined for any other
   * name.
   */
  readonly [parameter: string]: string | number | boolean | null | undefined;
}

/** The result of `simulate`. */
export interface Simulation {
  /** One row per run, ordered by algorithm, parameter combination and repetition. */
  readonly rows: readonly Row[];
  /** The line that `gossip run` prints to describe the graph that it read and simulates. Empty for a generated graph. */
  readonly read: string;
  /** Warnings, one sentence each. */
  readonly warnings: readonly string[];
}

/** The result of `simulate` with `rounds: true`. */
export interface SimulationWithRounds extends Simulation {
  /** The labels of the nodes, in the same order as the values in `rounds`. */
  readonly nodes: readonly string[];
  /** For each row, the values of all nodes: at the start, then after each round. */
  readonly rounds: readonly (readonly Float64Array[])[];
}

/** The columns that round-based rows and timed rows have in common. */
type SharedColumn =
  | ('simulation' | 'graph' | 'algorithm' | 'factor' | 'prior_partner_factor' | 'weighting_param_a')
  | ('execution' | 'run' | 'seed' | 'value' | 'id' | 'version' | 'nodes' | 'edges' | 'graph_hash');

/**
 * One timed run, with the same columns as `runs.csv`. With an exchange protocol, the final value counts as the only
 * item. A membership protocol without items, such as swim by default, has no item outcomes, so the columns from
 * `delivered` to `bytes_per_item` are undefined.
 */
export interface TimedRow extends Pick<Row, SharedColumn> {
  /**
   * Whether all items were delivered. With an exchange protocol, whether the surviving nodes agree. With a membership
   * protocol, the views must also be correct.
   */
  readonly converged: boolean;
  /** The length of the run after the warm-up. */
  readonly duration_ms: number;
  /** The share of (item, node) pairs that were delivered, over all surviving nodes except the item's source. */
  readonly delivered: number;
  /**
   * The latency from publishing an item to its first delivery at a node. Each statistic is computed over the nodes that
   * the item reached, and then averaged over items. Null if no item reached a node.
   */
  readonly mean_ms: number | null;
  readonly p50_ms: number | null;
  readonly p90_ms: number | null;
  readonly p99_ms: number | null;
  readonly max_ms: number | null;
  /**
   * The number of extra copies of an item that a surviving node receives. Like the hop counts, it is absent with
   * `aggregate: 'mean'`.
   */
  readonly duplicates?: number;
  /** The mean and the maximum hop count of first deliveries, each averaged over items. */
  readonly hops?: number | null;
  readonly max_hops?: number | null;
  /** The total bytes that a surviving node sends per item, excluding transport headers. */
  readonly bytes_per_item: number;
  /**
   * The traffic that a surviving node sends per second, and the same for the busiest node. Null if the run ends
   * immediately.
   */
  readonly bytes_per_s: number | null;
  readonly datagrams_per_s: number | null;
  readonly busiest_bytes_per_s: number | null;
  /**
   * Other outcomes, settings and parameters, by name. The outcomes include those of membership protocols, such as
   * `all_dead_ms`, and those that a protocol declares. Undefined for any other name.
   */
  readonly [column: string]: string | number | boolean | null | undefined;
}

/** The result of `simulate` for a timed simulation. */
export interface TimedSimulation extends Omit<Simulation, 'rows'> {
  /** One row per run, ordered by algorithm, parameter combination and repetition. */
  readonly rows: readonly TimedRow[];
}
