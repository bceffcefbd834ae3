/** `gossip/graph/formats`, for programs that were written against earlier releases. */

import {
  graphFromObject as joinObject,
  type Locate,
  parseGraphResource as parseResource,
  type Room,
  type UnlistedGraph,
  unlistedGraph,
} from '../../graph/formats/index.ts';
import type { GraphSource } from '../../graph/index.ts';

export {
  /** @deprecated Internal to gossip; there is no replacement. */
  fieldError,
  /** @deprecated Use `gossip generate` to write graphs. */
  type GraphResource,
  /** @deprecated Use `gossip generate` to write graphs. */
  generatedResourceOf,
  /** @deprecated Use `readGraph` of `gossip`. */
  graphResource,
  /** @deprecated Use `gossip generate` to write graphs. */
  graphResourceOf,
  /** @deprecated Use `readGraph` of `gossip`. */
  isGraphFile,
  /** @deprecated Use `readGraph` of `gossip`. */
  type Locate,
  /** @deprecated Use `readGraph` of `gossip`. */
  nameFromFile,
  /** @deprecated Use `readGraph` of `gossip`. */
  nameProblem,
  /** @deprecated Internal to gossip; there is no replacement. */
  originSpec,
  /** @deprecated Internal to gossip; there is no replacement. */
  placeOf,
  /** @deprecated Use `readGraph` of `gossip`. */
  type Room,
  /** @deprecated Use `readGraph` of `gossip`. */
  readText,
  /** @deprecated Use `readGraph` of `gossip`. */
  type UnlistedGraph,
  /** @deprecated Use `readGraph` of `gossip`. */
  unlistedGraph,
} from '../../graph/formats/index.ts';
export {
  /** @deprecated Use `readGraph` of `gossip`. */
  parseNodeLink,
} from '../../graph/formats/node-link.ts';
export {
  /** @deprecated Use `readGraph` of `gossip`. */
  chunksOf,
  /** @deprecated Use `readGraph` of `gossip`. */
  readChunks,
} from '../../graph/formats/read-chunks.ts';
export { readGraphFile } from './read-graph-file.ts';

/**
 * A Graph resource whose graph is an object in a storage.
 *
 * @deprecated Use `readGraph` of `gossip` on the object's content.
 */
export interface GraphObject extends UnlistedGraph {
  readonly object: string;
}

/**
 * Returns what a Graph resource says about its object in a storage, or null if it has none.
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
 * Converts a Graph resource to a source.
 *
 * @deprecated Use `readGraph` of `gossip`.
 */
export function parseGraphResource(
  value: unknown,
  file: string,
  locate: Locate,
  room?: Room,
): GraphSource {
  return withDetailsAsWarnings(parseResource(value, file, locate, room));
}

/**
 * Combines a Graph resource with the graph that was read from its object.
 *
 * @deprecated Use `readGraph` of `gossip`.
 */
export function graphFromObject(resource: UnlistedGraph, read: GraphSource): GraphSource {
  return withDetailsAsWarnings(joinObject(resource, read));
}

/** Earlier programs know no field `read`, and look for dropped edges in the warnings. */
function withDetailsAsWarnings({ read, ...source }: GraphSource): GraphSource {
  const details = (read?.details ?? []).map(
    (detail) => `${source.file}: graph ${source.name}: ${detail}.`,
  );
  return { ...source, warnings: [...details, ...source.warnings] };
}
