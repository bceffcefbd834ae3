import { createHash } from 'node:crypto';
import type { Metadata } from '../../api/index.ts';
import { LABELS, MANAGER } from '../names.ts';
import type { Making } from './making.ts';

const LONGEST_VALUE = 63;
const HASH = 8;

/** The component that a pod runs. */
export type Component = 'host' | 'runner' | 'worker';

/** Annotations of Jobs from which an operator restores the lost status of a Simulation. */
export const SEED_ANNOTATION = 'gossip.io/seed';
export const START_ANNOTATION = 'gossip.io/start-time';

/** Returns a Simulation's name as the value of a label. A name that is too long is cut and gets a hash. */
export function simulationLabel(name: string): string {
  if (name.length <= LONGEST_VALUE) return name;
  const hash = createHash('sha256').update(name).digest('hex').slice(0, HASH);
  return `${name.slice(0, LONGEST_VALUE - HASH - 1).replace(/[.-]+$/, '')}-${hash}`;
}

/** Returns the labels of all objects for a graph of a Simulation. */
export function labelsOf({ simulation, graph }: Making): Record<string, string> {
  return {
    [LABELS.name]: 'gossip',
    [LABELS.managedBy]: MANAGER,
    [LABELS.simulation]: simulationLabel(simulation.name),
    [LABELS.graph]: String(graph),
  };
}

/** Returns the labels by which Services and NetworkPolicies select the pods of a component. */
export function podLabels(making: Making, component: Component): Record<string, string> {
  return { ...labelsOf(making), [LABELS.component]: component };
}

/** Returns the metadata of an object that the Simulation owns. It is deleted with the Simulation. */
export function ownedMetadata(making: Making, name: string): Metadata {
  const { simulation } = making;
  return {
    name,
    namespace: simulation.namespace,
    labels: labelsOf(making),
    ownerReferences: [
      {
        apiVersion: 'gossip.io/v1',
        kind: 'Simulation',
        name: simulation.name,
        uid: simulation.uid,
        controller: true,
      },
    ],
  };
}

/** Returns the metadata of a Job, which also has the Simulation's seed and start time. */
export function jobMetadata(making: Making, name: string): Metadata {
  const metadata = ownedMetadata(making, name);
  return {
    ...metadata,
    labels: { ...making.kueue, ...metadata.labels },
    annotations: {
      [SEED_ANNOTATION]: String(making.spec.seed),
      [START_ANNOTATION]: making.startTime,
    },
  };
}
