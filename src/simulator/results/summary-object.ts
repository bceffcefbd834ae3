import {
  float,
  type PythonFloat,
  type PythonValue,
  pythonFloat,
  pythonJson,
} from './python-json.ts';

/** The summary of a run, or of an average over runs. Null, absent and empty values are omitted from the output. */
export interface Summary {
  /** When the simulation first started, as YYYY-MM-DD-HH-MM-SS. */
  readonly timestamp: string;
  /**
   * The round after which all values were equal. In the summary of an average, this is the mean of that round over all
   * runs.
   */
  readonly rounds: number;
  readonly algorithm: string;
  /**
   * The graph's adjacency list as written in its Graph resource, without the trailing comma. Null if the list is too
   * large to include.
   */
  readonly adjacencyText: string | null;
  readonly factor?: number | null;
  readonly priorPartnerFactor?: number | null;
  readonly weightingParamA?: number | null;
  readonly graphMetadata: GraphMetadata;
  /** The `simulationProperties` from the simulation's spec. */
  readonly algorithmMetadata: Readonly<Record<string, PythonValue>>;
}

/** The part of a summary that describes the graph. */
export interface GraphMetadata {
  /** `graphProperties` as written in the resource. */
  readonly properties: Readonly<Record<string, PythonValue>>;
  readonly graphType: string | null;
  /**
   * [node id, community] pairs in order of first occurrence in the adjacency list; null if communities are not used.
   */
  readonly nodeCommunities: Iterable<readonly [number, number]> | null;
}

/** Returns the text of `<simulation>_summary.json`. */
export function summaryObject(summary: Summary): string {
  return summaryText(summary, summary.rounds);
}

/**
 * Returns the text of `<simulation>_averaged_result.json`. It has the same keys as a run's summary, but `num_rounds` is
 * written as a float.
 */
export function averageObject(summary: Summary): string {
  return summaryText(summary, float(summary.rounds));
}

function summaryText(summary: Summary, rounds: number | PythonFloat): string {
  const object = new Map<string, PythonValue>();
  object.set('timestamp', summary.timestamp);
  object.set('num_rounds', rounds);
  object.set('algorithm', summary.algorithm);
  if (summary.adjacencyText !== null) object.set('adj_list', summary.adjacencyText);
  // The original Python implementation writes two of the parameters as strings and one as a number.
  if (summary.factor != null) object.set('factor', pythonFloat(summary.factor));
  if (summary.priorPartnerFactor != null) {
    object.set('prior_partner_factor', pythonFloat(summary.priorPartnerFactor));
  }
  if (summary.weightingParamA != null)
    object.set('weighting_param_a', float(summary.weightingParamA));
  const graph = graphObject(summary.graphMetadata);
  if (graph.size > 0) object.set('graph_metadata', graph);
  if (Object.keys(summary.algorithmMetadata).length > 0) {
    object.set('algorithm_metadata', summary.algorithmMetadata);
  }
  return pythonJson(object);
}

function graphObject({ properties, graphType, nodeCommunities }: GraphMetadata) {
  const object = new Map<string, PythonValue>(Object.entries(properties));
  if (graphType !== null) object.set('graphType', graphType);
  if (nodeCommunities !== null) {
    const communities = new Map<string, PythonValue>();
    for (const [node, community] of nodeCommunities) communities.set(String(node), community);
    if (communities.size > 0) object.set('nodeCommunities', communities);
  }
  return object;
}
