import type { NamedAddress } from '../transport/names.ts';

/**
 * Another node at one address. Each part of a member keeps what it knows of that address under this object, so a
 * new object starts afresh, and all is forgotten with the old one. To forget costs only bytes.
 */
export interface Peer extends NamedAddress {
  /** A seed may have any name. */
  readonly isSeed?: boolean;
  readonly zone?: string;
}

export function createPeer({ name, address }: NamedAddress): Peer {
  return { name, address };
}

/** Removes up to so many random peers from a list, and returns them. */
export function drawPeers<Drawn extends Peer>(peers: Drawn[], count: number): Drawn[] {
  const take = () => peers.splice(Math.floor(Math.random() * peers.length), 1);
  return Array.from({ length: count }, take).flat();
}
