/**
 * Stores what each node believes about its peers during a run. If every node tracks all other nodes (full views), this
 * takes one byte per pair of nodes. If nodes track only some peers (partial views), each node has a map.
 */
import type { Belief } from '../../../model/protocols/timed-protocol.ts';
import { MAX_FULL_VIEW_NODES } from '../../../model/time/settings.ts';
import type { OverlaySummary } from '../measurements.ts';

/**
 * The beliefs, indexed by their numeric code. `alive` has the code 0, and a new typed array is filled with zeros. In a
 * run without failures, the large array of beliefs is therefore never written, and uses no physical memory.
 */
export const BELIEFS: readonly Belief[] = ['alive', 'suspect', 'dead', 'unknown', 'left'];
export const [ALIVE, SUSPECT, DEAD, UNKNOWN, LEFT] = BELIEFS.keys();

/** What each node believes about each other node, as indexes into `BELIEFS`. */
export interface Beliefs {
  get(node: number, peer: number): number;
  /** Sets a belief and returns the belief actually stored. Partial views store `unknown` in place of `dead` and `left`. */
  set(node: number, peer: number, belief: number): number;
  /**
   * Calls `visit` for every peer for which the node has a belief other than `unknown`. It may also be called for peers
   * whose belief is `unknown`.
   */
  forEach(node: number, visit: (peer: number, belief: number) => void): void;
  /** Returns the peers that the node believes to be `alive` or `suspect`, in ascending order. */
  view(node: number): number[];
  /** Resets all of the node's beliefs to `unknown`. */
  clear(node: number): void;
}

/**
 * Creates the beliefs for full views, in which every node tracks all other nodes. `founders` has a 1 for each node that
 * is a member from the start, and these nodes initially believe each other to be alive. Throws if there are too many
 * nodes.
 */
export function createFullBeliefs(founders: Uint8Array): Beliefs {
  const count = founders.length;
  if (count > MAX_FULL_VIEW_NODES) {
    throw new Error(
      `a membership protocol with full views supports at most ${MAX_FULL_VIEW_NODES} nodes, but this run has ${count}`,
    );
  }
  const pairs = new Uint8Array(count * count);
  const clear = (node: number) => void pairs.fill(UNKNOWN, node * count, (node + 1) * count);
  for (let late = 0; late < count; late++) {
    if (founders[late] === 1) continue;
    clear(late);
    for (let node = 0; node < count; node++) pairs[node * count + late] = UNKNOWN;
  }
  return {
    get: (node, peer) => pairs[node * count + peer],
    set(node, peer, belief) {
      pairs[node * count + peer] = belief;
      return belief;
    },
    forEach(node, visit) {
      for (let peer = 0; peer < count; peer++) {
        if (peer !== node) visit(peer, pairs[node * count + peer]);
      }
    },
    view(node) {
      const view = new Array<number>(count);
      let length = 0;
      for (let peer = 0; peer < count; peer++) {
        if (peer !== node && pairs[node * count + peer] <= SUSPECT) view[length++] = peer;
      }
      view.length = length;
      return view;
    },
    clear,
  };
}

/** Creates partial views, all initially empty. */
export function createPartialBeliefs(count: number): Beliefs {
  const views = Array.from({ length: count }, () => new Map<number, number>());
  return {
    get: (node, peer) => views[node].get(peer) ?? UNKNOWN,
    set(node, peer, belief) {
      if (belief > SUSPECT) views[node].delete(peer);
      else views[node].set(peer, belief);
      return belief > SUSPECT ? UNKNOWN : belief;
    },
    forEach(node, visit) {
      for (const [peer, belief] of views[node]) visit(peer, belief);
    },
    view: (node) => [...views[node].keys()].sort((a, b) => a - b),
    clear: (node) => views[node].clear(),
  };
}

/** Creates the connected components of nodes that have no links yet. */
export function createComponents(nodeCount: number) {
  /** A union-find structure, indexed by node: the node's parent or, for a root, the negated size of its set. */
  const parents = new Int32Array(nodeCount).fill(-1);
  const findRoot = (node: number): number => (parents[node] < 0 ? node : findRoot(parents[node]));
  return {
    join(node: number, peer: number): void {
      const root = findRoot(node);
      const other = findRoot(peer);
      if (root === other) return;
      const larger = parents[root] <= parents[other] ? root : other;
      const smaller = root + other - larger;
      parents[larger] += parents[smaller];
      parents[smaller] = larger;
    },
    sizeOf: (node: number): number => -parents[findRoot(node)],
    connects: (nodes: readonly number[]): boolean =>
      nodes.every((node) => findRoot(node) === findRoot(nodes[0])),
  };
}

/**
 * Summarizes the overlay: the directed graph that links each node to the peers in its view. Only the nodes marked with
 * 1 in `up` are included.
 */
export function summarizeOverlay(beliefs: Beliefs, up: Uint8Array): OverlaySummary {
  const summary = { nodes: 0, links: 0, oneSided: 0, largestPart: 0 };
  const components = createComponents(up.length);
  for (let node = 0; node < up.length; node++) {
    if (up[node] === 0) continue;
    summary.nodes++;
    for (const peer of beliefs.view(node)) {
      if (up[peer] === 0) continue;
      summary.links++;
      if (beliefs.get(peer, node) > SUSPECT) summary.oneSided++;
      components.join(node, peer);
    }
    summary.largestPart = Math.max(summary.largestPart, components.sizeOf(node));
  }
  return summary;
}
