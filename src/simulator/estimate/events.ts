/** Estimates the work of timed runs from their settings. */
import type { ProtocolCost } from '../model/protocols/cost.ts';
import { BUILTIN_PROTOCOLS } from '../model/protocols/index.ts';
import { findBuiltIn } from '../model/protocols/protocols.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import { isTimed, type SimulationSpec } from '../model/settings.ts';
import type { Setup } from '../model/setup.ts';
import { WORK_PER_EVENT } from '../plan/sharing.ts';
import { EVENT, EXTERNAL } from './costs.ts';
import { defaultCost } from './protocol-cost.ts';
import { guessViewEvents, type ViewSizes } from './views.ts';

/** The amount of work in a timed run. */
export interface EventSizes {
  /** The number of handler calls. */
  readonly events: number;
  /** The maximum number of messages in flight at any one time. */
  readonly inFlight: number;
  /**
   * Single-thread seconds per event. Only set if a pilot run has measured the cost, or if the cost depends on the
   * settings.
   */
  readonly secondsEach?: number;
  /** Single-thread seconds to start all nodes, if `secondsEach` does not include them. */
  readonly startSeconds?: number;
  /** Seconds that a thread needs once, to load the protocol. Only set if the protocol declares them. */
  readonly loadSeconds?: number;
  /** The bytes that a thread holds outside the heap. Only set if the protocol declares such memory. */
  readonly externalBytes?: number;
  /**
   * With limited uplinks, whose queues have no bound: how much the pilot runs grew the process, in bytes and with a
   * margin. If none of them finished, a whole run may need more.
   */
  readonly queueBytes?: number;
  /** See `workOfTimedRun`. Only set if the protocol declares its CPU time. */
  readonly work?: number;
  /**
   * `tried` is the number of pilot runs, and `unfinished` is how many of them were stopped early. If no pilot run
   * finished, `events` is only a guess.
   */
  readonly tried?: number;
  readonly unfinished?: number;
}

/** How many turns each node is assumed to need until all nodes agree, in a well-connected graph. */
const PERIODS = 20;
/** The events per turn: the turn itself, a request and a reply. */
const EVENTS_PER_TURN = 3;
/** How long an item is assumed to be in flight, in microseconds. */
const SPREAD_MICROS = 1e6;

/**
 * Estimates the work of a timed run without simulating it. Assumes that each item crosses each edge in both directions,
 * as with flooding, and that each node has one timer per second. Protocols that use a mesh or a tree send several times
 * fewer messages.
 */
export function guessEvents(
  setup: Pick<Setup, 'graph' | 'time'>,
  views?: ViewSizes,
  cost: ProtocolCost = {},
): EventSizes {
  const nodes = setup.graph.nodeCount;
  const counted = countEvents(setup, views);
  const growth = 1 + EXTERNAL.growth * Math.min(1, counted.events / nodes / EXTERNAL.events);
  const guess = {
    ...counted,
    ...(cost.externalBytes && {
      externalBytes: EXTERNAL.thread + nodes * cost.externalBytes * growth,
    }),
    ...(cost.cpu?.load && { loadSeconds: cost.cpu.load / 1000 }),
  };
  if (cost.cpu === undefined) return guess;
  const secondsEach = Math.max(guess.secondsEach ?? EVENT, cost.cpu.event / 1000);
  const startSeconds = (nodes * cost.cpu.start) / 1000;
  const work = ((startSeconds + guess.events * secondsEach) / EVENT) * WORK_PER_EVENT;
  return { ...guess, secondsEach, startSeconds, work };
}

/** Returns the work of a timed run, in the units of `MIN_WORK_FOR_THREADS`. */
export function workOfTimedRun({ work, events }: EventSizes): number {
  return work ?? events * WORK_PER_EVENT;
}

/**
 * Estimates the events of a whole broadcast run that has had `events` events in a `share` of its time: the guess for the
 * whole run is corrected by the error of the guess for that part. Returns null if no item has had time to spread.
 */
export function extrapolateEvents(
  { graph, time }: Pick<Setup, 'graph' | 'time'>,
  events: number,
  share: number,
): number | null {
  const { workload, warmUp, duration } = time!;
  const elapsed = share * (warmUp + duration) - warmUp;
  if (workload.kind === 'exchanges' || elapsed < SPREAD_MICROS) return null;
  const items = Math.min(workload.items, Math.ceil(elapsed / workload.interval));
  const part = { ...time!, duration: elapsed, workload: { ...workload, items } };
  return (events * countEvents({ graph, time }).events) / countEvents({ graph, time: part }).events;
}

function countEvents(
  { graph, time }: Pick<Setup, 'graph' | 'time'>,
  views?: ViewSizes,
): EventSizes {
  const { workload, warmUp, duration } = time!;
  const { nodeCount, edgeCount } = graph;
  if (workload.kind === 'exchanges') {
    const periods = Math.min(PERIODS, Math.ceil(duration / workload.period));
    return { events: nodeCount * periods * EVENTS_PER_TURN, inFlight: 2 * nodeCount };
  }
  const { items, interval } = workload;
  if (views !== undefined) {
    return guessViewEvents(views, nodeCount, {
      warmUp: warmUp / 1e6,
      duration: duration / 1e6,
      items,
    });
  }
  const atOnce = Math.min(items, Math.ceil(SPREAD_MICROS / Math.max(1, interval)));
  return {
    events: Math.ceil(items * 2 * edgeCount + (nodeCount * (warmUp + duration)) / 1e6),
    inFlight: atOnce * 2 * edgeCount,
  };
}

/**
 * Returns whether the protocol stores node state in JavaScript objects rather than typed arrays. The answer is based
 * only on the spec, without loading custom code. The spec need not have been through the planner.
 */
export function keepsObjects(spec: SimulationSpec): boolean {
  const { protocol = 'push-pull' } = spec;
  const builtIn = findBuiltIn(protocol);
  // A membership protocol always stores its views in objects, even if the broadcast protocol on top of it uses no
  // objects.
  if (builtIn !== undefined)
    return isMembership(builtIn) || (defaultCost(builtIn).keepsObjects ?? true);
  return isTimed(spec) && !Object.hasOwn(BUILTIN_PROTOCOLS, protocol);
}
