import { inputError } from '../../base/errors/index.ts';
import { labelOf } from '../graph.ts';
import type { GraphSource } from '../source.ts';
import { communityName } from './names.ts';
import { numberCommunities } from './numbered.ts';

/** A graph with communities from another source. */
export interface WithCommunities {
  readonly source: GraphSource;
  /** Notices for users about the communities, one sentence each. */
  readonly notices: readonly string[];
}

/**
 * Reads communities from the attributes of a graph's nodes. Returns null if there are none.
 *
 * @throws GossipError `input` if several attributes may be meant, or if a node has no community or several
 */
export function withAttributes(source: GraphSource): WithCommunities | null {
  const { name, file, graph, attributes = new Map<string, ReadonlyMap<string, string>>() } = source;
  const attribute = communityName(attributes.keys(), file);
  if (attribute === undefined) return null;
  const texts = attributes.get(attribute);
  const communities = Array.from({ length: graph.nodeCount }, (_, node) => {
    const label = labelOf(graph, node);
    const text = texts?.get(label);
    if (text) return text;
    throw inputError(
      `node ${JSON.stringify(label.slice(0, 60))} of graph ${name} has no community: set its attribute ${attribute}`,
      { place: file },
    );
  });
  const { communities: list, numbering } = numberCommunities(communities);
  const isPlain = attribute === 'community' && numbering === null;
  const notice = `${file}: communities are read from the node attribute ${attribute}${numbering === null ? '' : ` and numbered: ${numbering}`}`;
  return { source: { ...source, communities: list }, notices: isPlain ? [] : [notice] };
}
