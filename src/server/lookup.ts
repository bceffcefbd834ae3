/**
 * Looks up the names of other nodes with the system's resolver. A lookup cannot be canceled, and holds one of the few
 * threads of the process until it ends, so all callers share the one that is pending for a name.
 */
import dns from 'node:dns';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

/** Returns the IP addresses of a name, at least one, or rejects with the system's error. */
export type LookUp = (name: string) => Promise<readonly string[]>;

/** How long a lookup may take before the last known addresses serve in its place, in milliseconds. */
const PATIENCE_MS = 250;
/** Beyond this many names, the one that was resolved longest ago is forgotten. */
const MAX_KNOWN_NAMES = 4096;

const pending = new Map<string, Promise<string[]>>();
const known = new Map<string, readonly string[]>();

/** Returns the current addresses of both families. IPv4 comes first, because a server may listen only there. */
export const lookUpAll: LookUp = (name) => share(name, 0);

/** Returns the current IPv4 addresses, and those of IPv6 only if that fails. A network with only IPv4 gets one query. */
export const lookUpIPv4First: LookUp = (name) => share(name, 4).catch(() => share(name, 6));

/**
 * Like `lookUpAll`, but the last known addresses serve if the name server is slow or down. They may belong to another
 * machine by now, so this is only for messages that a stranger cannot use.
 */
export const lookUpOrRecall: LookUp = async (name) => {
  const lookup = lookUpAll(name);
  return (await recall(name)) ?? lookup;
};

/** Looks a name up, waits briefly for that, and returns the last known addresses, if there are any. */
export async function recall(name: string): Promise<readonly string[] | undefined> {
  const ended = lookUpAll(name).catch(() => {});
  await Promise.race([ended, sleep(PATIENCE_MS, undefined, { ref: false })]);
  return known.get(name);
}

function share(name: string, family: number): Promise<string[]> {
  const key = `${family} ${name}`;
  const lookup = pending.get(key) ?? query(name, family).finally(() => pending.delete(key));
  pending.set(key, lookup);
  return lookup;
}

async function query(name: string, family: number): Promise<string[]> {
  try {
    // No hint ADDRCONFIG, with which a name of ::1 or 127.0.0.1 needs another address of the same family.
    const found = await promisify(dns.lookup)(name, { family, all: true });
    const addresses = found.sort((a, b) => a.family - b.family).map(({ address }) => address);
    remember(name, addresses);
    return addresses;
  } catch (error) {
    // Any other error says nothing about the name.
    if ((error as NodeJS.ErrnoException).code === 'ENOTFOUND') known.delete(name);
    throw error;
  }
}

function remember(name: string, addresses: readonly string[]): void {
  known.delete(name);
  known.set(name, addresses);
  if (known.size > MAX_KNOWN_NAMES) known.delete(known.keys().next().value!);
}
