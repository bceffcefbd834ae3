import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError, type ConnectRouter, type ServiceImpl } from '@connectrpc/connect';
import { GossipError, type Spelling, spellError, spellOption } from '../../base/errors/index.ts';
import {
  Aggregate,
  HostService,
  type PlayEachRequest,
  PlayedRoundSchema,
  PlayRequestSchema,
  type PlayResponseSchema,
  type WatchResponseSchema,
} from '../../base/gen/gossip/v1/host_pb.ts';
import { MAX_TIMER_DELAY_MS } from '../../base/runtime/max-timer-delay.ts';
import { slowReader } from '../../server/http/connect/index.ts';
import { PROTOCOL } from '../../server/protocol.ts';
import { COUNTERS } from '../../simulator/model/node/counters.ts';
import { AGGREGATE_CODES } from '../converters/enums.ts';
import { MAX_CONFIGURE_BYTES } from './access.ts';
import type { RoundsWithTraffic } from './concurrent-run.ts';
import type { LiveHost } from './live-host.ts';
import type { HostRound } from './rounds.ts';
import type { SimulationHost } from './simulation-host.ts';

/** The information and callbacks that the host service needs from the process that it runs in. */
export interface HostProcess {
  readonly version: string;
  readonly peerPort: number;
  /** Called with the token that peers must present from now on, or with an empty string if none is required. */
  readonly useToken: (token: string) => void;
  /** Aborted when the process begins to shut down. */
  readonly stopping: AbortSignal;
  /** Called by the `Stop` RPC, with the timeout in milliseconds. */
  readonly stop: (deadline: number) => void;
  /** Spells the settings in errors, which reach the runner as plain text. */
  readonly spell?: Spelling;
}

const STOP_TIMEOUT_MS = 5000;
/** The maximum number of updates that are buffered for a slow watcher. Older updates are dropped. */
const MAX_BUFFERED_UPDATES = 16;

/**
 * Registers gossip.v1.HostService for the nodes of this process. The service does no access control, because the gate
 * (see `createGate`) checks each request before the request reaches the service.
 */
export function hostService(
  router: ConnectRouter,
  host: SimulationHost,
  process: HostProcess,
  live: LiveHost,
): void {
  const withConnectErrors =
    <Request, Response>(answer: (request: Request) => Response | Promise<Response>) =>
    async (request: Request): Promise<Response> => {
      try {
        return await answer(request);
      } catch (error) {
        throw asConnectError(error, process.spell);
      }
    };

  const handlers: ServiceImpl<typeof HostService> = {
    describe: withConnectErrors(() => ({
      version: process.version,
      protocol: PROTOCOL,
      peerPort: process.peerPort,
      epoch: host.configured?.epoch ?? 0n,
      nodes: [...(host.configured?.ranges ?? [])],
      nodeCount: host.configured?.graph.nodeCount ?? 0,
      repetition: live.status()?.repetition ?? host.last?.repetition ?? 0,
      round: host.last?.round ?? 0,
      aggregate:
        host.configured === null
          ? Aggregate.UNSPECIFIED
          : AGGREGATE_CODES[host.configured.aggregate],
    })),
    configure: withConnectErrors(async (request) => {
      // End any live run before the new configuration takes effect. The run's final update to watchers then still
      // carries the epoch of the old configuration.
      await host.configure(request, () => live.reset('the host was reconfigured'));
      process.useToken(request.token);
      return {};
    }),
    reset: withConnectErrors((request) => {
      host.reset(request);
      return {};
    }),
    play: withConnectErrors(async (request) => toPlayResponse(await host.runRounds(request))),
    async *playEach(requests) {
      const answer = async ({ play = create(PlayRequestSchema) }: PlayEachRequest) => ({
        lane: play.lane,
        played: toPlayResponse(await host.runRounds(play)),
      });
      try {
        yield* answerEach(requests, answer);
      } catch (error) {
        throw asConnectError(error, process.spell);
      }
    },
    async *playLive(requests) {
      try {
        yield* live.run(requests);
      } catch (error) {
        throw asConnectError(error, process.spell);
      }
    },
    values: withConnectErrors(() => ({
      nodes: host.last === null ? [] : toNodeMessages(host.last),
    })),
    history: withConnectErrors(({ node }) => {
      const values = host.history(node);
      return {
        values: Array.from(values),
        firstRound: (host.last?.round ?? 0) - values.length + 1,
      };
    }),
    inspect: withConnectErrors(() => {
      const status = live.status();
      const epoch = host.configured?.epoch;
      return status ? { epoch, repetition: status.repetition, live: status } : host.inspect();
    }),
    explain: withConnectErrors(({ node }) => host.explain(node)),
    async *watch(_, context) {
      const ended = AbortSignal.any([context.signal, process.stopping]);
      for await (const createUpdate of watchUpdates(host, live, ended)) yield createUpdate();
      // Throw if the call was canceled, because a stream that ends without an error tells the client that the host has
      // stopped.
      context.signal.throwIfAborted();
    },
    stop: withConnectErrors(({ deadlineMilliseconds }) => {
      process.stop(Math.min(deadlineMilliseconds || STOP_TIMEOUT_MS, MAX_TIMER_DELAY_MS));
      return {};
    }),
  };
  router.service(HostService, handlers);
  // Register these methods again with a higher size limit, because their requests contain one or more numbers per node.
  // The last registration of a method wins.
  const large = { readMaxBytes: MAX_CONFIGURE_BYTES };
  const { configure, reset, playEach } = HostService.method;
  router.rpc(configure, handlers.configure, large);
  router.rpc(reset, handlers.reset, large);
  router.rpc(playEach, handlers.playEach, large);
}

