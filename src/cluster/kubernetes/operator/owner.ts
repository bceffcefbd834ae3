import { type Job, keyOf } from '../api/index.ts';
import { SIMULATION } from './kinds.ts';
import { namesOf } from './names.ts';
import { onHosts } from './objects/index.ts';
import type { SeenSimulation } from './observation.ts';

/** Returns the key of the Simulation that owns a Job. */
export function ownerOf({ metadata = {} }: Job): string | undefined {
  const owner = metadata.ownerReferences?.find(({ kind }) => kind === SIMULATION.kind);
  return owner && keyOf({ metadata: { namespace: metadata.namespace, name: owner.name } });
}

/** Whether a Simulation owns a Job. An earlier Simulation of the same name does not count. */
export function isOwner({ uid, namespace }: SeenSimulation, { metadata = {} }: Job): boolean {
  const { ownerReferences = [] } = metadata;
  return metadata.namespace === namespace && ownerReferences.some((owner) => owner.uid === uid);
}

/** The Jobs that play a graph, if they exist. */
export interface GraphJobs {
  /** The index of the graph among the accepted ones; 0 if workers play all graphs. */
  readonly graph: number;
  /** The Job of hosts, or of workers. */
  readonly hosts: Job | undefined;
  /** The Job that completes when all runs are played: the runner, or the workers. */
  readonly player: Job | undefined;
}

/** Returns the Jobs of a Simulation's current graph. */
export function jobsInTurn(simulation: SeenSimulation, jobs: readonly Job[]): GraphJobs {
  const { status, asked } = simulation;
  const { done, total } = status.graphs ?? { done: 0, total: 1 };
  const hosted = typeof asked === 'string' || onHosts(asked.deployment);
  const graph = hosted ? Math.min(done, total - 1) : 0;
  const names = namesOf(simulation, graph);
  const named = (name: string) => jobs.find(({ metadata }) => metadata?.name === name);
  const hosts = named(names.hosts);
  return { graph, hosts, player: hosted ? named(names.runner) : hosts };
}
