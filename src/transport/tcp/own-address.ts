/** Where a node listens by default, and which of its addresses it tells other nodes. */
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { isLoopback } from '../../server/address.ts';
import { lookUpIPv4First } from '../../server/lookup.ts';
import { isLocalNode } from '../names.ts';
import type { PeerSettings } from '../transport.ts';

/** Returns the default address of the peer port, or undefined for all addresses. */
export async function findPeerHost(settings: PeerSettings): Promise<string | undefined> {
  const { name, period } = settings;
  if (isIP(name) && isLoopback(name)) return name;
  // A local node may have no token.
  if (isLocalNode(settings)) return '127.0.0.1';
  // Its messages are sealed, and its name may resolve to loopback, slowly, or to another address tomorrow.
  if (period !== undefined) return undefined;
  const [address] = await lookUpIPv4First(name).catch(() => []);
  return isIP(address) === 4 ? address : undefined;
}

/**
 * Returns the address that a node on all addresses advertises after a connection. It keeps the first one beyond loopback
 * for as long as the machine has it, so that a machine with several does not alternate between them.
 */
export function chooseOwnHost(current?: string, localAddress?: string): string | undefined {
  const seen = localAddress?.replace(/^::ffff:/, '');
  if (current === undefined) return seen;
  if (seen === undefined || seen === current || isLoopback(seen)) return current;
  return isLoopback(current) || !isAssigned(current) ? seen : current;
}

function isAssigned(host: string): boolean {
  const [withoutZone] = host.split('%');
  try {
    const assigned = Object.values(networkInterfaces()).flat();
    return assigned.some((entry) => entry?.address === withoutZone);
  } catch {
    // Deno needs --allow-sys for the list. The address of the latest connection works in any case.
    return false;
  }
}
