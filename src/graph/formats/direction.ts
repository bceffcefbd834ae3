import { type Message, msg, setting } from '../../base/errors/index.ts';
import { buildFromEdges } from '../csr.ts';
import type { Graph } from '../graph.ts';
import { filterEdges, findEdgeEntry, type ListedEdges } from '../listed-edges.ts';
import type { Reading } from './reading.ts';

/** The information about edge direction from the file and from the user's options. */
interface Direction extends Pick<Reading, 'direction'> {
  /** 1 for each listed edge that the file marks as directed; null if no edge is marked as directed. */
  readonly isArc: Uint8Array | null;
  /** True if the file does not specify whether its edges are directed. */
  readonly mayBeArcs?: boolean;
}

/**
 * A file that does not say whether it is directed may list each edge in both directions. If at least this fraction of
 * the file's edges are duplicates, the edges are treated as directed arcs, and each arc is checked for a reverse arc.
 */
const MIN_DUPLICATE_FRACTION = 0.01;

/**
 * Builds an undirected graph from the listed edges, without self-loops and duplicates.
 *
 * @returns the graph, the listed edges that remain, and phrases that describe what was dropped or merged
 */
export function buildUndirected(
  nodeCount: number,
  listed: ListedEdges,
  { isArc, mayBeArcs, direction }: Direction,
): { graph: Graph; edges: ListedEdges; details: Message[]; hasOneWayArcs?: boolean } {
  const { sources, targets } = listed;
  const { graph, loops, doubles } = buildFromEdges(nodeCount, sources, targets);
  const areArcs =
    mayBeArcs && (direction === 'mutual' || doubles >= MIN_DUPLICATE_FRACTION * sources.length);
  const arcs = areArcs ? new Uint8Array(sources.length).fill(1) : isArc;
  const {
    isListed,
    oneWay = 0,
    repeats = doubles,
  } = arcs === null ? {} : markArcs(graph, listed, arcs);
  const details: Message[] = describeDroppedEdges({ loops, doubles: repeats });
  if (isListed !== undefined && oneWay > 0 && direction === 'mutual') {
    const edges = filterEdges(
      listed,
      (edge) =>
        sources[edge] !== targets[edge] &&
        isListed[findEdgeEntry(graph, targets[edge], sources[edge])] === 1,
    );
    details.push(`dropped ${formatPlainCount(oneWay, 'arc')} without a reverse`);
    return { graph: buildFromEdges(nodeCount, edges.sources, edges.targets).graph, edges, details };
  }
  if (isArc !== null) {
    details.push(
      `arcs read as edges, ${oneWay === 0 ? 'each with' : `${oneWay} without`} a reverse`,
    );
  } else if (oneWay > 0 && oneWay < graph.edgeCount) {
    details.push(
      msg`${formatPlainCount(oneWay, 'edge')} listed in one direction only (${setting({ direction: 'mutual' })} drops such edges)`,
    );
  }
  const hasOneWayArcs = isArc !== null && oneWay > 0 && direction === undefined;
  return { graph, edges: listed, details, hasOneWayArcs };
}

/**
 * Marks the entries of `graph.neighbors` that occur in the file. A directed arc marks one entry, and an undirected edge
 * marks the entries for both directions.
 */
function markArcs(graph: Graph, { sources, targets }: ListedEdges, isArc: Uint8Array) {
  const isListed = new Uint8Array(graph.neighbors.length);
  let repeats = 0;
  for (let edge = 0; edge < sources.length; edge++) {
    if (sources[edge] === targets[edge]) continue;
    const entry = findEdgeEntry(graph, sources[edge], targets[edge]);
    repeats += isListed[entry];
    isListed[entry] = 1;
    if (isArc[edge] !== 1) isListed[findEdgeEntry(graph, targets[edge], sources[edge])] = 1;
  }
  let oneWay = isListed.length;
  for (let entry = 0; entry < isListed.length; entry++) oneWay -= isListed[entry];
  return { isListed, oneWay, repeats };
}

/** Returns phrases that describe the edges removed while building a graph. */
export function describeDroppedEdges({
  loops,
  doubles,
}: {
  loops: number;
  doubles: number;
}): string[] {
  return [
    ...(loops > 0 ? [`dropped ${formatPlainCount(loops, 'self-loop')}`] : []),
    ...(doubles > 0 ? [`merged ${formatPlainCount(doubles, 'repeated edge')}`] : []),
  ];
}

/** Formats a count without thousands separators, like the other numbers in the summary line of a file. */
function formatPlainCount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
