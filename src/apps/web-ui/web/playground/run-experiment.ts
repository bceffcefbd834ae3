import { inputError } from '../../../../base/errors/index.ts';
import { deriveStreamKey, Purpose, sequence } from '../../../../base/random/index.ts';
import { generate, toGraphSource } from '../../../../graph/generators/index.ts';
import { labelOf } from '../../../../graph/index.ts';
import { communities } from '../../../../graph/measures/louvain.ts';
import { toSetup } from '../../../../simulator/model/setup.ts';
import { simulateWith } from '../../../library/simulate-with.ts';
import { listEdgeEndpoints } from '../../replay/edges.ts';
import {
  type Experiment,
  type ExperimentChoices,
  MAX_NODES,
  type SideResult,
} from './experiment.ts';

/**
 * Runs an experiment with the package's simulation engine. The command line yields the same rows if the graph is
 * created with `gossip generate` and simulated with `gossip run`.
 *
 * @throws GossipError if the graph or an option is invalid
 */
export async function runExperiment({
  graph: chosenGraph,
  sides,
}: ExperimentChoices): Promise<Experiment> {
  const request = { ...chosenGraph, connect: 'edges' } as const;
  const made = generate(request);
  const { graph } = made;
  if (graph.nodeCount > MAX_NODES) {
    throw inputError(`the playground supports graphs with up to ${MAX_NODES} nodes`);
  }
  const source = toGraphSource(request, made, {
    name: 'playground',
    labels: {},
    valueList: null,
    file: 'playground',
  });
  const results: SideResult[] = [];
  let seed = 0;
  for (const { label, options } of sides) {
    let replay: Pick<SideResult, 'setup' | 'maxRounds'> | null = null;
    const { rows } = await simulateWith(source, options, (host, maxRounds) => {
      replay ??= { setup: toSetup(host), maxRounds };
    });
    seed = rows[0].seed;
    results.push({ label, rows, ...replay! });
  }
  const names = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
  const { graphWords } = results[0].setup;
  const found = communities(
    graph,
    sequence(deriveStreamKey({ seed, graphWords }, Purpose.community)),
  );
  return {
    key: JSON.stringify({ chosenGraph, sides }),
    graphKey: JSON.stringify(chosenGraph),
    graph: { names, ...listEdgeEndpoints(graph), communities: Array.from(found) },
    sides: results,
  };
}
