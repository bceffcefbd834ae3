/**
 * Plans the latencies of a graph from the settings `latency` and `regions`. Latency data comes either from the graph's
 * node and edge attributes, or from a table that is copied into the planned spec. The simulation id and the stored
 * results therefore include all data that the latencies depend on.
 */

import { fieldError, inputError, type Message, msg, setting } from '../../../base/errors/index.ts';
import { quoted } from '../../../base/text/index.ts';
import type { GraphSource } from '../../../graph/index.ts';
import { LATENCY_PREFIX } from '../../../graph/listed-edges.ts';
import type { UsedAttributes } from '../../../graph/source.ts';
import type { SimulationSpec } from '../../model/settings.ts';
import type { Latency } from '../../model/time/settings.ts';
import type { SimulationSource } from '../../requests/simulation.ts';
import type { SimulatedGraph } from '../connected-graph.ts';
import { refuseAddedEdges } from '../edge-attributes.ts';
import { distanceLatency, listCoordinateAttributes } from './coordinates.ts';
import { edgeLatency, findEdgeAttribute, hasAllPairs, withEdgeMeaning } from './edges.ts';
import { parseForm, parseRange } from './form.ts';
import { findPlacement, regionLatency, withRegions } from './regions.ts';

/**
 * Completes a spec with the latency inputs that are not part of the graphs. These are either the region table, or the
 * unit and round-trip setting of edge latencies.
 *
 * A stored spec is already complete. It is returned unchanged, even if the current version would interpret its graphs
 * differently.
 *
 * @param warnings receives warnings for the user
 * @throws GossipError `input` if the table is invalid or unused, or if the unit or round-trip setting is ambiguous
 */
export function withLatency(
  { spec: given, isStored }: SimulationSource,
  graphs: readonly GraphSource[],
  warnings: Message[],
): SimulationSpec {
  if (isStored) return given;
  const { roundTrip, latencyUnit, latencyColumn, ...spec } = given;
  const { kind } = parseForm(spec);
  if (kind !== 'regions' && spec.regions !== undefined) {
    throw inputError(
      msg`${setting('regions')} has no effect with ${setting({ latency: spec.latency })}: remove one of the two`,
      { field: 'spec.regions' },
    );
  }
  const reading = { roundTrip, latencyUnit, latencyColumn };
  if (kind === 'edges') return withEdgeMeaning(spec, reading, graphs, warnings);
  for (const [field, value] of Object.entries(spec.regions ? { latencyColumn } : reading)) {
    if (value === undefined) continue;
    warnings.push(
      msg`${setting(field)} has no effect with ${spec.latency ? `the latency ${spec.latency}` : 'the default latency'}: it applies only to latencies that are read from a file`,
    );
  }
  return kind === 'regions' ? withRegions(spec, reading, graphs) : spec;
}

/** Returns the graph attributes that the latencies are read from. `spec` must be a result of `withLatency`. */
export function latencyAttributes(spec: SimulationSpec, source: GraphSource): UsedAttributes {
  const { kind } = parseForm(spec);
  if (kind === 'edges')
    return { usedEdgeAttributes: [LATENCY_PREFIX + findEdgeAttribute(spec, source)] };
  const names =
    kind === 'distance'
      ? listCoordinateAttributes(source)
      : [spec.regions && findPlacement(source, spec.regions)?.attribute];
  return { usedAttributes: names.filter((name) => name !== undefined) };
}

/**
 * Returns the latency model for a graph and, where applicable, a summary of which graph data it uses and the range of
 * the latencies.
 *
 * @param spec a result of `withLatency`
 * @param needsAllPairs whether nodes may send to any other, as with a membership protocol
 * @param warnings receives warnings about the latency values
 * @throws GossipError `input` if the latency is not in a supported form, or the graph lacks the required attributes
 */
export function planLatency(
  spec: SimulationSpec,
  simulated: SimulatedGraph,
  needsAllPairs: boolean,
  warnings: Message[],
): { readonly latency: Latency; readonly summary?: Message; readonly range?: string } {
  const { source } = simulated;
  const { latency = '', regions } = spec;
  const { kind } = parseForm(spec);
  if (kind === 'edges' && needsAllPairs && !hasAllPairs(source)) {
    const pairs = (source.graph.nodeCount * (source.graph.nodeCount - 1)) / 2;
    throw inputError(
      msg`${setting({ latency })} gives only ${source.graph.edgeCount} of the ${pairs} pairs of nodes in ${source.name} a latency, but the nodes of ${spec.protocol!} find their peers themselves: list every pair, or use a latency such as ${setting({ latency: '10ms..150ms' })} or ${setting({ latency: 'regions' })}`,
      { field: 'spec.latency' },
    );
  }
  if (kind === 'edges') {
    refuseAddedEdges(simulated, msg`${setting({ latency })} needs a latency on each edge`);
    return edgeLatency(spec, source, warnings);
  }
  if (kind === 'distance')
    return { latency: distanceLatency(source, spec.nodes === undefined, warnings) };
  if (kind === 'regions' && regions !== undefined) return regionLatency(source, regions);
  const range = parseRange(latency);
  if (range === null) {
    throw fieldError(
      'latency',
      msg`${quoted(latency)} is not in one of the forms "50ms", "10ms..150ms", "edges", "edges:NAME", "distance", "regions" or "regions:A,B,C"; the path of a latency table is accepted only on the command line and in studies; elsewhere, put the table itself in ${setting('regions')}`,
    );
  }
  const [low, high] = range;
  return {
    latency: low === high ? { kind: 'constant', delay: low } : { kind: 'uniform', low, high },
  };
}
