import { randomBytes } from 'node:crypto';
import { create, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import { ConfigureRequestSchema } from '../../base/gen/gossip/v1/host_pb.ts';
import type { NodeRange } from '../../simulator/engine/index.ts';
import type { HostConfiguration, TimedConfiguration } from '../../simulator/model/index.ts';
import { createBackground } from '../../simulator/run/background.ts';
import { configureRequest } from '../converters/setup-message.ts';
import { createLiveRun, type LiveRun } from './live-run.ts';
import { type ProcessWatcher, watchProcesses } from './liveness.ts';
import type { RemoteProcess } from './remote-process.ts';
import {
  createRemoteRun,
  distributeNodes,
  formatRounds,
  type RemoteRun,
  type RunsSettings,
} from './remote-run.ts';

/** Controls the hosts that together run all nodes of a graph in other processes. */
export interface HostsInProcesses {
  /**
   * Assigns the graph's nodes to the processes, replacing any previous configuration.
   *
   * @param runsAtOnce how many runs can execute concurrently
   * @returns one `RemoteRun` for each concurrent run
   */
  configure(wanted: HostConfiguration, runsAtOnce?: number): Promise<readonly RemoteRun[]>;
  /** Like `configure`, but for live runs, which execute one at a time. */
  configureLive(wanted: TimedConfiguration): Promise<LiveRun>;
}

/**
 * How long a host may take to respond to a liveness check, in milliseconds. With this value, a hung host is detected
 * within 10 seconds.
 */
const LIVENESS_TIMEOUT_MS = 7000;
/**
 * Extra liveness timeout for each entry in the graph's neighbor lists, in milliseconds, so that larger graphs get more
 * time. It is added only if the runner cannot observe the CPU use of a process.
 */
const LIVENESS_MS_PER_NEIGHBOR = 0.01;
/** Limits on concurrent Configure calls: their number, and the total size of their requests in bytes. */
const MAX_CONCURRENT_CALLS = 32;
const MAX_IN_FLIGHT_BYTES = 2 ** 26;

/**
 * Creates hosts in the given processes. If a process fails, hangs or gets another runner, calls throw a GossipError
 * `failed` that names the process.
 *
 * @param nodesPerHost number of nodes per host; the hosts are distributed evenly over the processes
 * @param runsAhead whether hosts may execute rounds before it is known that the run needs them
 */
export function createRemoteHosts(
  processes: readonly RemoteProcess[],
  nodesPerHost: number,
  signOfLife = LIVENESS_TIMEOUT_MS,
  runsAhead = true,
): HostsInProcesses {
  let shares: readonly (readonly NodeRange[])[] = [];
  // The epoch is the sequence number of the hosts' configuration, and must always increase. It normally starts at the
  // current time, but a host may report a higher epoch if a previous runner's clock was ahead of ours.
  let epoch = processes.reduce((latest, { epoch = 0 }) => Math.max(latest, epoch), Date.now());

  /**
   * Configures all hosts. The fields that all hosts share are encoded only once, and each host's own fields are
   * appended to them. This works because concatenated protobuf messages decode as a single message.
   */
  async function configureAll(request: MessageInitShape<typeof ConfigureRequestSchema>) {
    const encoded = (part: MessageInitShape<typeof ConfigureRequestSchema>) =>
      toBinary(ConfigureRequestSchema, create(ConfigureRequestSchema, part));
    const common = encoded(request);
    const calls = createBackground(MAX_CONCURRENT_CALLS, MAX_IN_FLIGHT_BYTES);
    for (const [index, { client }] of processes.entries()) {
      await calls.start(common.length, async () => {
        const perProcess = encoded({ nodes: [...shares[index]] });
        await client.configure(Buffer.concat([common, perProcess]));
      });
    }
    await calls.end();
  }

  function createPlayCall(of: bigint, { watch }: ProcessWatcher): RunsSettings['runRounds'] {
    return (request, start) => {
      const calls = processes.map(({ client }) =>
        client.play({ ...request, epoch: of, start: start as number[] }),
      );
      return watch(formatRounds(request.firstRound, request.rounds), Promise.all(calls));
    };
  }

  async function assign(configuration: HostConfiguration, runsAtOnce: number) {
    epoch++;
    const { graph } = configuration;
    shares = distributeNodes(graph.nodeCount, nodesPerHost, processes.length);
    // In a live run, all nodes in a process share its clock and its connections, so they form a single host.
    if (configuration.time) shares = shares.map((all) => [{ ...all[0], end: all.at(-1)!.end }]);
    const peers = shares.flatMap((ranges, index) =>
      ranges.map((nodes) => ({ nodes, address: processes[index].peerAddress })),
    );
    const secret = randomBytes(24).toString('base64url');
    const request = { ...configureRequest(configuration, epoch, secret), peers, runsAtOnce };
    const named = processes.map((process, index) => ({
      ...process,
      name: describeHost(shares[index], process.client.address),
    }));
    const unknown = processes.some(({ isComputing }) => isComputing === undefined);
    const extraTimeoutMs = unknown ? graph.neighbors.length * LIVENESS_MS_PER_NEIGHBOR : 0;
    const watcher = watchProcesses(named, signOfLife + extraTimeoutMs, () => epoch);
    await watcher.watch(
      `before the first ${configuration.time ? 'run' : 'round'}`,
      configureAll(request),
    );
    return { named, watcher };
  }

  return {
    async configureLive(configuration) {
      const { named, watcher } = await assign(configuration, 1);
      const hosts = named.map(({ client, name }, index) => ({
        client,
        name,
        ...shares[index][0],
      }));
      return createLiveRun(configuration, hosts, BigInt(epoch), watcher);
    },
    async configure(configuration, runsAtOnce = 1) {
      const { watcher } = await assign(configuration, runsAtOnce);
      const settings: RunsSettings = {
        configuration,
        shares,
        runsAhead,
        rounds: { runs: 0, rounds: 0 },
        runRounds: createPlayCall(BigInt(epoch), watcher),
        nameOf: (index) => `the host at ${processes[index].client.address}`,
      };
      return Array.from({ length: runsAtOnce }, (_, lane) => createRemoteRun(lane, settings));
    },
  };
}

function describeHost(ranges: readonly NodeRange[], address: string): string {
  const first = ranges[0].first;
  const last = ranges[ranges.length - 1].end - 1;
  return `the host of ${first === last ? `node ${first}` : `nodes ${first} to ${last}`} at ${address}`;
}
