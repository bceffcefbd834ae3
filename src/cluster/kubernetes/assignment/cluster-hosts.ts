import { setTimeout as sleep } from 'node:timers/promises';
import pMap from 'p-map';
import { GossipError } from '../../../base/errors/index.ts';
import { HealthCheckResponse_ServingStatus as Status } from '../../../base/gen/grpc/health/v1/health_pb.ts';
import { createHostClient, type HostClient, type Identity } from '../../host/client/index.ts';
import { remoteOf } from '../../processes/addresses.ts';
import type { Processes } from '../../processes/processes.ts';
import type { RemoteProcess } from '../../processes/remote-process.ts';
import { formatAddress } from '../../transport/address.ts';

/** Describes the hosts in a cluster that the runner waits for. */
export interface ClusterHosts extends Identity {
  /** The absolute DNS name of each host, by host index. */
  readonly names: readonly string[];
  /** The port on which every host listens for the runner. */
  readonly port: number;
  /** How long to wait for all hosts to be ready, in milliseconds. */
  readonly deadline: number;
  /** Returns the IPv4 or IPv6 address of a name; rejects if there is none (yet). */
  readonly lookup: (name: string) => Promise<string>;
  /**
   * How long to keep trying an address that does not answer before the host's name is resolved again, in milliseconds.
   * Defaults to 5000.
   */
  readonly addressLifetime?: number;
  /** Called with the number of hosts that are ready, starting with 0. */
  readonly onReady: (ready: number) => void;
}

/** The number of hosts to wait for concurrently. Hosts start in index order. */
const AT_ONCE = 16;
const FIRST_PAUSE = 100;
/** Maximum pause between two attempts to reach a host, in milliseconds. */
const LONGEST_PAUSE = 1000;
const ADDRESS_LIFETIME = 5000;
/** The timeout for calls to an idle host, in milliseconds. */
const SHORT_DEADLINE = 10_000;
/**
 * The timeout for other calls, in milliseconds. It is long enough for a batch of rounds from many runs on a busy
 * machine.
 */
const CALL_DEADLINE = 600_000;
/** The maximum number of hosts that an error message lists. */
const MOST_NAMED = 5;

/**
 * Waits until all hosts answer. Each name is looked up until it resolves, and is looked up again only if its address
 * does not answer. Hosts are given each other's IP addresses, so they need no DNS lookups themselves.
 *
 * @throws GossipError `failed`, naming the hosts that did not answer before the deadline, or a host that runs a
 * different version; the signal's reason if the signal is aborted
 */
export async function openClusterHosts(
  hosts: ClusterHosts,
  signal: AbortSignal,
): Promise<Processes> {
  const { names, deadline, onReady } = hosts;
  const end = performance.now() + deadline;
  const found: (Found | undefined)[] = new Array(names.length);
  const ended = new AbortController();
  const either = AbortSignal.any([signal, ended.signal]);
  const close = () => found.forEach((host) => void host?.client.close());
  const ready = () => onReady(found.filter((host) => host !== undefined).length);
  ready();
  try {
    for (let wanted = [...names.keys()]; wanted.length > 0; ) {
      const late: (Late | undefined)[] = [];
      const reach = async (index: number) => {
        const before = found[index];
        found[index] = undefined;
        if (before !== undefined) {
          before.client.close();
          await pauseFor(LONGEST_PAUSE, either);
        }
        const host = await find(names[index], hosts, end, either);
        if ('reason' in host) late[index] = { name: shortName(names[index]), ...host };
        else found[index] = host;
        ready();
      };
      await pMap(wanted, reach, { concurrency: AT_ONCE });
      refuseLate(late, names.length);
      const silent = new Set<number>();
      // Call Describe only once all hosts are running, because loading the code for that call takes a host longer than
      // starting up.
      const ask = async (index: number) => {
        const reason = await describe(found[index]!);
        if (reason === null) return;
        silent.add(index);
        late[index] = { name: shortName(names[index]), reason };
      };
      await pMap(wanted, ask, { concurrency: AT_ONCE });
      if (performance.now() + LONGEST_PAUSE > end) refuseLate(late, names.length);
      wanted = [...silent.union(new Set(sharingAnAddress(found)))];
    }
    return {
      remotes: found.map((host) => host!.remote!),
      pids: [],
      kill: async () => close(),
    };
  } catch (error) {
    ended.abort(error);
    close();
    signal.throwIfAborted();
    throw error;
  }
}

