import { inputError } from '../../../../base/errors/index.ts';
import { integer, type Key } from '../../../../base/random/index.ts';

/** An assignment of nodes to communities in contiguous ranges: the first nodes belong to community 0. */
export interface CommunityLayout {
  readonly communities: Uint32Array;
  /** The first node of each community, followed by the total number of nodes. */
  readonly starts: Uint32Array;
}

/** Assigns nodes to communities of these sizes. */
export function layOut(sizes: ArrayLike<number>): CommunityLayout {
  const starts = new Uint32Array(sizes.length + 1);
  for (let i = 0; i < sizes.length; i++) starts[i + 1] = starts[i] + sizes[i];
  const communities = new Uint32Array(starts[sizes.length]);
  for (let i = 0; i < sizes.length; i++) communities.fill(i, starts[i], starts[i + 1]);
  return { communities, starts };
}

/**
 * Returns equal community sizes. The remainder is added to the first community.
 *
 * @throws GossipError if there are more communities than nodes
 */
export function equalSizes(nodeCount: number, communityCount: number): Uint32Array {
  requireNodes(nodeCount, communityCount);
  const sizes = new Uint32Array(communityCount).fill(Math.floor(nodeCount / communityCount));
  sizes[0] += nodeCount % communityCount;
  return sizes;
}

/**
 * Draws community sizes one by one. Each size is drawn uniformly from 1 up to the largest size that still leaves one
 * node for every later community. The last community gets all remaining nodes.
 *
 * @throws GossipError if there are more communities than nodes
 */
export function randomSizes(nodeCount: number, communityCount: number, { k0, k1 }: Key) {
  requireNodes(nodeCount, communityCount);
  const sizes = new Uint32Array(communityCount);
  let left = nodeCount;
  for (let i = 0; i < communityCount; i++) {
    const following = communityCount - i - 1;
    sizes[i] = following === 0 ? left : 1 + integer(k0, k1, i, left - following);
    left -= sizes[i];
  }
  return sizes;
}

/**
 * Checks that no community is empty.
 *
 * @throws GossipError if there are more communities than nodes
 */
export function requireNodes(nodeCount: number, communityCount: number): void {
  if (communityCount > nodeCount) {
    throw inputError(
      `${nodeCount} nodes cannot fill ${communityCount} communities: lower communityCount to ${nodeCount} or less`,
      { field: 'communityCount' },
    );
  }
}
