import { inputError } from '../base/errors/index.ts';
import type { PeerMessage, PeerTransport } from './transport.ts';

/** Creates a transport within one process. Pass the same transport to all nodes of a graph. */
export function createMemoryTransport(): PeerTransport {
  const nodes = new Map<string, (message: unknown) => PeerMessage | null>();
  return {
    async listen(name, answer) {
      if (nodes.has(name))
        throw inputError(`the transport already has a node ${name}: give each node its own name`);
      nodes.set(name, answer);
      return { close: async () => void nodes.delete(name) };
    },
    async exchange(neighbor, message) {
      const reply = nodes.get(neighbor)?.(message);
      return reply
        ? { kind: 'reply', message: reply }
        : { kind: 'unreachable', reason: `the transport has no node ${neighbor}` };
    },
  };
}