interface Late {
  readonly name: string;
  readonly reason: string;
}

interface Found {
  /** The host's IP address. */
  readonly address: string;
  readonly client: HostClient;
  /** Absent until the host has answered Describe. */
  remote?: RemoteProcess;
}

/**
 * Waits for the host with the given DNS name. Returns the reason for the failure if the host does not answer before
 * `end`, a `performance.now()` timestamp.
 */
async function find(
  name: string,
  hosts: ClusterHosts,
  end: number,
  signal: AbortSignal,
): Promise<Found | Pick<Late, 'reason'>> {
  const { port, lookup, addressLifetime = ADDRESS_LIFETIME } = hosts;
  let address: string | null = null;
  let expires = 0;
  for (let pause = FIRST_PAUSE; ; pause = Math.min(2 * pause, LONGEST_PAUSE)) {
    signal.throwIfAborted();
    let reason: string;
    try {
      if (address === null || performance.now() > expires) {
        address = await lookup(name);
        expires = performance.now() + addressLifetime;
      }
      return {
        address,
        client: await connectTo(formatAddress({ host: address, port }), hosts, signal),
      };
    } catch (error) {
      signal.throwIfAborted();
      reason = (error as Error).message;
    }
    if (performance.now() + pause > end) return { reason };
    await pauseFor(pause, signal);
  }
}

async function pauseFor(milliseconds: number, signal: AbortSignal): Promise<void> {
  await sleep(milliseconds, undefined, { signal }).catch(() => {});
  signal.throwIfAborted();
}

/** Connects to the host at "host:port". Throws if its health check does not report SERVING. */
async function connectTo(
  address: string,
  identity: Identity,
  signal: AbortSignal,
): Promise<HostClient> {
  const client = createHostClient(address, identity, CALL_DEADLINE);
  const close = () => client.close();
  signal.addEventListener('abort', close);
  try {
    const { status } = await client.check({}, SHORT_DEADLINE);
    if (status !== Status.SERVING) throw new Error(`the host at ${client.address} is stopping`);
    return client;
  } catch (error) {
    close();
    throw error;
  } finally {
    signal.removeEventListener('abort', close);
  }
}

/**
 * Calls Describe on a host. Returns the error message if the host did not answer, otherwise null.
 *
 * @throws GossipError `failed` if the host runs a different version
 */
async function describe(host: Found): Promise<string | null> {
  const { client } = host;
  const described = await client.describe({}, SHORT_DEADLINE).catch((error: Error) => error);
  if (described instanceof Error) return described.message;
  host.remote = remoteOf(client, described);
  return null;
}

/**
 * Returns the indices of the hosts that share an address with another host. This happens when a name still resolves to
 * the address of a deleted pod, and another pod has since been given that address.
 */
function sharingAnAddress(found: readonly (Found | undefined)[]): number[] {
  const byAddress = Map.groupBy(found.keys(), (index) => found[index]?.address);
  return [...byAddress.values()].filter(({ length }) => length > 1).flat();
}

/** Returns the pod's name from a host's DNS name. */
function shortName(name: string): string {
  return name.split('.', 1)[0];
}

function refuseLate(all: readonly (Late | undefined)[], count: number): void {
  const late = all.filter((host) => host !== undefined);
  if (late.length === 0) return;
  const names = late.slice(0, MOST_NAMED).map(({ name }) => name);
  const more = late.length > MOST_NAMED ? ` and ${late.length - MOST_NAMED} more` : '';
  const [{ name, reason }] = late;
  throw new GossipError(
    'failed',
    `${late.length} of ${count} hosts did not answer: ${names.join(', ')}${more} (${name}: ${reason})`,
  );
}
