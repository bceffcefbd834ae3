/** A flow network: arcs with capacities, in compressed sparse rows. */
export interface Network {
  /** The arcs of node i are offsets[i]..offsets[i + 1]. */
  readonly offsets: Uint32Array;
  readonly targets: Uint32Array;
  /** The reverse arc of each arc. */
  readonly twins: Uint32Array;
  /** The residual capacity of each arc. `CountPaths` restores it before returning. */
  readonly capacities: Uint8Array;
}

/**
 * Counts the paths from `source` to `target` that can be used together without exceeding the arc capacities, stopping
 * at `maxPaths`. This is a maximum flow: augmenting paths are added one by one, and each may reroute earlier flow (L.
 * R. Ford, D. R. Fulkerson: Maximal flow through a network, 1956).
 */
export type CountPaths = (source: number, target: number, maxPaths: number) => number;

/** Creates a path counter for a network. Its working arrays are reused for all pairs of nodes. */
export function createPathCounter(network: Network): CountPaths {
  const { targets, twins, capacities } = network;
  const { findPath, arcOf } = createPathSearch(network);
  return (source, target, maxPaths) => {
    const used: number[] = [];
    const use = (arc: number) => {
      capacities[arc]--;
      capacities[twins[arc]]++;
      used.push(arc);
    };
    let paths = 0;
    while (paths < maxPaths) {
      const middle = findPath(source, target);
      if (middle === null) break;
      paths++;
      for (let node = targets[twins[middle]]; node !== source; ) {
        const arc = arcOf[node];
        node = targets[twins[arc]];
        use(arc);
      }
      use(middle);
      for (let node = targets[middle]; node !== target; ) {
        const arc = arcOf[node];
        node = targets[arc];
        use(arc);
      }
    }
    for (const arc of used) {
      capacities[arc]++;
      capacities[twins[arc]]--;
    }
    return paths;
  };
}

/** Creates a bidirectional breadth-first search for paths. In graphs with short distances, it visits few nodes. */
function createPathSearch({ offsets, targets, twins, capacities }: Network) {
  const nodeCount = offsets.length - 1;
  const ahead = new Uint32Array(nodeCount);
  const behind = new Uint32Array(nodeCount);
  const seenBy = new Uint32Array(nodeCount);
  /**
   * For a node reached from the source, the arc that leads to it. For a node reached from the target, the next arc
   * toward the target.
   */
  const arcOf = new Uint32Array(nodeCount);
  let searches = 0;

  /**
   * Searches from the source and from the target at once, and returns the arc where the two searches meet. `arcOf` then
   * holds the rest of the path. Returns null if there is no path.
   */
  function findPath(source: number, target: number): number | null {
    const fromSource = ++searches;
    const fromTarget = ++searches;
    ahead[0] = source;
    behind[0] = target;
    seenBy[source] = fromSource;
    seenBy[target] = fromTarget;
    for (let a = 0, aheadEnd = 1, b = 0, behindEnd = 1; a < aheadEnd && b < behindEnd; ) {
      const isAhead = aheadEnd - a <= behindEnd - b;
      const node = isAhead ? ahead[a++] : behind[b++];
      const currentSearch = isAhead ? fromSource : fromTarget;
      for (let i = offsets[node], end = offsets[node + 1]; i < end; i++) {
        const arc = isAhead ? i : twins[i];
        const next = targets[i];
        if (capacities[arc] === 0 || seenBy[next] === currentSearch) continue;
        if (seenBy[next] === (isAhead ? fromTarget : fromSource)) return arc;
        seenBy[next] = currentSearch;
        arcOf[next] = arc;
        if (isAhead) ahead[aheadEnd++] = next;
        else behind[behindEnd++] = next;
      }
    }
    return null;
  }
  return { findPath, arcOf };
}