/** The counters that have no dedicated field in a round's message, and are sent by name in `counts`. */
const BY_NAME = COUNTERS.filter((name) => !(name in PlayedRoundSchema.field));

function toPlayResponse({
  rounds,
  traffic,
}: RoundsWithTraffic): MessageInitShape<typeof PlayResponseSchema> {
  const { costs, latencies } = traffic;
  const sum = (name: 'bytes' | 'retries') =>
    BigInt(costs.reduce((all, cost) => all + cost[name], 0));
  return {
    traffic: {
      sentBytes: sum('bytes'),
      roundBytes: costs.map(({ bytes }) => BigInt(bytes)),
      retries: sum('retries'),
      latencies: Array.from(latencies),
    },
    rounds: rounds.map(({ epoch: _, ranges: __, repetition: ___, ...round }) => ({
      ...round,
      counts: Object.fromEntries(
        BY_NAME.filter((name) => round[name] > 0).map((name) => [name, round[name]]),
      ),
      arrivals: [...round.arrivals],
      values: Array.from(round.values),
      participations: Array.from(round.participations),
      held: Array.from(round.held),
      missing: Array.from(round.missing),
    })),
  };
}

function toNodeMessages({
  ranges,
  values,
  participations,
}: Pick<HostRound, 'ranges' | 'values' | 'participations'>) {
  const indices = ranges.flatMap(({ first, end }) =>
    Array.from({ length: end - first }, (_, index) => first + index),
  );
  return indices.map((node, index) => ({
    node,
    value: values[index],
    participations: participations[index],
  }));
}

/**
 * A function that builds an update for watchers. Updates are queued in this form, so that no work is spent on updates
 * that are later dropped.
 */
type LazyUpdate = () => MessageInitShape<typeof WatchResponseSchema>;

/**
 * Yields the latest round or live status, followed by an update for each later round or status, until the signal is
 * aborted. If the reader is slow, older updates are dropped.
 */
function watchUpdates(
  host: SimulationHost,
  live: LiveHost,
  signal: AbortSignal,
): AsyncGenerator<LazyUpdate> {
  return slowReader<LazyUpdate>(
    (emit) => {
      const onRound = ({ epoch, repetition, round, ...state }: HostRound) =>
        emit(() => ({ epoch, repetition, round, nodes: toNodeMessages(state) }));
      function onStatus(): void {
        const epoch = host.configured?.epoch;
        const status = live.status();
        if (status) emit(() => ({ epoch, repetition: status.repetition, live: status }));
      }
      if (host.last !== null) onRound(host.last);
      onStatus();
      const ends = [host.watch(onRound), live.watch(onStatus)];
      return () => {
        for (const end of ends) end();
      };
    },
    (waiting) => {
      if (waiting.length > MAX_BUFFERED_UPDATES) waiting.shift();
    },
    signal,
  );
}

function asConnectError(error: unknown, spell = spellOption): ConnectError {
  if (error instanceof ConnectError) return error;
  if (!(error instanceof GossipError)) return ConnectError.from(error);
  return new ConnectError(
    spellError(error, spell).message,
    error.code === 'input' ? Code.InvalidArgument : Code.Aborted,
  );
}

/**
 * Answers the requests of a stream concurrently, and yields each answer as soon as it is ready. The generator ends when
 * the request stream has ended and all requests are answered. If reading or answering a request fails, it throws the
 * first such error.
 */
export async function* answerEach<Request, Response>(
  requests: AsyncIterable<Request>,
  answer: (request: Request) => Promise<Response>,
): AsyncGenerator<Response> {
  const ready: Response[] = [];
  let failure: { readonly error: unknown } | null = null;
  let pending = 1; // starts at 1 for the task that reads the requests
  let wake = () => {};
  const settle = (promise: Promise<unknown>) =>
    promise
      .catch((error) => {
        failure ??= { error };
      })
      .finally(() => {
        pending--;
        wake();
      });
  const read = async () => {
    for await (const request of requests) {
      pending++;
      void settle(answer(request).then((response) => ready.push(response)));
    }
  };
  void settle(read());
  for (;;) {
    if (failure !== null) throw (failure as { error: unknown }).error;
    const response = ready.shift();
    if (response !== undefined) yield response;
    else if (pending === 0) return;
    else {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
  }
}
