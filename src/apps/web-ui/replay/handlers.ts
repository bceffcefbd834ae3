import { create } from '@bufbuild/protobuf';
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import {
  type RunPlace,
  RunPlaceSchema,
  type SimulationService,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { createCache } from '../../../base/runtime/cache.ts';
import { FATE_CODES } from '../../../hosts/converters/enums.ts';
import { toExplainResponse, toNeighborMessages } from '../../../hosts/converters/node-messages.ts';
import type { Aggregate } from '../../../simulator/model/index.ts';
import { createHistoryEncoder, type HistoryEncoder } from './history-encoder.ts';
import type { Replay, Snapshot } from './replay.ts';
import { yielding } from './yield.ts';

/** An opened run, which is the data source of `runHandlers`. It does not change while it is open. */
export interface OpenedRun {
  /** The labels of the nodes, by node index. They are the same labels that the RPC GetGraph returns. */
  readonly names: readonly string[];
  readonly aggregate: Aggregate;
  /**
   * For the aggregate `mean`, the tolerance as a fraction of the initial range of values (max - min). Unused for other
   * aggregates.
   */
  readonly tolerance: number;
  /** The last round, or null if it is unknown and must be found by reading the history. */
  readonly lastRound: number | null;
  /**
   * Yields the state of all nodes at the start and after each round. Each array is valid only until the next array is
   * requested. The method can be called several times, even concurrently, and callers can stop iterating early. During
   * long computations, it lets other tasks run, and throws the signal's reason if the signal has aborted.
   */
  history(signal: AbortSignal): AsyncIterable<Snapshot> | Iterable<Snapshot>;
  /** The replay of the run, or the reason why it cannot be replayed. */
  readonly replay: Replay | { readonly problem: string };
}

/**
 * Opens a run. `place.execution` and `place.run` are at least 1. The result is cached and shared between callers, so
 * the function takes no abort signal.
 *
 * @throws ConnectError NotFound if the run does not exist, GossipError `input` if it cannot be read
 */
export type OpenRun = (place: RunPlace) => Promise<OpenedRun>;

/**
 * Opens a run that has no stored history, so that all its data comes from replaying it.
 *
 * @param names the labels of the run's nodes
 */
export function openReplay(
  replay: Replay,
  names: readonly string[],
  lastRound: number | null,
): OpenedRun {
  const { aggregate, tolerance } = replay.configuration;
  return { names, aggregate, tolerance, lastRound, history: replay.snapshots, replay };
}

/** Maximum number of recently used runs to keep open. Users typically switch between only a few runs. */
const MAX_OPEN_RUNS = 8;

type RunHandlers = Pick<
  ServiceImpl<typeof SimulationService>,
  'readHistory' | 'getValues' | 'getExchanges' | 'getNode'
>;

/**
 * Creates the handlers of SimulationService for single runs.
 *
 * @param open opens a run; the handlers propagate its errors
 * @throws ConnectError InvalidArgument for an unknown node, OutOfRange for a round after the last round,
 * FailedPrecondition if a call needs a replay but the run cannot be replayed
 */
export function runHandlers({ open }: { readonly open: OpenRun }): RunHandlers {
  const opened = createCache<OpenedRun>({ most: MAX_OPEN_RUNS, sizeOf: () => 1 });
  function runAt(place: RunPlace | undefined): Promise<OpenedRun> {
    const whole = withPlaceDefaults(place);
    const { folder, graph, execution, run } = whole;
    return opened.get(JSON.stringify([folder, graph, execution, run]), () => open(whole));
  }
  return {
    async *readHistory({ place, exact }, { signal }) {
      const run = await runAt(place);
      const { aggregate, tolerance } = run;
      const lastRound = await findLastRound(run, signal);
      const about = { place: withPlaceDefaults(place), aggregate, tolerance, lastRound, exact };
      const simulation = 'problem' in run.replay ? undefined : run.replay.configuration;
      let encoder: HistoryEncoder | null = null;
      let round = 0;
      for await (const { values, stopped, ending } of yielding(run.history(signal), signal)) {
        encoder ??= createHistoryEncoder({ ...about, simulation, start: values.slice() });
        const part = encoder.add(round++, values, stopped, ending);
        if (part !== null) yield { part };
      }
      const part = encoder?.flush() ?? null;
      if (part !== null) yield { part };
    },
    async getValues({ place, round }, { signal }) {
      const run = await runAt(place);
      const values = await valuesAfter(run, round, signal);
      if (values === null) throw await roundOutOfRangeError(run, round, signal);
      return { values: Array.from(values) };
    },
    async getExchanges({ place, round }, { signal }) {
      const run = await runAt(place);
      if (round === 0) throw new ConnectError('rounds are counted from 1', Code.InvalidArgument);
      const seen = await requireReplay(run).exchanges(round, signal);
      if (seen === null) throw await roundOutOfRangeError(run, round, signal);
      return {
        initiators: Array.from(seen.initiators),
        partners: Array.from(seen.partners),
        initiatorsBefore: Array.from(seen.initiatorsBefore),
        partnersBefore: Array.from(seen.partnersBefore),
        initiatorsAfter: Array.from(seen.initiatorsAfter),
        partnersAfter: Array.from(seen.partnersAfter),
        fates: Array.from(seen.fates, (fate) => FATE_CODES[fate]),
      };
    },
    async getNode({ place, node, round, exchange }, { signal }) {
      const run = await runAt(place);
      const { names } = run;
      if (node >= names.length) {
        throw new ConnectError(
          `node ${node} does not exist: the graph has nodes 0 to ${names.length - 1}`,
          Code.InvalidArgument,
        );
      }
      const replay = requireReplay(run);
      const nameOf = (other: number) => names[other];
      const history = await (round === 0 || exchange === 0
        ? replay.node(node, round, nameOf, signal)
        : replay.nodeWithin(node, { round, exchange }, nameOf, signal));
      if (history === null) throw await roundOutOfRangeError(run, round, signal);
      const { values, participations, weights, meetings, choice } = history;
      const named = { graph: replay.configuration.graph, names };
      return {
        node,
        name: names[node],
        values: [...values],
        participations,
        beta: replay.configuration.behavior?.beta ?? undefined,
        neighbors: toNeighborMessages(named, node, weights),
        meetings: meetings.map((meeting) => ({ ...meeting, name: names[meeting.node] })),
        choice: choice === null ? undefined : toExplainResponse(named, node, choice),
      };
    },
  };
}

async function findLastRound(run: OpenedRun, signal: AbortSignal): Promise<number> {
  if (run.lastRound !== null) return run.lastRound;
  let round = -1;
  for await (const _ of yielding(run.history(signal), signal)) round++;
  return round;
}

async function valuesAfter(run: OpenedRun, round: number, signal: AbortSignal) {
  if (!('problem' in run.replay)) return run.replay.values(round, signal);
  let passed = 0;
  for await (const { values } of yielding(run.history(signal), signal))
    if (passed++ === round) return values;
  return null;
}

function requireReplay({ replay }: OpenedRun): Replay {
  if (!('problem' in replay)) return replay;
  throw new ConnectError(`this run cannot be replayed: ${replay.problem}`, Code.FailedPrecondition);
}

async function roundOutOfRangeError(
  run: OpenedRun,
  round: number,
  signal: AbortSignal,
): Promise<ConnectError> {
  const last = await findLastRound(run, signal);
  return new ConnectError(
    `round ${round} does not exist: the run ended after round ${last}`,
    Code.OutOfRange,
  );
}

/**
 * Returns the location of a run, with `execution` and `run` set to 1 where they were not specified.
 *
 * @throws ConnectError InvalidArgument if `place` is undefined
 */
function withPlaceDefaults(place: RunPlace | undefined): RunPlace {
  if (place === undefined) {
    throw new ConnectError('place is missing: specify a run', Code.InvalidArgument);
  }
  const { folder, graph, execution, run } = place;
  return create(RunPlaceSchema, {
    folder,
    graph,
    execution: execution || 1,
    run: run || 1,
  });
}
