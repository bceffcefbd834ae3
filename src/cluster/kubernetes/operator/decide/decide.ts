import { isForRoom } from '../diagnose/obstacle.ts';
import { hasLostAll, isDeleting, lacksPods, readyOf, startOf } from '../jobs.ts';
import { deploymentOn, startDeadlineOf } from '../objects/blueprint.ts';
import type { Decision, Observation } from '../observation.ts';
import { holdsPods, isAccepted, type SimulationStatus } from '../status.ts';
import { accepting } from './accepting.ts';
import { decided, needsLookup, type Play, playOf, podsOnly, since, waiting } from './decision.ts';
import { afterEnd, ending, failed, resultsOf, withoutStorage } from './ending.ts';
import { isOver, statusIn } from './next-status.ts';
import { isAdmitted, startPermit, unadmitted } from './queue.ts';
import {
  ALONE,
  BESIDE_OTHERS,
  cannotStart,
  findsNoMachine,
  isHeldUp,
  LONGEST_WITHOUT_MACHINE,
  nextCheck,
  nextWave,
  noRoom,
  startReason,
  tooLate,
} from './starting.ts';

/**
 * Delays until the next reconciliation if no change is observed, in milliseconds: `SOON` while the Simulation's pods
 * are being removed, `LATER` while it runs, and `MUCH_LATER` while it waits for other Simulations.
 */
const SOON = 1000;
const LATER = 10_000;
const MUCH_LATER = 60_000;

/**
 * Decides what to do for a Simulation. The decision depends only on the observation (the status, the Jobs and the other
 * Simulations), so any operator instance can make it at any time, and repeating it is harmless.
 */
export function decide(observed: Observation): Decision {
  const { status, requested, deleting } = observed.simulation;
  // Kubernetes' garbage collector removes the objects that the Simulation owns.
  if (deleting) return waiting();
  if (isOver(status)) return afterEnd(observed);
  if (!isAccepted(status) || status.state === 'Refused') return accepting(observed);
  if (typeof requested === 'string') {
    return failed(playOf(observed, status, {}), { reason: 'InvalidSpec', message: requested });
  }
  const play = playOf(observed, status, deploymentOn(requested, status.accepted));
  const ended = ending(play);
  if (ended !== null) return ended;
  if (requested.deployment.suspend === true) return suspended(play);
  const { hosts, player } = play;
  if ([hosts, player].some((job) => job !== undefined && isDeleting(job))) return waiting(SOON);
  const waits = unadmitted(play);
  if (waits !== null) return waits;
  return holdsPods(status) || isAdmitted(play) ? playing(play) : queued(play);
}

/** Decides what to do for a queued Simulation. */
function queued(play: Play): Decision {
  const { observed, hosts, player, graph, pods } = play;
  // A queued Simulation has Jobs only if somebody has edited its state.
  const removals = hosts === undefined && player === undefined ? [] : [podsOnly(graph)];
  const permit = startPermit(observed);
  if ('reason' in permit) {
    const status = statusIn(observed, 'Queued', permit, { hosts: undefined });
    return decided(observed, status, { removals, again: MUCH_LATER });
  }
  if (removals.length > 0) return { ...waiting(SOON), removals };
  const why = {
    reason: permit.alone ? ALONE : BESIDE_OTHERS,
    message: startingWhat(play),
  };
  const status = statusIn(observed, 'Starting', why, { hosts: { ready: 0, total: pods } });
  return decided(observed, status, { make: graph, again: LATER });
}

/** Decides what to do for a Simulation with `spec.suspend` set. */
function suspended(play: Play): Decision {
  const { observed, hosts, player, graph, status } = play;
  const there = [hosts, player].some((job) => job !== undefined && !isDeleting(job));
  const why = { reason: 'Suspended', message: 'suspended; finished runs are kept' };
  return decided(observed, statusIn(observed, 'Suspended', why, { hosts: undefined }), {
    removals: there || holdsPods(status) ? [podsOnly(graph)] : [],
  });
}

