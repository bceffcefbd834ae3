import type { Graph } from '../../graph.ts';
import { cachedMeasures } from '../cache/cache.ts';
import { isLarge } from './betweenness-sum.ts';
import { createFastBrandes } from './brandes.ts';

/**
 * Estimates how many seconds exact betweenness will take on this machine, by timing a few source nodes spread over the
 * graph. Returns 0 if the exact betweenness is already cached.
 *
 * @param skipCache whether the cache will be bypassed
 */
export function estimateBetweennessSeconds(graph: Graph, jobs: number, skipCache = false): number {
  const { nodeCount } = graph;
  if (nodeCount < 3 || cachedMeasures(graph, { anew: skipCache }).knowsBetweenness()) return 0;
  const sumSources = createFastBrandes(graph.offsets, graph.neighbors);
  // The first call includes JIT compilation, which distorts its time. Use that time only if it is at least a second,
  // and otherwise time a few more source nodes.
  let seconds = measureSeconds(() => sumSources([0]));
  if (seconds < 1) {
    const probes = Math.min(nodeCount, 8);
    const start = performance.now();
    let completed = 0;
    while (completed < probes && (completed < 2 || performance.now() - start < 1000)) {
      sumSources([Math.floor(((completed + 0.5) * nodeCount) / probes)]);
      completed++;
    }
    seconds = (performance.now() - start) / 1000 / completed;
  }
  const threads = isLarge(graph, nodeCount) ? Math.max(1, jobs) : 1;
  return (seconds * nodeCount) / threads;
}

function measureSeconds(run: () => void): number {
  const start = performance.now();
  run();
  return (performance.now() - start) / 1000;
}
