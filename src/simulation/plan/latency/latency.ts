/**
 * The latencies of a graph, from the settings `latency` and `regions`. What they use of the graph are attributes of its
 * nodes or edges, and what they use of a table is part of the planned spec. So all of it is in ids and results.
 */

import { flagOf, inputError, quoted } from '../../../base/errors/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { LATENCY_OF } from '../../../graph/listed-edges.ts';
import { findAttribute } from '../../../graph/node-data/attributes.ts';
import type { UsedAttributes } from '../../../graph/source.ts';
import type { SimulationSpec } from '../../../model/settings.ts';
import type { Latency } from '../../../model/time/settings.ts';
import type { SimulationSource } from '../simulation.ts';
import { COORDINATES, distanceLatency } from './coordinates.ts';
import { edgeLatency, findEdgeAttribute, withEdgeMeaning } from './edges.ts';
import { FIELD, parseForm, parseRange } from './form.ts';
import { findPlacement, regionLatency, withRegions } from './regions.ts';

/**
 * Returns the spec with all that its latencies depend on besides the graphs: the table, or what the numbers of edges mean. A
 * stored spec already has that, even if a later version would read its graphs differently.
 *
 * @param warnings receives what users should know
 * @throws GossipError `input` if the table is invalid or unused, or the numbers are ambiguous
 */
export function withLatency(
  { spec: given, isStored }: SimulationSource,
  graphs: readonly GraphSource[],
  warnings: string[],
): SimulationSpec {
  if (isStored) return given;
  const { roundTrip, latencyUnit, latencyColumn, ...spec } = given;
  const { kind } = parseForm(spec);
  if (kind !== 'regions' && spec.regions !== undefined) {
    throw inputError(
      `regions has no effect with the latency ${quoted(spec.latency!)}: remove one of them`,
      { field: 'spec.regions' },
    );
  }
  const reading = { roundTrip, latencyUnit, latencyColumn };
  if (kind === 'edges') return withEdgeMeaning(spec, reading, graphs, warnings);
  for (const [field, value] of Object.entries(spec.regions ? { latencyColumn } : reading)) {
    if (value === undefined) continue;
    warnings.push(
      `${field} (${flagOf(field)}) has no effect with ${spec.latency ? `the latency ${spec.latency}` : 'the default latency'}: it applies to the numbers in a file`,
    );
  }
  return kind === 'regions' ? withRegions(spec, reading, graphs) : spec;
}

/** Returns the attributes of a graph that the latencies of a result of `withLatency` are from. */
export function latencyAttributes(spec: SimulationSpec, source: GraphSource): UsedAttributes {
  const { kind } = parseForm(spec);
  if (kind === 'edges')
    return { usedEdgeAttributes: [LATENCY_OF + findEdgeAttribute(spec, source)] };
  const names =
    kind === 'distance'
      ? COORDINATES.map((coordinate) => findAttribute(source, coordinate.names))
      : [spec.regions && findPlacement(source, spec.regions)?.attribute];
  return { usedAttributes: names.filter((name) => name !== undefined) };
}

/**
 * Returns the latencies on a graph, and a clause that says what they use of it, if anything.
 *
 * @param spec a result of `withLatency`
 * @param warnings receives what users should know about the numbers
 * @throws GossipError `input` if the latency has none of its forms, or the graph lacks what it needs
 */
export function planLatency(
  spec: SimulationSpec,
  source: GraphSource,
  warnings: string[],
): { readonly latency: Latency; readonly summary?: string } {
  const { latency = '', regions } = spec;
  const { kind } = parseForm(spec);
  if (kind === 'edges') return edgeLatency(spec, source, warnings);
  if (kind === 'distance')
    return { latency: distanceLatency(source, spec.nodes === undefined, warnings) };
  if (kind === 'regions' && regions !== undefined) return regionLatency(source, regions);
  const range = parseRange(latency);
  if (range === null) {
    throw inputError(
      `latency: ${quoted(latency)} is none of 50ms, 10ms..150ms, edges, edges:NAME, distance, regions and regions:A,B,C; only the command line and studies can name a file, elsewhere the field regions has the table`,
      FIELD,
    );
  }
  const [low, high] = range;
  return {
    latency: low === high ? { kind: 'constant', delay: low } : { kind: 'uniform', low, high },
  };
}
