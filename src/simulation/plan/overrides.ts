import { inputError } from '../../base/errors/index.ts';
import { type SimulationSpec, simulationSpec } from '../../model/settings.ts';
import type { SimulationSource } from './simulation.ts';

/** Values that override the fields of Simulations, such as flags. */
export interface Overrides {
  readonly name?: string;
  /** Each Simulation is played with each of these algorithms, and gets the algorithm's name as a suffix. */
  readonly algorithms?: readonly string[];
  /** Fields of the spec, not yet validated. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** Parameters to add to the spec, by name. Each algorithm gets only those that it uses. */
  readonly parameters: Readonly<Record<string, unknown>>;
  /** Returns the name of a field in messages, such as --max-rounds. */
  readonly written: (field: string) => string;
}

/** Overrides nothing. */
export const NO_OVERRIDES: Overrides = { fields: {}, parameters: {}, written: (field) => field };

/**
 * Applies overrides to a Simulation. Returns one Simulation per algorithm. Throws GossipError `input` if an override is
 * invalid.
 */
export function withOverrides(
  simulation: SimulationSource,
  overrides: Overrides,
): SimulationSource[] {
  const name = overrides.name ?? simulation.name;
  if (overrides.algorithms === undefined)
    return [{ ...simulation, name, spec: specWith(simulation.spec, overrides) }];
  return overrides.algorithms.map((algorithm) => ({
    ...simulation,
    // Names of resources cannot contain "_".
    name: `${name}-${algorithm.replaceAll('_', '-')}`,
    spec: specWith({ ...simulation.spec, algorithm }, overrides),
  }));
}

function specWith(spec: SimulationSpec, { fields, parameters, written }: Overrides) {
  const given: Record<string, unknown> = {
    ...spec,
    ...fields,
    // One fault replaces only the same fault of the Simulation.
    ...(fields.faults !== undefined && { faults: { ...spec.faults, ...Object(fields.faults) } }),
    parameters: { ...spec.parameters, ...parameters },
  };
  const result = simulationSpec.safeParse(given);
  if (result.success) return result.data;
  const { path, message } = result.error.issues[0];
  const isFault = path[0] === 'faults' && path.length > 1;
  const field = isFault ? `faults.${String(path[1])}` : String(path[0]);
  const value = isFault ? Object(given.faults)[String(path[1])] : given[field];
  const inner = path.slice(isFault ? 2 : 1);
  // A field of a group, such as `after` in `interest`, is named instead of the whole group.
  const isNamed = inner.length > 0 && inner.every((name) => typeof name === 'string');
  const wrong = isNamed ? inner.reduce((group, name) => Object(group)[name], value) : value;
  const name = [written(field), ...(isNamed ? [inner.join('.')] : [])].join(': ');
  throw inputError(`${name}: ${JSON.stringify(wrong, nameNumber)}: ${message}`);
}

/** JSON has no BigInt, and writes null for NaN and Infinity. */
function nameNumber(_key: string, value: unknown): unknown {
  const isPlain =
    typeof value !== 'bigint' && (typeof value !== 'number' || Number.isFinite(value));
  return isPlain ? value : String(value);
}
