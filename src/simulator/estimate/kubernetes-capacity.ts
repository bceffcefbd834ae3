import { type Message, msg, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { podNoun } from '../requests/deployment.ts';
import type { DeploymentSpec } from '../requests/index.ts';
import { type Machine, podsThatFit, usableMachines } from './fit.ts';
import { countText } from './format.ts';
import { estimateKubernetesNeeds, findLargestSizes } from './kubernetes-needs.ts';
import type { SimulationSizes } from './sizes.ts';

/** The capacity that a cluster's machines have for a simulation, assuming that nothing else runs there. */
export interface KubernetesCapacity {
  /** The number of machines that the simulation's pods can be scheduled on. */
  readonly machines: number;
  /** The reasons why the simulation does not fit, as sentences without a final period. */
  readonly problems: readonly Message[];
  readonly notes: readonly string[];
}

/**
 * `suggestNodesPerHost` multiplies the number of nodes per host by this factor in each step, until all hosts fit into
 * the cluster.
 */
const GROWTH = 1.1;

/**
 * Compares the needs of a simulation with the machines of a cluster. Other pods on those machines are not taken into
 * account.
 */
export function checkKubernetesCapacity(
  all: readonly Machine[],
  sizes: SimulationSizes,
  deployment: DeploymentSpec,
): KubernetesCapacity {
  const machines = usableMachines(all, deployment.pod);
  const room = { machines: machines.length, problems: [], notes: [] };
  if (machines.length === 0) {
    const why = `the cluster has ${formatCount(all.length, 'machine')}, but none on which the simulation's pods can be scheduled`;
    const fix =
      'change spec.pod.nodeSelector or spec.pod.tolerations, or wait until a machine is ready';
    return { ...room, problems: [`${why}: ${fix}`] };
  }
  const { holders, runner } = estimateKubernetesNeeds(sizes, deployment);
  const fitting = podsThatFit(machines, holders, runner);
  const word = podNoun(deployment);
  const where = `the ${formatCount(machines.length, 'machine')} available to the simulation`;
  if (fitting === 0) {
    const { cpu, memory } = holders.requests;
    const requestText = `a ${word} requests ${cpu} CPU and ${memory} memory`;
    const beside = runner === null ? '' : ' beside the runner';
    return { ...room, problems: [`${requestText}, but ${where} cannot hold one${beside}`] };
  }
  const held = `${where} can hold ${countText(fitting)}`;
  const alone = 'if nothing else runs there';
  if (fitting >= holders.count) return { ...room, notes: [`${held} such ${word}s ${alone}`] };
  // Workers can run one after the other, so it is enough if some of them fit.
  if (runner === null)
    return { ...room, notes: [`${held} of the ${holders.count} workers at once ${alone}`] };
  const fix = suggestNodesPerHost(machines, sizes, deployment, fitting);
  return {
    ...room,
    problems: [msg`it needs ${formatCount(holders.count, word)}, but ${held} ${alone}: ${fix}`],
  };
}

/**
 * Suggests a `nodesPerHost` value with which all hosts fit into the cluster. A higher value means fewer hosts, but each
 * host needs more memory.
 */
function suggestNodesPerHost(
  machines: readonly Machine[],
  sizes: SimulationSizes,
  deployment: DeploymentSpec,
  fitting: number,
): Message {
  const { nodes } = findLargestSizes(sizes.graphs);
  for (let nodesPerHost = Math.ceil(nodes / fitting); ; ) {
    const { holders, runner } = estimateKubernetesNeeds(sizes, { ...deployment, nodesPerHost });
    if (podsThatFit(machines, holders, runner) >= holders.count)
      return msg`set ${setting({ nodesPerHost })}`;
    if (nodesPerHost === nodes) return 'it cannot run there';
    nodesPerHost = Math.min(nodes, Math.ceil(nodesPerHost * GROWTH));
  }
}
