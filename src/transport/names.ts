/** The names of node services, as nodes and runners list them. */
import { GossipError } from '../base/errors/index.ts';
import { isName } from '../base/schema/index.ts';
import { isLoopback } from '../server/address.ts';
import { type Endpoint, formatEndpoint, parseEndpoint } from '../server/endpoint.ts';

/** A node's name, and its address or URL if one was given. */
export interface NamedAddress {
  readonly name: string;
  readonly address: Endpoint | null;
}

/** Parses `name`, `name:port`, `name=host:port`, `name=URL` or `[IPv6]:port`. Returns null for any other text. */
export function parseNamedAddress(text: string): NamedAddress | null {
  const ipv6 = text.startsWith('[') ? readEndpoint(text) : null;
  if (ipv6 !== null) return { name: text, address: ipv6 };
  const [, name = '', port, elsewhere] = /^([^:=]*)(?::(\d+)|=(.*))?$/.exec(text.trim()) ?? [];
  if (!isName(name)) return null;
  const address = port === undefined ? elsewhere : `${name}:${port}`;
  if (address === undefined) return { name, address: null };
  const endpoint = readEndpoint(address);
  return endpoint && { name, address: endpoint };
}

/** Returns where a node is: its address or URL, or else its name. */
export function locate({ name, address }: NamedAddress): string {
  return address === null ? name : formatEndpoint(address);
}

/** A node through which others join. Its name is unknown, so it goes by its host. */
export interface Seed extends NamedAddress {
  readonly address: Endpoint;
}

/** The peer port of nodes that join, and of those whose neighbors are all on this machine. Hosts have the same. */
export const UNPRIVILEGED_PORT = 50052;

/** Parses `host`, `host:port` or a URL. Returns null for any other text. */
export function parseSeed(text: string, port?: number): Seed | null {
  const address = readEndpoint(text) ?? readEndpoint(`${text}:${port || UNPRIVILEGED_PORT}`);
  return address === null || text.includes('=') ? null : { name: address.host, address };
}

/** Like `parseEndpoint`, but returns null for invalid text. */
export function readEndpoint(text: string): Endpoint | null {
  try {
    return parseEndpoint(text);
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

export interface Neighbor extends NamedAddress {
  /** Whether it is given only by its address, which then serves as its name here. */
  readonly hasAnyName?: boolean;
}

/** Whom a node knows at its start, and how they know it. */
export interface Contacts {
  readonly neighbors: readonly Neighbor[];
  readonly seeds: readonly Seed[];
  readonly advertise?: string;
}

/** Whether the node's contacts are all on this machine, at ports of their own. Then it needs no public address. */
export function isLocalNode(contacts: Contacts): boolean {
  return listAddresses(contacts).every((address) => address !== null && isLoopback(address.host));
}

/** Returns the addresses of a node's contacts, and the one that it advertises. A neighbor that has only a name is null. */
export function listAddresses({ neighbors, seeds, advertise }: Contacts): (Endpoint | null)[] {
  const own = advertise === undefined ? [] : [parseEndpoint(advertise)];
  return [...[...neighbors, ...seeds].map(({ address }) => address), ...own];
}

/** Returns the number at the end of a name such as sim-g0-n5, or undefined if there is none. */
export function parseNodeNumber(name: string): number | undefined {
  const number = Number(/-n(\d+)$/.exec(name)?.[1]);
  return Number.isSafeInteger(number) ? number : undefined;
}
