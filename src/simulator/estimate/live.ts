/** Estimates the needs of live runs: wall-clock time, and space in the trace. */

import { inputError, msg, setting } from '../../base/errors/index.ts';
import { microseconds } from '../../base/schema/units.ts';
import { formatCount } from '../../base/text/index.ts';
import { MAX_FACTS } from '../engine/live/trace.ts';
import { listFaults } from '../model/faults/fault-list.ts';
import { inferMode } from '../model/settings.ts';
import {
  type PlannedGraph,
  partOfAllRuns,
  plannedSetup,
  type SimulationPlan,
  sizeOfPart,
} from '../plan/index.ts';
import { countText } from './format.ts';
import { declaredCost } from './protocol-cost.ts';

/** The wall-clock time of a live run. */
export interface LiveSizes {
  /** The warm-up plus the duration. */
  readonly seconds: number;
  /** Whether the run ends early once its nodes agree. */
  readonly mayEndEarly: boolean;
}

/** Returns the wall-clock time of each run of a live plan. */
export function computeLiveSizes({ spec }: SimulationPlan): LiveSizes {
  return {
    seconds: (microseconds(spec.warmUp!) + microseconds(spec.duration!)) / 1e6,
    mayEndEarly: inferMode(spec) === 'exchanges',
  };
}

/** Formats a wall-clock time, rounded up to whole seconds, such as "1 min 40 s" or "at most 2 h 5 s". */
export function realTimeText({ seconds, mayEndEarly }: LiveSizes): string {
  // Subtract an epsilon before rounding up, because floating-point error can leave a sum slightly above a whole number.
  const whole = Math.ceil(seconds - 1e-9);
  const parts = { h: whole / 3600, min: (whole / 60) % 60, s: whole % 60 };
  const texts = Object.entries(parts).flatMap(([unit, count]) =>
    count < 1 ? [] : `${countText(Math.floor(count))} ${unit}`,
  );
  return `${mayEndEarly ? 'at most ' : ''}${texts.join(' ') || '0 s'}`;
}

/** Returns the number of runs of a plan that remain to be executed. */
type RunCounter = (plan: SimulationPlan) => number;

/** Returns the number of live runs in these plans, and their total wall-clock time. */
export function sumLiveRuns(
  plans: readonly SimulationPlan[],
  countRuns: RunCounter = (plan) => sizeOfPart(partOfAllRuns(plan)),
): LiveSizes & { readonly runs: number } {
  const total = { runs: 0, seconds: 0, mayEndEarly: false };
  for (const plan of plans.filter((candidate) => candidate.spec.live && countRuns(candidate) > 0)) {
    const { seconds, mayEndEarly } = computeLiveSizes(plan);
    total.runs += countRuns(plan);
    total.seconds += countRuns(plan) * seconds;
    total.mayEndEarly ||= mayEndEarly;
  }
  return total;
}

/**
 * Describes how long the live runs in these plans take, as a sentence without a final period. Returns null if there are
 * no live runs.
 *
 * @param countRuns defaults to counting all runs of a plan
 */
export function liveTimeText(
  plans: readonly SimulationPlan[],
  countRuns?: RunCounter,
): string | null {
  const total = sumLiveRuns(plans, countRuns);
  if (total.runs === 0) return null;
  const early = total.mayEndEarly
    ? '; a run of an exchange protocol ends as soon as its nodes agree'
    : '';
  const [take, them] = total.runs === 1 ? ['takes', 'it'] : ['take', 'them'];
  return `${formatCount(total.runs, 'live run')} ${take} ${realTimeText(total)}, plus the time to set ${them} up${early}`;
}

/**
 * Rejects a live plan if its runs are certain to record more events than a trace can hold. The estimate uses the costs
 * that the plan's protocol declares. A run that passes this check can still fail later, if its trace does fill up.
 *
 * @throws GossipError `input`
 */
export function rejectLongTraces(plans: readonly SimulationPlan[]): void {
  for (const plan of plans.filter(({ spec }) => spec.live)) {
    for (const graph of plan.graphs) {
      const facts = plan.executions.reduce(
        (max, _, index) => Math.max(max, estimateMinFacts(plan, graph, index)),
        0,
      );
      if (facts <= MAX_FACTS) continue;
      const about = countText(Number(facts.toPrecision(2)));
      throw inputError(
        msg`${plan.name}: a run would record about ${about} or more messages and deliveries, but the trace of a live run has room for ${countText(MAX_FACTS)}: use fewer nodes, fewer items (${setting('items')}) or a shorter duration (${setting('duration')}), or remove ${setting('live')} to simulate the run in memory`,
      );
    }
  }
}

/**
 * Returns a lower bound on the number of entries (facts) in a run's trace. Using a lower bound ensures that a run whose
 * trace would fit is never rejected.
 */
function estimateMinFacts(plan: SimulationPlan, planned: PlannedGraph, execution: number): number {
  const { graph, time } = plannedSetup(plan, planned, execution);
  const { workload, duration } = time!;
  const { nodeCount, edgeCount } = graph;
  // Nodes may agree after any number of turns, so there is no useful lower bound.
  if (workload.kind === 'exchanges') return 0;
  const { probeInterval = Infinity, minCopies = 0 } = declaredCost(plan, execution);
  // Count one trace entry per probe. Leaving out the acks makes up for the probes that down nodes never send.
  const probes = (nodeCount * duration) / 1000 / probeInterval;
  // Faults other than loss can prevent items from reaching most nodes.
  if (listFaults(plan.spec.faults).length > 0) return probes;
  const flooded = Math.max(nodeCount - 1, 2 * edgeCount - nodeCount + 1);
  const copies = Math.min(flooded, minCopies * (nodeCount - 1));
  // Each copy of an item adds two entries to the trace: a send and a delivery. However, a protocol that sends probes
  // packs several copies into one datagram. For such a protocol, only the delivery is counted.
  return probes + workload.items * copies * (probes > 0 ? 1 : 2);
}
