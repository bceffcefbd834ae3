import { inputError, placeText } from '../../base/errors/index.ts';
import type { LoadedStrategy } from '../../model/strategies/index.ts';
import { unknownParameter } from '../../model/strategies/parameters.ts';
import type { Overrides } from './overrides.ts';
import type { SimulationSource } from './simulation.ts';

/** Fields of a Simulation that are parameters of algorithms. */
const FIELDS = ['factor', 'favor', 'priorPartnerFactor', 'weightingParamA'] as const;

/** A Simulation and its algorithm. */
export interface Chosen {
  readonly simulation: SimulationSource;
  readonly algorithm: LoadedStrategy;
}

/** Throws GossipError `input` if a parameter is set both as a field of the spec and in `parameters`. */
export function refuseTwiceGiven({ place, spec }: SimulationSource): void {
  const twice = FIELDS.find((field) => spec[field] !== undefined && field in spec.parameters);
  if (twice === undefined) return;
  throw inputError(`${twice} is given twice, as a field and in parameters: remove one of them`, {
    place,
    field: `spec.parameters.${twice}`,
  });
}

/** Throws GossipError `input` if an overriding parameter is not used by any algorithm. */
export function refuseUnused(overrides: Overrides, all: readonly Chosen[]): void {
  const { fields, parameters, written } = overrides;
  const algorithms = all.map(({ algorithm }) => algorithm);
  const given = [
    ...FIELDS.filter((field) => field in fields).map((name) => [name, name]),
    ...Object.keys(parameters).map((name) => [name, 'parameters']),
  ];
  for (const [name, field] of given) {
    if (algorithms.some((algorithm) => uses(algorithm, name))) continue;
    throw inputError(`${written(field)}: ${unknownParameter(name, together(algorithms))}`);
  }
}

/** Returns the Simulation without overriding parameters that its algorithm does not use. */
export function withUsedParameters(
  { simulation, algorithm }: Chosen,
  { parameters: added }: Overrides,
): SimulationSource {
  const { spec } = simulation;
  const isUsed = (name: string) => !Object.hasOwn(added, name) || uses(algorithm, name);
  const used = Object.entries(spec.parameters).filter(([name]) => isUsed(name));
  return { ...simulation, spec: { ...spec, parameters: Object.fromEntries(used) } };
}

/**
 * Returns a warning for each Simulation with fields that none of its algorithms uses. This is no error, because files of the
 * published system have such fields.
 */
export function unusedFields(all: readonly Chosen[], overrides: Overrides): string[] {
  const byPlace = Map.groupBy(all, ({ simulation }) => simulation.place);
  return [...byPlace].flatMap(([place, played]) => {
    const { spec } = played[0].simulation;
    const unused = FIELDS.filter(
      (field) =>
        spec[field] !== undefined &&
        !(field in overrides.fields) &&
        !played.some(({ algorithm }) => uses(algorithm, field)),
    );
    const names = played.map(({ algorithm }) => algorithm.name).join(', ');
    return unused.length === 0
      ? []
      : [`${placeText(place)}: not used by ${names}: ${unused.join(', ')}`];
  });
}

/** Combines all algorithms into one, for messages. */
function together(algorithms: readonly LoadedStrategy[]) {
  const names = [...new Set(algorithms.map(({ name }) => name))];
  return {
    name: names.length === 1 ? names[0] : `each of ${names.join(', ')}`,
    parameters: Object.assign({}, ...algorithms.map(({ parameters }) => parameters)),
  };
}

function uses({ parameters }: LoadedStrategy, name: string): boolean {
  return Object.hasOwn(parameters, name);
}
