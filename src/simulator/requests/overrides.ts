/** Applies one combination of a request's values to a Simulation. */
import { inputError, msg, placeText, setting, withErrorPlace } from '../../base/errors/index.ts';
import { type Settings, toRecord } from '../../base/schema/record.ts';
import { PARAMETER_FIELDS } from '../../strategies/parameter-fields.ts';
import { withoutControls } from '../model/notation/amounts.ts';
import {
  LIVE_REPETITIONS,
  SETTINGS,
  type SimulationSpec,
  simulationSpec,
} from '../model/settings.ts';
import type { Strategies } from '../model/strategies.ts';
import { withEpidemic } from '../plan/model/epidemic.ts';
import { hasParameter, type SimulationCode } from '../plan/model/executions.ts';
import { parseValue } from './list-values.ts';
import type { SimulationSource } from './simulation.ts';

/** Values that override the fields of Simulations. */
export interface Overrides {
  /**
   * Each Simulation runs once with each of these algorithms. The algorithm's name is appended to the Simulation's name.
   */
  readonly algorithms?: readonly string[];
  /** Fields of the spec. `favor` is a list, and a fault that is 0 removes the Simulation's fault of that kind. */
  readonly fields: Settings;
  /** Parameters to add to the spec, by name. Each algorithm gets only the parameters that it uses. */
  readonly parameters: Settings;
}

/** Applies overrides to a Simulation. Returns one Simulation per algorithm. */
export function withOverrides(
  { hasDefaultRedraw, ...given }: SimulationSource,
  overrides: Overrides,
): SimulationSource[] {
  const keepsDefault = hasDefaultRedraw && overrides.fields.redraw === undefined;
  const simulation: SimulationSource = {
    ...given,
    ...(keepsDefault && { hasDefaultRedraw }),
    ...(overrides.fields.schedule !== undefined && { hasGivenSchedule: true }),
  };
  const { name, hasDefaultRepetitions } = simulation;
  const { algorithms } = overrides;
  const spec =
    hasDefaultRepetitions && overrides.fields.live === true
      ? { ...simulation.spec, repetitions: LIVE_REPETITIONS }
      : simulation.spec;
  if (algorithms === undefined) return [{ ...simulation, spec: applyOverrides(spec, overrides) }];
  return algorithms.map((algorithm) => ({
    ...simulation,
    // Names of resources cannot contain "_".
    name: `${name}-${algorithm.replaceAll('_', '-')}`,
    spec: applyOverrides({ ...spec, algorithm }, overrides),
  }));
}

function applyOverrides(spec: SimulationSpec, { fields, parameters }: Overrides): SimulationSpec {
  const { regions: _, ...withoutRegions } = spec;
  const replacesRegions =
    fields.latency !== undefined && !`${fields.latency}`.startsWith('regions');
  const given = {
    ...(replacesRegions ? withoutRegions : spec),
    ...fields,
    ...(Array.isArray(fields.favor) && { favor: fields.favor[0] }),
    ...(fields.faults !== undefined && {
      faults: mergeFaults(spec.faults, toRecord(fields.faults)),
    }),
    parameters: { ...spec.parameters, ...parameters },
  };
  // Parsing puts the fields into the order of the schema, and rejects too many merged parameters.
  return parseValue(simulationSpec, given, { path: [], name: '', locate: () => undefined });
}

/**
 * Each override replaces only the faults of the same kind, whether they are single or in the schedule. Bursts and steady
 * loss are different kinds.
 */
function mergeFaults(base: SimulationSpec['faults'] = {}, given: Settings): Settings {
  const { schedule, ...singles } = given;
  const entries = (schedule ?? []) as Settings[];
  const kinds = new Set([singles, ...entries].flatMap(Object.keys));
  const hasBursts = entries.some((entry) => 'loss' in entry);
  const isKept = (kind: string) => (kind === 'loss' ? !hasBursts : !kinds.has(kind));
  return withoutControls({
    ...Object.fromEntries(Object.entries(base).filter(([kind]) => kind === 'loss' || isKept(kind))),
    ...singles,
    schedule: [
      ...(base.schedule ?? []).filter((entry) => Object.keys(entry).every(isKept)),
      ...entries,
    ],
  });
}

