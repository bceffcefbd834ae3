import type { Offer } from '../applicable.ts';

/** The two layers of a protocol such as plumtree+hyparview. One of them may be empty. */
export interface ProtocolPair {
  /** The protocol that spreads items, which can also be an exchange protocol. */
  readonly broadcast: string;
  readonly membership: string;
}

/** Splits the name of a protocol into its layers. An unknown name stays whole, so that the form can show it. */
export function parsePair(name: string, { protocols }: Pick<Offer, 'protocols'>): ProtocolPair {
  const [, broadcast, membership] = /^([^+]+)\+(.+)$/s.exec(name) ?? [];
  if (broadcast !== undefined) return { broadcast, membership };
  return protocols.some((protocol) => protocol.name === name && protocol.kind === 'membership')
    ? { broadcast: '', membership: name }
    : { broadcast: name, membership: '' };
}

/** Returns the name of a protocol, the inverse of `parsePair`. */
export function formatPair({ broadcast, membership }: ProtocolPair): string {
  return [broadcast, membership].filter(Boolean).join('+');
}
