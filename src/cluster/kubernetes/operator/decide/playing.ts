import { hasLostAll, isGoing, lacksPods, readyOf, startOf } from '../jobs.ts';
import { startDeadlineOf } from '../objects/index.ts';
import type { Decision } from '../observation.ts';
import { isForRoom } from '../pods/index.ts';
import { holdsPods, type SimulationStatus } from '../status.ts';
import { cannotStart, nextLook } from './cannot-start.ts';
import { asking, decided, since, waiting } from './decision.ts';
import { failed, resultsOf } from './ending.ts';
import { passage } from './gate.ts';
import { ALONE, BESIDE_OTHERS, noRoom, startReason, tooLate } from './no-room.ts';
import type { Play } from './play.ts';
import { podsOnly } from './removals.ts';
import { statusIn } from './status-in.ts';
import { withoutStorage } from './storage-unreachable.ts';
import { findsNoMachine, isHeldUp, LONGEST_WITHOUT_MACHINE, nextWave } from './waves.ts';

/**
 * Milliseconds until the next look at a Simulation if no change is seen: while its pods are being removed, while it plays,
 * and while it waits for others.
 */
const SOON = 1000;
const LATER = 10_000;
const MUCH_LATER = 60_000;

/** Decides what to do for a queued Simulation. */
export function queued(play: Play): Decision {
  const { seen, hosts, player, graph, pods } = play;
  // A queued Simulation has Jobs only if somebody has edited its state.
  const removals = hosts === undefined && player === undefined ? [] : [podsOnly(graph)];
  const passed = passage(seen);
  if ('reason' in passed) {
    const status = statusIn(seen, 'Queued', passed, { hosts: undefined });
    return decided(seen, status, { removals, again: MUCH_LATER });
  }
  if (removals.length > 0) return { ...waiting(SOON), removals };
  const why = {
    reason: passed.alone ? ALONE : BESIDE_OTHERS,
    message: startingWhat(play),
  };
  const status = statusIn(seen, 'Starting', why, { hosts: { ready: 0, total: pods } });
  return decided(seen, status, { make: graph, again: LATER });
}

/** Decides what to do for a Simulation that its spec suspends. */
export function suspended(play: Play): Decision {
  const { seen, hosts, player, graph, status } = play;
  const there = [hosts, player].some((job) => job !== undefined && !isGoing(job));
  const why = { reason: 'Suspended', message: 'suspended; finished runs are kept' };
  return decided(seen, statusIn(seen, 'Suspended', why, { hosts: undefined }), {
    removals: there || holdsPods(status) ? [podsOnly(graph)] : [],
  });
}

/** Decides what to do for a Simulation that has pods, or waits for them to start. */
export function playing(play: Play): Decision {
  const { seen, status, deployment, hosts, player, graph, pods } = play;
  const { answers, now } = seen;
  if (answers.refusal !== undefined) {
    const why = { reason: 'NotMade', message: answers.refusal };
    return isForRoom(answers.refusal) ? noRoom(play, why) : failed(play, why);
  }
  const changes: Partial<SimulationStatus> = {
    hosts: { ready: readyOf(hosts), total: pods },
    runs: runsOf(play),
    results: resultsOf(seen) ?? status.results,
  };
  const away = withoutStorage(play, changes);
  if (away !== null) return away;
  // In a namespace that is being deleted, a Job that has lost its pods would block the deletion forever. The API server
  // refuses to create its objects again there. This ends the Simulation and removes the Job.
  const isBare = [hosts, player].some((job) => job === undefined || hasLostAll(job));
  const make = { ...nextWave(play), ...(isBare && { make: graph }) };
  if (status.state === 'Running' || hasStarted(play)) {
    const why = { reason: 'Playing', message: playingHow(play) };
    return decided(seen, statusIn(seen, 'Running', why, changes), { ...make, again: LATER });
  }
  const left = startDeadlineOf(deployment) * 1000 - since(startOf(hosts), now);
  const kept = cannotStart(play, changes, left);
  if (kept !== null) return kept;
  if (left <= 0) return tooLate(play);
  if (isHeldUp(play) && answers.unscheduled === undefined) return asking('unscheduled');
  if (findsNoMachine(play))
    return tooLate(play, `found no machine within ${LONGEST_WITHOUT_MACHINE} s`);
  const isUnmade = isHeldUp(play) && hosts !== undefined && lacksPods(hosts);
  const waits = isUnmade || Boolean(answers.unscheduled?.since);
  if (waits && answers.missing === undefined) return asking('missing');
  const message = waits ? `${startingWhat(play)}; ${answers.missing}` : startingWhat(play);
  const why = { reason: startReason(play), message };
  return decided(seen, statusIn(seen, 'Starting', why, changes), {
    ...make,
    again: Math.min(left, nextLook(play, LATER)),
  });
}

/** Whether all hosts and the runner are ready, or at least one worker; or whether runs are already being played. */
function hasStarted({ seen, hosts, player, onHosts, pods }: Play): boolean {
  if (seen.progress?.phase === 'playing') return true;
  return readyOf(hosts) >= (onHosts ? pods : 1) && readyOf(player) > 0;
}

/** Returns the message of a playing Simulation. It mentions pods that have failed and were replaced. */
function playingHow({ player, onHosts }: Play): string {
  const failed = player?.status?.failed ?? 0;
  if (failed === 0) return 'playing';
  const times = failed === 1 ? 'once' : `${failed} times`;
  return onHosts
    ? `playing; the runner failed ${times} and was restarted`
    : `playing; workers failed ${times} and were restarted`;
}

function startingWhat({ status, deployment, onHosts, graph, pods, word }: Play): string {
  const what = `starting ${pods} ${pods === 1 ? word.slice(0, -1) : word}`;
  const which = onHosts && status.graphs.total > 1 ? ` of graph ${graph + 1}` : '';
  const how = deployment.tls === false ? '; traffic between them is not encrypted (tls: off)' : '';
  return `${what}${which}${how}`;
}

/** Counts the runs on all graphs. The count never falls, although a replaced runner starts to count again. */
function runsOf({ seen, status, onHosts, graph }: Play): SimulationStatus['runs'] {
  const { progress } = seen;
  const { runs, graphs } = status;
  if (progress === null || progress.runs === 0) return runs;
  const total = runs?.total ?? progress.runs * (onHosts ? graphs.total : 1);
  const before = onHosts ? Math.round((total * graph) / graphs.total) : 0;
  const done = Math.min(total, before + progress.runsDone);
  return { done: Math.max(done, runs?.done ?? 0), total };
}
