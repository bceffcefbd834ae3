/**
 * Tracks exclusions in full views. A node excludes a peer from when it believes the peer dead or left until it lists the
 * peer again, even if it forgets the peer in between. Only the time in which both are up counts. Times are microseconds
 * since the nodes started.
 */
import { SUSPECT, UNKNOWN } from './beliefs.ts';

/** The exclusions of a run. */
export interface Exclusions {
  /** Records a node's new belief about a peer, as an index into `BELIEFS`. */
  believe(node: number, peer: number, belief: number, time: number): void;
  /** Records that a node stops, starts or loses its state. Call this before `up` changes. */
  change(node: number, time: number, forgets: boolean): void;
  /** For two nodes that are up, returns since when the first has not listed the second, if it does not. */
  since(node: number, peer: number): number;
  /** Returns the length of the longest exclusion after the warm-up, including those that still last at `time`. */
  findLongest(time: number): number;
}

/** The nodes that exclude one peer. */
interface Excluders {
  /** For each node, when it declared the peer dead or left; -1 if it has not. */
  readonly declaredAt: Float64Array;
  count: number;
}

/**
 * Creates the tracker of a run. It reads `up` as it changes.
 *
 * @param goneAt when each node stops permanently
 */
export function createExclusions(up: Uint8Array, goneAt: Float64Array, warmUp: number): Exclusions {
  const byPeer = new Map<number, Excluders>();
  const changedAt = new Float64Array(up.length);
  let longest = 0;

  const since: Exclusions['since'] = (node, peer) =>
    Math.max(byPeer.get(peer)?.declaredAt[node] ?? 0, changedAt[node], changedAt[peer]);

  function measure(node: number, peer: number, { declaredAt }: Excluders, time: number): void {
    if (declaredAt[node] >= 0 && up[node] === 1 && up[peer] === 1)
      longest = Math.max(longest, time - Math.max(warmUp, since(node, peer)));
  }

  function measureAll(peer: number, excluders: Excluders, time: number): void {
    for (let node = 0; node < up.length; node++) measure(node, peer, excluders, time);
  }

  function begin(node: number, peer: number, time: number): void {
    if (!byPeer.has(peer))
      byPeer.set(peer, { declaredAt: new Float64Array(up.length).fill(-1), count: 0 });
    const excluders = byPeer.get(peer)!;
    if (excluders.declaredAt[node] >= 0) return;
    excluders.declaredAt[node] = time;
    excluders.count++;
  }

  function end(node: number, peer: number, time: number): void {
    const excluders = byPeer.get(peer);
    if (excluders === undefined || excluders.declaredAt[node] < 0) return;
    measure(node, peer, excluders, time);
    excluders.declaredAt[node] = -1;
    if (--excluders.count === 0) byPeer.delete(peer);
  }

  return {
    since,
    believe(node, peer, belief, time) {
      if (belief <= SUSPECT) end(node, peer, time);
      else if (belief !== UNKNOWN && time < goneAt[peer]) begin(node, peer, time);
    },
    change(node, time, forgets) {
      for (const [peer, excluders] of byPeer) {
        if (peer === node) measureAll(peer, excluders, time);
        else if (forgets) end(node, peer, time);
        else measure(node, peer, excluders, time);
      }
      changedAt[node] = time;
    },
    findLongest(time) {
      for (const [peer, excluders] of byPeer) measureAll(peer, excluders, time);
      return longest;
    },
  };
}
