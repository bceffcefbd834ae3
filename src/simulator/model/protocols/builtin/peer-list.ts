/** Lists of peers. For a few dozen peers, an array is faster than a Set and a fraction of its size. */

/** Removes a peer and keeps the order of the others. Returns whether the peer was in the list. */
export function remove(peers: number[], peer: number): boolean {
  const index = peers.indexOf(peer);
  if (index === -1) return false;
  // `splice` would allocate an array for its result.
  for (let at = index + 1; at < peers.length; at++) peers[at - 1] = peers[at];
  peers.pop();
  return true;
}
