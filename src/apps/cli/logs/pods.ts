import { type Cluster, POD, type Pod } from '../../../cluster/kubernetes/api/index.ts';
import {
  graphOf,
  JOB_INDEX,
  JOB_NAME,
  LABELS,
  MANAGER,
  namesOf,
  type ParsedSimulation,
} from '../../../cluster/kubernetes/operator/index.ts';
import { simulationLabel } from '../../../cluster/kubernetes/operator/objects/blueprint.ts';

/** A pod of a Simulation, with what is needed to read its log. */
export interface LoggedPod {
  readonly name: string;
  readonly namespace: string;
  readonly container: string;
  /** The index of its graph in the Simulation. */
  readonly graph: number;
  readonly phase: string;
}

/** Number of pods per request, since their objects are large. */
const PAGE = 200;

/**
 * Finds the runner and worker pods of a Simulation, or with `hosts` its host pods. Includes replaced pods. The order is
 * by graph, index and age.
 */
export async function findPods(
  cluster: Cluster,
  simulation: ParsedSimulation,
  hosts: boolean,
): Promise<LoggedPod[]> {
  const { name, namespace } = simulation;
  const component = hosts ? 'host' : 'runner,worker';
  const labels = [
    `${LABELS.managedBy}=${MANAGER}`,
    `${LABELS.simulation}=${simulationLabel(name)}`,
    `${LABELS.component} in (${component})`,
  ].join(',');
  const { items } = await cluster.list(POD, namespace, { labels, limit: PAGE });
  return items
    .filter((pod) => isOf(simulation, pod))
    .map((pod) => ({ pod, order: orderOf(pod) }))
    .sort((a, b) => (a.order < b.order ? -1 : 1))
    .map(({ pod }) => ({
      name: pod.metadata?.name ?? '',
      namespace,
      container: pod.metadata?.labels?.[LABELS.component] ?? '',
      graph: graphOf(pod),
      phase: pod.status?.phase ?? 'Pending',
    }));
}

/** Returns whether a pod belongs to this Simulation, and not to an earlier one with the same name. */
function isOf(simulation: ParsedSimulation, pod: Pod): boolean {
  const { hosts, runner } = namesOf(simulation, graphOf(pod));
  return [hosts, runner].includes(pod.metadata?.labels?.[JOB_NAME] ?? '');
}

function orderOf(pod: Pod): string {
  const { annotations, creationTimestamp = '', name = '' } = pod.metadata ?? {};
  const numbers = [graphOf(pod), annotations?.[JOB_INDEX] ?? 0];
  return [...numbers.map((n) => String(n).padStart(6, '0')), creationTimestamp, name].join(' ');
}
