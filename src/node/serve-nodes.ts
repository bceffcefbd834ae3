import { setImmediate } from 'node:timers/promises';
import type { Credentials } from '../server/tls/credentials.ts';
import { createSocketBudget } from '../transport/tcp/budget.ts';
import { KEPT_SOCKETS } from './defaults.ts';
import { type ServedNode, type ServeOptions, serveNode } from './serve-node.ts';

/** The node services of a process. Each has its own ports, and stops on its own. */
export interface ServedNodes extends Pick<ServedNode, 'stop'> {
  /** The port of the first node. */
  readonly port: number;
  /** Resolves when StopApplication has stopped all of them. */
  readonly stopped: Promise<unknown>;
  readonly nodes: readonly ServedNode[];
}

/**
 * Serves at least one node in this process. The first one starts last, so a health check of it covers all. See
 * `serveNode` for the parameters and errors. After an error, no node is left.
 *
 * @throws the signal's reason if it aborts
 */
export async function serveNodes(
  all: readonly ServeOptions[],
  host?: string,
  credentials?: Credentials,
  signal?: AbortSignal,
): Promise<ServedNodes> {
  const nodes: ServedNode[] = [];
  const budget = all.length > 1 ? createSocketBudget(all.length * KEPT_SOCKETS) : undefined;

  async function stop(deadline?: number): Promise<void> {
    await Promise.all(nodes.map((node) => node.stop(deadline)));
  }

  try {
    for (const options of all.toReversed()) {
      // Listening needs no turn of the event loop, in which a signal could arrive.
      await setImmediate();
      signal?.throwIfAborted();
      nodes.unshift(await serveNode(options, host, credentials, budget));
    }
  } catch (error) {
    await stop(0);
    throw error;
  }
  // Earlier turns would slow down the start of the other nodes, and find them down.
  for (const { controller } of nodes) controller.start();
  const stopped = Promise.all(nodes.map((node) => node.stopped));
  return { port: nodes[0].port, nodes, stopped, stop };
}
