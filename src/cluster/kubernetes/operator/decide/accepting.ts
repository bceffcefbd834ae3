import type { Acceptance } from '../accept/acceptance.ts';
import { beginningOf, graphOf, graphsOf } from '../jobs.ts';
import type { Decision, Observation } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';
import type { Why } from './conditions.ts';
import { asking, decided, since } from './decision.ts';
import { allOf } from './removals.ts';
import { statusIn } from './status-in.ts';

/**
 * A refused Simulation is checked again after half of the time since it was refused, within these bounds, in milliseconds.
 */
const SOONEST = 2000;
const LATEST = 60_000;

/** Decides whether to accept a Simulation that is new, was refused, or has lost its status. */
export function accepting(seen: Observation): Decision {
  const { simulation, jobs, answers } = seen;
  if (jobs.length === 0 && isFromBefore(seen)) {
    return decided(seen, statusIn(seen, 'Refused', FROM_BEFORE));
  }
  if (typeof simulation.asked === 'string')
    return refused(seen, { reason: 'InvalidSpec', message: simulation.asked });
  const { acceptance } = answers;
  if (acceptance === undefined) return asking('acceptance');
  return acceptance.accepted ? accepted(seen, acceptance) : refused(seen, acceptance);
}

const FROM_BEFORE: Why = {
  reason: 'FoundBeforeInstallation',
  message:
    'the Simulation is older than the operator, so another operator may already have played it; to play it, set the annotation gossip.io/play: "true"',
};

/** Whether a Simulation is older than the operator and has no annotation that allows it to be played. */
function isFromBefore({ simulation, installedAt }: Observation): boolean {
  if (installedAt === null || simulation.mayPlay) return false;
  const { conditions = [] } = simulation.status;
  if (conditions.some(({ type, status }) => type === 'Accepted' && status === 'True')) return false;
  return Date.parse(simulation.created) < Date.parse(installedAt);
}

function refused(seen: Observation, { reason, message }: Why): Decision {
  const status = statusIn(seen, 'Refused', { reason, message });
  const { simulation, now } = seen;
  const before = simulation.status.conditions?.find(({ type }) => type === 'Accepted');
  const age = before?.status === 'False' ? since(before.lastTransitionTime, now) : 0;
  return decided(seen, status, {
    removals: graphsOf(seen.jobs).map(allOf),
    again: Math.min(LATEST, Math.max(SOONEST, age / 2)),
  });
}

/** Accepts a Simulation. Keeps its earlier seed and start time if they are still known. */
function accepted(seen: Observation, acceptance: Acceptance & { accepted: true }): Decision {
  const { simulation, jobs, now, drawnSeed, results } = seen;
  const { status: before, asked } = simulation;
  const { graphs, runs, folder, message } = acceptance;
  const said = typeof asked === 'string' ? undefined : asked.spec.seed;
  const begun = beginningOf(jobs);
  const seed = begun.seed ?? before.seed ?? said ?? drawnSeed;
  const done = Math.min(
    Math.max(0, before.graphs?.done ?? 0, ...jobs.map(graphOf)),
    graphs.length - 1,
  );
  const changes: Partial<SimulationStatus> = {
    seed,
    startTime: begun.startTime ?? before.startTime ?? now.toISOString(),
    accepted: [...graphs],
    graphs: { done, total: graphs.length },
    ...(runs !== null && { runs: { done: 0, total: runs } }),
    ...(folder !== null && { results: `${results}/${folder(seed)}` }),
  };
  // Jobs that already exist continue.
  const status =
    jobs.length === 0
      ? statusIn(seen, 'Queued', { reason: 'Queued', message: 'accepted' }, changes, message)
      : statusIn(seen, 'Starting', { reason: 'Starting', message: 'resuming' }, changes, message);
  return decided(seen, status, { again: 0 });
}
