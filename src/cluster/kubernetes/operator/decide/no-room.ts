import { readyOf } from '../jobs.ts';
import { queueOf } from '../kueue.ts';
import { startDeadlineOf } from '../objects/index.ts';
import type { Decision } from '../observation.ts';
import { needsAttention, type Why } from './conditions.ts';
import { asking, decided } from './decision.ts';
import { failed } from './ending.ts';
import { playingAmong, WAITING_FOR_ROOM } from './gate.ts';
import type { Play } from './play.ts';
import { podsOnly } from './removals.ts';
import { statusIn, whyOf } from './status-in.ts';

/** The reason of a Simulation that starts while no other plays. If there is too little room now, waiting does not help. */
export const ALONE = 'StartingAlone';
/** The reason of a Simulation that starts while others play. */
export const BESIDE_OTHERS = 'Starting';

/** Returns the reason of a starting Simulation. It is worked out again if a problem has replaced it in the status. */
export function startReason({ seen, status }: Play): string {
  const why = whyOf(status);
  const isAlone = needsAttention(why) && playingAmong(seen.others).length === 0;
  return isAlone || why.reason === ALONE ? ALONE : BESIDE_OTHERS;
}

/**
 * Decides what to do if pods have not started in time.
 *
 * @param late what went wrong, such as "did not start within 600 s"
 */
export function tooLate(
  play: Play,
  late = `did not start within ${startDeadlineOf(play.deployment)} s`,
): Decision {
  const { seen, hosts, pods, word } = play;
  const { missing, crash } = seen.answers;
  const absent = pods - readyOf(hosts);
  if (absent === 0) {
    if (crash === undefined) return asking('crash');
    return noRoom(play, { reason: 'RunnerDidNotStart', message: `the runner ${late}: ${crash}` });
  }
  if (missing === undefined) return asking('missing');
  const reason = play.onHosts ? 'HostsDidNotStart' : 'WorkersDidNotStart';
  return noRoom(play, { reason, message: `${absent} of ${pods} ${word} ${late}: ${missing}` });
}

/**
 * Decides what to do if there is no room for all pods. If other Simulations play, this one releases its pods and is tried
 * again when no other plays. If it is alone, it fails. It also fails if Kueue has admitted it, because Kueue has reserved
 * the room.
 */
export function noRoom(play: Play, why: Why): Decision {
  const { seen, graph, hosts } = play;
  const isAdmitted = queueOf(hosts?.metadata?.labels) !== null;
  if (isAdmitted || startReason(play) === ALONE) return failed(play, why);
  const waits = {
    reason: WAITING_FOR_ROOM,
    message: `${why.message}; trying again when no other Simulation is playing`,
  };
  return decided(seen, statusIn(seen, 'Queued', waits, { hosts: undefined }), {
    removals: [podsOnly(graph)],
    again: 0,
  });
}
