import { inputError } from '../base/errors/index.ts';
import { type PeerMessage, type PeerTransport, refuse } from './transport.ts';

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
      const answer = nodes.get(neighbor);
      if (answer === undefined)
        return { kind: 'unreachable', reason: `the transport has no node ${neighbor}` };
      const reply = answer(message);
      if (reply === null) return refuse('it refused the message');
      return { kind: 'reply', message: reply };
    },
  };
}
