import { sourceHash } from '../../content-hash.ts';
import type { GraphSource } from '../../source.ts';
import { parseGraphResource } from './graph-resource.ts';
import { type GraphResource, toGeneratedResource, toGraphResource } from './to-graph-resource.ts';

/** The minimum number of bytes that an edge takes in an adjacency list. */
const MIN_EDGE_BYTES = 2;

/**
 * Converts a graph to a Graph resource, which for a generated graph has only the generator's parameters. Returns null
 * if it would take more than `maxBytes` as JSON.
 */
export function toCompactResource(source: GraphSource, maxBytes: number): GraphResource | null {
  const generated = toGeneratedResource(source);
  if (generated !== null && reproducesGraph(source, generated)) return generated;
  if (source.graph.edgeCount * MIN_EDGE_BYTES > maxBytes) return null;
  const resource = toGraphResource(source);
  return new TextEncoder().encode(JSON.stringify(resource)).length > maxBytes ? null : resource;
}

/**
 * Whether `resource` generates exactly the graph in `source`. This must be checked because a graph file may record
 * generator parameters that do not match its content.
 */
function reproducesGraph(source: GraphSource, resource: GraphResource): boolean {
  const read = parseGraphResource(resource, source.file, () => undefined);
  return sourceHash(read) === sourceHash(source);
}
