import { undirectedDensity } from 'graphology-metrics/graph/density.js';
import type { CodeHashes } from '../../base/plugins/hashes.ts';
import type { Computations } from './computations.ts';
import { findEdgeConnectivity, findNodeConnectivity } from './connectivity/connectivity.ts';
import { assortativity } from './degrees.ts';
import type { Scores } from './finding.ts';
import {
  computeDeviationFinding,
  computeMeanFinding,
  exactly,
  type Finding,
  missing,
} from './finding.ts';
import { communitySizes, modularity } from './louvain.ts';
import { transitivity } from './triangles.ts';

/** A measure of a whole graph. */
export interface Measure {
  /** A description for users. */
  readonly meaning: string;
  /** Whether the measure counts something, so that its value is an integer. */
  readonly isCount: boolean;
  /** The file of a custom measure, with the hex SHA-256 of the file and of its imports. */
  readonly file?: CodeHashes & { readonly path: string; readonly sha256: string };
  /** Computes the value, using only the intermediate results that it needs. */
  readonly find: (of: Computations) => Finding | Promise<Finding>;
}

/** The built-in measures, under the names used by the original Python implementation. */
export const MEASURES = {
  nodeCount: count('number of nodes', (of) => exactly(of.graph.nodeCount)),
  numEdges: count('number of edges', (of) => exactly(of.graph.edgeCount)),
  density: measure('share of node pairs that are joined by an edge', ({ graph }) =>
    exactly(
      undirectedDensity(graph.nodeCount, graph.edgeCount),
      'density needs at least two nodes',
    ),
  ),
  transitivity: measure('share of two-edge paths that are part of a triangle', (of) =>
    exactly(transitivity(of.graph, of.triangles())),
  ),
  assortativity: measure('correlation between the degrees of neighbors', (of) =>
    exactly(
      assortativity(of.graph),
      'assortativity is undefined, because all nodes with edges have the same degree',
    ),
  ),
  diameter: count('longest distance between two nodes', findDiameter),
  averagePathLength: measure('mean distance between two nodes', (of) =>
    computeMeanFinding(of.pathLengths(), of.graph.nodeCount),
  ),
  nodeConnectivity: count(
    'minimum number of nodes whose removal disconnects the graph',
    findNodeConnectivity,
  ),
  edgeConnectivity: count(
    'minimum number of edges whose removal disconnects the graph',
    findEdgeConnectivity,
  ),
  ...averageAndStdev('NodeDegree', "the nodes' degrees", (of) => all(of.degrees())),
  ...averageAndStdev('NeighborsDegree', "the average degree of a node's neighbors", (of) =>
    all(of.neighborDegrees()),
  ),
  ...averageAndStdev(
    'DegreeCentrality',
    "a node's degree divided by the number of other nodes",
    (of) => all(of.degrees().map((degree) => degree / Math.max(1, of.graph.nodeCount - 1))),
  ),
  averageBetweennessCentrality: measure(
    'mean of the share of shortest paths through a node',
    (of) => computeMeanFinding(all(of.innerNodes()), of.graph.nodeCount),
  ),
  stdevBetweennessCentrality: measure(
    'standard deviation of the share of shortest paths through a node',
    async (of) => {
      const { scores, meanError } = await of.betweenness();
      return { ...computeDeviationFinding(all(scores), scores.length), error: meanError };
    },
  ),
  ...averageAndStdev(
    'ClosenessCentrality',
    "the inverse of a node's average distance to other nodes",
    (of) => all(of.closeness()),
  ),
  ...averageAndStdev('EigenvectorCentrality', "a node's entry in the leading eigenvector", (of) =>
    of.eigenvector(),
  ),
  ...averageAndStdev('PageRank', 'PageRank with damping 0.85', (of) => all(of.pageRank())),
  ...averageAndStdev('HubScore', 'hub scores (HITS)', (of) => of.hubScores()),
  ...averageAndStdev(
    'AuthorityScore',
    'authority scores (HITS), which equal hub scores in an undirected graph',
    (of) => of.hubScores(),
  ),
  ...averageAndStdev('Eccentricity', 'the longest distance from a node to any other', (of) =>
    of.eccentricities(),
  ),
  averageRichClubCoefficient: measure(
    'edge density among the nodes with more than k neighbors, averaged over all k',
    (of) => computeMeanFinding(all(of.richClub()), 0),
  ),
  stdevRichClubCoefficient: measure(
    'standard deviation, across all k, of the edge density among the nodes with more than k neighbors',
    (of) => computeDeviationFinding(all(of.richClub()), 0),
  ),
  overallAverageCommunityClustering: measure(
    "mean clustering coefficient (the share of a node's neighbor pairs joined by an edge)",
    (of) => computeMeanFinding(all(of.clustering()), 0),
  ),
  overallStdevCommunityClustering: measure(
    "standard deviation of the clustering coefficient (the share of a node's neighbor pairs joined by an edge)",
    (of) => computeDeviationFinding(all(of.clustering()), 0),
  ),
  modularity: measure('modularity of the communities (Louvain)', (of) =>
    exactly(modularity(of.graph, of.communities())),
  ),
  numCommunities: count('number of communities (Louvain)', (of) =>
    exactly(communitySizes(of.communities()).length),
  ),
  averageCommunitySize: measure('mean number of nodes per community', (of) =>
    computeMeanFinding(all(communitySizes(of.communities())), 0),
  ),
  stdevCommunitySize: measure('standard deviation of the number of nodes per community', (of) =>
    computeDeviationFinding(all(communitySizes(of.communities())), 0),
  ),
  estimatedPowerLawExponent: measure('exponent of the power law that fits the degrees best', (of) =>
    exactly(of.powerLaw()?.exponent ?? Number.NaN, FEW_DEGREES),
  ),
  lowerBoundPowerLawRegion: measure('lowest degree to which the fitted power law applies', (of) =>
    exactly(of.powerLaw()?.from ?? Number.NaN, FEW_DEGREES),
  ),
} as const satisfies Record<string, Measure>;

/** The name of a built-in measure. */
export type MeasureName = keyof typeof MEASURES;

const FEW_DEGREES = 'a power-law fit needs at least two different degrees';

function measure(meaning: string, find: Measure['find']): Measure {
  return { meaning, isCount: false, find };
}

function count(meaning: string, find: Measure['find']): Measure {
  return { meaning, isCount: true, find };
}

/** Creates two measures: the mean and the standard deviation of the nodes' scores. */
function averageAndStdev<const Name extends string>(
  name: Name,
  meaning: string,
  scores: (of: Computations) => Scores,
) {
  return {
    [`average${name}`]: measure(`mean of ${meaning}`, (of) =>
      computeMeanFinding(scores(of), of.graph.nodeCount),
    ),
    [`stdev${name}`]: measure(`standard deviation of ${meaning}`, (of) =>
      computeDeviationFinding(scores(of), of.graph.nodeCount),
    ),
  } as Record<`${'average' | 'stdev'}${Name}`, Measure>;
}

function all(scores: Float64Array): Scores {
  return { scores, reason: null };
}

function findDiameter(of: Computations): Finding {
  if (of.partCount() > 1) return missing(of.pathLengths().reason);
  const { low, high } = of.diameter();
  if (low === high) return exactly(low);
  return { value: low, error: high - low, remark: `the diameter is between ${low} and ${high}` };
}
