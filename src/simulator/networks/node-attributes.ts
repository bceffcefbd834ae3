import { msg, setting } from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { degreeOf, labelOf } from '../../graph/index.ts';
import type { Strategy } from '../../strategies/index.ts';
import { maxTicksPerRound } from '../model/index.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { graphError } from './graph-error.ts';

/** A numeric node attribute that a Simulation uses, and the field that names it. */
interface NamedAttribute {
  readonly name: string;
  readonly field: string;
}

/**
 * Returns the numeric node attributes that a Simulation uses: the attributes that its strategy reads, and the attribute
 * that holds each node's clock rate.
 */
export function namedAttributes(
  { clock }: Pick<SimulationSpec, 'clock'>,
  { attributes = [] }: Pick<Strategy, 'attributes'>,
): NamedAttribute[] {
  const named = attributes.map((name) => ({ name, field: 'spec.algorithm' }));
  const rate = clock?.rate ?? 1;
  if (rate !== 1 && rate !== 'degree') named.push({ name: rate, field: 'spec.clock.rate' });
  return named;
}

/**
 * Returns numeric node attributes of a graph, by name. Each array is indexed by node.
 *
 * @throws GossipError `input` if the graph lacks one of the attributes, or a node has no numeric value for it
 */
export function loadNodeAttributes(
  { name: graph, file, numericAttributes = new Map() }: GraphSource,
  attributes: readonly NamedAttribute[],
): Record<string, Float64Array> {
  const entries = attributes.map(({ name, field }) => {
    const values = numericAttributes.get(name);
    if (values === undefined) {
      const known = [...numericAttributes.keys()].slice(0, 10);
      const others = known.length === 0 ? 'it has none' : `it has ${known.join(', ')}`;
      throw graphError(
        file,
        `the graph ${graph} has no numeric node attribute ${JSON.stringify(name.slice(0, 60))}: ${others}`,
        { field },
      );
    }
    if (typeof values === 'string') {
      throw graphError(
        file,
        `node ${JSON.stringify(values.slice(0, 60))} of graph ${graph} has no numeric value for the attribute ${name}: give each node exactly one number`,
        { field },
      );
    }
    return [name, values] as const;
  });
  return Object.fromEntries(entries);
}

/**
 * Returns each node's mean number of turns per round or period, or null if all rates are 1.
 *
 * @param attributes the numeric node attributes that the simulation uses
 * @throws GossipError `input` if a rate is negative, all rates are 0, or their sum is too large
 */
export function resolveClockRates(
  { graph, name, file }: GraphSource,
  { clock, period }: SimulationSpec,
  attributes: Readonly<Record<string, Float64Array>>,
): Float64Array | null {
  if (clock === undefined || clock.rate === 1) return null;
  if (clock.rate === 'degree') {
    return Float64Array.from({ length: graph.nodeCount }, (_, node) => degreeOf(graph, node));
  }
  const rates = attributes[clock.rate];
  const field = 'spec.clock.rate';
  const negative = rates.findIndex((rate) => rate < 0);
  if (negative !== -1) {
    throw graphError(
      file,
      `the attribute ${clock.rate} of node ${JSON.stringify(labelOf(graph, negative))} of graph ${name} is ${rates[negative]}, but a clock rate must be at least 0`,
      { field },
    );
  }
  const maxTurns = maxTicksPerRound(graph);
  const ticks = rates.reduce((sum, rate) => sum + rate, 0);
  if (ticks > maxTurns) {
    const [span, fix] =
      period === undefined ? ['round', 'more rounds'] : ['period', msg`lower ${setting('period')}`];
    throw graphError(
      file,
      msg`the clock rates (attribute ${clock.rate}) of the nodes of graph ${name} add up to ${ticks}, but a ${span} can have at most ${maxTurns} turns: use smaller rates and ${fix}`,
      { field },
    );
  }
  if (ticks > 0) return rates;
  throw graphError(
    file,
    `the clock rate (attribute ${clock.rate}) is 0 for all nodes of graph ${name}: no node would ever take a turn`,
    {
      field,
    },
  );
}
