import type { z } from 'zod';
import { inputError } from '../../base/errors/index.ts';
import type { Key } from '../../base/random/index.ts';
import { createEdgeList, type EdgeList } from '../edge-list.ts';
import type { Graph } from '../graph.ts';
import { MOST_EDGES } from './parameters.ts';

/** A graph made by a family. */
export interface Made {
  readonly graph: Graph;
  /** The community of each node, from 0. Missing if the family plants none. */
  readonly communities?: Uint32Array;
}

/**
 * The size of a graph: the exact number of nodes and the approximate number of edges. If that is unknown, the maximum.
 */
export interface Size {
  readonly nodes: number;
  readonly edges: number;
  /** Approximate number of steps that the generator needs, if that exceeds the number of edges. */
  readonly steps?: number;
}

/**
 * A family of graphs: one file in `families`, and a line in its index. All random choices depend only on the key and
 * the position in the graph, through `src/base/random`. Logarithms and powers must also come from there, because those give
 * the same result on every engine.
 */
export interface Family<P extends z.ZodObject = z.ZodObject> {
  /** A one-line description that helps to choose a family. */
  readonly summary: string;
  /** Each parameter has a description and bounds. `make` checks combinations of parameters. */
  readonly parameters: P;
  /** Estimates the size of a graph before it is made, so that callers can refuse graphs that are too large. */
  sizeOf(parameters: z.output<P>): Size;
  /**
   * Makes one graph.
   *
   * @throws GossipError `input` if no graph has these parameters
   */
  make(parameters: z.output<P>, key: Key): Made;
  /**
   * Returns the published system's name for a graph with these parameters. Default: the family's name and all values.
   */
  nameOf?(parameters: z.output<P>): string;
}

/** Infers the types of a family's parameters from their schema. */
export function createFamily<P extends z.ZodObject>(family: Family<P>): Family<P> {
  return family;
}

/**
 * Creates an empty list with room for a random number of edges.
 *
 * @param expected the mean of that number
 * @throws GossipError `input` if a graph cannot have this many edges
 */
export function expectEdges(expected: number): EdgeList {
  return createEdgeList(mostEdges(expected));
}

/**
 * Returns a number of edges that a random graph is very unlikely to exceed, given the expected number.
 *
 * @throws GossipError if a graph cannot have this many edges
 */
export function mostEdges(expected: number): number {
  const most = expected + 6 * Math.sqrt(expected);
  if (most <= MOST_EDGES) return most;
  throw inputError(
    `about ${Math.round(expected)} edges are too many: a graph has at most ${MOST_EDGES}`,
  );
}

/**
 * Checks a number of nodes.
 *
 * @throws GossipError if nodeCount is not an integer from minimum to maximum (default: 2^32 - 2)
 */
export function requireNodeCount(nodeCount: number, minimum: number, maximum = 2 ** 32 - 2): void {
  if (!Number.isInteger(nodeCount) || nodeCount < minimum || nodeCount > maximum) {
    throw inputError(
      `this graph cannot have ${nodeCount} nodes: use an integer from ${minimum} to ${maximum}`,
    );
  }
}
