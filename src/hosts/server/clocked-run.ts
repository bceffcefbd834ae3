/**
 * Executes one live run on a host. It connects the simulated nodes (see `createHostedRun`) to the host's real clock,
 * timers and sockets.
 */
import type { MessageInitShape } from '@bufbuild/protobuf';
import { errorText, GossipError, inputError, msg, setting } from '../../base/errors/index.ts';
import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import type { NodeRange } from '../../simulator/engine/index.ts';
import { createHostedRun, type HostedCounts } from '../../simulator/engine/live/hosted-run.ts';
import {
  isLate,
  type Lateness,
  WIDTH,
  withMeasuredLatencies,
} from '../../simulator/engine/live/trace.ts';
import type { TimedConfiguration } from '../../simulator/model/index.ts';
import { MAX_LIVE_HOSTS } from '../../simulator/model/time/settings.ts';
import { decodeEnvelope, encodeEnvelope } from '../converters/envelope.ts';
import type { TcpTransport } from '../transport/tcp.ts';
import { garbage, type MessageHandler, type TransportError } from '../transport/transport.ts';
import { clock } from './clock.ts';
import type { Configured } from './configuration.ts';

/** The progress and message counts of a live run on this host. See `LiveStatus` in host.proto for the fields. */
export interface LiveStatus
  extends Readonly<HostedCounts>,
    Omit<proto.LiveStatus, '$typeName' | '$unknown' | 'lateness' | keyof HostedCounts> {
  readonly lateness: Lateness;
}

/** A live run on this host that has been prepared and can be started. */
export interface ClockedRun {
  /**
   * Schedules the nodes to start at `time`, as measured by `clock`. Returns false if the run was already started, or if
   * `time` is more than a minute from now.
   */
  start(time: number): boolean;
  readonly receive: MessageHandler;
  /** Waits until the run ends or the timeout expires. Returns whether the run is over, and throws if it has failed. */
  wait(milliseconds: number): Promise<boolean>;
  /** Returns the facts (events) recorded since the previous call, as one or more messages. */
  take(isLast: boolean): MessageInitShape<typeof proto.LiveFactsSchema>[];
  /**
   * Returns the status of the run. Returns undefined for repetition 0, which is a short rehearsal before the measured
   * runs.
   */
  status(): LiveStatus | undefined;
  /** Stops the run if it is not already over. If `error` is given, the run fails with it. */
  stop(error?: unknown): void;
}

/**
 * The maximum wall-clock duration of the rehearsal run (repetition 0), in microseconds. If the run would take longer,
 * its clock is sped up to fit.
 */
const MAX_REHEARSAL_US = 200_000;

/**
 * Returns the address and node range of each process in a configuration, ordered by node. Throws GossipError `input` if
 * a process's nodes are not contiguous, or if there are too many processes.
 */
export function listHostProcesses({
  peers,
}: Configured): (NodeRange & { readonly address: string })[] {
  const sorted = peers.toSorted((a, b) => a.first - b.first);
  const groups = [...Map.groupBy(sorted, ({ address }) => address)];
  const processes = groups.map(([address, all]) => ({
    address,
    first: all[0].first,
    end: all.at(-1)!.end,
  }));
  if (processes.some(({ first }, index) => first !== (processes[index - 1]?.end ?? 0))) {
    throw inputError('peers: in a live run, the nodes of each process must be contiguous');
  }
  if (processes.length <= MAX_LIVE_HOSTS) return processes;
  throw inputError(`peers: a live run can have at most ${MAX_LIVE_HOSTS} processes`);
}

/**
 * Creates a live run. The run accepts messages from peers immediately, but its nodes do not act until `start` is
 * called. Throws GossipError `input` if `preparation` is invalid.
 */
