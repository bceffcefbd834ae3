/**
 * The runner's side of a live run. The runner has the hosts compare their clocks, tells them when to start, and
 * collects the facts (recorded events) that they report. Messages between nodes never pass through the runner. All
 * times are in microseconds.
 */
import { randomInt } from 'node:crypto';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { status } from '@grpc/grpc-js';
import { GossipError, inputError } from '../../base/errors/index.ts';
import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import { readStatus } from '../../server/caller.ts';
import type { NodeRange } from '../../simulator/engine/index.ts';
import { createJudge, type LiveMeasurements } from '../../simulator/engine/live/judge.ts';
import type { Lateness, TraceSoFar } from '../../simulator/engine/live/trace.ts';
import type { TimedConfiguration } from '../../simulator/model/index.ts';
import type { HostClient } from '../client/host-client.ts';
import type { ProcessWatcher } from './liveness.ts';

/** Executes live runs on configured hosts, one at a time. */
export interface LiveRun {
  /**
   * Always 0, because live repetitions can be executed in any order. The executor reuses a run slot only for a
   * repetition that is higher than the slot's `repetition`, so 0 allows every repetition.
   */
  readonly repetition: 0;
  /**
   * Executes one repetition and returns its measurements.
   *
   * @param onProgress called with the elapsed time, as a fraction of the run's maximum duration, and with the trace
   * recorded so far
   * @throws GossipError `input` if the protocol throws or exceeds a limit
   * @throws GossipError `failed` if a host or a connection fails, or if another runner takes over a host
   */
  run(repetition: number, onProgress?: OnProgress): Promise<LiveMeasurements>;
}

type OnProgress = (share: number, live: { run: number; soFar(): TraceSoFar }) => void;

/** A host process, with its range of nodes and its name for error messages. */
interface Host extends NodeRange {
  readonly client: HostClient;
  readonly name: string;
}

type Step = NonNullable<MessageInitShape<typeof proto.PlayLiveRequestSchema>['step']>;
type Answer = proto.PlayLiveResponse['answer'];
/** The measured links between all pairs of hosts, indexed by source host and then by target host. */
type Links = readonly (readonly proto.LiveLink[])[];

/**
 * The fixed part of the delay between preparing the hosts and starting the run, in microseconds. Twice the duration of
 * the prepare call is added to it.
 */
const START_LEAD_US = 50_000;
/** How long the hosts execute throwaway runs to warm up the JIT compiler, in milliseconds. */
const REHEARSAL_MS = 1000;

/**
 * Creates a `LiveRun` for hosts that are already configured. `epoch` is the number that identifies their configuration.
 */
export function createLiveRun(
  configuration: TimedConfiguration,
  hosts: readonly Host[],
  epoch: bigint,
  { watch, findTakeover }: ProcessWatcher,
): LiveRun {
  const { warmUp, duration } = configuration.time;
  let isRehearsed = false;

  async function execute(
    { ask, onFacts }: Streams,
    repetition: number,
    onProgress?: OnProgress,
  ): Promise<LiveMeasurements> {
    const judge = createJudge(configuration, repetition, hosts.length);
    const before = await probeAll(ask, hosts);
    const offsets = before.map((_, host) => estimateClockOffset(before, host));
    const latencies = before.map((links, a) =>
      links.map(({ roundTrip }, b) => Math.round((roundTrip + before[b][a].roundTrip) / 4)),
    );
    const requestedAt = performance.now();
    const value = { id: randomInt(2 ** 32), repetition, latencies: latencies.flat() };
    const clocks = await ask('clock', () => ({ case: 'prepare', value }));
    // The hosts read their clocks at some point during the prepare call. Adding twice the call's duration therefore
    // puts the start at least `START_LEAD_US` plus one call duration in the future.
    const start = clocks[0] + START_LEAD_US + 2000 * (performance.now() - requestedAt);

    const { promise: ended, resolve: end, reject } = Promise.withResolvers<void>();
    const lateness: Lateness[] = [];
    const placed = hosts.map(({ first, end }, host) => ({
      first,
      end,
      latencies: latencies[host],
    }));
    const soFar = () => ({ ...judge.soFar(), hosts: placed });
    onFacts((host, { facts, until, lateness: last }) => {
      try {
        if (last) lateness[host] = { timers: last.timers, p99: last.p99, max: last.max };
        const numbers = new Float64Array(new Uint8Array(facts).buffer);
        if (!judge.add(host, numbers, last ? Infinity : until)) end();
        if (host === 0) onProgress?.(until / (warmUp + duration), { run: repetition, soFar });
      } catch (error) {
        reject(error);
      }
    });
    await Promise.race([
      ended,
      ask(null, (host) => ({ case: 'start', value: start + offsets[host] })),
    ]);
    const after = await probeAll(ask, hosts);
    return judge.end({
      hosts: hosts.map(({ first, end }, host) => ({
        first,
        end,
        offset: offsets[host],
        latencies: latencies[host],
        lateness: lateness[host],
      })),
      clockUncertainty: Math.max(
        computeClockUncertainty(before, offsets),
        computeClockUncertainty(after, offsets),
      ),
    });
  }

  return {
    repetition: 0,
    async run(repetition, onProgress) {
      if (!isRehearsed) await watch('in the rehearsal', rehearse(hosts, epoch));
      isRehearsed = true;
      const streams = openStreams(hosts, epoch);
      try {
        // Return input errors as values instead of rejecting with them. `watch` treats every rejection as a host
        // failure, which would cause the run to be retried.
        const execution = execute(streams, repetition, onProgress).catch((error) => {
          if (error instanceof GossipError && error.code === 'input') return error;
          throw error;
        });
        const result = await watch('in the live run', execution);
        // A host that another runner has configured also refuses our requests as invalid.
        if (result instanceof GossipError) throw (await findTakeover()) ?? result;
        return result;
      } finally {
        streams.close();
      }
    },
  };
}

