/** The calls with which a node finds its cluster: to its seeds, and to members that it has dropped. */
import { locate, type NamedAddress, type Seed } from '../../../transport/names.ts';
import type { NodeSettings } from '../../settings.ts';
import { createLink, drawLinks, type Link } from '../peer.ts';
import type { Calls, Neighbors } from './neighbors.ts';

/** How many addresses a node without neighbors tries in a turn. */
const MAX_FIRST_CALLS = 3;
/** A node that is alone logs that once in this many attempts. */
const LOG_INTERVAL = 60;

/** The seeds of a node. */
export interface Seeds {
  /** Looks the seeds up, and returns a link for each of their addresses. */
  list(): Promise<Link[]>;
  /** Calls some seeds and one dropped member. */
  call(dropped: readonly NamedAddress[]): Promise<void>;
}

/** Returns the addresses of a seed's name. It resolves to the seed itself if there are none, or the lookup hangs. */
export type ResolveSeed = (seed: Seed) => Promise<Seed[]>;

/** Creates the seeds of the settings. */
export function createSeeds(
  { links }: Neighbors,
  calls: Calls,
  origin: number,
  resolve: ResolveSeed,
  { seeds, nameOption, log }: NodeSettings,
): Seeds {
  const open = new Set<string>();
  let failedAttempts = 0;

  async function list(): Promise<Link[]> {
    const resolved = await Promise.all(seeds.map(resolve));
    return resolved.flat().map((seed) => createLink({ ...seed, isSeed: true }));
  }

  async function attempt(link: Link): Promise<void> {
    const place = locate(link);
    if (open.has(place)) return;
    open.add(place);
    const reason = await calls.toStranger(link);
    open.delete(place);
    // An address that leads to this node is tried again, because it may be that of a load balancer.
    if (reason === null || link.origin === origin) return;
    if (link.isSeed && links.size === 0 && failedAttempts++ % LOG_INTERVAL === 0)
      log(`a seed in ${nameOption('join')} does not answer`, { seed: place, reason });
  }

  return {
    list,
    async call(dropped) {
      const former = drawLinks(dropped.map(createLink), 1).map(attempt);
      const free = (await list()).filter((link) => !open.has(locate(link)));
      const drawn = drawLinks(free, links.size === 0 ? MAX_FIRST_CALLS : 1);
      await Promise.all([...former, ...drawn.map(attempt)]);
    },
  };
}
