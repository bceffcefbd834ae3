/** The latencies of a graph, from the setting `latency`. */
import { inputError, quoted } from '../../../base/errors/index.ts';
import { amountOf } from '../../../base/schema/units.ts';
import type { GraphSource } from '../../../graph/index.ts';
import type { Latency } from '../../../model/time/settings.ts';

/**
 * Returns the latencies that the text of `latency` gives a graph.
 *
 * @throws GossipError `input` if the text has none of its forms, or the graph lacks what it needs
 */
export function latencyOf(text: string, _source: GraphSource): Latency {
  const [low, high = low] = text.split('..').map((one) => amountOf(one, 'duration'));
  if (low === null || high === null || low > high) {
    throw inputError(`${quoted(text)} is no latency: write 50ms or 10ms..150ms`, {
      field: 'spec.latency',
    });
  }
  return low === high ? { kind: 'constant', delay: low } : { kind: 'uniform', low, high };
}
