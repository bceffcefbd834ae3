import { GossipError } from '../../../base/errors/index.ts';
import { fieldError } from '../../../graph/formats/index.ts';
import { partsOf, simulationResource } from '../../../simulation/plan/index.ts';
import type { Simulation } from './kinds.ts';
import { kueueLabels } from './kueue.ts';
import { PLAY_ANNOTATION } from './names.ts';
import type { SeenSimulation } from './observation.ts';
import { type SimulationStatus, simulationStatus } from './status.ts';

/** Parses a Simulation from the API server. Never throws. */
export function seenSimulation(resource: Simulation): SeenSimulation {
  const { metadata = {}, status } = resource;
  const { name = '', namespace = '', uid = '', generation = 0, annotations = {} } = metadata;
  return {
    name,
    namespace,
    uid,
    generation,
    created: metadata.creationTimestamp ?? '',
    going: metadata.deletionTimestamp !== undefined,
    mayPlay: annotations[PLAY_ANNOTATION] === 'true',
    kueue: kueueLabels(metadata.labels),
    asked: askedOf(resource),
    status: statusOf(status),
  };
}

/** Returns the valid fields of a status. Others were edited, or written by another version. */
function statusOf(status: unknown): SimulationStatus {
  const fields = typeof status === 'object' && status !== null ? status : {};
  const known = Object.entries(simulationStatus.shape).flatMap(([name, schema]) => {
    const { success, data } = schema.safeParse((fields as Record<string, unknown>)[name]);
    return success && data !== undefined ? [[name, data]] : [];
  });
  return Object.fromEntries(known);
}

function askedOf(resource: Simulation): SeenSimulation['asked'] {
  const { metadata, spec } = resource;
  const value = { apiVersion: 'gossip.io/v1', kind: 'Simulation', metadata, spec };
  const parsed = simulationResource.safeParse(value);
  if (parsed.success) return partsOf(parsed.data.spec);
  const error = fieldError(simulationResource, parsed.error, value, '', () => undefined);
  return error instanceof GossipError ? error.message : String(error);
}
