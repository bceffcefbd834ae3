import type { GraphSource } from '../../../graph/index.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import type { Strategy } from '../../../model/strategies/index.ts';
import { graphError } from './graph-error.ts';

/** A numeric node attribute that a Simulation uses, and the field that names it. */
interface NamedAttribute {
  readonly name: string;
  readonly field: string;
}

/** Returns the numeric node attributes that a Simulation uses: those of its strategy, and that of its clocks. */
export function namedAttributes(
  { clock }: Pick<SimulationSpec, 'clock'>,
  { attributes = [] }: Strategy,
): NamedAttribute[] {
  const named = attributes.map((name) => ({ name, field: 'spec.algorithm' }));
  const rate = clock?.rate ?? 1;
  if (rate !== 1 && rate !== 'degree') named.push({ name: rate, field: 'spec.clock.rate' });
  return named;
}

/**
 * Returns numeric node attributes of a graph, by name, as arrays by node.
 *
 * @throws GossipError `input` if the graph lacks one of them, or a node has no number
 */
export function attributesOf(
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
        `node ${JSON.stringify(values.slice(0, 60))} of graph ${graph} has no number as its attribute ${name}: give each node one number`,
        { field },
      );
    }
    return [name, values] as const;
  });
  return Object.fromEntries(entries);
}
