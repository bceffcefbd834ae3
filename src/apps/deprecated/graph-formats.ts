/** The deprecated module `gossip/graph/formats`, kept for programs that were written against earlier releases. */

import { spellOption } from '../../base/errors/index.ts';
import {
  graphFromObject as joinObject,
  type Locate,
  type MemoryBudget,
  parseGraphResource as parseResource,
  type Reading,
  type UnlistedGraph,
  unlistedGraph,
} from '../../graph/formats/index.ts';
import { parseNodeLink as parseJson } from '../../graph/formats/node-link.ts';
import { type GraphSource, spellSource } from '../../graph/index.ts';

export {
  /** @deprecated Internal to gossip; there is no replacement. */
  fieldError,
  /** @deprecated Use `gossip generate` to write graphs. */
  type GraphResource,
  /** @deprecated Use `readGraph` from `gossip`. */
  graphResource,
  /** @deprecated Use `readGraph` from `gossip`. */
  isGraphFile,
  /** @deprecated Use `readGraph` from `gossip`. */
  type Locate,
  /** @deprecated Internal to gossip; there is no replacement. */
  locateField as placeOf,
  /** @deprecated Use `readGraph` from `gossip`. */
  type MemoryBudget as Room,
  /** @deprecated Use `readGraph` from `gossip`. */
  nameFromFile,
  /** @deprecated Use `readGraph` from `gossip`. */
  nameProblem,
  /** @deprecated Internal to gossip; there is no replacement. */
  originSpec,
  /** @deprecated Use `readGraph` from `gossip`. */
  readText,
  /** @deprecated Use `gossip generate` to write graphs. */
  toGeneratedResource as generatedResourceOf,
  /** @deprecated Use `gossip generate` to write graphs. */
  toGraphResource as graphResourceOf,
  /** @deprecated Use `readGraph` from `gossip`. */
  type UnlistedGraph,
  /** @deprecated Use `readGraph` from `gossip`. */
  unlistedGraph,
} from '../../graph/formats/index.ts';
export {
  /** @deprecated Use `readGraph` from `gossip`. */
  readChunks,
  /** @deprecated Use `readGraph` from `gossip`. */
  readChunksFromBytes as chunksOf,
} from '../../graph/formats/read-chunks.ts';
export { readGraphFile } from './read-graph-file.ts';

/**
 * A Graph resource whose graph is stored as an object in a storage.
 *
 * @deprecated Use `readGraph` from `gossip` on the object's content.
 */
export interface GraphObject extends UnlistedGraph {
  readonly object: string;
}

/**
 * Returns the reference to a storage object in a Graph resource, or null if the resource has no such reference.
 *
 * @deprecated Read `spec.source` of the resource.
 */
export function graphSourceObject(
  value: unknown,
  file: string,
  locate: Locate,
): GraphObject | null {
  const unlisted = unlistedGraph(value, file, locate);
  return unlisted?.object == null ? null : { ...unlisted, object: unlisted.object };
}

/**
 * Converts a Graph resource to a `GraphSource`.
 *
 * @deprecated Use `readGraph` from `gossip`.
 */
export function parseGraphResource(
  value: unknown,
  file: string,
  locate: Locate,
  room?: MemoryBudget,
): GraphSource<string> {
  return withDetailsAsWarnings(parseResource(value, file, locate, room));
}

/**
 * Combines a Graph resource with the graph that was read from its storage object.
 *
 * @deprecated Use `readGraph` from `gossip`.
 */
export function graphFromObject(resource: UnlistedGraph, read: GraphSource): GraphSource<string> {
  return withDetailsAsWarnings(joinObject(resource, read));
}

/**
 * Reads a graph from JSON. Returns null for a Kubernetes resource.
 *
 * @deprecated Use `readGraph` from `gossip`.
 */
export function parseNodeLink(
  file: string,
  text: string,
  reading?: Reading,
): GraphSource<string> | null {
  const source = parseJson(file, text, reading);
  return source && spellSource(source, spellOption);
}

/**
 * Moves the notes on how a graph was read (`read.details`) into its `warnings`. Older programs do not know the `read`
 * field, and expect notes such as dropped edges in `warnings`.
 */
function withDetailsAsWarnings(given: GraphSource): GraphSource<string> {
  const { read, ...source } = spellSource(given, spellOption);
  const details = (read?.details ?? []).map(
    (detail) => `${source.file}: graph ${source.name}: ${detail}.`,
  );
  return { ...source, warnings: [...details, ...source.warnings] };
}
