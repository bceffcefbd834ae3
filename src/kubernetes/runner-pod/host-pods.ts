import { setTimeout as sleep } from 'node:timers/promises';
import pMap from 'p-map';
import { GossipError } from '../../base/errors/index.ts';
import { HealthCheckResponse_ServingStatus as Status } from '../../base/gen/grpc/health/v1/health_pb.ts';
import { createHostClient, type HostClient } from '../../hosts/client/host-client.ts';
import { toRemoteProcess } from '../../hosts/executor/addresses.ts';
import type { Processes } from '../../hosts/executor/processes.ts';
import type { RemoteProcess } from '../../hosts/executor/remote-process.ts';
import { formatAddress } from '../../server/address.ts';
import type { Identity } from '../../server/caller.ts';

export interface ExpectedHosts extends Identity {
  /** The absolute DNS name of each host, by host index. */
  readonly names: readonly string[];
  readonly port: number;
  /** How long to wait for all hosts to be ready, in milliseconds. */
  readonly deadline: number;
  /** Returns the IPv4 or IPv6 address of a name; rejects if there is none (yet). */
  readonly lookup: (name: string) => Promise<string>;
  /**
   * How long to keep trying an address that does not answer, in milliseconds. After this time, the host's name is
   * resolved again. Defaults to 5000.
   */
  readonly addressLifetime?: number;
  /** Called with the number of hosts that are ready, starting with 0. */
  readonly onReady: (ready: number) => void;
}

/** The number of hosts to wait for concurrently. Hosts start in index order. */
const CONCURRENCY = 16;
const INITIAL_BACKOFF_MS = 100;
/** Maximum pause between two attempts to reach a host, in milliseconds. */
const MAX_BACKOFF_MS = 1000;
const ADDRESS_LIFETIME_MS = 5000;
/** The timeout for calls to an idle host, in milliseconds. */
const IDLE_CALL_TIMEOUT_MS = 10_000;
/**
 * The timeout for calls to a host that may be busy, in milliseconds. It is long enough for a host on a busy machine to
 * execute a batch of rounds for many runs.
 */
const CALL_TIMEOUT_MS = 600_000;
const MAX_NAMED = 5;

/**
 * Waits until all hosts answer. Each host's DNS name is looked up repeatedly until it resolves. After that, it is
 * looked up again only if nothing answers at the resolved address. Hosts are given each other's IP addresses, so they
 * need no DNS lookups themselves.
 *
 * @throws GossipError `failed` if some hosts do not answer before the deadline, or if a host runs a different version.
 * The message names these hosts.
 * @throws the signal's reason if the signal is aborted
 */
export async function openHostPods(hosts: ExpectedHosts, signal: AbortSignal): Promise<Processes> {
  const { names, deadline, onReady } = hosts;
  const end = performance.now() + deadline;
  const found: (ConnectedHost | undefined)[] = new Array(names.length);
  const ended = new AbortController();
  const either = AbortSignal.any([signal, ended.signal]);
  const close = () => found.forEach((host) => void host?.client.close());
  const ready = () => onReady(found.filter((host) => host !== undefined).length);
  ready();
  try {
    for (let pending = [...names.keys()]; pending.length > 0; ) {
      const unreachable: (UnreachableHost | undefined)[] = [];
      const reach = async (index: number) => {
        const before = found[index];
        found[index] = undefined;
        if (before !== undefined) {
          before.client.close();
          await pauseFor(MAX_BACKOFF_MS, either);
        }
        const host = await waitForHost(names[index], hosts, end, either);
        if ('reason' in host) unreachable[index] = { name: shortName(names[index]), ...host };
        else found[index] = host;
        ready();
      };
      await pMap(pending, reach, { concurrency: CONCURRENCY });
      throwIfUnreachable(unreachable, names.length);
      const silent = new Set<number>();
      // Call the Describe RPC only after all hosts are running. A host takes longer to load the code that handles this
      // RPC than it takes to start.
      const ask = async (index: number) => {
        const reason = await describe(found[index]!);
        if (reason === null) return;
        silent.add(index);
        unreachable[index] = { name: shortName(names[index]), reason };
      };
      await pMap(pending, ask, { concurrency: CONCURRENCY });
      if (performance.now() + MAX_BACKOFF_MS > end) throwIfUnreachable(unreachable, names.length);
      pending = [...silent.union(new Set(findHostsSharingAddress(found)))];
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

interface UnreachableHost {
  readonly name: string;
  readonly reason: string;
}

interface ConnectedHost {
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
async function waitForHost(
  name: string,
  hosts: ExpectedHosts,
  end: number,
  signal: AbortSignal,
): Promise<ConnectedHost | Pick<UnreachableHost, 'reason'>> {
  const { port, lookup, addressLifetime = ADDRESS_LIFETIME_MS } = hosts;
  let address: string | null = null;
  let expires = 0;
  for (let pause = INITIAL_BACKOFF_MS; ; pause = Math.min(2 * pause, MAX_BACKOFF_MS)) {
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
  const client = createHostClient(address, identity, CALL_TIMEOUT_MS);
  const close = () => client.close();
  signal.addEventListener('abort', close);
  try {
    const { status } = await client.check({}, IDLE_CALL_TIMEOUT_MS);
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
async function describe(host: ConnectedHost): Promise<string | null> {
  const { client } = host;
  const described = await client.describe({}, IDLE_CALL_TIMEOUT_MS).catch((error: Error) => error);
  if (described instanceof Error) return described.message;
  host.remote = toRemoteProcess(client, described);
  return null;
}

/**
 * Returns the indices of the hosts that share an address with another host. This happens when a name still resolves to
 * the address of a deleted pod, and another pod has since been given that address.
 */
function findHostsSharingAddress(found: readonly (ConnectedHost | undefined)[]): number[] {
  const byAddress = Map.groupBy(found.keys(), (index) => found[index]?.address);
  return [...byAddress.values()].filter(({ length }) => length > 1).flat();
}

function shortName(name: string): string {
  return name.split('.', 1)[0];
}

function throwIfUnreachable(all: readonly (UnreachableHost | undefined)[], count: number): void {
  const unreachable = all.filter((host) => host !== undefined);
  if (unreachable.length === 0) return;
  const names = unreachable.slice(0, MAX_NAMED).map(({ name }) => name);
  const more = unreachable.length > MAX_NAMED ? ` and ${unreachable.length - MAX_NAMED} more` : '';
  const [{ name, reason }] = unreachable;
  throw new GossipError(
    'failed',
    `${unreachable.length} of ${count} hosts did not answer: ${names.join(', ')}${more} (${name}: ${reason})`,
  );
}
