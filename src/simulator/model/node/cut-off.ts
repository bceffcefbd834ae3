/**
 * Detects runs that can never finish because their nodes are permanently cut off from each other.
 *
 * Removing the permanently crashed nodes splits the graph into connected components, and no value can cross between
 * components. Temporary faults, such as a partition or a crash with recovery, do not split a component. With a built-in
 * protocol, values stay between the minimum and maximum of their component. So once the nodes of a component agree, the
 * component has settled: its values no longer change. A run is cut off when every component has settled, and the values
 * do not satisfy the run's stopping rule.
 */
import type { HostConfiguration } from '../configuration.ts';
import type { RoundFaults } from '../faults/faults.ts';
import type { RunStart } from './progress.ts';

/** The state of a run after a round. */
export interface RunState {
  readonly values: Float64Array;
  readonly beginning: Pick<RunStart, 'final' | 'allowed'>;
  /** The faults of the round; null if the simulation has no faults. */
  readonly faults: Pick<RoundFaults, 'isGone' | 'mayForget'> | null;
  /** Whether no node will ever pass the rumor on (see `Behavior.isStuck`). Only used if nodes can lose interest. */
  readonly isStuck: boolean;
}

/** Detects whether a run is cut off. */
export interface CutOff {
  /** Begins a run. */
  begin(): void;
  /**
   * Checks a run that has not converged. If the run is cut off, returns the number of nodes that are permanently down
   * or outside the largest connected component (at least 1). Otherwise returns 0.
   */
  count(state: RunState): number;
  /**
   * Returns the number of nodes that the final value can reach, which is the total size of the connected components
   * that contain this value. A run cannot be cut off until that many nodes hold the final value. Only valid for runs
   * that compute a minimum or maximum and have no faults.
   */
  countReachable(getValues: () => Float64Array, final: number): number;
}

/**
 * Creates the detector. It allocates nothing per round, and only recomputes the components after more nodes have
 * permanently crashed.
 */
export function createCutOff(configuration: HostConfiguration): CutOff {
  const { graph, aggregate, until, behavior } = configuration;
  const { nodeCount, offsets, neighbors } = graph;
  const hasInterest = (behavior?.interest ?? null) !== null;
  // A custom protocol may keep state that changes a value in any later exchange, even between nodes that agree.
  const isCustom = (behavior?.origin.protocol.sha256 ?? null) !== null;
  /** `members` lists the surviving nodes, grouped by component. `ends` holds each component's end offset in it. */
  const members = new Uint32Array(nodeCount);
  const ends = new Uint32Array(nodeCount);
  const isFound = new Uint8Array(nodeCount);
  let componentCount = 0;
  let largest = 0;
  /**
   * The number of permanently crashed nodes when the components were last computed. Such nodes never come back during a
   * run, so if the count is unchanged, the components are unchanged too.
   */
  let lastGoneCount = -1;
  /**
   * The node at which `canNeighborsChange` last found a neighbor that can change the node's value. The same node
   * usually still has such a neighbor in the next round, so a search that starts there ends immediately.
   */
  let witness = 0;
  /** The cached result of `countReachable`, which is valid for all runs with the same start values. */
  let reach = 0;

  function canNeighborsChange({ values, faults }: RunState, tolerance: number): boolean {
    for (let step = 0; step < nodeCount; step++, witness = (witness + 1) % nodeCount) {
      if (faults?.isGone(witness)) continue;
      for (let slot = offsets[witness]; slot < offsets[witness + 1]; slot++) {
        const other = neighbors[slot];
        const differs = isCustom || Math.abs(values[other] - values[witness]) > tolerance;
        if (differs && !faults?.isGone(other)) return true;
      }
    }
    return false;
  }

  function findComponents(faults: RunState['faults']): void {
    if (faults === null && lastGoneCount === 0) return;
    let gone = 0;
    for (let node = 0; node < nodeCount; node++) {
      isFound[node] = faults?.isGone(node) ? 1 : 0;
      gone += isFound[node];
    }
    if (gone === lastGoneCount) return;
    lastGoneCount = gone;
    componentCount = 0;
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
      ends[componentCount++] = length;
      largest = Math.max(largest, length - start);
    }
  }

  /**
   * Whether the run has settled without converging: the nodes of each component agree within `tolerance`, and no values
   * between each component's minimum and maximum could meet the stopping rule.
   */
  function isSettledApart({ values, faults, beginning: { final } }: RunState, tolerance: number) {
    let maxLow = -Infinity;
    let minHigh = Infinity;
    let mayHold = 0;
    for (let component = 0, at = 0; component < componentCount; component++) {
      const size = ends[component] - at;
      let low = Infinity;
      let high = -Infinity;
      for (; at < ends[component]; at++) {
        const value = values[members[at]];
        if (value < low) low = value;
        if (value > high) high = value;
        if (high - low > tolerance) return false;
      }
      maxLow = Math.max(maxLow, low);
      minHigh = Math.min(minHigh, high);
      if (low - final <= tolerance && final - high <= tolerance) mayHold += size;
    }
    if (until === undefined || (until.kind === 'agreement' && until.among === 'up')) {
      return componentCount === 0 || maxLow - minHigh > tolerance;
    }
    for (let node = 0; node < nodeCount; node++) {
      if (!faults?.isGone(node)) continue;
      maxLow = Math.max(maxLow, values[node]);
      minHigh = Math.min(minHigh, values[node]);
      if (Math.abs(values[node] - final) <= tolerance) mayHold++;
    }
    if (until.kind === 'coverage') return mayHold / nodeCount < until.share;
    return maxLow - minHigh > tolerance;
  }

  return {
    begin() {
      lastGoneCount = -1;
    },
    countReachable(getValues, final) {
      if (reach > 0 && configuration.redraw === 'graph') return reach;
      const values = getValues();
      findComponents(null);
      reach = 0;
      for (let component = 0, at = 0; component < componentCount; component++) {
        const size = ends[component] - at;
        while (at < ends[component] && values[members[at]] !== final) at++;
        if (at < ends[component]) reach += size;
        at = ends[component];
      }
      return reach;
    },
    count(state) {
      const { faults, beginning, isStuck } = state;
      const tolerance = aggregate === 'mean' ? beginning.allowed : 0;
      // Without faults the components never change, and scanning the components is faster than scanning all edges.
      const readsEdges = faults !== null || isCustom;
      if (hasInterest ? !isStuck : readsEdges && canNeighborsChange(state, tolerance)) return 0;
      for (let node = 0; faults !== null && node < nodeCount; node++) {
        if (faults.mayForget(node) && !faults.isGone(node)) return 0;
      }
      findComponents(faults);
      return hasInterest || isSettledApart(state, tolerance) ? nodeCount - largest : 0;
    },
  };
}
