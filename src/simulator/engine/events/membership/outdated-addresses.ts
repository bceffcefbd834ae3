import type { TimedFaults } from '../../../model/time/faults.ts';
import { type Beliefs, SUSPECT } from './beliefs.ts';

/**
 * Tracks the views that list a peer at a former address. Such a view looks right, but its node cannot reach the peer.
 * Times are microseconds since the nodes started.
 */
export interface OutdatedAddresses {
  /** Records the address at which a node now lists a peer. */
  believe(node: number, peer: number, address: number, time: number): void;
  /** Records that a node has started without its state, and perhaps with a new address. */
  restart(node: number, time: number): void;
  /** Whether a node lacks a peer's current address. */
  has(node: number, peer: number): boolean;
  /** Whether a node that is up lists a peer at a former address. */
  exist(): boolean;
}

/** Creates the tracker of a run. It reads `beliefs` and `up` as they change. */
export function createOutdatedAddresses(
  faults: TimedFaults,
  beliefs: Beliefs,
  up: Uint8Array,
): OutdatedAddresses {
  /** For each node that has moved: its address, and a 1 for each node that does not have it. */
  const moves = new Map<number, { readonly address: number; readonly unaware: Uint8Array }>();

  function findMove(node: number, time: number) {
    const address = faults.addressOf(node, time);
    if (address === 0) return undefined;
    if (moves.get(node)?.address !== address)
      moves.set(node, { address, unaware: new Uint8Array(up.length).fill(1) });
    return moves.get(node);
  }

  return {
    believe(node, peer, address, time) {
      if (address >>> 0 !== address)
        throw new Error(
          `the address passed to believe() is ${address}, but must be a result of addressOf()`,
        );
      const move = findMove(peer, time);
      if (move !== undefined) move.unaware[node] = address === move.address ? 0 : 1;
    },
    restart: (node, time) => void findMove(node, time),
    has: (node, peer) => moves.get(peer)?.unaware[node] === 1,
    exist() {
      for (const [peer, { unaware }] of moves) {
        for (let node = unaware.indexOf(1); node >= 0; node = unaware.indexOf(1, node + 1))
          if (node !== peer && up[node] === 1 && beliefs.get(node, peer) <= SUSPECT) return true;
      }
      return false;
    },
  };
}
