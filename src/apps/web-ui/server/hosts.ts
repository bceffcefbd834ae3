import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { Aggregate } from '../../../base/gen/gossip/v1/host_pb.ts';
import type { Member } from '../../../base/gen/gossip/v1/members_pb.ts';
import {
  type HistoryPart,
  RunPlaceSchema,
  type SimulationService,
  type WatchedNodes,
  type WatchHostsResponseSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { AGGREGATE_CODES, findEnumName } from '../../../hosts/converters/enums.ts';
import type { Supervisor } from '../../../runner/supervisor.ts';
import { slowReader } from '../../../server/http/connect/index.ts';
import { createHistoryEncoder, type HistoryEncoder } from '../replay/index.ts';
import { drawHosts } from './host-graph.ts';
import type { WholeRound } from './host-rounds.ts';
import { withoutDownNodes } from './known-nodes.ts';
import { stepNodes } from './step-nodes.ts';
import { createGraphWorker } from './stored/graph-analyzer.ts';
import { failedPrecondition } from './stored/rpc-errors.ts';
import {
  createWatchedHosts,
  type HostsEvent,
  type WatchedHosts,
  type WatchedHostsOptions,
} from './watched-hosts.ts';

type Message = MessageInitShape<typeof WatchHostsResponseSchema>;

/** Maximum number of rounds to buffer for a client that reads slowly. Beyond that, the oldest rounds are dropped. */
const MAX_BUFFERED_ROUNDS = 64;
/** The default convergence tolerance. It is assumed because hosts do not know the tolerance of their simulation. */
const TOLERANCE = 0.001;

/** What callers may do to node services. */
export interface NodeRights {
  /** Why they may not step them, for users. Null if they may. */
  readonly readOnlyReason: string | null;
  /** Why they may not send them news, for users. Null if they may. */
  readonly newsRefusal: string | null;
  /** Why they may not put entries on them, for users. Null if they may. */
  readonly putRefusal: string | null;
  /** Present if they may stop and restart them. */
  readonly supervisor?: Supervisor;
}

/** The hosts or node services to watch. */
export interface HostsTarget extends Omit<WatchedHostsOptions, 'draw'>, NodeRights {}

/** The part of the server that watches hosts and node services. */
export interface Hosts {
  readonly handlers: Pick<ServiceImpl<typeof SimulationService>, 'watchHosts' | 'stepNodes'>;
  /** Returns the latest target. */
  target(): HostsTarget;
  /** Returns the connections to it. Throws a ConnectError while it is being replaced. */
  watched(): WatchedHosts;
  /** Whether the nodes are known to have entries. */
  hasEntries(): boolean;
  /** Moves all watchers to another target. With null, they keep what they have, and wait for the next one. */
  setTarget(target: HostsTarget | null): void;
}

/**
 * Implements the RPCs WatchHosts and StepNodes. All clients share one connection to each address.
 *
 * @param needsToken whether the gate asks callers for a token
 * @param ending stops the worker threads and closes the connections when it aborts
 */
export function createHosts(first: HostsTarget, needsToken: boolean, ending: AbortSignal): Hosts {
  const draw = drawHosts(createGraphWorker(ending));
  let target = first;
  let replaced = new AbortController();
  let watched: WatchedHosts | null = open(first);

  function open(next: HostsTarget): WatchedHosts {
    return createWatchedHosts({ ...next, draw }, AbortSignal.any([ending, replaced.signal]));
  }

  async function* watch(includesDownNodes: boolean, signal: AbortSignal): AsyncGenerator<Message> {
    const { addresses, readOnlyReason } = target;
    const about = {
      addressCount: addresses.length,
      readOnlyReason: readOnlyReason ?? '',
      needsToken,
    };
    const write = createWriter((all) => ({
      ...(includesDownNodes
        ? { ...all, members: all.members.map(hideTags) }
        : withoutDownNodes(all)),
      ...about,
    }));
    const subscribe = watched?.watch ?? (() => () => {});
    for await (const event of slowReader(subscribe, dropRound, signal)) yield write(event);
  }

  /** Nodes tell tags only to callers with their token, as they do entries. */
  function hideTags(member: Member): Member {
    return needsToken ? member : { ...member, tags: {} };
  }

  function getWatched(): WatchedHosts {
    if (watched === null) throw failedPrecondition('the nodes are being replaced: try again');
    return watched;
  }

  return {
    target: () => target,
    watched: getWatched,
    hasEntries: () => watched?.haveClocks() ?? false,
    setTarget(next) {
      replaced.abort();
      replaced = new AbortController();
      watched = next && open(next);
      target = next ?? target;
    },
    handlers: {
      async *watchHosts({ includesDownNodes }, { signal }) {
        if (target.addresses.length === 0) {
          throw failedPrecondition(
            'no hosts are configured: run gossip serve --hosts with their addresses',
          );
        }
        while (!signal.aborted)
          yield* watch(includesDownNodes, AbortSignal.any([signal, replaced.signal]));
      },
      stepNodes(request, { signal }) {
        if (target.readOnlyReason !== null)
          throw new ConnectError(target.readOnlyReason, Code.PermissionDenied);
        return getWatched().withNodes((poller) => stepNodes(poller, request, signal));
      },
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
function createWriter(
  adaptReport: (report: WatchedNodes) => WatchedNodes,
): (event: HostsEvent) => Message {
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
    if ('nodeServices' in event) return { problems, nodeServices: adaptReport(event.nodeServices) };
    if ('picture' in event) {
      aggregate = event.aggregate;
      run = null;
      return { problems, graph: event.picture };
    }
    return { problems, part: encodeRound(event.round) };
  };
}
