import { inputError } from '../../base/errors/index.ts';

/** Attributes that name a node's community in gossip, networkx, Gephi, igraph and d3, and other common names. */
const NAMES = /^(community|modularity[ _]class|membership|partition|block|cluster|group|club)$/i;

/** Checks whether an attribute or column with this name may have the communities of nodes. */
export function mayBeCommunity(name: string): boolean {
  return NAMES.test(name);
}

/**
 * Finds the attribute or column that has the communities: `community`, otherwise the only possible one. Returns
 * undefined if there is none.
 *
 * @throws GossipError `input` if there are several
 */
export function communityName(names: Iterable<string>, file: string): string | undefined {
  const found = [...names].filter(mayBeCommunity);
  if (found.includes('community')) return 'community';
  if (found.length < 2) return found[0];
  throw inputError(
    `several attributes may be communities: ${found.join(', ')}. Rename the right one to "community"`,
    { place: file },
  );
}
