import { GossipError } from '../../../../base/errors/index.ts';
import { type Job, KubernetesError, machinesOf, quotasIn } from '../../api/index.ts';
import type { Observation, Question } from '../observation.ts';
import { jobsInTurn } from '../owner.ts';
import { endingOf, explainJob, findObstacle, unscheduledOf } from '../pods/index.ts';
import type { Hands } from '../settings.ts';
import { accept, refusal } from './accept.ts';
import type { Acceptance } from './acceptance.ts';
import { readGraphs } from './read-graphs.ts';

/** Looks up the answer to a question in the cluster. */
export async function answer(
  question: Question,
  seen: Observation,
  hands: Hands,
): Promise<Observation['answers']> {
  const { cluster, signal } = hands;
  const { hosts, player } = jobsInTurn(seen.simulation, seen.jobs);
  const explained = async (job: Job | undefined) =>
    job === undefined ? 'the Job was deleted' : explainJob(cluster, job, signal);
  switch (question) {
    case 'acceptance':
      return { acceptance: await acceptance(seen, hands) };
    case 'ending':
      return { ending: player === undefined ? null : await endingOf(cluster, player, signal) };
    case 'crash':
      return { crash: await explained(player) };
    case 'obstacle':
      return { obstacle: await findObstacle(cluster, [player, hosts], signal) };
    case 'missing':
      return { missing: await explained(hosts) };
    case 'unscheduled':
      return { unscheduled: await unscheduledOf(cluster, hosts ?? {}, signal) };
  }
}

async function acceptance({ simulation, jobs }: Observation, hands: Hands): Promise<Acceptance> {
  const { name, namespace, asked } = simulation;
  if (typeof asked === 'string') return { accepted: false, reason: 'InvalidSpec', message: asked };
  const { cluster, settings, signal } = hands;
  const { matchLabels } = asked.spec.graphSelector;
  try {
    const selected = await readGraphs(cluster, namespace, matchLabels, signal);
    const quotas = await quotasIn(cluster, namespace, { signal });
    // A Simulation that has pods is not refused because machines were removed.
    const isLookedFor = !settings.autoscaled && jobs.length === 0;
    const machines = isLookedFor ? await machinesOf(cluster, { signal }) : null;
    const limits = { hosts: settings.mostHosts, quotas, cluster: machines ?? undefined };
    return await accept({ name, namespace, ...asked, selected, limits });
  } catch (error) {
    if (error instanceof KubernetesError || !(error instanceof GossipError)) throw error;
    // Errors without a reason are about a Graph.
    return refusal(error, 'InvalidGraph');
  }
}
