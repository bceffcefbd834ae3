import { type GossipError, inputError, placeText } from '../../base/errors/index.ts';
import { UNCOMPILED } from '../../base/schema/index.ts';
import { isRecord, toRecord } from '../../base/schema/record.ts';
import { LIVE_REPETITIONS, type SimulationSpec, simulationSpec } from '../../model/settings.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { describeUnknownParameter, hasParameter, type SimulationCode } from './model/executions.ts';

/** Values that override the fields of Simulations, such as those from command-line flags. */
export interface Overrides {
  readonly name?: string;
  /**
   * Each Simulation runs once with each of these algorithms. The algorithm's name is appended to the Simulation's name.
   */
  readonly algorithms?: readonly string[];
  /** Fields of the spec, not yet validated. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** Parameters to add to the spec, by name. Each algorithm gets only the parameters that it uses. */
  readonly parameters: Readonly<Record<string, unknown>>;
  /**
   * The values of the parameter `favor`. An algorithm that has this parameter runs once with each value, and the value
   * is appended to the Simulation's name.
   */
  readonly sides?: readonly SimulationSpec['favor'][];
  /** Returns the name to use for a field in messages, such as --max-rounds. */
  readonly written: (field: string) => string;
  /** Names the input that has these values. If it is set, an error's field is part of its place, not of its text. */
  readonly place?: string;
}

/** Overrides nothing. */
export const NO_OVERRIDES: Overrides = { fields: {}, parameters: {}, written: (field) => field };

/**
 * Creates the error for an invalid override.
 *
 * @param inner the path of the invalid value within the field, if the field is nested
 */
export function overrideError(
  { written, place }: Overrides,
  field: string,
  words: string,
  inner: readonly PropertyKey[] = [],
): GossipError {
  const path = ['spec', field, ...inner].join('.');
  if (place !== undefined) return inputError(words, { place: { file: place, field: path } });
  const parts = [written(field), inner.join('.'), words].filter((part) => part !== '');
  return inputError(parts.join(': '), { field: path });
}

/**
 * Applies overrides to a Simulation. Returns one Simulation per algorithm. Throws GossipError `input` if an override is
 * invalid.
 */
export function withOverrides(
  simulation: SimulationSource,
  overrides: Overrides,
): SimulationSource[] {
  const name = overrides.name ?? simulation.name;
  const spec =
    simulation.hasDefaultRepetitions && overrides.fields.live === true
      ? { ...simulation.spec, repetitions: LIVE_REPETITIONS }
      : simulation.spec;
  if (overrides.algorithms === undefined)
    return [{ ...simulation, name, spec: applyOverrides(spec, overrides) }];
  return overrides.algorithms.map((algorithm) => ({
    ...simulation,
    // Names of resources cannot contain "_".
    name: `${name}-${algorithm.replaceAll('_', '-')}`,
    spec: applyOverrides({ ...spec, algorithm }, overrides),
  }));
}

function applyOverrides(spec: SimulationSpec, overrides: Overrides) {
  const { fields, parameters } = overrides;
  const given: Record<string, unknown> = {
    ...spec,
    ...fields,
    ...(isRecord(fields.faults) && { faults: mergeFaults(spec.faults, fields.faults) }),
    parameters: { ...spec.parameters, ...parameters },
  };
  const result = simulationSpec.safeParse(given, UNCOMPILED);
  if (result.success) return result.data;
  const { issues } = result.error;
  // A misspelled field often causes the other issues.
  const { path, message } = issues.find(({ code }) => code === 'unrecognized_keys') ?? issues[0];
  const isFault = path[0] === 'faults' && path.length > 1;
  const field = isFault ? `faults.${String(path[1])}` : String(path[0]);
  const value = isFault ? toRecord(given.faults)[String(path[1])] : given[field];
  const inner = path.slice(isFault ? 2 : 1);
  // If the error is in a nested field, such as `interest.after`, report only that field instead of the whole object.
  const isNamed = inner.length > 0 && inner.every((name) => typeof name === 'string');
  const invalidValue = isNamed
    ? inner.reduce<unknown>((group, name) => toRecord(group)[name], value)
    : value;
  const words = `${JSON.stringify(invalidValue, replaceSpecialNumbers)}: ${message}`;
  throw overrideError(overrides, field, words, isNamed ? inner : []);
}

