import type { Kind, KubernetesObject } from '../api/index.ts';

/** A Simulation from the API server, not yet parsed. */
export interface Simulation extends KubernetesObject {
  readonly spec?: unknown;
  readonly status?: unknown;
}

/** A Graph from the API server, not yet parsed. */
export interface GraphObject extends KubernetesObject {
  readonly spec?: unknown;
}

export const SIMULATION: Kind<Simulation> = {
  apiVersion: 'gossip.io/v1',
  kind: 'Simulation',
  plural: 'simulations',
  namespaced: true,
};

export const GRAPH: Kind<GraphObject> = {
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  plural: 'graphs',
  namespaced: true,
};
