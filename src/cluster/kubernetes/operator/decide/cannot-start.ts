import { readyOf, startOf } from '../jobs.ts';
import type { Decision } from '../observation.ts';
import type { SimulationStatus } from '../status.ts';
import { CANNOT_START } from './conditions.ts';
import { asking, decided, since } from './decision.ts';
import { failed } from './ending.ts';
import type { Play } from './play.ts';
import { statusIn } from './status-in.ts';

/**
 * How long an obstacle may prevent pods from starting, in milliseconds. This is enough time to create a missing Secret, or
 * for three attempts to pull an image. No other Simulation can start meanwhile.
 */
const GRACE = 60_000;
/** Milliseconds from the creation of pods to the first check, and between two checks. */
const SOON = 2000;

/**
 * Decides what to do if something other than a lack of room prevents the pods from starting. Returns null if nothing does.
 *
 * @param left milliseconds until the deadline by which all pods are to be ready
 */
export function cannotStart(
  play: Play,
  changes: Partial<SimulationStatus>,
  left: number,
): Decision | null {
  const { seen, hosts } = play;
  const begun = since(startOf(hosts), seen.now);
  if (!mayHaveObstacle(play) || begun < SOON) return null;
  const { obstacle } = seen.answers;
  if (obstacle === undefined) return asking('obstacle');
  if (obstacle === null) return null;
  const why = { reason: CANNOT_START, message: `pods cannot start: ${obstacle.message}` };
  // The clocks of two machines can differ, but an obstacle cannot be older than the pods.
  const kept = Math.min(begun, seen.now.getTime() - obstacle.since);
  const grace = Math.min(left, GRACE - kept);
  if (grace <= 0) return failed(play, why);
  return decided(seen, statusIn(seen, 'Starting', why, changes), { again: Math.min(grace, SOON) });
}

/** Returns the milliseconds until starting pods are checked again if no change is seen. */
export function nextLook(play: Play, usual: number): number {
  return mayHaveObstacle(play) ? SOON : usual;
}

/** Whether a Job has no ready pod. All pods of a Job are alike: once one is ready, the others can only lack room. */
function mayHaveObstacle({ hosts, player }: Play): boolean {
  return [hosts, player].some((job) => job !== undefined && readyOf(job) === 0);
}
