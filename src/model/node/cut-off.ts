/**
 * The end of a run whose nodes are cut off from each other for good.
 *
 * Without the nodes that are gone, the graph falls into parts, and no value ever gets from one to another. Nodes that
 * will come back, and links that a partition cuts, belong to the parts. With a built-in protocol, values stay between the
 * least and the greatest of their part, so a part that agrees has settled. A run is cut off when all parts have settled
 * on values that do not meet its rule for the end.
 */
import type { HostConfiguration } from '../configuration.ts';
import type { RoundFaults } from '../faults/faults.ts';
import type { Beginning } from './progress.ts';

/** The state of a run after a round. */
export interface RunState {
  readonly values: Float64Array;
  readonly beginning: Pick<Beginning, 'final' | 'allowed'>;
  /** The faults of the round; null: none. */
  readonly faults: Pick<RoundFaults, 'isGone' | 'mayForget'> | null;
  /** Whether the rumor is stuck at all nodes (see Behavior). Only read if nodes can lose interest. */
  readonly isStuck: boolean;
}

/** Finds out whether runs are cut off. */
export interface CutOff {
  /** Begins a run. */
  begin(): void;
  /**
   * Checks a run that has not converged. If it is cut off, returns the number of nodes that are gone or outside the
   * largest part, which is at least 1. Otherwise returns 0.
   */
  count(state: RunState): number;
  /**
   * Returns the number of nodes in the parts that have the final value, of a minimum or maximum without faults. A run is
   * not cut off while fewer hold it.
   */
  reachOf(valuesOf: () => Float64Array, final: number): number;
}

/** Creates the check. It allocates nothing per round, and searches the graph only after more nodes are gone. */
export function createCutOff(configuration: HostConfiguration): CutOff {
  const { graph, aggregate, until, behavior } = configuration;
  const { nodeCount, offsets, neighbors } = graph;
  const hasInterest = (behavior?.interest ?? null) !== null;
  // A custom protocol may keep numbers that change a value later, whenever two nodes meet.
  const isCustom = (behavior?.origin.protocol.sha256 ?? null) !== null;
  /** The nodes that are not gone, part after part, and where each part ends in this list. */
  const members = new Uint32Array(nodeCount);
  const ends = new Uint32Array(nodeCount);
  const isFound = new Uint8Array(nodeCount);
  let parts = 0;
  let largest = 0;
  /** Number of nodes that were gone at the last search. Within a run it only grows, so it identifies them. */
  let goneThen = -1;
  /** The last node that could still change by a neighbor. It mostly still can, which ends the check at once. */
  let witness = 0;
  /** The last result of reachOf, which holds for all runs that have the same start. */
  let reach = 0;

  function canNeighborsChange({ values, faults }: RunState, most: number): boolean {
    for (let step = 0; step < nodeCount; step++, witness = (witness + 1) % nodeCount) {
      if (faults?.isGone(witness)) continue;
      for (let slot = offsets[witness]; slot < offsets[witness + 1]; slot++) {
        const other = neighbors[slot];
        const differs = isCustom || Math.abs(values[other] - values[witness]) > most;
        if (differs && !faults?.isGone(other)) return true;
      }
    }
    return false;
  }

  function findParts(faults: RunState['faults']): void {
    if (faults === null && goneThen === 0) return;
    let gone = 0;
    for (let node = 0; node < nodeCount; node++) {
      isFound[node] = faults?.isGone(node) ? 1 : 0;
      gone += isFound[node];
    }
    if (gone === goneThen) return;
    goneThen = gone;
    parts = 0;
    largest = 0;
    for (let root = 0, length = 0; root < nodeCount; root++) {
      if (isFound[root] === 1) continue;
      const start = length;
      isFound[root] = 1;
      members[length++] = root;
      for (let at = start; at < length; at++) {
        for (let slot = offsets[members[at]]; slot < offsets[members[at] + 1]; slot++) {
          if (isFound[neighbors[slot]] === 1) continue;
          isFound[neighbors[slot]] = 1;
          members[length++] = neighbors[slot];
        }
      }
      ends[parts++] = length;
      largest = Math.max(largest, length - start);
    }
  }

  /** Checks that each part agrees within `most`, and that no values within the parts' ranges would end the run. */
  function isSettledApart({ values, faults, beginning: { final } }: RunState, most: number) {
    let greatestLow = -Infinity;
    let leastHigh = Infinity;
    let mayHold = 0;
    for (let part = 0, at = 0; part < parts; part++) {
      const size = ends[part] - at;
      let low = Infinity;
      let high = -Infinity;
      for (; at < ends[part]; at++) {
        const value = values[members[at]];
        if (value < low) low = value;
        if (value > high) high = value;
        if (high - low > most) return false;
      }
      greatestLow = Math.max(greatestLow, low);
      leastHigh = Math.min(leastHigh, high);
      if (low - final <= most && final - high <= most) mayHold += size;
    }
    if (until === undefined || (until.kind === 'agreement' && until.among === 'up')) {
      return parts === 0 || greatestLow - leastHigh > most;
    }
    for (let node = 0; node < nodeCount; node++) {
      if (!faults?.isGone(node)) continue;
      greatestLow = Math.max(greatestLow, values[node]);
      leastHigh = Math.min(leastHigh, values[node]);
      if (Math.abs(values[node] - final) <= most) mayHold++;
    }
    if (until.kind === 'coverage') return mayHold / nodeCount < until.share;
    return greatestLow - leastHigh > most;
  }

  return {
    begin() {
      goneThen = -1;
    },
    reachOf(valuesOf, final) {
      if (reach > 0 && configuration.redraw === 'graph') return reach;
      const values = valuesOf();
      findParts(null);
      reach = 0;
      for (let part = 0, at = 0; part < parts; part++) {
        const size = ends[part] - at;
        while (at < ends[part] && values[members[at]] !== final) at++;
        if (at < ends[part]) reach += size;
        at = ends[part];
      }
      return reach;
    },
    count(state) {
      const { faults, beginning, isStuck } = state;
      const most = aggregate === 'mean' ? beginning.allowed : 0;
      // Without faults the parts never change, and reading them is faster than reading all edges.
      const readsEdges = faults !== null || isCustom;
      if (hasInterest ? !isStuck : readsEdges && canNeighborsChange(state, most)) return 0;
      for (let node = 0; faults !== null && node < nodeCount; node++) {
        if (faults.mayForget(node) && !faults.isGone(node)) return 0;
      }
      findParts(faults);
      return hasInterest || isSettledApart(state, most) ? nodeCount - largest : 0;
    },
  };
}
