import { isGoing } from '../jobs.ts';
import type { Decision, Observation } from '../observation.ts';
import { holdsPods } from '../status.ts';
import { accepting } from './accepting.ts';
import { isAdmitted, unadmitted } from './admission.ts';
import { waiting } from './decision.ts';
import { afterEnd, ending, failed } from './ending.ts';
import { isAccepted, playOf } from './play.ts';
import { playing, queued, suspended } from './playing.ts';
import { isOver } from './status-in.ts';

/** Milliseconds until the next look while Jobs are being removed. */
const SOON = 1000;

/**
 * Decides what to do for a Simulation. The decision depends only on the observation: the status, the Jobs and the other
 * Simulations. So any operator can decide at any time, and deciding twice does no harm.
 */
export function decide(seen: Observation): Decision {
  const { status, asked, going } = seen.simulation;
  // Kubernetes' garbage collector removes the objects that the Simulation owns.
  if (going) return waiting();
  if (isOver(status)) return afterEnd(seen);
  if (!isAccepted(status) || status.state === 'Refused') return accepting(seen);
  if (typeof asked === 'string') {
    return failed(playOf(seen, status, {}), { reason: 'InvalidSpec', message: asked });
  }
  const play = playOf(seen, status, asked.deployment);
  const ended = ending(play);
  if (ended !== null) return ended;
  if (asked.deployment.suspend === true) return suspended(play);
  const { hosts, player } = play;
  if ([hosts, player].some((job) => job !== undefined && isGoing(job))) return waiting(SOON);
  const waits = unadmitted(play);
  if (waits !== null) return waits;
  return holdsPods(status) || isAdmitted(play) ? playing(play) : queued(play);
}

export { firstQueued } from './gate.ts';
export { type AcceptedStatus, isAccepted } from './play.ts';
