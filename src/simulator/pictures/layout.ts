/// <reference path="./forceatlas2.d.ts" />
import iterate from 'graphology-layout-forceatlas2/iterate.js';
import { deriveStreamKey, Purpose, sequence } from '../../base/random/index.ts';
import type { Graph } from '../../graph/index.ts';
import { communities as findCommunities } from '../../graph/measures/louvain.ts';

/** Coordinates of the nodes in arbitrary units; x grows to the right, y downwards. */
export interface GraphLayout {
  readonly x: Float64Array;
  readonly y: Float64Array;
}

/**
 * In graphs with more nodes than this, the repulsion between distant nodes is approximated (Barnes-Hut) instead of
 * computed exactly.
 */
const MAX_EXACT_FORCE_NODES = 500;
/**
 * Graphs with up to this many nodes count as small. The layout of a small graph gets more iterations. Its nodes are
 * drawn so large that they could overlap, so it also pushes them apart.
 */
const SMALL_GRAPH_NODES = 300;
/** The number of final iterations in which the nodes of a small graph are kept from overlapping. */
const SPACING_ITERATIONS = 100;
/** Larger graphs start without communities, whose detection would delay the first picture. */
const MAX_GROUPED_NODES = 20_000;
/** The iteration that decides the orientation of a large graph, so that it does not turn while someone watches. */
const ORIENTING_ITERATION = 6;
/** The weight of an edge within a community. Other edges have 1. */
const COMMUNITY_PULL = 1.5;
/** Angle between consecutive nodes of a spiral that fills a disk evenly. */
const GOLDEN_ANGLE = Math.PI * (3 - Math.sqrt(5));

/**
 * Computes a layout with ForceAtlas2 (M. Jacomy et al.: ForceAtlas2, a continuous graph layout algorithm for handy
 * network visualization, PLoS ONE 9(6), 2014). It is a pure function of the graph and the communities. Nodes start in a
 * spiral, or in one spiral per community. Edges within a community attract more strongly, which separates the
 * communities. A tall layout is transposed, because pictures are in landscape format.
 *
 * @param communities by default, those that a fixed seed detects, so that a graph looks the same everywhere
 */
export function layOut(graph: Graph, communities: ArrayLike<number> | null = null): GraphLayout {
  const settling = startLayout(graph, communities);
  while (settling.step());
  return settling.layout();
}

/** A layout in progress. */
export interface LayoutInProgress {
  /** Computes one iteration. Returns false after the last one. */
  step(): boolean;
  /** Returns the current positions. */
  layout(): GraphLayout;
}

/** The number of entries per node and per edge in the arrays of `iterate`. */
const PER_NODE = 10;
const PER_EDGE = 3;

/**
 * Starts computing the same layout as `layOut`, but lets the caller run one iteration at a time. `first` optionally
 * overrides the initial positions, whose orientation it keeps.
 */
