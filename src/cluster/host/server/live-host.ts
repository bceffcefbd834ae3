/** The part of a host that plays live runs: it joins a hosted run with the host's clock, its peers and its runner. */
import type { MessageInitShape } from '@bufbuild/protobuf';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import type * as proto from '../../../base/gen/gossip/v1/host_pb.ts';
import { MOST_LATENESS } from '../../../engine/events/measurements.ts';
import type { NodeRange } from '../../../engine/index.ts';
import { createHostedRun, type HostedCounts } from '../../../engine/live/hosted-run.ts';
import { type Lateness, onHosts, WIDTH } from '../../../engine/live/trace.ts';
import { MOST_LIVE_HOSTS } from '../../../model/time/settings.ts';
import type { TcpTransport } from '../../transport/tcp.ts';
import {
  type ExchangeRequest,
  type ExchangeResult,
  garbage,
  type MessageHandler,
  refused,
  type TransportError,
} from '../../transport/transport.ts';
import { decodeEnvelope, encodeEnvelope } from '../converters/envelope.ts';
import { clock, probe } from './clock.ts';
import type { Configured } from './configuration.ts';

type Answer = MessageInitShape<typeof proto.PlayLiveResponseSchema>;

/** See LiveStatus in host.proto. */
export interface LiveStatus
  extends Readonly<HostedCounts>,
    Omit<proto.LiveStatus, '$typeName' | '$unknown' | 'lateness' | keyof HostedCounts> {
  readonly lateness: Lateness;
}

/** Plays the live runs of a process, one at a time. */
export interface LiveHost {
  /** Answers the steps of PlayLive. Throws GossipError `input` for a wrong step or a protocol that throws, else `failed`. */
  play(requests: AsyncIterable<proto.PlayLiveRequest>): AsyncGenerator<Answer>;
  /** Takes a message of a peer. Those of other runs are dropped. */
  readonly receive: MessageHandler;
  /** Answers a peer that probes its link; undefined if the host is not configured for live runs. */
  answer(request: ExchangeRequest): ExchangeResult | undefined;
  /** Returns the state of the latest run; undefined if there is none. */
  status(): LiveStatus | undefined;
  /** Returns the number of runs since the process started, and the sums of their counts. */
  totals(): Readonly<HostedCounts & { runs: number }>;
  /** Calls `onStatus` about ten times a second during runs, and at their ends. Returns a function that removes it. */
  watch(onStatus: () => void): () => void;
  /** Fails the run in progress for this reason, and forgets it. */
  reset(reason: string): void;
}

/** The time between two reports to the runner, in milliseconds. */
const REPORT = 100;
const WRONG_STEP =
  "step must be probe, or once prepare and then once start, within a minute of this host's clock";

/**
 * Creates the live part of a host with this configuration.
 *
 * @param patience how long a runner may leave facts unread before its run fails, in milliseconds
 */
