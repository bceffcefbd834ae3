/** The random graph that each run of a broadcast draws for itself, if the user gave only the nodes. */
import { deriveKey, Purpose, seedWords, sequence } from '../../../base/random/index.ts';
import { connect } from '../../../graph/generators/connect.ts';
import { randomRegular } from '../../../graph/generators/families/random-regular.ts';
import type { Graph } from '../../../graph/index.ts';
import type { HostConfiguration } from '../configuration.ts';

/** The version of `drawRunGraph` that manifests record. Stored runs need their graphs, so it can only gain versions. */
export const RUN_GRAPH_VERSION = 1;

/** Ids of the random streams of a run's graph. The streams of the first run's graph have the ids 1 and 2. */
const MAKE = 3;
const CONNECT = 4;

/**
 * Returns the graph of a run (counted from 1): the nodes of `first`, with the edges of a connected random regular
 * graph. The edges follow from the seed and the run, so all protocols and settings get the same ones.
 *
 * @param first the graph of the first run, which `gossip generate random-regular` draws from the same seed
 */
export function drawRunGraph(first: Graph, peers: number, seed: number, run: number): Graph {
  if (run === 1) return first;
  const keyOf = (stream: number) => deriveKey([Purpose.graph, ...seedWords(seed), stream, run]);
  const drawn = randomRegular(first.nodeCount, peers, sequence(keyOf(MAKE)));
  const { graph } = connect({ graph: drawn }, 'edges', keyOf(CONNECT));
  return { ...graph, numbers: first.numbers, labels: first.labels };
}

/**
 * Returns the configuration of one run, which has that run's graph. Call it before you read the edges of a timed
 * configuration. A second call with the result draws nothing.
 */
export function withRunGraph(configuration: HostConfiguration, run: number): HostConfiguration {
  if (configuration.time?.drawnPeers === undefined) return configuration;
  const { drawnPeers, ...time } = configuration.time;
  const graph = drawRunGraph(configuration.graph, drawnPeers, configuration.seed, run);
  return { ...configuration, graph, time };
}
