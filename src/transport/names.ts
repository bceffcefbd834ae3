/** The names of node services, as nodes and runners list them. */
import { GossipError } from '../base/errors/index.ts';
import { isName } from '../base/schema/index.ts';
import { type Endpoint, parseEndpoint } from '../server/endpoint.ts';

/** A node's name, and its address or URL if one was given. */
export interface NamedAddress {
  readonly name: string;
  readonly address: Endpoint | null;
}

/** Parses `name`, `name:port`, `name=host:port` or `name=URL`. Returns null for any other text. */
export function parseNamedAddress(text: string): NamedAddress | null {
  const [, name = '', port, elsewhere] = /^([^:=]*)(?::(\d+)|=(.*))?$/.exec(text.trim()) ?? [];
  if (!isName(name)) return null;
  const address = port === undefined ? elsewhere : `${name}:${port}`;
  try {
    return { name, address: address === undefined ? null : parseEndpoint(address) };
  } catch (error) {
    if (error instanceof GossipError) return null;
    throw error;
  }
}

/** Returns the number at the end of a name such as sim-g0-n5, or undefined if there is none. */
export function parseNodeNumber(name: string): number | undefined {
  const number = Number(/-n(\d+)$/.exec(name)?.[1]);
  return Number.isSafeInteger(number) ? number : undefined;
}
