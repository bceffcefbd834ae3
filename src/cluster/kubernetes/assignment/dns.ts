import { Resolver } from 'node:dns/promises';
import { readFile } from 'node:fs/promises';

/** The default domain, if resolv.conf does not contain it. */
const USUAL_DOMAIN = 'cluster.local';

/**
 * Returns the domain of a cluster from a pod's /etc/resolv.conf: its search line contains the pod's namespace, the
 * Services (`svc.<domain>`) and the domain.
 */
export function clusterDomain(resolvConf: string): string {
  const lines = resolvConf.split(/\r?\n/).map((line) => line.trim().split(/\s+/));
  // Only the last search line has an effect.
  const [, ...searched] = lines.findLast(([keyword]) => keyword === 'search') ?? [];
  const ofServices = searched
    .filter((entry) => entry.startsWith('svc.'))
    // A namespace may also be called svc: svc.svc.cluster.local.
    .sort((a, b) => a.length - b.length);
  return ofServices[0]?.slice('svc.'.length).replace(/\.$/, '') || USUAL_DOMAIN;
}

/** The Job and the headless Service of hosts. */
interface HostPods {
  readonly job: string;
  readonly service: string;
  readonly namespace: string;
}

/** Returns the DNS names of `count` hosts by index. They are absolute, so that a lookup takes one query. */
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
 * Creates a function that looks up the IP address of a name. In an IPv4 cluster it takes one query. Rejects with the
 * error of the name server.
 */
export function createLookup(): (name: string) => Promise<string> {
  // Unlike lookups by the system, these run in parallel and send only the necessary queries.
  const resolver = new Resolver({ timeout: 2000, tries: 2 });
  return async (name) => {
    const [address] = await resolver.resolve4(name).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENODATA') throw error;
      return resolver.resolve6(name);
    });
    return address;
  };
}

/** Reads the domain of the cluster in which this pod runs. */
export async function readClusterDomain(): Promise<string> {
  return clusterDomain(await readFile('/etc/resolv.conf', 'utf8').catch(() => ''));
}
