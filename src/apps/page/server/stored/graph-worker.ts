import pLimit from 'p-limit';
import { workInThread } from '../../../../base/runtime/thread-work.ts';
import { shareGraph } from '../../../../graph/index.ts';
import type { GraphWork, GraphWorkDone } from './graph-work.ts';
import { tooLarge } from './refusals.ts';

/** Runs a computation on a graph in another thread, so that the server stays responsive. */
export type WorkOnGraph = (work: GraphWork) => Promise<GraphWorkDone>;

/**
 * The number of threads, the length of their queue, and the size (nodes and edge ends) up to which drawing and measuring
 * a graph is faster than starting a thread.
 */
const LIMITS = { atOnce: 2, waiting: 32, small: 1200 };

/**
 * Creates the worker. It starts a thread for each computation except the smallest, two at a time; `signal` stops them.
 * Calls throw ConnectError if the queue is full, and the errors of doGraphWork.
 */
export function createGraphWorker(signal: AbortSignal, limits = LIMITS): WorkOnGraph {
  const inTurn = pLimit(limits.atOnce);
  return async (work) => {
    const { graph } = work;
    if (graph.nodeCount + graph.neighbors.length <= limits.small) {
      const { doGraphWork } = await import('./graph-work.ts');
      return doGraphWork({ ...work, graph: { ...graph, labels: null } });
    }
    if (inTurn.activeCount + inTurn.pendingCount >= limits.atOnce + limits.waiting) {
      throw tooLarge('too many graphs are being measured; try again in a minute');
    }
    return inTurn(() =>
      workInThread<GraphWorkDone>(
        'src/apps/page/server/stored/graph.worker',
        { ...work, graph: { ...shareGraph(graph), labels: null } },
        signal,
      ),
    );
  };
}
