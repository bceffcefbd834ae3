import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import { graphFromEdges } from '../../graph/index.ts';
import { type BroadcastChanges, broadcastOf } from '../../simulator/engine/events/run.fixture.ts';
import type { HostConfiguration } from '../../simulator/model/index.ts';
import flood from '../../simulator/model/protocols/builtin/flood.ts';
import { configureRequest } from '../converters/setup-message.ts';
import { clientOf } from './host.fixture.ts';

export const SECRET = 'a secret of peers';
export const RUN_ID = 41;
/** A duration that no test waits for, in microseconds. */
const ENDLESS = 3600e6;
/** For tests: what the hosts of `liveFlood` count together for one item. It crosses each edge, and one of them twice. */
export const FLOODED = { sent: 11, received: 11, delivered: 9 };

/** For tests: returns live flooding on a ring of 10 nodes, which only its runner ends. Times are in microseconds. */
export function liveFlood(changes: BroadcastChanges = {}): HostConfiguration {
  const nodes = Uint32Array.from(Array(10).keys());
  const next = nodes.map((node) => (node + 1) % 10);
  const { time, ...others } = broadcastOf(flood, {
    graph: graphFromEdges(10, nodes, next),
    graphWords: [1, 2, 3, 4],
    duration: ENDLESS,
    latency: { kind: 'constant', delay: 0 },
    ...changes,
  });
  const workload = { ...time!.workload, protocol: { name: 'flood', file: null, sha256: null } };
  return { ...others, time: { ...time!, workload, isLive: true } };
}

/** For tests: returns the Configure requests that spread the nodes evenly over these peers. */
export function liveRequests(addresses: readonly string[], of: HostConfiguration, epoch = 1) {
  const cut = (index: number) => Math.floor((index * of.graph.nodeCount) / addresses.length);
  const peers = addresses.map((address, index) => ({
    address,
    nodes: { first: cut(index), end: cut(index + 1) },
  }));
  const common = configureRequest(of, epoch, SECRET);
  return peers.map(({ nodes }) => ({ ...common, peers, nodes: [nodes] }));
}

export type Step = NonNullable<MessageInitShape<typeof proto.PlayLiveRequestSchema>['step']>;

export function prepare(hosts: number, repetition = 1): Step {
  const latencies = Array(hosts ** 2).fill(0);
  return { case: 'prepare', value: { id: RUN_ID, repetition, latencies } };
}

export function openLive(client: ReturnType<typeof clientOf>, epoch = 1) {
  const steps = new PassThrough({ objectMode: true });
  const leaving = new AbortController();
  const answers = client.playLive(steps, { signal: leaving.signal })[Symbol.asyncIterator]();
  const send = (step: Step) => void steps.write({ epoch: BigInt(epoch), step });
  const next = async (): Promise<unknown> => (await answers.next()).value.answer.value;
  return {
    send,
    next,
    ask(step: Step): Promise<unknown> {
      send(step);
      return next();
    },
    /** Reads to the end of the stream. Resolves with its error, or with null. */
    async ended(): Promise<unknown> {
      try {
        while (!(await answers.next()).done);
        return null;
      } catch (error) {
        return error;
      } finally {
        steps.end();
      }
    },
    end: () => void steps.end(),
    cancel: () => leaving.abort(),
  };
}

/** For tests: controls live runs on hosts like a runner. */
export function liveDriverOf(
  hosts: readonly { readonly port: number; readonly peerAddress: string }[],
  token = '',
) {
  const clients = hosts.map((host) => clientOf(host, token));
  let epoch = 0;
  let count = 0;

  async function counts(): Promise<typeof FLOODED> {
    const all = await Promise.all(clients.map((client) => client.inspect({})));
    const sum = (name: keyof typeof FLOODED) =>
      all.reduce((total, { live }) => total + (live?.[name] ?? 0), 0);
    return { sent: sum('sent'), received: sum('received'), delivered: sum('delivered') };
  }

  return {
    clients,
    /** @param others the addresses of further peers, which get the last nodes */
    async configure(of = liveFlood(), others: readonly string[] = [], later = epoch + 1) {
      const addresses = [...hosts.map(({ peerAddress }) => peerAddress), ...others];
      [epoch, count] = [later, addresses.length];
      const requests = liveRequests(addresses, of, epoch);
      await Promise.all(clients.map((client, index) => client.configure(requests[index])));
    },
    /** Starts a run. `ended` has the error of each stream, or null, and `end` ends the run. */
    async start(repetition = 1) {
      const streams = clients.map((client) => openLive(client, epoch));
      const clocks = await Promise.all(streams.map(({ ask }) => ask(prepare(count, repetition))));
      for (const [index, { send }] of streams.entries()) {
        send({ case: 'start', value: clocks[index] as number });
      }
      const ended = Promise.all(streams.map((stream) => stream.ended()));
      function end(): typeof ended {
        for (const stream of streams) stream.end();
        return ended;
      }
      return { streams, ended, end };
    },
    /** Waits until all messages of this many items of `liveFlood` have arrived, and returns the counts. */
    async flooded(items = 1): Promise<typeof FLOODED> {
      await until(async () => (await counts()).received >= items * FLOODED.received);
      return counts();
    },
  };
}

/** For tests: waits for a condition, up to the time limit of the test. */
export async function until(isSo: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await isSo())) await sleep(20);
}
