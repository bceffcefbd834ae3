/** The calls with which a node finds its cluster: to its seeds, and to members that have failed. */
import { locate, type Seed } from '../../transport/names.ts';
import type { Parts } from '../parts.ts';
import { createPeer, drawPeers, type Peer } from '../peer.ts';
import type { MemberSettings } from '../settings.ts';

/** How many addresses a node without neighbors tries in a turn. */
const MAX_FIRST_CALLS = 3;
/** A node that is alone logs that once in this many attempts. */
const LOG_INTERVAL = 60;

export interface Seeds {
  /** Looks the seeds up, and returns a peer for each of their addresses. */
  list(): Promise<Peer[]>;
  call(): Promise<void>;
  callFailed(member: Peer): Promise<void>;
  /** Whether the latest call to a seed other than this node has failed. */
  isAbsent(): boolean;
}

/** Returns the addresses of a seed's name. It resolves to the seed itself if there are none, or the lookup hangs. */
export type ResolveSeed = (seed: Seed) => Promise<Seed[]>;

export function createSeeds(
  { wire, neighbors: { peers }, calls }: Parts,
  resolve: ResolveSeed,
  { seeds, nameOption, log }: MemberSettings,
): Seeds {
  const open = new Set<string>();
  let failedAttempts = 0;
  let isAbsent = false;

  async function list(): Promise<Peer[]> {
    const resolved = await Promise.all(seeds.map(resolve));
    return resolved.flat().map((seed) => ({ ...seed, isSeed: true }));
  }

  async function attempt(peer: Peer): Promise<void> {
    const place = locate(peer);
    if (open.has(place)) return;
    open.add(place);
    const reason = await calls.toStranger(peer);
    open.delete(place);
    // An address that leads to this node is tried again, because it may be that of a load balancer.
    if (!peer.isSeed || wire.lastReply(peer)?.origin === wire.origin) return;
    isAbsent = reason !== null;
    if (isAbsent && peers.size === 0 && failedAttempts++ % LOG_INTERVAL === 0)
      log(`a seed in ${nameOption('join')} does not answer`, { seed: place, reason });
  }

  return {
    list,
    isAbsent: () => isAbsent,
    callFailed: (member) => attempt(createPeer(member)),
    async call() {
      const free = (await list()).filter((peer) => !open.has(locate(peer)));
      const drawn = drawPeers(free, peers.size === 0 ? MAX_FIRST_CALLS : 1);
      await Promise.all(drawn.map(attempt));
    },
  };
}