export function startLayout(
  graph: Graph,
  communities: ArrayLike<number> | null,
  first: GraphLayout | null = null,
): LayoutInProgress {
  const { nodeCount, edgeCount, offsets, neighbors } = graph;
  const groups = communities ?? detectCommunities(graph);
  const of = (node: number) => groups?.[node] ?? 0;
  const start = first ?? createInitialLayout(nodeCount, of);
  const pull = groups === null ? 1 : COMMUNITY_PULL;
  // The entries of each node are: x, y, force in x, force in y, previous force in x, previous force in y, mass,
  // convergence, size, and whether the node is fixed.
  const nodes = new Float32Array(PER_NODE * nodeCount);
  for (let node = 0; node < nodeCount; node++) {
    nodes.set([start.x[node], start.y[node], 0, 0, 0, 0, 1, 1, 1, 0], PER_NODE * node);
  }
  // Per edge: the offsets of its two endpoints in `nodes`, and its weight.
  const edges = new Float32Array(PER_EDGE * edgeCount);
  let at = 0;
  for (let node = 0; node < nodeCount; node++) {
    for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
      const other = neighbors[slot];
      if (other <= node) continue;
      const weight = of(node) === of(other) ? pull : 1;
      nodes[PER_NODE * node + 6] += weight;
      nodes[PER_NODE * other + 6] += weight;
      edges.set([PER_NODE * node, PER_NODE * other, weight], at);
      at += PER_EDGE;
    }
  }
  const settings = {
    linLogMode: false,
    outboundAttractionDistribution: true,
    adjustSizes: false,
    edgeWeightInfluence: 1,
    scalingRatio: 10,
    strongGravityMode: true,
    gravity: 0.05,
    slowDown: 1 + Math.log(nodeCount),
    barnesHutOptimize: nodeCount > MAX_EXACT_FORCE_NODES,
    barnesHutTheta: 1,
  };
  const iterations = countIterations(nodeCount);
  const isSmall = nodeCount <= SMALL_GRAPH_NODES;
  let done = 0;
  let isTransposed = false;
  const read = (): GraphLayout => ({
    x: Float64Array.from({ length: nodeCount }, (_, node) => nodes[PER_NODE * node]),
    y: Float64Array.from({ length: nodeCount }, (_, node) => nodes[PER_NODE * node + 1]),
  });
  return {
    step() {
      if (isSmall && done === iterations - SPACING_ITERATIONS) {
        const radius = radiusIn(read());
        for (let node = 0; node < nodeCount; node++) nodes[PER_NODE * node + 8] = radius;
        settings.adjustSizes = true;
      }
      iterate(settings, nodes, edges);
      done++;
      if (first === null && (isSmall || done === ORIENTING_ITERATION))
        isTransposed = isTall(read());
      return done < iterations;
    },
    layout() {
      const { x, y } = read();
      return isTransposed ? { x: y, y: x } : { x, y };
    },
  };
}

function detectCommunities(graph: Graph): ArrayLike<number> | null {
  if (graph.nodeCount > MAX_GROUPED_NODES) return null;
  // The graph's hash would also depend on labels, which not every view knows.
  const graphWords = [graph.nodeCount, graph.edgeCount];
  return findCommunities(
    graph,
    sequence(deriveStreamKey({ seed: 0, graphWords }, Purpose.community)),
  );
}

/** Returns the node radius at which all nodes together cover about a sixth of the layout's area. */
function radiusIn({ x, y }: GraphLayout): number {
  return 0.23 * Math.sqrt((extent(x) * extent(y)) / x.length);
}

/** Returns the number of iterations. It is lower for large graphs, so that 10,000 nodes take a few seconds. */
function countIterations(nodeCount: number): number {
  if (nodeCount <= SMALL_GRAPH_NODES) return 300;
  return Math.round(Math.min(100, Math.max(20, 500_000 / nodeCount)));
}

/** Returns whether a layout is taller than it is wide. */
function isTall({ x, y }: GraphLayout): boolean {
  return extent(y) > extent(x);
}

/** Returns the minimum and the maximum of the coordinates. */
export function bounds(coordinates: Float64Array): [least: number, greatest: number] {
  return [Math.min(...coordinates), Math.max(...coordinates)];
}

function extent(coordinates: Float64Array): number {
  const [min, max] = bounds(coordinates);
  return max - min;
}

/**
 * Computes the initial positions. The nodes of each community are arranged in a spiral, and the centers of the spirals
 * lie on a circle. Each community gets an arc of that circle, whose length is proportional to the community's number of
 * nodes.
 */
function createInitialLayout(
  nodeCount: number,
  communityOf: (node: number) => number,
): GraphLayout {
  const members: number[][] = [];
  for (let node = 0; node < nodeCount; node++) {
    const community = communityOf(node);
    members[community] ??= [];
    members[community].push(node);
  }
  const groups = members.filter((group) => group !== undefined);
  const radius = groups.length === 1 ? 0 : 8 * Math.sqrt(nodeCount);
  const x = new Float64Array(nodeCount);
  const y = new Float64Array(nodeCount);
  let before = 0;
  for (const group of groups.sort((a, b) => b.length - a.length)) {
    const around = ((before + group.length / 2) / nodeCount) * 2 * Math.PI;
    before += group.length;
    for (const [index, node] of group.entries()) {
      const distance = 5 * Math.sqrt(index + 0.5);
      x[node] = radius * Math.cos(around) + distance * Math.cos(index * GOLDEN_ANGLE);
      y[node] = radius * Math.sin(around) + distance * Math.sin(index * GOLDEN_ANGLE);
    }
  }
  return { x, y };
}
