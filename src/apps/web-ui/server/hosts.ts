import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { Aggregate } from '../../../base/gen/gossip/v1/host_pb.ts';
import {
  type HistoryPart,
  RunPlaceSchema,
  type SimulationService,
  type WatchHostsResponseSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import type { Identity } from '../../../cluster/host/client/index.ts';
import { AGGREGATE_CODES, findEnumName } from '../../../cluster/host/converters/index.ts';
import { slowReader } from '../../../cluster/http/connect/index.ts';
import { createHistoryEncoder, type HistoryEncoder } from '../replay/index.ts';
import { drawHosts } from './host-graph.ts';
import type { WholeRound } from './host-rounds.ts';
import { createGraphWorker } from './stored/graph-analyzer.ts';
import { createWatchedHosts, type HostsEvent } from './watched-hosts.ts';
import { withoutDownNodes } from './watched-nodes.ts';

type Message = MessageInitShape<typeof WatchHostsResponseSchema>;

/** Maximum number of rounds to buffer for a client that reads slowly. Beyond that, the oldest rounds are dropped. */
const MAX_BUFFERED_ROUNDS = 64;
/** The default convergence tolerance. It is assumed because hosts do not know the tolerance of their simulation. */
const TOLERANCE = 0.001;

/** The hosts to watch. */
export interface HostsOptions {
  /** Addresses as "host:port". */
  readonly addresses: readonly string[];
  /** The token and certificate for connecting to the hosts. */
  readonly identity: Identity;
  /** Stops the worker threads when it aborts. */
  readonly signal: AbortSignal;
}

/**
 * Implements the RPC WatchHosts. All clients share one connection to each host. The connections are open only while at
 * least one client is watching.
 */
export function hosts({
  addresses,
  identity,
  signal: ending,
}: HostsOptions): Pick<ServiceImpl<typeof SimulationService>, 'watchHosts'> {
  const draw = drawHosts(createGraphWorker(ending));
  const watched = createWatchedHosts({ addresses, identity, draw });
  return {
    async *watchHosts({ includesDownNodes }, { signal }) {
      if (addresses.length === 0) {
        throw new ConnectError(
          'no hosts are configured: run gossip serve --hosts with their addresses',
          Code.FailedPrecondition,
        );
      }
      const write = createWriter(includesDownNodes);
      for await (const event of slowReader(watched.watch, dropRound, signal)) yield write(event);
    },
  };
}

/**
 * Drops the oldest round or state of node services from the queue if too many events are queued. Events that carry the
 * hosts' graph or report problems are never dropped.
 */
function dropRound(waiting: HostsEvent[]): void {
  if (waiting.length <= MAX_BUFFERED_ROUNDS) return;
  const oldest = waiting.findIndex((event) => 'round' in event || 'nodeServices' in event);
  if (oldest >= 0) waiting.splice(oldest, 1);
}

/** Converts events to messages for one watcher. Each message contains all current problems. */
function createWriter(includesDownNodes: boolean): (event: HostsEvent) => Message {
  let problems: string[] = [];
  let aggregate: Aggregate = Aggregate.UNSPECIFIED;
  let run: { encoder: HistoryEncoder; repetition: number } | null = null;

  function begin({ repetition, values }: WholeRound): HistoryEncoder {
    // Use the values of the first received round as the start values. This works for the aggregates `minimum` and
    // `maximum`, because later rounds contain only values that occur in the first round. With the aggregate `mean`,
    // however, later rounds contain new values.
    const encoder = createHistoryEncoder({
      aggregate: findEnumName(AGGREGATE_CODES, aggregate) ?? 'mean',
      tolerance: TOLERANCE,
      start: values,
      place: create(RunPlaceSchema, { run: repetition }),
    });
    run = { encoder, repetition };
    return encoder;
  }

  function encodeRound(whole: WholeRound): HistoryPart | undefined {
    const encoder = run?.repetition === whole.repetition ? run.encoder : begin(whole);
    return encoder.add(whole.round, whole.values) ?? encoder.flush() ?? undefined;
  }

  return function write(event) {
    if ('problems' in event) {
      problems = [...event.problems];
      return { problems };
    }
    if ('nodeServices' in event) {
      const all = event.nodeServices;
      return { problems, nodeServices: includesDownNodes ? all : withoutDownNodes(all) };
    }
    if ('picture' in event) {
      aggregate = event.aggregate;
      run = null;
      return { problems, graph: event.picture };
    }
    return { problems, part: encodeRound(event.round) };
  };
}