/**
 * Merges fault overrides into a Simulation's faults. Each override replaces only the fault of the same kind, and an
 * undefined override removes that fault.
 */
function mergeFaults(base: SimulationSpec['faults'], given: object): object {
  const faults = Object.entries({ ...base, ...given });
  return Object.fromEntries(faults.filter(([, fault]) => fault !== undefined));
}

/**
 * A JSON replacer that writes BigInt, NaN and Infinity as strings. JSON.stringify would throw on a BigInt and write
 * null for the other two.
 */
function replaceSpecialNumbers(_key: string, value: unknown): unknown {
  const isPlain =
    typeof value !== 'bigint' && (typeof value !== 'number' || Number.isFinite(value));
  return isPlain ? value : String(value);
}

/** Fields of a Simulation that are parameters of algorithms. */
const PARAMETER_FIELDS = ['factor', 'favor', 'priorPartnerFactor', 'weightingParamA'] as const;

/** A Simulation with its loaded algorithm and protocol. */
export interface LoadedSimulation extends SimulationCode {
  readonly simulation: SimulationSource;
}

/** Throws GossipError `input` if a parameter is set both as a field of the spec and in `parameters`. */
export function rejectDuplicateParameter({ place, spec }: SimulationSource): void {
  const duplicate = PARAMETER_FIELDS.find(
    (field) => spec[field] !== undefined && field in spec.parameters,
  );
  if (duplicate === undefined) return;
  throw inputError(
    `${duplicate} is given twice, as a field and under "parameters": remove one of them`,
    {
      place,
      field: `spec.parameters.${duplicate}`,
    },
  );
}

/** Throws GossipError `input` if the overrides set a parameter that no algorithm or protocol uses. */
export function rejectUnusedParameters(
  overrides: Overrides,
  all: readonly LoadedSimulation[],
): void {
  const { fields, parameters } = overrides;
  const given = [
    ...PARAMETER_FIELDS.filter((field) => field in fields).map((name) => [name, name]),
    ...Object.keys(parameters).map((name) => [name, 'parameters']),
  ];
  for (const [name, field] of given) {
    if (all.some((chosen) => hasParameter(chosen, name))) continue;
    throw overrideError(overrides, field, describeUnknownParameter(name, all));
  }
}

/**
 * Removes the overriding parameters that a Simulation's algorithm and protocol do not use. If `sides` lists several
 * values of `favor` and the algorithm has that parameter, returns one Simulation per value. Otherwise returns a single
 * Simulation.
 */
export function withUsedParameters(
  chosen: LoadedSimulation,
  { parameters: added, sides = [] }: Overrides,
): SimulationSource[] {
  const { simulation } = chosen;
  const { spec } = simulation;
  const isUsed = (name: string) => !Object.hasOwn(added, name) || hasParameter(chosen, name);
  const used = Object.entries(spec.parameters).filter(([name]) => isUsed(name));
  const filtered = { ...simulation, spec: { ...spec, parameters: Object.fromEntries(used) } };
  if (sides.length < 2 || !hasParameter(chosen, 'favor')) return [filtered];
  return sides.map((favor) => ({
    ...filtered,
    name: `${filtered.name}-${favor}`,
    spec: { ...filtered.spec, favor },
  }));
}

/**
 * Returns a warning for each Simulation that sets parameter fields which none of its algorithms uses. This is not an
 * error, because Simulation files from the original Python implementation contain such fields.
 */
export function unusedFields(all: readonly LoadedSimulation[], overrides: Overrides): string[] {
  const byPlace = Map.groupBy(all, ({ simulation }) => simulation.place);
  return [...byPlace].flatMap(([place, variants]) => {
    const { spec } = variants[0].simulation;
    const unused = PARAMETER_FIELDS.filter(
      (field) =>
        spec[field] !== undefined &&
        !(field in overrides.fields) &&
        !variants.some((variant) => hasParameter(variant, field)),
    );
    const names = variants.map(({ algorithm }) => algorithm.name).join(', ');
    return unused.length === 0
      ? []
      : [`${placeText(place)}: not used by ${names}: ${unused.join(', ')}`];
  });
}
