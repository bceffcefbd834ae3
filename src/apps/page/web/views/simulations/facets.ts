import type { Simulation } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';

/** The fields of a simulation that facets use. */
export type Faceted = Pick<Simulation, 'algorithm' | 'graphs' | 'fields'>;

/** A field in which simulations differ, with its values. The filter accepts "name=value". */
export interface Facet {
  readonly name: string;
  readonly values: readonly string[];
}

const MOST_FACETS = 5;
const MOST_VALUES = 40;
/** Fields of strategies and numerical settings, which say little in a list. */
const OMITTED =
  /^(graph .*|factor|priorPartnerFactor|weightingParamA|favor|measure_decimals|betweenness_sample|max_rounds|tolerance)$/;

/** Returns the most useful fields to filter by: strategy and graph first, and only those that differ. */
export function facetsOf(simulations: readonly Faceted[]): Facet[] {
  const names = new Set(simulations.flatMap(({ fields }) => Object.keys(fields)));
  return ['strategy', 'graph', ...names]
    .filter((name) => !OMITTED.test(name))
    .map((name) => ({ name, values: valuesOf(simulations, name) }))
    .filter(({ values }) => values.length > 1 && values.length <= MOST_VALUES)
    .slice(0, MOST_FACETS);
}

function valuesOf(simulations: readonly Faceted[], name: string): string[] {
  const values = new Set(simulations.flatMap((one) => textsOf(one, name)));
  // The filter separates words at spaces.
  return [...values].filter((value) => value !== '' && !/\s/.test(value)).sort();
}

/** Returns the values of a simulation's field. */
export function textsOf({ algorithm, graphs, fields }: Faceted, name: string): readonly string[] {
  if (name === 'strategy') return [algorithm];
  if (name === 'graph') return graphs;
  return Object.hasOwn(fields, name) ? [fields[name]] : [];
}

/** Returns the value that a filter selects for a field; empty: all. */
export function chosenIn(filter: string, name: string): string {
  const word = filter.split(/\s+/).findLast((one) => one.startsWith(`${name}=`));
  return word === undefined ? '' : word.slice(name.length + 1);
}

/** Returns the filter with another value for a field; an empty value selects all. */
export function withChosen(filter: string, name: string, value: string): string {
  const others = filter.split(/\s+/).filter((one) => one !== '' && !one.startsWith(`${name}=`));
  return [...others, ...(value === '' ? [] : [`${name}=${value}`])].join(' ');
}