/**
 * Has the hosts execute throwaway runs at accelerated speed, so that JIT compilation does not disturb the first real
 * run.
 */
async function rehearse(hosts: readonly Host[], epoch: bigint): Promise<void> {
  const latencies = Array<number>(hosts.length ** 2).fill(0);
  for (const end = performance.now() + REHEARSAL_MS; performance.now() < end; ) {
    const { ask, onFacts, close } = openStreams(hosts, epoch);
    const { promise: ended, resolve } = Promise.withResolvers<void>();
    let unfinishedHosts = hosts.length;
    onFacts((_, { lateness }) => lateness && --unfinishedHosts === 0 && resolve());
    try {
      const value = { id: randomInt(2 ** 32), repetition: 0, latencies };
      const clocks = await ask('clock', () => ({ case: 'prepare', value }));
      await Promise.race([ended, ask(null, (host) => ({ case: 'start', value: clocks[host] }))]);
    } catch {
      // Ignore failures: the accelerated runs may overload hosts, and any other failure will recur in the real run.
      return;
    } finally {
      close();
    }
  }
}

async function probeAll(ask: Streams['ask'], hosts: readonly Host[]): Promise<Links> {
  const answers = await ask('links', () => ({ case: 'probe', value: true }));
  const wrong = answers.findIndex(({ links }) => links.length !== hosts.length);
  if (wrong === -1) return answers.map(({ links }) => links);
  throw new GossipError('failed', `${hosts[wrong].name} did not measure all links`);
}

/**
 * Estimates how far a host's clock is ahead of the first host's clock, from the shortest round trip between the two
 * hosts.
 */
function estimateClockOffset(links: Links, host: number): number {
  if (host === 0) return 0;
  const there = links[0][host];
  const back = links[host][0];
  return Math.round(there.shortest <= back.shortest ? there.offset : -back.offset);
}

/**
 * Returns an upper bound on the difference between any two hosts' clocks after the clocks have been corrected by
 * `offsets`. A measured offset is wrong by at most half the round-trip time, no matter how that time is split between
 * the two directions.
 */
function computeClockUncertainty(links: Links, offsets: readonly number[]): number {
  const bound = (a: number, b: number) =>
    Math.abs(links[a][b].offset - (offsets[b] - offsets[a])) + links[a][b].shortest / 2;
  let max = 0;
  for (let a = 0; a < links.length; a++) {
    for (let b = 0; b < a; b++) max = Math.max(max, Math.min(bound(a, b), bound(b, a)));
  }
  return Math.ceil(max);
}

interface Streams {
  /**
   * Sends each host the request that `createStep` returns for it, and waits until every host has sent a response of the
   * type `wanted`. Returns these responses. Rejects as soon as any stream ends.
   */
  ask<Case extends Answer['case'] | null>(
    wanted: Case,
    createStep: (host: number) => Step,
  ): Promise<Extract<Answer, { case: Case }>['value'][]>;
  onFacts(listener: (host: number, facts: proto.LiveFacts) => void): void;
  close(): void;
}

function openStreams(hosts: readonly Host[], epoch: bigint): Streams {
  const { promise: failed, reject: fail } = Promise.withResolvers<never>();
  const waiting: ((answer: Answer) => void)[] = [];
  let onFacts: Parameters<Streams['onFacts']>[0] | undefined;
  const streams = hosts.map(({ client, name }, host) =>
    client.playLive({
      onAnswer: ({ answer }) =>
        answer.case === 'facts' ? onFacts?.(host, answer.value) : waiting[host]?.(answer),
      onEnd(error) {
        const { code, text } = readStatus(error);
        if (code === status.INVALID_ARGUMENT) fail(inputError(text, { cause: error }));
        else if (code !== status.ABORTED) fail(error);
        else fail(new GossipError('failed', `${name}: ${text}`, { cause: error }));
      },
    }),
  );
  failed.catch(() => {});
  return {
    ask(wanted, createStep) {
      const answers = streams.map((stream, host) => {
        const { promise, resolve } = Promise.withResolvers<never>();
        waiting[host] = (answer) => answer.case === wanted && resolve(answer.value as never);
        stream.write({ epoch, step: createStep(host) });
        return promise;
      });
      return Promise.race([Promise.all(answers), failed]);
    },
    onFacts(listener) {
      onFacts = listener;
    },
    close() {
      for (const stream of streams) stream.cancel();
    },
  };
}
