import type { NamedAddress } from '../../transport/names.ts';

/** Another node, and what this one knows of it. To forget that costs only bytes. */
export interface Link extends NamedAddress {
  /** A seed may have any name. */
  readonly isSeed?: boolean;
  /** The origin of its latest reply, for which `pulled` and `pushed` hold. */
  origin?: number;
  /** This node has everything up to this position of the other. */
  pulled: number;
  /** The other has everything up to this position of this node. */
  pushed: number;
  /** The position of this node up to which the other needs no extra turn. It is only a guess. */
  told: number;
  /** Whether its latest reply said that it is stopping. */
  isLeaving?: boolean;
}

/** Creates the link to a node of which nothing is known. */
export function createLink(contact: Pick<Link, 'name' | 'address' | 'isSeed'>): Link {
  return { ...contact, pulled: 0, pushed: 0, told: 0 };
}

/** Removes up to so many random links from a list, and returns them. */
export function drawLinks(links: Link[], count: number): Link[] {
  const take = () => links.splice(Math.floor(Math.random() * links.length), 1);
  return Array.from({ length: count }, take).flat();
}
