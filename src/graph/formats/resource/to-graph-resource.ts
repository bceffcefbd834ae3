import type { z } from 'zod';
import { adjacencyLines } from '../../adjacency-text.ts';
import type { GraphSource } from '../../source.ts';
import { usedEdgeValues, usedTexts } from '../../source.ts';
import type { graphResource } from './graph-resource.ts';

/** A Graph resource as Gossip writes it. */
export type GraphResource = z.output<typeof graphResource>;

/**
 * Converts a `GraphSource` to a Graph resource. Reading the resource back gives a source with the same hash, and
 * therefore the same simulation.
 */
export function toGraphResource(source: GraphSource): GraphResource {
  const { name, labels, graph, adjacencyText } = source;
  return {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name, labels: { ...labels } },
    spec: {
      adjacencyList: adjacencyText === null ? adjacencyLines(graph) : adjacencyText.split(','),
      ...specWithoutAdjacencyList(source),
    },
  };
}

/**
 * Creates a Graph resource with a `spec.generate` that reproduces this graph. Returns null if the graph was read from a
 * list of edges, or if no `spec.generate` can reproduce it.
 */
export function toGeneratedResource(source: GraphSource): GraphResource | null {
  const { name, labels, valueList, origin, adjacencyText } = source;
  if (origin === undefined || adjacencyText !== null || origin.connect === 'largest') return null;
  const { family, parameters, seed, connect } = origin;
  return {
    apiVersion: 'gossip.io/v1',
    kind: 'Graph',
    metadata: { name, labels: { ...labels } },
    spec: {
      generate: { ...parameters, family, seed, connect },
      ...(valueList !== null && { valueList }),
      ...attributeFields(source),
    },
  };
}

/** Returns the fields of a Graph resource's spec other than the adjacency list. */
export function specWithoutAdjacencyList(
  source: GraphSource,
): Omit<GraphResource['spec'], 'adjacencyList'> {
  const { graph, graphType, valueList, communities, origin, properties } = source;
  return {
    ...(graph.labels !== null && { nodeLabels: [...graph.labels] }),
    ...(graphType !== 'undefined' && { graphType }),
    ...(valueList !== null && { valueList }),
    ...(communities !== undefined && { communities }),
    ...attributeFields(source),
    ...(origin !== undefined && { origin }),
    ...(Object.keys(properties).length > 0 && { graphProperties: { ...properties } }),
  };
}

/** Returns the spec fields for the node and edge attributes that a simulation uses. */
function attributeFields(source: GraphSource) {
  const edgeEntries = usedEdgeValues(source).map(
    ([name, values]) => [name, values.join(',').replaceAll('NaN', '')] as const,
  );
  return {
    ...(source.usedAttributes !== undefined && { nodeAttributes: usedTexts(source) }),
    ...(edgeEntries.length > 0 && { edgeAttributes: Object.fromEntries(edgeEntries) }),
  };
}
