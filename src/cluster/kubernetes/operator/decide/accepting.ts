import type { Acceptance } from '../accept/accept.ts';
import { beginningOf, graphOf, graphsOf } from '../jobs.ts';
import type { Decision, Observation } from '../observation.ts';
import { measurementOf } from '../simulation.ts';
import type { SimulationStatus } from '../status.ts';
import { allOf, decided, needsLookup, since } from './decision.ts';
import { statusIn, type Why } from './next-status.ts';

/**
 * Bounds on the delay before a rejected Simulation is checked again, in milliseconds. Within these bounds, the delay is
 * half the time since the rejection.
 */
const SOONEST = 2000;
const LATEST = 60_000;

/** Decides whether to accept a Simulation that is new, was rejected earlier, or has lost its status. */
export function accepting(observed: Observation): Decision {
  const { simulation, jobs, lookups } = observed;
  if (jobs.length === 0 && isFromBefore(observed)) {
    return decided(observed, statusIn(observed, 'Refused', FROM_BEFORE));
  }
  if (typeof simulation.requested === 'string')
    return refused(observed, { reason: 'InvalidSpec', message: simulation.requested });
  const { acceptance } = lookups;
  if (acceptance === undefined) return needsLookup('acceptance');
  return acceptance.accepted ? accepted(observed, acceptance) : refused(observed, acceptance);
}

const FROM_BEFORE: Why = {
  reason: 'FoundBeforeInstallation',
  message:
    'the Simulation is older than the operator, so another operator may already have run it; to run it, set the annotation gossip.io/play: "true"',
};

/**
 * Whether a Simulation was created before the operator was installed and lacks the annotation that allows it to run
 * anyway.
 */
function isFromBefore({ simulation, installedAt }: Observation): boolean {
  if (installedAt === null || simulation.mayPlay) return false;
  const { conditions = [] } = simulation.status;
  if (conditions.some(({ type, status }) => type === 'Accepted' && status === 'True')) return false;
  return Date.parse(simulation.created) < Date.parse(installedAt);
}

function refused(observed: Observation, { reason, message }: Why): Decision {
  const status = statusIn(observed, 'Refused', { reason, message });
  const { simulation, now } = observed;
  const before = simulation.status.conditions?.find(({ type }) => type === 'Accepted');
  const age = before?.status === 'False' ? since(before.lastTransitionTime, now) : 0;
  return decided(observed, status, {
    removals: graphsOf(observed.jobs).map(allOf),
    again: Math.min(LATEST, Math.max(SOONEST, age / 2)),
  });
}

/** Accepts a Simulation. Keeps its earlier seed and start time if they are still known. */
function accepted(observed: Observation, acceptance: Acceptance & { accepted: true }): Decision {
  const { simulation, jobs, now, drawnSeed, results } = observed;
  const { status: before, requested } = simulation;
  const { graphs, runs, folder, message } = acceptance;
  const specSeed = typeof requested === 'string' ? undefined : requested.spec.seed;
  const begun = beginningOf(jobs);
  const seed = begun.seed ?? before.seed ?? specSeed ?? drawnSeed;
  const done = Math.min(
    Math.max(0, before.graphs?.done ?? 0, ...jobs.map(graphOf)),
    graphs.length - 1,
  );
  const changes: Partial<SimulationStatus> = {
    seed,
    ...measurementOf(simulation),
    startTime: begun.startTime ?? before.startTime ?? now.toISOString(),
    accepted: [...graphs],
    graphs: { done, total: graphs.length },
    ...(runs !== null && { runs: { done: 0, total: runs } }),
    ...(folder !== null && { results: `${results}/${folder(seed)}` }),
  };
  // If the Simulation already has Jobs, resume them instead of queuing it.
  const status =
    jobs.length === 0
      ? statusIn(observed, 'Queued', { reason: 'Queued', message: 'accepted' }, changes, message)
      : statusIn(
          observed,
          'Starting',
          { reason: 'Starting', message: 'resuming' },
          changes,
          message,
        );
  return decided(observed, status, { again: 0 });
}
