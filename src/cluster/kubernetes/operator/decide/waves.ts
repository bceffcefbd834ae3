import type { Job } from '../../api/index.ts';
import { lacksPods, readyOf, startOf } from '../jobs.ts';
import { ASKED_ANNOTATION } from '../names.ts';
import { hostsAtOnce } from '../objects/index.ts';
import type { Decision } from '../observation.ts';
import { since } from './decision.ts';
import type { Play } from './play.ts';

/** How long hosts may wait for a machine if no autoscaler adds one and the spec sets no deadline, in seconds. */
export const LONGEST_WITHOUT_MACHINE = 120;
/** Time within which new pods are scheduled if there is room, in milliseconds. */
const SCHEDULED_BY = 10_000;
/** Time between two requests to create missing pods, in milliseconds. */
const ASK_AGAIN = 10_000;

/**
 * Starts the next wave of hosts when the previous one is ready. Starts all hosts when an autoscaler adds machines, so that
 * the autoscaler sees how many are needed. Never lowers the number of hosts: a host that is being replaced must not stop
 * others, and a Job of an earlier version has all its hosts at once. Also requests pods again that a quota refused, because
 * Kubernetes itself retries at ever longer intervals.
 */
export function nextWave({ seen, onHosts, hosts, player, pods }: Play): Pick<Decision, 'widen'> {
  if (onHosts && hosts !== undefined) {
    const parallelism = seen.answers.unscheduled?.machinesComing
      ? pods
      : hostsAtOnce(pods, readyOf(hosts));
    if (parallelism > (hosts.spec?.parallelism ?? pods))
      return { widen: { job: hosts, parallelism } };
  }
  const job = [hosts, player].find((one) => one !== undefined && isToAskAgain(one, seen.now));
  return job === undefined ? {} : { widen: { job, parallelism: job.spec?.parallelism ?? 1 } };
}

function isToAskAgain(job: Job, now: Date): boolean {
  const asked = job.metadata?.annotations?.[ASKED_ANNOTATION] ?? startOf(job);
  return lacksPods(job) && since(asked, now) > ASK_AGAIN;
}

/** Whether no further pod has become ready since the last look, possibly because the machines have no room. */
export function isHeldUp({ seen, status, hosts, pods }: Play): boolean {
  const ready = readyOf(hosts);
  if (hosts === undefined || ready === pods || ready !== status.hosts?.ready) return false;
  return since(startOf(hosts), seen.now) > SCHEDULED_BY;
}

/** Whether hosts or workers have waited too long for a machine. If the spec sets a deadline, only the deadline counts. */
export function findsNoMachine({ seen, deployment }: Play): boolean {
  const { unscheduled } = seen.answers;
  if (deployment.startDeadlineSeconds !== undefined || !unscheduled?.since) return false;
  const waited = since(unscheduled.since, seen.now);
  return !unscheduled.machinesComing && waited >= LONGEST_WITHOUT_MACHINE * 1000;
}
