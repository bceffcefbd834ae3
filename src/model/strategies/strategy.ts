/**
 * A measure that a strategy can read about a node's neighbors. Each is an array parallel to the neighbors. For node i
 * and its neighbor j:
 * - `degree`: the number of j's neighbors, at least 1
 * - `sameCommunity`: 1 if j is in i's community, else 0
 * - `community`: the number of j's community, an integer from 0
 * - `communityProbability`: the share of j's neighbors that are in i's community, above 0 (i itself is one) and at most
 *   1
 * - `betweenness`: j's betweenness centrality, normalized as in networkx, 0..1
 * - `eigenvector`: j's eigenvector centrality, 0..1 (Euclidean norm 1 over the graph)
 * - `hubScore`: j's HITS hub score, 0..1 (the sum over the graph is 1)
 *
 * The simulation may have rounded the last four to some decimals.
 */
export type Measure = (typeof MEASURES)[number];

/** All measures. */
export const MEASURES = [
  'degree',
  'sameCommunity',
  'community',
  'communityProbability',
  'betweenness',
  'eigenvector',
  'hubScore',
] as const;

/**
 * What a node knows when it weighs its neighbors: their number and the measures that its strategy lists. Measures that
 * the strategy does not list are undefined. The arrays are reused for the next node, so a strategy must not change or
 * keep them.
 */
export interface View {
  /** Number of neighbors. The arrays below may be longer; entries beyond this number do not belong to the node. */
  readonly degree: number;
  readonly measures: Readonly<Record<Measure, Float64Array>>;
  /** The node attributes that its strategy lists, by name, parallel to the measures. */
  readonly attributes: Readonly<Record<string, Float64Array>>;
  /** The edge attributes that its strategy lists, by name: the number of the edge to each neighbor. */
  readonly edgeAttributes: Readonly<Record<string, Float64Array>>;
  /** What the node has learned in the current run. Undefined if the strategy has no `learning`. */
  readonly node: LearningNode;
}

/**
 * A node that learns from exchanges, in the current run. Arrays with an entry per neighbor are parallel to the measures
 * of the view. Only `kept` and `keptForNeighbors` may be changed, and only by the functions of `learning`.
 */
export interface LearningNode {
  /** The node's number in the graph. A node with a text label has its position instead, from 0. */
  readonly number: number;
  /** The numbers of its neighbors, ascending. */
  readonly neighbors: Float64Array;
  /** Its current value. */
  readonly value: number;
  /** The current round, from 1; 0 before the first. */
  readonly round: number;
  /** The last round in which each neighbor told it something; 0: none. */
  readonly lastMet: Float64Array;
  /** The numbers that it keeps for itself: `numbers.node` of them. */
  readonly kept: Float64Array;
  /** The numbers that it keeps for its neighbors: `numbers.neighbor` of them for the first neighbor, then for the next. */
  readonly keptForNeighbors: Float64Array;
}

/**
 * How the nodes of a strategy learn from exchanges. Its functions must depend only on their arguments, and write only
 * finite numbers. They are called for every exchange, so millions of times in a run: do not allocate in them.
 */
export interface Learning {
  /** How many numbers a node tells in each message, and keeps for itself and for each neighbor; each 0 to 16. */
  readonly numbers: { readonly told: number; readonly node: number; readonly neighbor: number };
  /** Prepares what a node keeps at the start of a run. All kept numbers are 0 before. */
  begin?(view: View, parameters: Parameters): void;
  /**
   * Writes what the node tells in a message to told[0..numbers.told), which has zeros before. Both nodes of an exchange
   * tell before they hear. It must not change the kept numbers.
   */
  tell?(view: View, parameters: Parameters, told: Float64Array): void;
  /**
   * Learns from what a neighbor told; `neighbor` is its place among the node's neighbors, from 0. `lastMet` still has the
   * earlier round. With the protocols push and push-sum, only the partner hears, not the initiator.
   */
  hear?(view: View, parameters: Parameters, neighbor: number, told: Float64Array): void;
}

/**
 * A parameter as a JSON Schema: a number, or one of several words, with its default. It is plain data, so that the
 * command line, the YAML schema and forms can use it.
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
 * How a node chooses its partners. A file in a strategy folder exports a strategy as its default and names it:
 * `low_degree.ts` becomes `low_degree`, `low_degree_memory` and `low_degree_complex_memory`.
 */
export interface Strategy {
  /** A description in one line. */
  readonly summary: string;
  /** Parameters by name; {} for none. `priorPartnerFactor` is reserved for the memories. */
  readonly parameters: Readonly<Record<string, ParameterSchema>>;
  /** The measures that `weigh` reads; [] for none. */
  readonly measures: readonly Measure[];
  /**
   * Numeric node attributes in the graph's file that the functions read, such as `battery`; by default none. The graph
   * must have a number for each node.
   */
  readonly attributes?: readonly string[];
  /** The same for numeric edge attributes, such as `weight`. The graph must have a number for each edge. */
  readonly edgeAttributes?: readonly string[];
  /**
   * Writes the weight of each neighbor to out[0..view.degree). Weights must be finite, not negative, and depend only on
   * the arguments. A neighbor is picked with probability proportional to its weight, or uniformly if all weights are 0.
   * Called once per node, so millions of times on large graphs: do not allocate in it. With `learning`, it is called for
   * each turn of a node.
   */
  weigh(view: View, parameters: Parameters, out: Float64Array): void;
  /** How nodes learn from exchanges; absent if weights do not depend on them. */
  readonly learning?: Learning;
}
