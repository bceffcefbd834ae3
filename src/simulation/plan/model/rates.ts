import { degreeOf, type GraphSource, labelOf } from '../../../graph/index.ts';
import { mostTicks } from '../../../model/index.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import { graphError } from '../graphs/graph-error.ts';

/**
 * Returns the mean number of turns per round of each node; null: all 1.
 *
 * @param attributes the numeric node attributes that the simulation uses
 * @throws GossipError `input` if a rate is negative, all are 0, or their sum is too large
 */
export function ratesOf(
  { graph, name, file }: GraphSource,
  { clock }: SimulationSpec,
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
      `${clock.rate} of node ${JSON.stringify(labelOf(graph, negative))} of graph ${name} is ${rates[negative]}, but a rate must be at least 0`,
      { field },
    );
  }
  const most = mostTicks(graph);
  const ticks = rates.reduce((sum, rate) => sum + rate, 0);
  if (ticks > most) {
    throw graphError(
      file,
      `${clock.rate} of all nodes of graph ${name} is ${ticks} in total, but a round has at most ${most} turns: use smaller rates and more rounds`,
      { field },
    );
  }
  if (ticks > 0) return rates;
  throw graphError(file, `${clock.rate} is 0 for all nodes of graph ${name}: no node would play`, {
    field,
  });
}