/** Decides what to do for a Simulation whose pods are starting or running. */
function playing(play: Play): Decision {
  const { observed, status, deployment, hosts, player, graph, pods } = play;
  const { lookups, now } = observed;
  if (lookups.refusal !== undefined) {
    const why = { reason: 'NotMade', message: lookups.refusal };
    return isForRoom(lookups.refusal) ? noRoom(play, why) : failed(play, why);
  }
  const changes: Partial<SimulationStatus> = {
    hosts: { ready: readyOf(hosts), total: pods },
    runs: runsOf(play),
    results: resultsOf(observed) ?? status.results,
  };
  const away = withoutStorage(play, changes);
  if (away !== null) return away;
  // Try to recreate the objects if a Job is missing or has lost all its pods. In a namespace that is being deleted,
  // such a Job would otherwise block the deletion forever. There the API server rejects the new objects, which fails
  // the Simulation and removes the Job.
  const isBare = [hosts, player].some((job) => job === undefined || hasLostAll(job));
  const make = { ...nextWave(play), ...(isBare && { make: graph }) };
  if (status.state === 'Running' || hasStarted(play)) {
    const why = { reason: 'Playing', message: playingHow(play) };
    return decided(observed, statusIn(observed, 'Running', why, changes), {
      ...make,
      again: LATER,
    });
  }
  const left = startDeadlineOf(deployment) * 1000 - since(startOf(hosts), now);
  const blocked = cannotStart(play, changes, left);
  if (blocked !== null) return blocked;
  if (left <= 0) return tooLate(play);
  if (isHeldUp(play) && lookups.unscheduled === undefined) return needsLookup('unscheduled');
  if (findsNoMachine(play))
    return tooLate(play, `could not be scheduled within ${LONGEST_WITHOUT_MACHINE} s`);
  const isUnmade = isHeldUp(play) && hosts !== undefined && lacksPods(hosts);
  const waits = isUnmade || Boolean(lookups.unscheduled?.since);
  if (waits && lookups.missing === undefined) return needsLookup('missing');
  const message = waits ? `${startingWhat(play)}; ${lookups.missing}` : startingWhat(play);
  const why = { reason: startReason(play), message };
  return decided(observed, statusIn(observed, 'Starting', why, changes), {
    ...make,
    again: Math.min(left, nextCheck(play, LATER)),
  });
}

/**
 * Whether the Simulation has started: runs are already executing, or all hosts and the runner are ready, or at least
 * one worker is ready.
 */
function hasStarted({ observed, hosts, player, onHosts, pods }: Play): boolean {
  if (observed.progress?.phase === 'playing') return true;
  return readyOf(hosts) >= (onHosts ? pods : 1) && readyOf(player) > 0;
}

/** Returns the status message of a running Simulation, which mentions any pods that failed and were replaced. */
function playingHow({ player, onHosts }: Play): string {
  const failed = player?.status?.failed ?? 0;
  if (failed === 0) return 'running';
  const times = failed === 1 ? 'once' : `${failed} times`;
  return onHosts
    ? `running; the runner failed ${times} and was restarted`
    : `running; workers failed ${times} and were restarted`;
}

function startingWhat({ status, deployment, onHosts, graph, pods, noun }: Play): string {
  const what = `starting ${pods} ${pods === 1 ? noun.slice(0, -1) : noun}`;
  const which = onHosts && status.graphs.total > 1 ? ` of graph ${graph + 1}` : '';
  const how = deployment.tls === false ? '; traffic between them is not encrypted (tls: off)' : '';
  return `${what}${which}${how}`;
}

/**
 * Counts the finished and total runs on all graphs. The finished count never decreases, even though a replacement
 * runner restarts its own count.
 */
function runsOf({ observed, status, onHosts, graph }: Play): SimulationStatus['runs'] {
  const { progress } = observed;
  const { runs, graphs } = status;
  if (progress === null || progress.runs === 0) return runs;
  const total = runs?.total ?? progress.runs * (onHosts ? graphs.total : 1);
  const before = onHosts ? Math.round((total * graph) / graphs.total) : 0;
  const done = Math.min(total, before + progress.runsDone);
  return { done: Math.max(done, runs?.done ?? 0), total };
}