export function createLiveHost(
  tcp: TcpTransport,
  configured: () => Configured | null,
  patience = 60_000,
): LiveHost {
  const watchers = new Set<() => void>();
  /** The run in progress. Of earlier ones, only the last status and the totals are kept. */
  let latest: Run | undefined;
  let last: LiveStatus | undefined;
  let past = { runs: 0, sent: 0, sentBytes: 0, received: 0, delivered: 0 };

  function totals(): typeof past {
    const [sums, status] = [{ ...past }, latest?.status()];
    if (status === undefined) return sums;
    sums.runs++;
    for (const name of ['sent', 'sentBytes', 'received', 'delivered'] as const) {
      sums[name] += status[name];
    }
    return sums;
  }

  function onStop(): void {
    // The next run must not wait behind the messages of this one.
    tcp.dropMessages();
    [past, last, latest] = [totals(), latest!.status(), undefined];
    for (const watcher of watchers) watcher();
  }

  function configuredFor(epoch: bigint): Configured {
    const current = configured();
    if (current?.time && current.epoch === epoch) return current;
    throw inputError(`this host is not configured for live runs in epoch ${epoch}`);
  }

  async function linksOf(configuration: Configured) {
    const epoch = Number(configuration.epoch);
    const links = processesOf(configuration).map(({ address }) => probe(tcp, address, epoch));
    return { links: await Promise.all(links) };
  }

  async function* report(run: Run): AsyncGenerator<Answer> {
    for (let isOver = false; !isOver; ) {
      isOver = await run.wait(REPORT);
      if (!isOver) for (const watcher of watchers) watcher();
      for (const value of run.take(isOver)) {
        const unread = `the runner has read no facts for ${patience / 1000} s`;
        const timer = setTimeout(() => run.stop(new GossipError('failed', unread)), patience);
        timer.unref();
        try {
          yield { answer: { case: 'facts', value } };
        } finally {
          clearTimeout(timer);
        }
      }
    }
  }

  return {
    async *play(requests) {
      const steps = requests[Symbol.asyncIterator]();
      let run: Run | undefined;
      const stop = () => run?.stop();
      try {
        for (let next = steps.next(); ; ) {
          const { done, value } = await next;
          if (done) return;
          const { step, epoch } = value as proto.PlayLiveRequest;
          next = steps.next();
          // The stream may fail while nothing waits for the next step.
          next.catch(stop);
          const configuration = configuredFor(epoch);
          if (step.case === 'probe') {
            yield { answer: { case: 'links', value: await linksOf(configuration) } };
          } else if (step.case === 'prepare' && run === undefined) {
            run = createRun(tcp, configuration, step.value, onStop);
            latest?.stop(new GossipError('failed', 'another run has replaced this one'));
            latest = run;
            yield { answer: { case: 'clock', value: clock() } };
          } else if (step.case === 'start' && run?.start(step.value)) {
            next.then(stop, stop);
            yield* report(run);
          } else throw inputError(WRONG_STEP);
        }
      } finally {
        stop();
      }
    },
    receive: (bytes) => (latest ? latest.receive(bytes) : void decodeEnvelope(undefined, bytes)),
    answer({ epoch }) {
      const current = configured();
      if (current?.time === undefined) return undefined;
      if (BigInt(epoch) === current.epoch) return { value: clock() };
      const reason = epoch < current.epoch ? 'old-epoch' : 'not-configured';
      return refused(reason, `this host has the epoch ${current.epoch}, not ${epoch}`);
    },
    status: () => latest?.status() ?? last,
    totals,
    watch(onStatus) {
      watchers.add(onStatus);
      return () => watchers.delete(onStatus);
    },
    reset(reason) {
      latest?.stop(new GossipError('failed', reason));
      last = undefined;
    },
  };
}

/** Returns the processes of a configuration, in the order of their nodes. Throws GossipError `input` if they do not fit. */
function processesOf({ peers }: Configured): (NodeRange & { readonly address: string })[] {
  const sorted = peers.toSorted((a, b) => a.first - b.first);
  const groups = [...Map.groupBy(sorted, ({ address }) => address)];
  const processes = groups.map(([address, all]) => ({
    address,
    first: all[0].first,
    end: all.at(-1)!.end,
  }));
  if (processes.some(({ first }, index) => first !== (processes[index - 1]?.end ?? 0))) {
    throw inputError('peers: in a live run, the nodes of each process must be adjacent');
  }
  if (processes.length <= MOST_LIVE_HOSTS) return processes;
  throw inputError(`peers: a live run has at most ${MOST_LIVE_HOSTS} processes`);
}

function judged(lateness: Lateness): Pick<LiveStatus, 'lateness' | 'isLate'> {
  const { p99, max } = MOST_LATENESS;
  return { lateness, isLate: lateness.p99 / 1000 > p99 || lateness.max / 1000 > max };
}

type Run = ReturnType<typeof createRun>;

