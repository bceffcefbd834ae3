/** One run, with the same columns as `runs.csv`. */
export interface Row {
  readonly simulation: string;
  readonly graph: string;
  readonly algorithm: string;
  /** The algorithm's parameters in this run. Each is null if the algorithm does not have that parameter. */
  readonly factor: number | null;
  readonly prior_partner_factor: number | null;
  readonly weighting_param_a: number | null;
  /** The number of the parameter combination, starting at 1. */
  readonly execution: number;
  /** The number of the repetition, starting at 1. */
  readonly run: number;
  readonly seed: number;
  /**
   * The number of rounds until all nodes agreed. If the run ended before that, the number of rounds until it ended. An
   * `until` rule, the round limit, or permanently unreachable nodes can end a run early.
   */
  readonly num_rounds: number;
  readonly converged: boolean;
  /** The value that all running nodes have at the end, or null if they do not agree. */
  readonly value: number | null;
  readonly exchanges: number;
  /**
   * The number of exchanges in which a node receives a value that is better than its previous value. For the aggregate
   * `mean`, any different value counts. The previous value is the node's value before the exchange. In a synchronous
   * round, it is the value before the round.
   */
  readonly useful: number;
  /** The first round after which 50, 90 and 99 % of the nodes have the final value, or null if that never happened. */
  readonly t50: number | null;
  readonly t90: number | null;
  readonly t99: number | null;
  /** The number of exchanges per round in which the busiest node takes part, as initiator or partner. */
  readonly max_load: number;
  /**
   * The share of all nodes that have crashed or are outside the largest connected component. It is above 0 if the run
   * was cut off. A run is cut off if some nodes are permanently unreachable: it then ends, without converging, as soon
   * as no value can change anymore. The column exists only if the simulation has a crash without `recover`, or if the
   * simulated graph is disconnected.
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
   * Further columns by name: the outcomes that only some simulations have, and the parameters of custom strategies. A
   * name that is not a column yields undefined.
   */
  readonly [parameter: string]: string | number | boolean | null | undefined;
}

/** The result of `simulate`. */
export interface Simulation {
  /** One row per run, ordered by algorithm, parameter combination and repetition. */
  readonly rows: readonly Row[];
  /**
   * The line that the command `gossip run` prints to describe the graph that it has read for the simulation. Empty for
   * a generated graph.
   */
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
 * One timed run, with the same columns as `runs.csv`.
 *
 * Several columns describe how items spread. With an exchange protocol, the final value of the aggregate counts as the
 * only item. A membership protocol may run without items, as swim does by default. In that case, the columns from
 * `delivered` to `bytes_per_item` are undefined.
 */
export interface TimedRow extends Pick<Row, SharedColumn> {
  /**
   * Whether all items were delivered. With an exchange protocol, `true` means that the surviving nodes agree on a
   * value. With a membership protocol, `true` also requires that each node's view of its peers is correct.
   */
  readonly converged: boolean;
  /** The length of the run after the warm-up. */
  readonly duration_ms: number;
  /**
   * The share of all (item, node) pairs in which the node received the item. Only surviving nodes are counted, and the
   * source of an item is excluded.
   */
  readonly delivered: number;
  /**
   * The latency from publishing an item to its first delivery at a node. Each statistic is computed over the nodes that
   * the item reached, and then averaged over items, so `max_ms` is no maximum. Null if no item reached a node.
   */
  readonly mean_ms: number | null;
  readonly p50_ms: number | null;
  readonly p90_ms: number | null;
  readonly p99_ms: number | null;
  readonly max_ms: number | null;
  /**
   * The quantiles and the maximum of that latency over all expected deliveries of this run. Quantiles are up to 1 % too
   * high. Null if the value falls on a missing delivery, or if no item was published.
   */
  readonly delivery_p50_ms: number | null;
  readonly delivery_p90_ms: number | null;
  readonly delivery_p99_ms: number | null;
  readonly delivery_max_ms: number | null;
  /** The share of the expected deliveries that happened within the option `deadline`. Absent without that option. */
  readonly delivered_in_time?: number | null;
  /**
   * The number of duplicate copies that a surviving node receives per item. With `aggregate: 'mean'`, this field is
   * absent, and so are `hops` and `max_hops`. It is also absent if the protocol does not report duplicates, as a plain
   * Maelstrom program does not.
   */
  readonly duplicates?: number;
  /** The mean and the maximum number of hops that an item took to first reach a node. Both are averaged over all items. */
  readonly hops?: number | null;
  readonly max_hops?: number | null;
  /** The total bytes that a surviving node sends per item, excluding transport headers. */
  readonly bytes_per_item: number;
  /**
   * The traffic fields: the bytes per second and the datagrams per second that a surviving node sends, and the bytes
   * per second of the node that sends the most. All three fields are null if the run ends immediately.
   */
  readonly bytes_per_s: number | null;
  readonly datagrams_per_s: number | null;
  readonly busiest_bytes_per_s: number | null;
  /** Like `bytes_per_s`, but only while items are published. Null if they are all published at once. */
  readonly load_bytes_per_s: number | null;
  /**
   * Further columns by name: other outcomes, settings and parameters. They include the outcomes of membership
   * protocols, such as `all_dead_ms`, and any outcomes that a protocol declares itself. A name that is not a column
   * yields undefined.
   */
  readonly [column: string]: string | number | boolean | null | undefined;
}

/** The result of `simulate` for a timed simulation. */
export interface TimedSimulation extends Omit<Simulation, 'rows'> {
  /** One row per run, ordered by algorithm, parameter combination and repetition. */
  readonly rows: readonly TimedRow[];
}

/**
 * A `Row` or `TimedRow` without the index signature, so that a misspelled column does not compile. `Further` names the
 * other columns that you read, such as `residue` or a parameter of your strategy.
 *
 * @example
 * const rows: readonly Strict<Row, 'residue'>[] = (await simulate(graph, options)).rows;
 */
export type Strict<Loose extends Row | TimedRow, Further extends string = never> = {
  [Column in keyof Loose as string extends Column ? never : Column]: Loose[Column];
} & { readonly [Column in Further]?: Row[string] };
