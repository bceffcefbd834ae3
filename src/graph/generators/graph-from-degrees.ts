import { inputError } from '../../base/errors/index.ts';
import type { Graph } from '../graph.ts';
import { firstAbove, firstFrom } from '../search.ts';
import { complementGraph } from './complement.ts';
import type { Size } from './family.ts';
import { MAX_EDGES } from './parameters.ts';

/**
 * Maximum number of attempts to match stubs (edge endpoints). Most graphs need one attempt. More are needed for tiny
 * graphs, and for degree sequences that only a few simple graphs satisfy.
 */
const MAX_TRIES = 100;
/** Limits the work spent on retries: the total number of stubs matched after the first attempt. */
const MAX_STUBS = 1e6;
/**
 * If random stub matching fails, the graph is built deterministically and then randomized with this many edge switches
 * per stub.
 */
const SWITCHES = 10;

/** Estimates the size of a graph whose degrees add up to `ends`. */
export function estimateSizeFromDegrees(nodes: number, ends: number): Size {
  // Each edge switch shifts part of its nodes' sorted neighbor lists, so the cost per switch grows with the degree.
  return { nodes, edges: ends / 2, steps: ends ** 2 / nodes / 8 };
}

/**
 * Creates a random simple graph in which node i has degrees[i] neighbors. Stubs (edge endpoints) are matched at random.
 * Each self-loop and duplicate edge is then removed by swapping endpoints with a random edge, which is called a switch.
 * This follows B. D. McKay, N. C. Wormald (Uniform generation of random regular graphs of moderate degree, J.
 * Algorithms 11, 1990), but omits the rejection steps that make the distribution exactly uniform.
 *
 * If the average degree exceeds half the node count, the sparser complement graph is generated and then inverted. If
 * matching fails, a graph is built deterministically and then randomized by switches. Needs about 8 bytes per stub
 * while running, and the result takes 4 bytes per stub.
 *
 * @param draw returns numbers in [0, 1)
 * @param switches the number of extra random switches per stub after the matching. They are needed if a few degrees are
 * much higher than the others. The matching then produces many duplicate edges, and repairing these biases the result
 * toward triangles.
 * @throws GossipError `input` if there are too many edges, or no graph has these degrees
 */
