/** Loads the numeric edge attributes that a strategy reads, and validates the weights for `edge_weighted`. */

import { type Message, msg, setting } from '../../base/errors/index.ts';
import { quoted } from '../../base/text/index.ts';
import { components, type GraphSource, graphFromEdges, labelOf } from '../../graph/index.ts';
import { ascendingEdges, valuesByEntry } from '../../graph/listed-edges.ts';
import { firstAbove } from '../../graph/search.ts';
import { RESOURCE_FORMAT } from '../../graph/source.ts';
import type { LoadedStrategy } from '../../strategies/index.ts';
import type { SimulationSpec } from '../model/settings.ts';
import type { SimulatedGraph } from './connected-graph.ts';
import { graphError } from './graph-error.ts';

const FIELD = { field: 'spec.algorithm' };

/**
 * Returns the edge attributes that an algorithm reads, by name. Each array is indexed by slot (position in the graph's
 * `neighbors`).
 *
 * @param warnings collects warnings about the attribute values
 * @throws GossipError `input` if an edge has no numeric value, or if the weights are unusable for `edge_weighted`
 */
export function loadEdgeAttributes(
  simulated: SimulatedGraph,
  algorithm: LoadedStrategy,
  spec: SimulationSpec,
  warnings: Message[],
): Record<string, Float64Array> {
  const { source } = simulated;
  const { name: graph, file, listedEdges } = source;
  const entries = (algorithm.strategy.edgeAttributes ?? []).map((name) => {
    const needs = `${algorithm.name} needs the numeric attribute ${quoted(name)} on each edge`;
    if (!listedEdges?.attributes.has(name))
      throw graphError(
        file,
        msg`${needs}, but ${describeAvailableAttributes(source, name)}`,
        FIELD,
      );
    refuseAddedEdges(simulated, needs);
    const { values, summed } = valuesByEntry(source.graph, listedEdges, name);
    const missing = values.findIndex(Number.isNaN);
    if (missing !== -1) {
      throw graphError(
        file,
        `${needs}, but ${edgeText(source, missing)} has none: on every line that lists this edge, set the attribute to a finite number without thousands separators`,
        FIELD,
      );
    }
    if (summed > 0 && !(name === 'weight' && source.reading?.weight === 'count')) {
      warnings.push(
        `${graph}: ${summed} of ${source.graph.edgeCount} edges are listed more than once; the ${quoted(name)} of each such edge is the sum of its listed values`,
      );
    }
    return [name, values] as const;
  });
  const attributes = Object.fromEntries(entries);
  if (algorithm.base === 'edge_weighted' && algorithm.sha256 === null)
    warnings.push(...checkWeights(source, attributes.weight, spec));
  return attributes;
}

/**
 * Throws if the setting `connect` has added edges to a graph, because those have no attributes.
 *
 * @param needs the start of the message, which says what needs which value on each edge
 */
export function refuseAddedEdges({ source, connection }: SimulatedGraph, needs: Message): void {
  if (!connection?.addedEdges) return;
  throw graphError(
    source.file,
    msg`${needs}, but the edges added to join the components of ${source.name} have none: simulate one component with ${setting({ connect: 'largest' })}, or add connecting edges with such a value to the file`,
    { field: 'spec.connect' },
  );
}

/**
 * Returns the end of the error message for a missing edge attribute. It lists the numeric attributes that the edges do
 * have, and explains how to provide the attribute `wanted`.
 */
function describeAvailableAttributes(source: GraphSource, wanted: string): Message {
  const { name, listedEdges } = source;
  const known = [...(listedEdges?.attributes.keys() ?? [])].slice(0, 10);
  const has = `the edges of the graph ${name} have ${known.length === 0 ? 'no numeric attributes' : `only ${known.map(quoted).join(', ')}`}`;
  if (!takesReadingOptions(source))
    return `${has}: add the missing attribute to edgeAttributes in a Graph resource`;
  if (wanted !== 'weight') return `${has}: add it to the file`;
  const named =
    known.length === 0 ? '' : msg`${setting({ weight: known[0] })} uses that attribute, and `;
  return msg`${has}: ${named}${setting({ weight: 'count' })} weights each edge by the number of times it is listed, which suits lists of repeated contacts`;
}

/**
 * Whether the options that control how a graph file is parsed, such as `weight`, apply to a graph. They do not apply
 * to Graph resources or generated graphs.
 */
function takesReadingOptions({ read }: GraphSource): boolean {
  return read !== undefined && read.format !== RESOURCE_FORMAT;
}

/**
 * Throws if a weight is negative, or if the graph is disconnected without its edges of weight 0, because a run may then
 * never end. If runs have a round or time limit, the second case only produces a warning.
 */
function checkWeights(source: GraphSource, weights: Float64Array, spec: SimulationSpec): string[] {
  const { name, file, graph } = source;
  const negative = weights.findIndex((weight) => weight < 0);
  if (negative !== -1) {
    throw graphError(
      file,
      msg`${edgeText(source, negative)} has the weight ${weights[negative]}, but partners are picked in proportion to weights, which must be at least 0: use other weights${takesReadingOptions(source) ? msg` (another attribute in ${setting('weight')}, or ${setting({ weight: 'count' })})` : ''}, or a custom strategy that handles negative values`,
      FIELD,
    );
  }
  if (!weights.includes(0)) return [];
  const { sources, targets, entries } = ascendingEdges(graph);
  const hasWeight = new Uint8Array(graph.nodeCount);
  weights.forEach((weight, slot) => {
    if (weight > 0) hasWeight[graph.neighbors[slot]] = 1;
  });
  // A node whose weights are all 0 picks its partners uniformly, so it still uses its edges. With push-pull, values
  // flow in both directions, so an edge of weight 0 is usable if at least one of its endpoints has only weights of 0.
  // With other protocols, both endpoints must have only weights of 0.
  const isBothWays = (spec.protocol ?? 'push-pull') === 'push-pull';
  const isUsed = (_: number, edge: number) =>
    weights[entries[edge]] > 0 ||
    (isBothWays
      ? !hasWeight[sources[edge]] || !hasWeight[targets[edge]]
      : !hasWeight[sources[edge]] && !hasWeight[targets[edge]]);
  const { count, partOf } = components(
    graphFromEdges(graph.nodeCount, sources.filter(isUsed), targets.filter(isUsed)),
  );
  const cut = entries.find((_, edge) => partOf[sources[edge]] !== partOf[targets[edge]]);
  if (cut === undefined) return [];
  const problem = `${edgeText(source, cut)} has the weight 0, and without the edges of weight 0 the graph splits into ${count} components, so values may never reach all nodes`;
  if ((spec.maxRounds ?? spec.duration) !== undefined) return [`${name}: ${problem}`];
  throw graphError(
    file,
    msg`${problem}: give these edges weights above 0, or limit the rounds with ${setting('maxRounds')}`,
    FIELD,
  );
}

/**
 * Describes an edge by its two nodes, for error messages. `slot` is the edge's position in the graph's `neighbors`
 * array.
 */
export function edgeText({ name, graph }: GraphSource, slot: number): string {
  const from = firstAbove(graph.offsets, slot, 0, graph.nodeCount) - 1;
  const [first, other] = [from, graph.neighbors[slot]].map((node) => quoted(labelOf(graph, node)));
  return `the edge between ${first} and ${other} of the graph ${name}`;
}
