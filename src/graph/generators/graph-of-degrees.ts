import { inputError } from '../../base/errors/index.ts';
import type { Graph } from '../graph.ts';
import { complementOf } from './complement.ts';
import type { Size } from './family.ts';
import { MOST_EDGES } from './parameters.ts';
import { realizeDegrees } from './realize-degrees.ts';
import { createSwitcher } from './switcher.ts';

/**
 * Maximum number of tries to match stubs. Most graphs need one; tiny graphs, and degrees that few graphs have, need
 * more.
 */
const MOST_TRIES = 100;
/** Maximum number of edge ends that all tries after the first match together. */
const MOST_STUBS = 1e6;
/** Random switches per edge end for a graph that was built without random choices, because matching found none. */
const SWITCHES = 10;

/** Estimates the size of a graph with this number of edge ends. */
export function sizeOfDegrees(nodes: number, ends: number): Size {
  // Each switch of an edge moves part of its nodes' neighbors.
  return { nodes, edges: ends / 2, steps: ends ** 2 / nodes / 8 };
}

/**
 * Creates a random simple graph in which node i has degrees[i] neighbors. Stubs are matched at random, then each loop
 * and duplicate edge is switched with a random edge (B. D. McKay, N. C. Wormald: Uniform generation of random regular
 * graphs of moderate degree, J. Algorithms 11, 1990; here without the rejections that make it exactly uniform). If
 * nodes have more than half of the others as neighbors, the result is the complement of a sparser graph. If matching
 * finds no graph, one is built without random choices, and its edges are switched. Needs about 8 bytes per edge end
 * while it works, and returns 4 of them.
 *
 * @param draw returns numbers in [0, 1)
 * @param switches random switches per edge end after the matching. If a few degrees are much higher than the others,
 * the matching gives many duplicate edges; without further switches, graphs with triangles would be too frequent
 * @throws GossipError `input` if there are too many edges, or no graph has these degrees
 */
export function graphOfDegrees(degrees: Uint32Array, draw: () => number, switches = 0): Graph {
  const nodeCount = degrees.length;
  const stubs = degrees.reduce((sum, degree) => sum + degree, 0);
  if (stubs > 2 * MOST_EDGES)
    throw inputError(`${stubs / 2} edges are too many: at most ${MOST_EDGES}`);
  if (stubs > nodeCount ** 2 / 2) {
    return complementOf(
      graphOfDegrees(
        degrees.map((degree) => nodeCount - 1 - degree),
        draw,
        switches,
      ),
    );
  }
  const offsets = new Uint32Array(nodeCount + 1);
  for (let node = 0; node < nodeCount; node++) offsets[node + 1] = offsets[node] + degrees[node];
  const most = Math.min(MOST_TRIES, 1 + Math.ceil(MOST_STUBS / (stubs + 1)));
  for (let tries = 0; tries < most && stubs % 2 === 0; tries++) {
    const neighbors = matchStubs(offsets, draw);
    const switcher = createSwitcher(offsets, neighbors, draw);
    if (!switcher.switchDoubles()) continue;
    switcher.shuffle(switches * stubs);
    return { nodeCount, edgeCount: stubs / 2, offsets, neighbors, numbers: null, labels: null };
  }
  const neighbors = stubs % 2 === 0 ? realizeDegrees(offsets) : null;
  if (neighbors === null) throw inputError('no graph has these degrees');
  createSwitcher(offsets, neighbors, draw).shuffle(SWITCHES * stubs);
  return { nodeCount, edgeCount: stubs / 2, offsets, neighbors, numbers: null, labels: null };
}

/** Matches stubs at random. Returns the neighbors of all nodes, ascending, with loops and duplicates. */
function matchStubs(offsets: Uint32Array, draw: () => number): Uint32Array {
  const ends = shuffledStubs(offsets, draw);
  const filled = offsets.slice();
  const rows = new Uint32Array(ends.length);
  for (let i = 0; i < ends.length; i += 2) {
    rows[filled[ends[i]]++] = ends[i + 1];
    rows[filled[ends[i + 1]]++] = ends[i];
  }
  // Rows are symmetric, so writing each node into its neighbors' rows in ascending order sorts them.
  filled.set(offsets);
  for (let node = 0; node + 1 < offsets.length; node++) {
    for (let i = offsets[node]; i < offsets[node + 1]; i++) ends[filled[rows[i]]++] = node;
  }
  return ends;
}

function shuffledStubs(offsets: Uint32Array, draw: () => number): Uint32Array {
  const ends = new Uint32Array(offsets[offsets.length - 1]);
  for (let node = 0; node + 1 < offsets.length; node++)
    ends.fill(node, offsets[node], offsets[node + 1]);
  for (let i = ends.length - 1; i > 0; i--) {
    const j = Math.floor(draw() * (i + 1));
    const end = ends[i];
    ends[i] = ends[j];
    ends[j] = end;
  }
  return ends;
}
