import { inputError } from '../../../../base/errors/index.ts';
import { keyOf, Purpose, sequence } from '../../../../base/random/index.ts';
import { describe, generate } from '../../../../graph/generators/index.ts';
import { labelOf } from '../../../../graph/index.ts';
import { communities } from '../../../../graph/measures/louvain.ts';
import type { HostConfiguration } from '../../../../model/index.ts';
import { simulateWith } from '../../../library/simulate-with.ts';
import { edgesOf } from '../../replay/edges.ts';
import { type Game, type GameChoices, MOST_NODES, type PlayedSide } from './game.ts';

/**
 * Runs an experiment with the package's simulation engine. The resulting rows equal those that `gossip run` writes for
 * the same graph from `gossip generate`.
 *
 * @throws GossipError if the graph or an option is invalid
 */
export async function playChoices({ graph: chosenGraph, sides }: GameChoices): Promise<Game> {
  const request = { ...chosenGraph, connect: 'edges' } as const;
  const made = generate(request);
  const { graph } = made;
  if (graph.nodeCount > MOST_NODES) {
    throw inputError(`the playground supports graphs with up to ${MOST_NODES} nodes`);
  }
  const source = describe(request, made, {
    ...{ name: 'playground', labels: {}, valueList: null, file: 'playground' },
  });
  const played: PlayedSide[] = [];
  let seed = 0;
  for (const { label, options } of sides) {
    let setup: { host: HostConfiguration; maxRounds: number } | null = null;
    const { rows } = await simulateWith(source, options, (host, maxRounds) => {
      setup ??= { host, maxRounds };
    });
    seed = rows[0].seed;
    played.push({ label, rows, ...setup! });
  }
  const names = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
  const { graphWords } = played[0].host;
  const found = communities(graph, sequence(keyOf({ seed, graphWords }, Purpose.community)));
  return {
    key: JSON.stringify({ chosenGraph, sides }),
    graphKey: JSON.stringify(chosenGraph),
    graph: { names, ...edgesOf(graph), communities: Array.from(found) },
    sides: played,
  };
}
