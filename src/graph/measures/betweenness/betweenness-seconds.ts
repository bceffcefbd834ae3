import type { Graph } from '../../graph.ts';
import { cachedMeasures } from '../cache/cache.ts';
import { isLarge } from './betweenness-sum.ts';
import { createFastBrandes } from './brandes.ts';

/**
 * Estimates how many seconds exact betweenness will take on this machine, by timing a few source nodes spread over the
 * graph. Returns 0 if the result is cached.
 *
 * @param anew whether the cache will be bypassed
 */
export function estimateBetweennessSeconds(graph: Graph, jobs: number, anew = false): number {
  const { nodeCount } = graph;
  if (nodeCount < 3 || cachedMeasures(graph, { anew }).knowsBetweenness()) return 0;
  const sumSources = createFastBrandes(graph.offsets, graph.neighbors);
  // The JavaScript engine compiles the loops during their first run, so the time of the first source is used only if it
  // is at least a second.
  let seconds = secondsOf(() => sumSources([0]));
  if (seconds < 1) {
    const probes = Math.min(nodeCount, 8);
    const start = performance.now();
    let played = 0;
    while (played < probes && (played < 2 || performance.now() - start < 1000)) {
      sumSources([Math.floor(((played + 0.5) * nodeCount) / probes)]);
      played++;
    }
    seconds = (performance.now() - start) / 1000 / played;
  }
  const threads = isLarge(graph, nodeCount) ? Math.max(1, jobs) : 1;
  return (seconds * nodeCount) / threads;
}

function secondsOf(play: () => void): number {
  const start = performance.now();
  play();
  return (performance.now() - start) / 1000;
}
