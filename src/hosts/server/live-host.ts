/**
 * The part of a host that executes live runs. It handles the runner's commands (probe, prepare and start). It also
 * answers the probes with which other hosts measure their latency to this host.
 */
import type { MessageInitShape } from '@bufbuild/protobuf';
import { GossipError, inputError } from '../../base/errors/index.ts';
import type * as proto from '../../base/gen/gossip/v1/host_pb.ts';
import type { HostedCounts } from '../../simulator/engine/live/hosted-run.ts';
import { isTimed, type TimedConfiguration } from '../../simulator/model/index.ts';
import { decodeEnvelope } from '../converters/envelope.ts';
import type { TcpTransport } from '../transport/tcp.ts';
import {
  type ExchangeRequest,
  type ExchangeResult,
  type MessageHandler,
  refused,
} from '../transport/transport.ts';
import { clock, probe } from './clock.ts';
import {
  type ClockedRun,
  createClockedRun,
  type LiveStatus,
  listHostProcesses,
} from './clocked-run.ts';
import type { Configured } from './configuration.ts';

type Answer = MessageInitShape<typeof proto.PlayLiveResponseSchema>;

/** Executes the live runs of a process, one at a time. */
export interface LiveHost {
  /**
   * Handles the steps of a `PlayLive` stream. Throws GossipError `input` if a step is invalid or the protocol throws,
   * and GossipError `failed` for other errors.
   */
  run(requests: AsyncIterable<proto.PlayLiveRequest>): AsyncGenerator<Answer>;
  /** Handles a message from a peer. Messages that belong to other runs are dropped. */
  readonly receive: MessageHandler;
  /**
   * Answers a latency probe from another host with this host's current time. Returns undefined if the host is not
   * configured for live runs.
   */
  answer(request: ExchangeRequest): ExchangeResult | undefined;
  /** Returns the status of the latest run, or undefined if there is none. */
  status(): LiveStatus | undefined;
  /**
   * Returns the number of live runs since the process started, and their total counts of messages, bytes and
   * deliveries.
   */
  totals(): Readonly<HostedCounts & { runs: number }>;
  /** Calls `onStatus` about ten times a second during a run, and when it ends. Returns a function that unsubscribes. */
  watch(onStatus: () => void): () => void;
  /** Fails the run in progress with this reason, and clears the last status. */
  reset(reason: string): void;
}

/** The time between two reports to the runner, in milliseconds. */
const REPORT_INTERVAL_MS = 100;
const INVALID_STEP_MESSAGE =
  'step must be "probe", or a single "prepare" followed by a single "start"; the start time must be within a minute of this host\'s clock';

/**
 * Creates the part of a host that executes live runs.
 *
 * @param timeoutMs a run fails if the runner does not read its recorded events for this many milliseconds
 */
export function createLiveHost(
  tcp: TcpTransport,
  configured: () => Configured | null,
  timeoutMs = 60_000,
): LiveHost {
  const watchers = new Set<() => void>();
  /** The run in progress. For earlier runs, only the last status and the totals are kept. */
  let latest: ClockedRun | undefined;
  let last: LiveStatus | undefined;
  let past = { runs: 0, sent: 0, sentBytes: 0, received: 0, delivered: 0 };

  function totals(): typeof past {
    const sums = { ...past };
    const status = latest?.status();
    if (status === undefined) return sums;
    sums.runs++;
    for (const name of ['sent', 'sentBytes', 'received', 'delivered'] as const) {
      sums[name] += status[name];
    }
    return sums;
  }

  function onStop(): void {
    // Drop the queued messages, so that they do not delay the next run.
    tcp.dropMessages();
    [past, last, latest] = [totals(), latest!.status(), undefined];
    for (const watcher of watchers) watcher();
  }

  function configuredFor(epoch: bigint): Configured & TimedConfiguration {
    const current = configured();
    if (current && isTimed(current) && current.epoch === epoch) return current;
    throw inputError(`this host is not configured for live runs in epoch ${epoch}`);
  }

  async function measureLinks(configuration: Configured) {
    const epoch = Number(configuration.epoch);
    const links = listHostProcesses(configuration).map(({ address }) => probe(tcp, address, epoch));
    try {
      return { links: await Promise.all(links) };
    } catch (cause) {
      const fix =
        'every host must be able to reach all peer ports, including its own, at the same host addresses that the runner uses';
      const text = `cannot measure the link to a peer: ${(cause as Error).message}; ${fix}`;
      throw new GossipError('failed', text, { cause });
    }
  }

  async function* report(run: ClockedRun): AsyncGenerator<Answer> {
    for (let isOver = false; !isOver; ) {
      isOver = await run.wait(REPORT_INTERVAL_MS);
      if (!isOver) for (const watcher of watchers) watcher();
      for (const value of run.take(isOver)) {
        const unread = `the runner has read no recorded events for ${timeoutMs / 1000} s`;
        const timer = setTimeout(() => run.stop(new GossipError('failed', unread)), timeoutMs);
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
    async *run(requests) {
      const steps = requests[Symbol.asyncIterator]();
      let run: ClockedRun | undefined;
      const stop = () => run?.stop();
      try {
        for (let next = steps.next(); ; ) {
          const { done, value } = await next;
          if (done) return;
          const { step, epoch } = value as proto.PlayLiveRequest;
          next = steps.next();
          // Handle the rejection here, because the stream may fail while nothing is awaiting the next step.
          next.catch(stop);
          const configuration = configuredFor(epoch);
          if (step.case === 'probe') {
            yield { answer: { case: 'links', value: await measureLinks(configuration) } };
          } else if (step.case === 'prepare' && run === undefined) {
            run = createClockedRun(tcp, configuration, step.value, onStop);
            latest?.stop(new GossipError('failed', 'another run has replaced this run'));
            latest = run;
            yield { answer: { case: 'clock', value: clock() } };
          } else if (step.case === 'start' && run?.start(step.value)) {
            next.then(stop, stop);
            yield* report(run);
          } else throw inputError(INVALID_STEP_MESSAGE);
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
      return refused(reason, `this host is in epoch ${current.epoch}, not ${epoch}`);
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
