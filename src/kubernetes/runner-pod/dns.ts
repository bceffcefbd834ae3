import { Resolver } from 'node:dns/promises';
import { readFile } from 'node:fs/promises';

/** The cluster domain to assume if resolv.conf does not name one. */
export const DEFAULT_DOMAIN = 'cluster.local';

/**
 * Extracts the cluster's DNS domain from a pod's /etc/resolv.conf, whose search line lists `<namespace>.svc.<domain>`,
 * `svc.<domain>` and `<domain>`.
 */
export function parseClusterDomain(resolvConf: string): string {
  const lines = resolvConf.split(/\r?\n/).map((line) => line.trim().split(/\s+/));
  // Only the last search line has an effect.
  const [, ...searched] = lines.findLast(([keyword]) => keyword === 'search') ?? [];
  const serviceDomains = searched
    .filter((entry) => entry.startsWith('svc.'))
    // Prefer the shortest match: a namespace named "svc" adds the entry svc.svc.cluster.local.
    .sort((a, b) => a.length - b.length);
  return serviceDomains[0]?.slice('svc.'.length).replace(/\.$/, '') || DEFAULT_DOMAIN;
}

/** Identifies the host pods by their Job, headless Service and namespace. */
interface HostPods {
  readonly job: string;
  readonly service: string;
  readonly namespace: string;
}

/**
 * Returns the DNS names of `count` hosts, ordered by index. The names are fully qualified, so each lookup needs only
 * one query.
 */
export function hostNames(
  { job, service, namespace }: HostPods,
  count: number,
  domain: string,
): string[] {
  return Array.from(
    { length: count },
    (_, index) => `${job}-${index}.${service}.${namespace}.svc.${domain}.`,
  );
}

/**
 * Creates a function that resolves a DNS name to an IP address, with a single query in an IPv4 cluster. If the lookup
 * fails, the function rejects with the name server's error.
 */
export function createLookup(): (name: string) => Promise<string> {
  // Unlike the operating system's lookups, `Resolver` lookups run in parallel and send only the necessary queries.
  const resolver = new Resolver({ timeout: 2000, tries: 2 });
  return async (name) => {
    const [address] = await resolver.resolve4(name).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENODATA') throw error;
      return resolver.resolve6(name);
    });
    return address;
  };
}

export async function readClusterDomain(): Promise<string> {
  return parseClusterDomain(await readFile('/etc/resolv.conf', 'utf8').catch(() => ''));
}
