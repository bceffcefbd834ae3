/**
 * A graph measure that a strategy can read for a node's neighbors. Each measure is an array with one entry per
 * neighbor. For node i and its neighbor j:
 * - `degree`: the number of j's neighbors, at least 1
 * - `sameCommunity`: 1 if j is in i's community, otherwise 0
 * - `community`: the index of j's community, an integer starting at 0
 * - `communityProbability`: the fraction of j's neighbors that are in i's community, in (0, 1] because i itself counts
 * - `betweenness`: j's betweenness centrality, normalized as in networkx, in [0, 1]
 * - `eigenvector`: j's eigenvector centrality, in [0, 1] (the vector over all nodes has Euclidean norm 1)
 * - `hubScore`: j's HITS hub score, in [0, 1] (the scores of all nodes sum to 1)
 * - `commonNeighbors`: the number of nodes that are neighbors of both i and j
 * - `plannedRounds`: the rounds in which i calls j in a timetable for the ascending order, as an integer below 2^31 in
 *   which bit r - 1 stands for round r
 *
 * `communityProbability` and the three centralities may be rounded, depending on the simulation's `measureDecimals` setting.
 */
export type Measure = (typeof MEASURES)[number];

/** Every measure that a strategy can declare. */
export const MEASURES = [
  'degree',
  'sameCommunity',
  'community',
  'communityProbability',
  'betweenness',
  'eigenvector',
  'hubScore',
  'commonNeighbors',
  'plannedRounds',
] as const;

/**
 * The information available to a node when it weights its neighbors: its degree, and the measures and attributes that
 * the strategy declares. Undeclared measures are undefined. The arrays are reused for the next node, so do not modify
 * them or keep references to them.
 */
export interface View {
  /** The number of neighbors. The arrays below may be longer, so only read their first `degree` entries. */
  readonly degree: number;
  readonly measures: Readonly<Record<Measure, Float64Array>>;
  /**
   * The node attributes that the strategy declares, by name. Each array holds the attribute's value for each neighbor,
   * in the same order as `measures`.
   */
  readonly attributes: Readonly<Record<string, Float64Array>>;
  /**
   * The edge attributes that the strategy declares, by name. Each array holds the attribute's value for the edge to
   * each neighbor.
   */
  readonly edgeAttributes: Readonly<Record<string, Float64Array>>;
  /** The node's learning state in the current run. Undefined if the strategy has no `learning`. */
  readonly node: LearningNode;
}

/**
 * The state of a node that learns from exchanges during the current run. Per-neighbor arrays use the same order as the
 * view's measures. Only `kept` and `keptForNeighbors` may be modified, and only by the `begin` and `hear` hooks of
 * `learning`.
 */
export interface LearningNode {
  /** The node's numeric id in the graph. For a node with a text label, this is its index instead, starting at 0. */
  readonly number: number;
  /** The ids of the node's neighbors, in ascending order. */
  readonly neighbors: Float64Array;
  /** The node's current value. */
  readonly value: number;
  /** The current round, counted from 1, including the earlier rounds of a running cluster. It is 0 before the first. */
  readonly round: number;
  /** For each neighbor, the last round in which the node received a message from it, or 0 if it never has. */
  readonly lastMet: Float64Array;
  /**
   * For each neighbor, the number of times that the node has called it since the last message from it. A call counts as
   * soon as it is made, and the reply sets the count back to 0.
   */
  readonly unanswered: Float64Array;
  /** The strategy's state for this node: an array of length `numbers.node`. */
  readonly kept: Float64Array;
  /**
   * The strategy's state for each neighbor: `numbers.neighbor` entries for the first neighbor, followed by the entries
   * for the second, and so on.
   */
  readonly keptForNeighbors: Float64Array;
}

/**
 * The hooks with which a strategy learns from exchanges, by piggybacking data on messages. The hooks must depend only
 * on their arguments, and write only finite numbers. Avoid allocating memory in them, because they are called for every
 * exchange, which can be millions of times per run.
 */
