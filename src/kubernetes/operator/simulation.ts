import { GossipError } from '../../base/errors/index.ts';
import { toRecord, tryParseJson } from '../../base/schema/record.ts';
import { fieldError } from '../../graph/formats/index.ts';
import type { Assignment } from '../../simulator/manifests/assignment.ts';
import { tableFilesSchema } from '../../simulator/manifests/manifest.ts';
import type { SimulationSpec } from '../../simulator/model/settings.ts';
import { drawMeasurement } from '../../simulator/plan/index.ts';
import { simulationResource, splitResourceSpec } from '../../simulator/requests/index.ts';
import { type Kind, type RawGraph, type RawSimulation, SIMULATION } from '../api/index.ts';
import { ALLOW_RUN_ANNOTATION, kueueLabels, TABLE_FILES_ANNOTATION } from './names.ts';
import { onHosts } from './objects/blueprint.ts';
import { type SimulationStatus, simulationStatus } from './status.ts';

/** A parsed Simulation from the API server. */
export interface ParsedSimulation {
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
  readonly generation: number;
  /** The creation time, in ISO 8601. */
  readonly created: string;
  /** Whether the Simulation is being deleted. */
  readonly deleting: boolean;
  /**
   * Whether an annotation allows the Simulation to run even though it was created before the operator was installed.
   */
  readonly mayRun: boolean;
  /** The Simulation's Kueue labels, which are copied to its Jobs. */
  readonly kueue: Readonly<Record<string, string>>;
  /** The names of its tables' files, if an annotation has valid ones. */
  readonly tableFiles?: Assignment['tableFiles'];
  /** The parsed spec, or a message that explains why it is invalid. */
  readonly requested: Readonly<ReturnType<typeof splitResourceSpec>> | string;
  /**
   * The valid fields of the status. Invalid fields are dropped. They can result from manual edits or from another
   * operator version.
   */
  readonly status: SimulationStatus;
}

/** Parses a Simulation from the API server. Never throws. */
export function parseRawSimulation(resource: RawSimulation): ParsedSimulation {
  const { metadata = {}, status } = resource;
  const { name = '', namespace = '', uid = '', generation = 0, annotations = {} } = metadata;
  return {
    name,
    namespace,
    uid,
    generation,
    created: metadata.creationTimestamp ?? '',
    deleting: metadata.deletionTimestamp !== undefined,
    mayRun: annotations[ALLOW_RUN_ANNOTATION] === 'true',
    kueue: kueueLabels(metadata.labels),
    tableFiles: parseTableFiles(annotations[TABLE_FILES_ANNOTATION]),
    requested: parseSpec(resource),
    status: parseStatus(status),
  };
}

function parseTableFiles(annotation = 'null'): Assignment['tableFiles'] {
  // The names only label results, so a broken annotation must not stop the Simulation.
  return tableFilesSchema.safeParse(tryParseJson(annotation)).data;
}

/** Returns the valid fields of a status, and drops the others. */
function parseStatus(status: unknown): SimulationStatus {
  const fields = toRecord(status);
  const known = Object.entries(simulationStatus.shape).flatMap(([name, schema]) => {
    const { success, data } = schema.safeParse((fields as Record<string, unknown>)[name]);
    return success && data !== undefined ? [[name, data]] : [];
  });
  return Object.fromEntries(known);
}

function parseSpec(resource: RawSimulation): ParsedSimulation['requested'] {
  const value = asInFile(SIMULATION, resource);
  const parsed = simulationResource.safeParse(value);
  try {
    if (parsed.success) return splitResourceSpec(parsed.data.spec);
    throw fieldError(simulationResource, parsed.error, value, '', () => undefined);
  } catch (error) {
    return error instanceof GossipError ? error.message : String(error);
  }
}

/** Reduces a Graph or Simulation from the API server to the fields that it has in a YAML file. */
export function asInFile({ apiVersion, kind }: Kind, { metadata, spec }: RawGraph): unknown {
  return { apiVersion, kind, metadata, spec };
}

/** The fields of a spec that may be changed. All others are immutable. */
export const MUTABLE = ['suspend', 'ttlSecondsAfterFinished'];

/** Whether a Simulation has a valid spec that asks for live runs (`live: true`). */
export function isLive({ requested }: Pick<ParsedSimulation, 'requested'>): boolean {
  return typeof requested !== 'string' && requested.spec.live === true;
}

/**
 * Returns an object with the `measurement` field, which names a set of live runs. The object is empty if the Simulation
 * is not live. The default name is derived from the resource's creation time and UID, so every operator and runner
 * computes the same name, and a recreated resource gets a new name.
 */
export function resolveMeasurement(
  simulation: ParsedSimulation,
): Pick<SimulationSpec, 'measurement'> {
  const { requested, status, created, uid } = simulation;
  if (typeof requested === 'string' || !requested.spec.live) return {};
  const given = requested.spec.measurement ?? status.measurement;
  return { measurement: given ?? drawMeasurement(new Date(Date.parse(created) || 0), uid) };
}

/** Leaves `redraw` to planning if the spec lacks it, unless the Simulation began with one draw for all runs. */
export function defaultRedrawOf(
  { hasDefaultRedraw }: { readonly hasDefaultRedraw?: true },
  redraw: SimulationStatus['redraw'],
): { hasDefaultRedraw?: true } {
  return hasDefaultRedraw && redraw === 'run' ? { hasDefaultRedraw } : {};
}

/** Whether a Simulation's nodes run on hosts, which is the default. */
export function hasHosts({ requested }: Pick<ParsedSimulation, 'requested'>): boolean {
  return typeof requested === 'string' || onHosts(requested.deployment);
}
