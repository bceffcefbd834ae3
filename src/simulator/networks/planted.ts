import { type Message, msg, setting } from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import {
  type CompletedGraph,
  listAttributes,
  withCommunityAttribute,
} from '../../graph/node-data/attributes.ts';
import type { SimulationSpec } from '../model/settings.ts';
import { graphError } from './graph-error.ts';
import { oncePerSource } from './per-source.ts';
import { nodeTexts } from './start.ts';

const readPlanted = oncePerSource(
  (source): CompletedGraph => withCommunityAttribute(source) ?? { source, notices: [] },
);

/**
 * Reads communities from the node attributes if the Simulation sets `communities: planted` and the graph has no
 * communities yet.
 *
 * @throws GossipError `input` if the attributes are ambiguous
 */
export function withPlanted(source: GraphSource, spec: SimulationSpec): CompletedGraph {
  const isRead = spec.communities === 'planted' && source.communities === undefined;
  return isRead ? readPlanted(source) : { source, notices: [] };
}

/**
 * Returns each node's community as given with the graph, if the Simulation sets `communities: planted`. Otherwise
 * returns null, because communities are then detected with the Louvain method.
 *
 * @throws GossipError `input` if the graph has no communities, or not exactly one per node
 */
export function parsePlantedCommunities(
  source: GraphSource,
  spec: SimulationSpec,
): Uint32Array | null {
  const { name, file, graph, communities } = source;
  if (spec.communities !== 'planted') return null;
  const createError = (problem: Message, field?: string) =>
    graphError(
      file,
      msg`${setting('communities')} is set to "planted", but the graph ${name} ${problem}`,
      {
        field,
      },
    );
  if (communities === undefined) {
    const other = source.attributes?.size
      ? `${listAttributes(source, false)}; gossip run --communities NAME reads another attribute`
      : 'graph files can contain communities in YAML, GEXF, GraphML, GML, DOT, Pajek and node-link JSON, but not in edge lists, adjacency lists or MatrixMarket';
    throw createError(
      msg`has no communities: add the node attribute "community" with ${setting('nodeTable')}, or detect communities with ${setting({ communities: 'louvain' })}; gossip run --communities FILE reads them from a file; ${other}`,
      'spec.communities',
    );
  }
  const texts = nodeTexts(communities);
  if (texts.length !== graph.nodeCount)
    throw createError(
      `has ${texts.length} community entries for ${graph.nodeCount} nodes: give one per node`,
    );
  // Limit the community numbers, because arrays indexed by community have an entry for every number up to the largest.
  const wrong = texts.find((text) => !/^\d{1,7}$/.test(text));
  if (wrong !== undefined)
    throw createError(
      `has "${wrong.slice(0, 40)}" among its communities: each must be an integer from 0 to 9999999`,
    );
  return Uint32Array.from(texts, Number);
}
