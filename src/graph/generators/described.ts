import { inputError } from '../../base/errors/index.ts';
import { byName } from '../../base/schema/index.ts';
import type { Graph } from '../graph.ts';
import type { GraphSource, Origin } from '../source.ts';
import type { Connected } from './connect.ts';
import { checkParameters, familyNamed, generate, type Request, sizeOf } from './generate.ts';

/** The version of the generators. It increases whenever a request gives another graph than before. */
const GENERATOR = 1;

/** The name, labels and start values of a graph. Communities given here replace the planted ones. */
export type Naming = Pick<GraphSource, 'name' | 'labels' | 'valueList' | 'communities' | 'file'>;

/**
 * Describes a generated graph as a source. Its properties are the family's parameters, with the actual numbers of nodes
 * and edges.
 */
export function describe(
  { family, parameters: given, seed, connect, near }: Request & Pick<Origin, 'near'>,
  { graph, communities }: Connected,
  naming: Naming,
): GraphSource {
  const parameters = byName(checkParameters(familyNamed(family), given, family));
  // In published graphs, these fields hold the actual counts, which may have changed when the graph was connected.
  const counted = { nodeCount: graph.nodeCount, numEdges: graph.edgeCount };
  const properties = Object.fromEntries(
    Object.entries({ ...parameters, ...counted }).filter(([name]) => name in parameters),
  );
  return {
    ...(communities !== undefined && { communities: communities.join() }),
    ...naming,
    graph,
    graphType: family,
    properties,
    origin: {
      ...{ family, parameters, seed, connect, generator: GENERATOR },
      ...(near !== undefined && { near }),
    },
    adjacencyText: null,
    warnings: [],
  };
}

/**
 * Generates the graph of an origin again. Returns null if the result would have another number of nodes than the given
 * graph: the origin in an untrusted file may be wrong, and huge.
 *
 * @throws GossipError `input` if another version of the generators made the graph, or its parameters are invalid
 */
export function makeAgain(
  { generator, ...request }: Origin,
  { nodeCount }: Graph,
): Connected | null {
  if (generator !== GENERATOR) {
    throw inputError(
      `version ${generator} of the generators made this graph, but this is version ${GENERATOR}`,
    );
  }
  const isPossible = request.connect === 'largest' || sizeOf(request).nodes === nodeCount;
  return isPossible ? generate(request) : null;
}
