import { create } from '@bufbuild/protobuf';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import type { InspectedNode } from '../../../base/gen/gossip/v1/host_pb.ts';
import {
  type GraphPicture,
  GraphPictureSchema,
} from '../../../base/gen/gossip/v1/simulation_pb.ts';
import { wordsOfHash } from '../../../base/random/seeds.ts';
import { contentHash } from '../../../graph/content-hash.ts';
import { type Graph, graphFromEdges } from '../../../graph/index.ts';
import { listEdgeEndpoints } from '../replay/edges.ts';
import type { WorkOnGraph } from './stored/graph-analyzer.ts';

/** A graph whose nodes are distributed over several hosts. */
export interface HostsGraph {
  readonly graph: Graph;
  /** The names of the nodes. */
  readonly names: readonly string[];
}

/**
 * Builds the graph from the hosts' nodes and their neighbors.
 *
 * @throws GossipError `input` if a node is on none of the hosts, `failed` if the hosts contradict each other
 */
export function buildHostsGraph(
  hosts: readonly { readonly nodes: readonly InspectedNode[] }[],
  nodeCount: number,
): HostsGraph {
  const names = new Array<string | undefined>(nodeCount).fill(undefined);
  const sources: number[] = [];
  const targets: number[] = [];
  for (const { node, name, neighbors } of hosts.flatMap(({ nodes }) => nodes)) {
    if (node >= nodeCount) throw inconsistentHostsError();
    names[node] = name;
    for (const neighbor of neighbors) {
      if (neighbor.node >= nodeCount) throw inconsistentHostsError();
      // Both endpoints list each edge, so add it only from the endpoint with the lower index.
      if (neighbor.node <= node) continue;
      sources.push(node);
      targets.push(neighbor.node);
    }
  }
  const missing = names.indexOf(undefined);
  if (missing >= 0) {
    throw inputError(
      `none of these hosts has node ${missing} of the graph's ${nodeCount} nodes (numbered from 0): list all hosts of the simulation in --hosts`,
    );
  }
  const graph = graphFromEdges(nodeCount, Uint32Array.from(sources), Uint32Array.from(targets));
  return { graph, names: names as string[] };
}

function inconsistentHostsError(): GossipError {
  return new GossipError('failed', 'the hosts report nodes that are not in their graph');
}

/** Returns a function that lays out the hosts' graph and detects its communities, using seed 0. */
export function drawHosts(work: WorkOnGraph): (held: HostsGraph) => Promise<GraphPicture> {
  return async ({ graph, names }) => {
    const words = wordsOfHash(contentHash(graph));
    const about = { graph, name: 'hosts', words, seed: 0, sample: null };
    const [{ layout }, { communities }] = await Promise.all([
      work({ ...about, wanted: 'layout' }),
      work({ ...about, wanted: 'community' }),
    ]);
    return create(GraphPictureSchema, {
      ...listEdgeEndpoints(graph),
      names: names.map((name) => name.toWellFormed()),
      x: Array.from(layout!.x),
      y: Array.from(layout!.y),
      communities: Array.from(communities!),
    });
  };
}