export function createClockedRun(
  tcp: TcpTransport,
  configuration: Configured & TimedConfiguration,
  preparation: proto.LivePreparation,
  onStop: () => void,
): ClockedRun {
  const { id, repetition, latencies } = preparation;
  const { graph, ranges } = configuration;
  const { warmUp, duration } = configuration.time;
  const processes = listHostProcesses(configuration);
  const nodes = findOwnProcess(processes, ranges);
  const measured = applyLatencies(configuration, processes, latencies);
  const { regionOf } = measured.time.network.measured!;
  let begin = Infinity;
  let endedAt = Infinity;
  let failure: unknown;
  let onEnd = () => {};

  const speed = repetition === 0 ? Math.max(1, (warmUp + duration) / MAX_REHEARSAL_US) : 1;
  const now = () => Math.floor((clock() - begin) * speed);
  const waker = createWaker(advance, (time) => (time - now()) / speed / 1000);
  const hosted = createHostedRun(measured, repetition, {
    nodes,
    clock: now,
    transmit(envelope, bytes) {
      const { address } = processes[regionOf[envelope.to]];
      if (endedAt === Infinity) tcp.post(address, encodeEnvelope(id, envelope), bytes, onLost);
    },
  });

  function onLost(error: TransportError): void {
    const text =
      error.refusal === 'overloaded'
        ? msg`${error.message}: reduce the traffic with smaller or fewer items (${setting('itemSize')}, ${setting('itemInterval')}) or a limited uplink (${setting('upload')})`
        : `messages to a peer may be lost: ${error.message}`;
    stop(new GossipError('failed', text, { cause: error }));
  }

  function stop(error?: unknown): void {
    if (endedAt < Infinity) return;
    [endedAt, failure] = [Math.max(0, now()), error];
    waker.cancelTimer();
    // A handler may be running, because a send can fail at once.
    queueMicrotask(hosted.close);
    // If the run has failed, discard its recorded events to free their memory, since the runner may never read them.
    if (error !== undefined) hosted.take();
    onStop();
    onEnd();
  }

  /** Processes the events that are due, and schedules the next call. */
  function advance(): void {
    if (endedAt < Infinity || begin === Infinity) return;
    try {
      const next = hosted.advance();
      if (next === null) hosted.end();
      if (next === null) stop();
      else if (next <= now()) waker.wake();
      else if (endedAt === Infinity) waker.wakeAt(next);
    } catch (error) {
      stop(error);
    }
  }

  return {
    stop,
    start(time) {
      if (begin < Infinity || !(Math.abs(time - clock()) < 60e6)) return false;
      begin = time;
      advance();
      return true;
    },
    receive(bytes) {
      const envelope = decodeEnvelope(endedAt === Infinity ? id : undefined, bytes);
      if (envelope === null) return;
      const { from, to } = envelope;
      if (from >= graph.nodeCount || from === to || to < nodes.first || to >= nodes.end) {
        throw garbage(`this host does not accept a message from node ${from} to node ${to}`);
      }
      try {
        hosted.receive(envelope);
      } catch (cause) {
        stop(inputError(errorText(cause), { cause }));
      }
      waker.wake();
    },
    async wait(milliseconds) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const pause = setTimeout(resolve, endedAt < Infinity ? 0 : milliseconds);
      onEnd = resolve;
      await promise;
      clearTimeout(pause);
      if (failure !== undefined) throw failure;
      return endedAt < Infinity;
    },
    take(isLast) {
      const { facts, until } = hosted.take();
      const pieces = facts.map((piece) => ({
        facts: new Uint8Array(piece.buffer, piece.byteOffset, piece.byteLength),
        until: piece.at(-WIDTH),
      }));
      const last = { ...pieces.pop(), until, ...(isLast && { lateness: hosted.lateness() }) };
      return [...pieces, last];
    },
    status() {
      if (repetition === 0) return undefined;
      const lateness = hosted.lateness();
      return {
        ...hosted.counts,
        repetition,
        warmUp,
        duration,
        lateness,
        isLate: isLate(lateness),
        time: Math.max(0, Math.min(now(), endedAt, warmUp + duration)),
        queuedBytes: tcp.queued(),
        isOver: endedAt < Infinity,
      };
    },
  };
}

/** Schedules calls of one function, with at most one immediate and one timer pending. */
interface Waker {
  /** Schedules a call for after pending socket reads have been handled. */
  wake(): void;
  /** Schedules a call at `time`, unless the timer is already set to fire by then. */
  wakeAt(time: number): void;
  cancelTimer(): void;
}

/** @param delayUntil returns the wall-clock milliseconds until a time of the run */
function createWaker(onWake: () => void, delayUntil: (time: number) => number): Waker {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let timerAt = Infinity;
  let isWoken = false;

  function onTimer(): void {
    timerAt = Infinity;
    onWake();
  }

  return {
    wake() {
      if (isWoken) return;
      isWoken = true;
      setImmediate(() => {
        isWoken = false;
        onWake();
      });
    },
    wakeAt(time) {
      if (time >= timerAt) return;
      clearTimeout(timer);
      timerAt = time;
      timer = setTimeout(onTimer, Math.max(1, Math.ceil(delayUntil(time))));
    },
    cancelTimer: () => clearTimeout(timer),
  };
}

/** Adds the latencies between processes, a matrix in row-major order. Throws GossipError `input` if its size is wrong. */
function applyLatencies(
  configuration: Configured,
  processes: ReturnType<typeof listHostProcesses>,
  latencies: readonly number[],
): ReturnType<typeof withMeasuredLatencies> {
  const count = processes.length;
  if (latencies.length !== count ** 2) throw inputError(`latencies must be ${count ** 2} numbers`);
  return withMeasuredLatencies(
    configuration,
    processes.map((hostProcess, row) => ({
      ...hostProcess,
      latencies: latencies.slice(row * count, (row + 1) * count),
    })),
  );
}

/** Returns the process that holds this host's ranges of nodes. Throws GossipError `input` if there is none. */
function findOwnProcess(
  processes: ReturnType<typeof listHostProcesses>,
  ranges: Configured['ranges'],
): (typeof processes)[number] {
  const own = processes.find(({ first }) => ranges.some((range) => range.first === first));
  if (own !== undefined) return own;
  throw inputError(
    'the field "nodes" must contain the node ranges of one of the processes listed in "peers"',
  );
}
