/** `gossip node --with-parent --variables -`, the process of a local runner's node services. */
import { createInterface } from 'node:readline';
import type { ServedNodes } from '../../../node/index.ts';
import type { ServedNode } from '../../../node/serve-node.ts';

/**
 * Serves the nodes that the parent process asks for. Each line of standard input is a JSON list with the variables of
 * nodes, which replace the current ones. Once they listen, it prints the port of the first, or 0 for an empty list.
 * It also prints the name of each node that StopApplication has stopped. `stopped` rejects if nodes cannot start.
 */
export function followParent(
  start: (nodes: readonly NodeJS.ProcessEnv[]) => Promise<ServedNodes>,
): Omit<ServedNodes, 'nodes'> {
  const { GOSSIP_TOKEN, REQUIRE_TOKEN } = process.env;
  // These nodes end with the command that started them, and must leave no files.
  const fixed = { GOSSIP_TOKEN, REQUIRE_TOKEN, STATE_FILE: 'none' };
  const stopped = Promise.withResolvers<unknown>();
  let current: ServedNodes | undefined;

  async function follow(): Promise<void> {
    for await (const line of createInterface({ input: process.stdin })) {
      const nodes: NodeJS.ProcessEnv[] = JSON.parse(line);
      await current?.stop(0);
      current = undefined;
      if (nodes.length > 0) current = await start(nodes.map((node) => ({ ...node, ...fixed })));
      for (const node of current?.nodes ?? []) reportStop(node);
      current?.stopped.then(stopped.resolve, stopped.reject);
      console.log(JSON.stringify({ port: current?.port ?? 0 }));
    }
  }

  follow().catch((error) => {
    // An open input would keep the process alive, and its parent waiting.
    process.stdin.removeAllListeners().destroy();
    stopped.reject(error);
  });
  return { port: 0, stopped: stopped.promise, stop: async (deadline) => current?.stop(deadline) };
}

function reportStop({ controller, stopped }: ServedNode): void {
  const line = JSON.stringify({ stoppedNode: controller.node.name });
  // `ServedNodes.stopped` has the same error.
  stopped.then(() => console.log(line)).catch(() => {});
}
