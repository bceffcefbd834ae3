import type { Acceptance } from '../accept/accept.ts';
import { graphIndexOf, listGraphIndexes, readStartAnnotations, resolveRedraw } from '../jobs.ts';
import type { Decision, Observation } from '../observation.ts';
import { resolveMeasurement } from '../simulation.ts';
import type { SimulationStatus } from '../status.ts';
import { createDecision, elapsedSince, needsLookup, removalOfAll } from './decision.ts';
import { buildStatus, type StateReason } from './next-status.ts';

/**
 * Bounds on the delay before a rejected Simulation is checked again, in milliseconds. Within these bounds, the delay is
 * half the time since the rejection.
 */
const MIN_RECHECK_MS = 2000;
const MAX_RECHECK_MS = 60_000;

/** Decides whether to accept a Simulation that is new, was rejected earlier, or has lost its status. */
export function decideAcceptance(observed: Observation): Decision {
  const { simulation, jobs, lookups } = observed;
  if (jobs.length === 0 && predatesOperator(observed)) {
    return createDecision(observed, buildStatus(observed, 'Refused', PREDATES_OPERATOR));
  }
  if (typeof simulation.requested === 'string')
    return decideRejected(observed, { reason: 'InvalidSpec', message: simulation.requested });
  const { acceptance } = lookups;
  if (acceptance === undefined) return needsLookup('acceptance');
  return acceptance.accepted
    ? decideAccepted(observed, acceptance)
    : decideRejected(observed, acceptance);
}

const PREDATES_OPERATOR: StateReason = {
  reason: 'FoundBeforeInstallation',
  message:
    'the Simulation was created before this operator was installed, so another operator may already have run it; to run it, set the annotation gossip.io/play: "true"',
};

/**
 * Whether a Simulation was created before the operator was installed and lacks the annotation that allows it to run
 * anyway.
 */
function predatesOperator({ simulation, installedAt }: Observation): boolean {
  if (installedAt === null || simulation.mayRun) return false;
  const { conditions = [] } = simulation.status;
  if (conditions.some(({ type, status }) => type === 'Accepted' && status === 'True')) return false;
  return Date.parse(simulation.created) < Date.parse(installedAt);
}

function decideRejected(observed: Observation, { reason, message }: StateReason): Decision {
  const status = buildStatus(observed, 'Refused', { reason, message });
  const { simulation, now } = observed;
  const before = simulation.status.conditions?.find(({ type }) => type === 'Accepted');
  const age = before?.status === 'False' ? elapsedSince(before.lastTransitionTime, now) : 0;
  return createDecision(observed, status, {
    removals: listGraphIndexes(observed.jobs).map(removalOfAll),
    again: Math.min(MAX_RECHECK_MS, Math.max(MIN_RECHECK_MS, age / 2)),
  });
}

/** Accepts a Simulation. If it was accepted before and its seed and start time are still known, they are reused. */
function decideAccepted(
  observed: Observation,
  acceptance: Acceptance & { accepted: true },
): Decision {
  const { simulation, jobs, now, drawnSeed, results } = observed;
  const { status: before, requested } = simulation;
  const { deployment, graphs, runs, folder, message } = acceptance;
  const specSeed = typeof requested === 'string' ? undefined : requested.spec.seed;
  const begun = readStartAnnotations(jobs);
  const seed = begun.seed ?? before.seed ?? specSeed ?? drawnSeed;
  const done = Math.min(
    Math.max(0, before.graphs?.done ?? 0, ...jobs.map(graphIndexOf)),
    graphs.length - 1,
  );
  const changes: Partial<SimulationStatus> = {
    deployment,
    seed,
    redraw: resolveRedraw(simulation, jobs),
    ...resolveMeasurement(simulation),
    startTime: begun.startTime ?? before.startTime ?? now.toISOString(),
    accepted: [...graphs],
    graphs: { done, total: graphs.length },
    ...(runs !== null && { runs: { done: 0, total: runs } }),
    ...(folder !== null && { results: `${results}/${folder(seed)}` }),
  };
  // If the Simulation already has Jobs, resume them instead of queuing it.
  const status =
    jobs.length === 0
      ? buildStatus(observed, 'Queued', { reason: 'Queued', message: 'accepted' }, changes, message)
      : buildStatus(
          observed,
          'Starting',
          { reason: 'Starting', message: 'resuming' },
          changes,
          message,
        );
  return createDecision(observed, status, { again: 0 });
}
