/** The work of runs in time, guessed from their settings. */
import { BUILTIN_PROTOCOLS } from '../../model/protocols/index.ts';
import { findBuiltIn } from '../../model/protocols/protocols.ts';
import { isMembership } from '../../model/protocols/timed-protocol.ts';
import { isTimed, type SimulationSpec } from '../../model/settings.ts';
import type { Setup } from '../../model/setup.ts';
import { defaultCost } from './protocol-cost.ts';
import { guessViewEvents, type ViewSizes } from './views.ts';

/** The work of a run in time. */
export interface EventSizes {
  /** Number of handlers that are called. */
  readonly events: number;
  /** Maximum number of messages that are under way at a time. */
  readonly inFlight: number;
  /** Seconds of one thread per event, if a pilot run has measured them or they depend on the settings. */
  readonly secondsEach?: number;
  /** Number of pilot runs, and of those that were stopped. Without a finished one, `events` is a guess. */
  readonly tried?: number;
  readonly unfinished?: number;
}

/** Periods until the nodes of a well-connected graph agree. */
const PERIODS = 20;
/** A turn, a request and a reply. */
const EVENTS_A_TURN = 3;
/** Microseconds for which an item is assumed to be under way. */
const SPREADING = 1e6;

/**
 * Guesses the work of a run in time without playing it. Each item crosses each edge in both directions, as with flooding,
 * and each node has a timer per second. Protocols with a mesh or a tree send several times less.
 */
export function guessEvents(
  { graph, time }: Pick<Setup, 'graph' | 'time'>,
  views?: ViewSizes,
): EventSizes {
  const { workload, warmUp, duration } = time!;
  const { nodeCount, edgeCount } = graph;
  if (workload.kind === 'exchanges') {
    const periods = Math.min(PERIODS, Math.ceil(duration / workload.period));
    return { events: nodeCount * periods * EVENTS_A_TURN, inFlight: 2 * nodeCount };
  }
  const { items, interval } = workload;
  if (views !== undefined) {
    return guessViewEvents(views, nodeCount, {
      warmUp: warmUp / 1e6,
      duration: duration / 1e6,
      items,
    });
  }
  const atOnce = Math.min(items, Math.ceil(SPREADING / Math.max(1, interval)));
  return {
    events: Math.ceil(items * 2 * edgeCount + (nodeCount * (warmUp + duration)) / 1e6),
    inFlight: atOnce * 2 * edgeCount,
  };
}

/** Checks whether nodes keep their state in objects, as far as a spec shows. It need not be a planned one. */
export function keepsObjects(spec: SimulationSpec): boolean {
  const { protocol = 'push-pull' } = spec;
  const builtIn = findBuiltIn(protocol);
  // Views are objects, also below a broadcast protocol that keeps none.
  if (builtIn !== undefined)
    return isMembership(builtIn) || (defaultCost(builtIn).keepsObjects ?? true);
  return isTimed(spec) && !Object.hasOwn(BUILTIN_PROTOCOLS, protocol);
}