/** A Simulation with its loaded algorithm and protocol. */
export interface LoadedSimulation extends SimulationCode {
  readonly simulation: SimulationSource;
}

/**
 * Loads the algorithm and the protocol of a Simulation, and fills in what an epidemic implies.
 *
 * @throws GossipError `input` if one of them cannot be loaded, if a parameter is both a field and in `parameters`, or
 * if a setting contradicts an epidemic
 */
export async function loadSimulation(
  simulation: SimulationSource,
  strategies: Strategies,
): Promise<LoadedSimulation> {
  const { place, spec } = simulation;
  const algorithm = await withErrorPlace(
    place,
    () => strategies.load(spec.algorithm),
    () => 'spec.algorithm',
  );
  const duplicate = PARAMETER_FIELDS.find(
    (field) => toRecord(spec)[field] !== undefined && field in spec.parameters,
  );
  if (duplicate !== undefined) {
    throw inputError(
      msg`${setting(duplicate)} is also given under ${setting('parameters')}: remove one of them`,
      { place, field: `spec.parameters.${duplicate}` },
    );
  }
  const protocol = await withErrorPlace(
    place,
    () => strategies.protocols.load(spec.protocol ?? SETTINGS.protocol.default),
    () => 'spec.protocol',
  );
  const complete = await withErrorPlace(place, () => withEpidemic(simulation, protocol));
  return { simulation: complete, algorithm, protocol };
}

/**
 * Removes the overriding parameters that are not used: each variant keeps only its own under `parameters`, and a field
 * such as `factor` stays if any variant has it. If `favor` has several values, a variant with that parameter is repeated
 * for each value, which is appended to its name.
 */
export function withUsedParameters<Variant extends LoadedSimulation>(
  variants: readonly Variant[],
  { fields, parameters: added }: Overrides,
): Variant[] {
  const unused = PARAMETER_FIELDS.filter(
    (field) => field in fields && !variants.some((variant) => hasParameter(variant, field)),
  );
  const sides = (fields.favor ?? []) as SimulationSpec['favor'][];
  return variants.flatMap((variant) => {
    const { simulation } = variant;
    const parameters = Object.entries(simulation.spec.parameters).filter(
      ([name]) => !Object.hasOwn(added, name) || hasParameter(variant, name),
    );
    const spec = { ...simulation.spec, parameters: Object.fromEntries(parameters) };
    for (const field of unused) delete spec[field as 'factor'];
    if (sides.length < 2 || !hasParameter(variant, 'favor'))
      return [{ ...variant, simulation: { ...simulation, spec } }];
    return sides.map((favor) => ({
      ...variant,
      simulation: { ...simulation, name: `${simulation.name}-${favor}`, spec: { ...spec, favor } },
    }));
  });
}

/**
 * Returns a warning if a Simulation sets parameter fields which none of its algorithms uses. This is not an error,
 * because Simulation files from the original Python implementation contain such fields.
 *
 * @param variants the Simulation with each of its algorithms
 */
export function describeUnusedFields(
  variants: readonly LoadedSimulation[],
  overrides: Overrides,
): string[] {
  const { spec, place } = variants[0].simulation;
  const unused = PARAMETER_FIELDS.filter(
    (field) =>
      toRecord(spec)[field] !== undefined &&
      !(field in overrides.fields) &&
      !variants.some((variant) => hasParameter(variant, field)),
  );
  const names = variants.map(({ algorithm }) => algorithm.name).join(', ');
  return unused.length === 0
    ? []
    : [`${placeText(place)}: not used by ${names}: ${unused.join(', ')}`];
}
