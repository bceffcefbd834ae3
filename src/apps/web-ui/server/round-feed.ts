import { GossipError } from '../../../base/errors/index.ts';
import type { Aggregate, WatchResponse } from '../../../base/gen/gossip/v1/host_pb.ts';
import type { GraphPicture } from '../../../base/gen/gossip/v1/simulation_pb.ts';
import type { HostNodes } from './follow-host.ts';
import { buildHostsGraph, type HostsGraph } from './host-graph.ts';
import { createRoundJoiner, type RoundJoiner, type WholeRound } from './host-rounds.ts';

/** The graph of a simulation on hosts, or one of its rounds. */
export type RoundEvent =
  | { readonly picture: GraphPicture; readonly aggregate: Aggregate }
  | { readonly round: WholeRound };

/** Joins what several hosts report of one simulation. */
export interface RoundFeed {
  /** Returns the configuration epoch of the simulation. */
  epoch(): bigint;
  /** Returns why its graph cannot be drawn, or null. */
  incomplete(): string | null;
  /** Begins another simulation. */
  reset(epoch: bigint): void;
  /** Draws the graph, once these reports have all of its nodes. */
  drawGraph(reports: readonly HostNodes[]): Promise<void>;
  /** Takes one host's part of a round. */
  add(address: string, round: WatchResponse): void;
  /** Returns the events that a new watcher needs. */
  known(): RoundEvent[];
}

/**
 * The maximum number of rounds per host to buffer while the graph's layout is being computed. Each host's own buffer
 * has the same limit.
 */
const MAX_EARLY_ROUNDS = 16;

/**
 * Emits the graph of the hosts' current simulation, and then its rounds. Rounds that arrive before the graph has been
 * laid out are buffered.
 *
 * @param onDrawSettled called once the graph is drawn or has failed to be, since either can change `incomplete`
 */
export function createRoundFeed(
  draw: (graph: HostsGraph) => Promise<GraphPicture>,
  emit: (event: RoundEvent) => void,
  onDrawSettled: () => void,
  signal: AbortSignal,
): RoundFeed {
  let simulation = createSimulationState(0n);

  function createSimulationState(epoch: bigint) {
    return {
      epoch,
      drawn: null as Extract<RoundEvent, { picture: unknown }> | null,
      joiner: null as RoundJoiner | null,
      last: null as WholeRound | null,
      /** Why the graph cannot be drawn, or null. */
      incomplete: null as string | null,
      isDrawing: false,
    };
  }
  const early = new Map<string, WatchResponse[]>();

  function join(round: WatchResponse): void {
    const whole = simulation.joiner?.add(round) ?? null;
    if (whole === null) return;
    simulation.last = whole;
    emit({ round: whole });
  }

  async function drawGraph(reports: readonly HostNodes[]): Promise<void> {
    const of = simulation;
    const holders = reports.filter(({ epoch }) => epoch === of.epoch);
    const { nodeCount = 0, aggregate } = holders[0] ?? {};
    if (of.isDrawing || of.drawn !== null) return;
    if (nodeCount === 0 || holders.every(({ nodes }) => nodes.length === 0)) return;
    try {
      const graph = buildHostsGraph(holders, nodeCount);
      of.incomplete = null;
      of.isDrawing = true;
      const picture = await draw(graph);
      if (of !== simulation || signal.aborted) return;
      of.drawn = { picture, aggregate: aggregate! };
      of.joiner = createRoundJoiner(nodeCount);
      emit(of.drawn);
      const waiting = [...early.values()].flat();
      // The next simulation may have begun while this graph was being laid out, so keep its rounds in the buffer.
      const isLater = ({ epoch }: WatchResponse) => epoch > of.epoch;
      for (const [address, rounds] of early) early.set(address, rounds.filter(isLater));
      for (const round of waiting) if (round.epoch === of.epoch) join(round);
    } catch (error) {
      of.incomplete =
        error instanceof GossipError ? error.message : 'cannot draw the graph of the hosts';
    } finally {
      of.isDrawing = false;
    }
    onDrawSettled();
  }

  return {
    epoch: () => simulation.epoch,
    incomplete: () => simulation.incomplete,
    reset(epoch: bigint): void {
      simulation = createSimulationState(epoch);
    },
    drawGraph,
    add(address: string, round: WatchResponse): void {
      if (round.epoch === simulation.epoch && simulation.joiner !== null) join(round);
      else early.set(address, [...(early.get(address) ?? []), round].slice(-MAX_EARLY_ROUNDS));
    },
    known(): RoundEvent[] {
      const { drawn, last } = simulation;
      return [...(drawn === null ? [] : [drawn]), ...(last === null ? [] : [{ round: last }])];
    },
  };
}