/** Creates a run that takes messages, and plays once it is started. */
function createRun(
  tcp: TcpTransport,
  configuration: Configured,
  preparation: proto.LivePreparation,
  onStop: () => void,
) {
  const { id, repetition, latencies } = preparation;
  const { graph, ranges } = configuration;
  const { warmUp, duration } = configuration.time!;
  const processes = processesOf(configuration);
  const count = processes.length;
  const nodes = processes.find(({ first }) => ranges.some((range) => range.first === first));
  if (nodes === undefined) throw inputError('nodes must be those of one process');
  if (repetition < 1) throw inputError('repetition must be 1 or greater');
  if (latencies.length !== count ** 2) throw inputError(`latencies must be ${count ** 2} numbers`);
  const measured = onHosts(
    configuration,
    processes.map((one, row) => ({
      ...one,
      latencies: latencies.slice(row * count, (row + 1) * count),
    })),
  );
  const { regionOf } = measured.time!.network.measured!;
  let [begin, endedAt] = [Infinity, Infinity];
  let failure: unknown;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let [timerAt, isWoken] = [Infinity, false];
  let onEnd = () => {};

  const now = () => Math.floor(clock() - begin);
  const hosted = createHostedRun(measured, repetition, {
    ...{ nodes, clock: now },
    transmit(envelope, bytes) {
      const { address } = processes[regionOf[envelope.to]];
      if (endedAt === Infinity) tcp.post(address, encodeEnvelope(id, envelope), bytes, onLost);
    },
  });

  function onLost(error: TransportError): void {
    const text =
      error.refusal === 'overloaded'
        ? `${error.message}: send less, by smaller or fewer items (--item-size, --item-interval) or a limited uplink (--upload)`
        : `messages to a peer may be lost: ${error.message}`;
    stop(new GossipError('failed', text, { cause: error }));
  }

  function stop(error?: unknown): void {
    if (endedAt < Infinity) return;
    [endedAt, failure] = [Math.max(0, now()), error];
    clearTimeout(timer);
    // Frees the facts, even if the runner never reads again.
    if (error !== undefined) hosted.take();
    onStop();
    onEnd();
  }

  /** Plays what is due, and has itself called again. */
  function advance(): void {
    if (endedAt < Infinity || begin === Infinity) return;
    try {
      const next = hosted.advance();
      if (next === null) hosted.end();
      if (next === null) stop();
      else if (next <= now()) wake();
      else if (next < timerAt && endedAt === Infinity) {
        clearTimeout(timer);
        timerAt = next;
        timer = setTimeout(onTimer, Math.max(1, Math.ceil((next - now()) / 1000)));
      }
    } catch (error) {
      stop(error);
    }
  }

  function onTimer(): void {
    timerAt = Infinity;
    advance();
  }

  /** Advances after the sockets have been read. */
  function wake(): void {
    if (isWoken) return;
    isWoken = true;
    setImmediate(() => {
      isWoken = false;
      advance();
    });
  }

  return {
    stop,
    /** Returns false if it has been started before, or the time is more than a minute away. */
    start(time: number): boolean {
      if (begin < Infinity || !(Math.abs(time - clock()) < 60e6)) return false;
      begin = time;
      advance();
      return true;
    },
    receive(bytes: Uint8Array): void {
      const envelope = decodeEnvelope(endedAt === Infinity ? id : undefined, bytes);
      if (envelope === null) return;
      const { from, to } = envelope;
      if (from >= graph.nodeCount || from === to || to < nodes.first || to >= nodes.end) {
        throw garbage(`this host takes no message from node ${from} to node ${to}`);
      }
      try {
        hosted.receive(envelope);
      } catch (cause) {
        stop(inputError((cause as Error).message, { cause }));
      }
      wake();
    },
    /** Waits for some milliseconds or the end. Returns whether the run is over, and throws if it has failed. */
    async wait(milliseconds: number): Promise<boolean> {
      const { promise, resolve } = Promise.withResolvers<void>();
      const pause = setTimeout(resolve, endedAt < Infinity ? 0 : milliseconds);
      onEnd = resolve;
      await promise;
      clearTimeout(pause);
      if (failure !== undefined) throw failure;
      return endedAt < Infinity;
    },
    take(isLast: boolean): MessageInitShape<typeof proto.LiveFactsSchema>[] {
      const { facts, until } = hosted.take();
      const pieces = facts.map((piece) => ({
        facts: new Uint8Array(piece.buffer, piece.byteOffset, piece.byteLength),
        until: piece.at(-WIDTH),
      }));
      const last = { ...pieces.pop(), until, ...(isLast && { lateness: hosted.lateness() }) };
      return [...pieces, last];
    },
    status: (): LiveStatus => ({
      ...{ ...hosted.counts, repetition, warmUp, duration, ...judged(hosted.lateness()) },
      time: Math.max(0, Math.min(now(), endedAt, warmUp + duration)),
      queuedBytes: tcp.queued(),
      isOver: endedAt < Infinity,
    }),
  };
}