export interface Learning {
  /**
   * The lengths of the strategy's arrays, each from 0 to 16: `told` for the data sent with each message, `node` for the
   * state per node, and `neighbor` for the state per neighbor.
   */
  readonly numbers: { readonly told: number; readonly node: number; readonly neighbor: number };
  /**
   * With `highest`, a node calls the neighbors with the highest weights, instead of drawing them. Equal weights are
   * ranked by a random order of all nodes, which is drawn for each run and is the same at every node.
   */
  readonly picks?: 'highest';
  /** Initializes a node's state at the start of a run. `kept` and `keptForNeighbors` are zeroed before the call. */
  begin?(view: View, parameters: Parameters): void;
  /**
   * Writes the data to send with the node's message into told[0..numbers.told), which is zeroed before the call. In an
   * exchange, `tell` is called on both nodes before `hear` is called on either. It must not modify `kept` or
   * `keptForNeighbors`.
   */
  tell?(view: View, parameters: Parameters, told: Float64Array): void;
  /**
   * Updates the node's state with the data that a neighbor sent. `neighbor` is the sender's position in the node's
   * neighbor list, starting at 0. During this call, `lastMet[neighbor]` has not been updated yet, so it holds the round
   * of that neighbor's previous message. Neither has `unanswered[neighbor]`. With the protocols `push` and `push-sum`,
   * `hear` is only called on the partner, not on the initiator.
   *
   * `view.node.value` is the node's value before the message, and `valueAfter` is its value after it.
   */
  hear?(
    view: View,
    parameters: Parameters,
    neighbor: number,
    told: Float64Array,
    valueAfter: number,
  ): void;
}

/**
 * The declaration of a parameter as a JSON Schema: a number or a string enum, with a default. It is plain data, so that
 * the command line, the YAML schema and forms can all use it.
 */
export type ParameterSchema =
  | {
      readonly type: 'number';
      readonly description: string;
      readonly default: number;
      readonly minimum?: number;
      readonly maximum?: number;
      readonly exclusiveMinimum?: number;
    }
  | {
      readonly type: 'string';
      readonly description: string;
      readonly default: string;
      readonly enum: readonly string[];
    };

/** Values for all parameters of a strategy, by name. */
export type Parameters = Readonly<Record<string, number | string>>;

/**
 * A strategy defines how a node weights its neighbors when it chooses a partner. Each file in a strategy folder has one
 * strategy as its default export, and the file name determines the algorithm names: `low_degree.ts` provides
 * `low_degree`, `low_degree_memory` and `low_degree_complex_memory`.
 */
export interface Strategy {
  /** A one-line description. */
  readonly summary: string;
  /**
   * The strategy's parameters by name, if it has any. Do not use the name `priorPartnerFactor`, which is added
   * automatically to the versions of the strategy that have memory.
   */
  readonly parameters?: Readonly<Record<string, ParameterSchema>>;
  /** The measures that `weigh` reads, or [] for none. */
  readonly measures: readonly Measure[];
  /**
   * The numeric node attributes from the graph file that the strategy reads, such as `battery`. Every node must have a
   * numeric value for each of them. Default: none.
   */
  readonly attributes?: readonly string[];
  /**
   * The numeric edge attributes that the strategy reads, such as `weight`. Every edge must have a numeric value for
   * each of them. Default: none.
   */
  readonly edgeAttributes?: readonly string[];
  /**
   * Writes the weight of each neighbor to out[0..view.degree). Weights must be finite and non-negative, and must depend
   * only on the arguments. A neighbor is picked with probability proportional to its weight, or uniformly if all
   * weights are 0.
   *
   * It is called once per node or, with `learning`, on every turn of every node. That can be millions of calls on a
   * large graph, so do not allocate in it.
   */
  weigh(view: View, parameters: Parameters, out: Float64Array): void;
  /** The hooks for learning from exchanges. Omit this if the weights do not depend on exchanges. */
  readonly learning?: Learning;
}