export function graphFromDegrees(degrees: Uint32Array, draw: () => number, switches = 0): Graph {
  const nodeCount = degrees.length;
  const stubs = degrees.reduce((sum, degree) => sum + degree, 0);
  if (stubs > 2 * MAX_EDGES)
    throw inputError(`${stubs / 2} edges are too many: the maximum is ${MAX_EDGES}`);
  if (stubs > nodeCount ** 2 / 2) {
    return complementGraph(
      graphFromDegrees(
        degrees.map((degree) => nodeCount - 1 - degree),
        draw,
        switches,
      ),
    );
  }
  const offsets = new Uint32Array(nodeCount + 1);
  for (let node = 0; node < nodeCount; node++) offsets[node + 1] = offsets[node] + degrees[node];
  const maxTries = Math.min(MAX_TRIES, 1 + Math.ceil(MAX_STUBS / (stubs + 1)));
  for (let tries = 0; tries < maxTries && stubs % 2 === 0; tries++) {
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

/**
 * Matches stubs at random. Returns the neighbors of all nodes, sorted within each node, including self-loops and
 * duplicates.
 */
function matchStubs(offsets: Uint32Array, draw: () => number): Uint32Array {
  const ends = shuffledStubs(offsets, draw);
  const filled = offsets.slice();
  const rows = new Uint32Array(ends.length);
  for (let i = 0; i < ends.length; i += 2) {
    rows[filled[ends[i]]++] = ends[i + 1];
    rows[filled[ends[i + 1]]++] = ends[i];
  }
  // Sort the neighbor lists without comparisons: visit the nodes in ascending order, and append each node to the lists
  // of its neighbors. This works because every edge is stored in both directions.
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

/**
 * Deterministically builds a simple graph with the given degrees. Returns the neighbors of all nodes, sorted within
 * each node, or null if there is no such graph. In each step, the node with the highest remaining degree is connected
 * to the nodes with the next highest remaining degrees (V. Havel, 1955; S. L. Hakimi, 1962).
 *
 * @param offsets node i has offsets[i + 1] - offsets[i] neighbors; the sum must be even
 */
export function realizeDegrees(offsets: Uint32Array): Uint32Array | null {
  const nodeCount = offsets.length - 1;
  const missing = Uint32Array.from({ length: nodeCount }, (_, i) => offsets[i + 1] - offsets[i]);
  // Nodes in descending order of remaining degree. A step may connect only some of the nodes that have the same
  // remaining degree. It then takes the last of those nodes, so that the array stays sorted.
  const order = Uint32Array.from(missing.keys()).sort((a, b) => missing[b] - missing[a]);
  const filled = offsets.slice();
  const neighbors = new Uint32Array(offsets[nodeCount]);
  // behind[count] is the number of nodes with a remaining degree of at least `count`. Since `order` is sorted, this is
  // also the index in `order` just past the last such node.
  const behind = new Uint32Array(nodeCount + 1);
  for (const count of missing) behind[Math.min(count, nodeCount)]++;
  for (let count = nodeCount; count > 0; count--) behind[count - 1] += behind[count];
  const join = (node: number, other: number) => {
    neighbors[filled[node]++] = other;
    neighbors[filled[other]++] = node;
    behind[missing[other]--]--;
  };

  for (let place = 0; place < nodeCount; place++) {
    const node = order[place];
    const last = place + missing[node];
    if (last === place) break;
    if (last >= nodeCount || missing[order[last]] === 0) return null;
    const minRemaining = missing[order[last]];
    let chosen = place + 1;
    for (; missing[order[chosen]] > minRemaining; chosen++) join(node, order[chosen]);
    const end = behind[minRemaining];
    for (let left = last - chosen; left >= 0; left--) join(node, order[end - 1 - left]);
  }
  for (let node = 0; node < nodeCount; node++)
    neighbors.subarray(offsets[node], offsets[node + 1]).sort();
  return neighbors;
}

/** Maximum number of random edges to try as the switch partner of one self-loop or duplicate edge. */
const MAX_SWITCH_TRIES = 1000;

/** Rewires edges while preserving every node's degree. */
interface Switcher {
  /**
   * Removes each self-loop and duplicate edge by swapping its endpoints with a random edge. Returns false if no
   * suitable edge was found for one of these swaps.
   */
  switchDoubles(): boolean;
  /**
   * Attempts `times` switches of random edges in a simple graph. Switches that would create self-loops or duplicates
   * are skipped.
   */
  shuffle(times: number): void;
}

/**
 * Creates a `Switcher`. A switch takes an edge (u, v) and a random edge (x, y), and replaces them with (u, x) and (v,
 * y).
 *
 * @param neighbors the neighbors of node i are at offsets[i]..offsets[i + 1], in ascending order; a self-loop occurs
 * twice
 */
function createSwitcher(
  offsets: Uint32Array,
  neighbors: Uint32Array,
  draw: () => number,
): Switcher {
  const hasNeighbor = (node: number, neighbor: number, times = 1) => {
    const last = firstFrom(neighbors, neighbor, offsets[node], offsets[node + 1]) + times - 1;
    return last < offsets[node + 1] && neighbors[last] === neighbor;
  };
  const replace = (node: number, old: number, by: number) => {
    let at = firstFrom(neighbors, old, offsets[node], offsets[node + 1]);
    for (; at + 1 < offsets[node + 1] && neighbors[at + 1] < by; at++)
      neighbors[at] = neighbors[at + 1];
    for (; at > offsets[node] && neighbors[at - 1] > by; at--) neighbors[at] = neighbors[at - 1];
    neighbors[at] = by;
  };
  const drawSlot = () => Math.floor(draw() * neighbors.length);
  const findNode = (slot: number) => firstAbove(offsets, slot, 0, offsets.length) - 1;
  const trySwitch = (u: number, v: number): boolean => {
    const slot = drawSlot();
    const x = findNode(slot);
    const y = neighbors[slot];
    if (x === y || x === u || x === v || y === u || y === v) return false;
    if (hasNeighbor(u, x) || hasNeighbor(v, y)) return false;
    replace(u, v, x);
    replace(v, u, y);
    replace(x, y, u);
    replace(y, x, v);
    return true;
  };

  return {
    switchDoubles() {
      for (const [u, v] of surplusEdges(offsets, neighbors)) {
        // An earlier switch may have removed one copy of this edge already.
        for (let tries = 0; hasNeighbor(u, v, 2) && !trySwitch(u, v); tries++)
          if (tries === MAX_SWITCH_TRIES) return false;
      }
      return true;
    },
    shuffle(times) {
      for (let i = 0; i < times; i++) {
        const slot = drawSlot();
        trySwitch(findNode(slot), neighbors[slot]);
      }
    },
  };
}

function surplusEdges(offsets: Uint32Array, neighbors: Uint32Array): [number, number][] {
  const surplus: [number, number][] = [];
  for (let node = 0; node + 1 < offsets.length; node++) {
    for (let i = offsets[node], times = 0; i < offsets[node + 1]; i++) {
      const neighbor = neighbors[i];
      times = i > offsets[node] && neighbor === neighbors[i - 1] ? times + 1 : 1;
      // A self-loop occurs twice in its node's row.
      if (neighbor === node ? times % 2 === 0 : neighbor > node && times > 1) {
        surplus.push([node, neighbor]);
      }
    }
  }
  return surplus;
}
