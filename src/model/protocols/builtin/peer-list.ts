/** Lists of peers. For a few dozen peers, an array is faster than a Set and a fraction of its size. */

/** Removes a peer and keeps the order of the others. Returns whether the peer was in the list. */
export function remove(peers: number[], peer: number): boolean {
  const index = peers.indexOf(peer);
  if (index !== -1) peers.splice(index, 1);
  return index !== -1;
}
