import type { MessageInitShape } from '@bufbuild/protobuf';
import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import type {
  GetGraphRequest,
  GetGraphResponseSchema,
  GetMeasureRequest,
  GetMeasureResponseSchema,
  GraphPictureSchema,
  MeasureGraphRequest,
  MeasureGraphResponseSchema,
  PreviewGraphResponseSchema,
} from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { sourceHash } from '../../../../graph/content-hash.ts';
import { degreeOf, type Graph, type GraphSource } from '../../../../graph/index.ts';
import {
  type GraphMeasures,
  MEASURES,
  type MeasureName,
} from '../../../../graph/measures/index.ts';
import { findBetweennessSample } from '../../../../simulator/manifests/index.ts';
import { listEdgeEndpoints } from '../../replay/edges.ts';
import { type FindSimulation, quoteField } from './find.ts';
import type { GraphAnalyzer } from './graph-analyzer.ts';
import { wellFormed } from './messages.ts';
import { invalid } from './rpc-errors.ts';
import { type LoadGraph, listNodeNames, type StoredGraph, storedGraph } from './stored-graphs.ts';

const SCORES = ['betweenness', 'eigenvector', 'hubScore'] as const;
/** Betweenness only sizes the nodes of a picture, so on a larger graph it is estimated, from `SAMPLE` nodes. */
const MAX_EXACT_NODES = 5000;
const SAMPLE = 500;

/** Implements SimulationService.getGraph. */
export function getGraph(find: FindSimulation, loadGraph: LoadGraph, analyzer: GraphAnalyzer) {
  return async (
    request: GetGraphRequest,
  ): Promise<MessageInitShape<typeof GetGraphResponseSchema>> => {
    const simulation = await find(request.folder);
    const stored = await loadGraph(simulation, request.graph);
    if (request.withoutLayout) {
      const names = listNodeNames(stored);
      return { graph: { name: request.graph, names, ...listEdgeEndpoints(stored.source.graph) } };
    }
    const graph = toMeasureInput(stored);
    return { graph: await createGraphPicture(stored, graph, seedOf(simulation), analyzer) };
  };
}

/** Builds the message for drawing a graph: its edges, node positions, and the communities detected with `seed`. */
async function createGraphPicture(
  stored: Pick<StoredGraph, 'source'>,
  graph: ReturnType<typeof toMeasureInput>,
  seed: number,
  analyzer: GraphAnalyzer,
): Promise<MessageInitShape<typeof GraphPictureSchema>> {
  const [communities, { x, y }] = await Promise.all([
    analyzer.communities(graph, seed),
    analyzer.layout(graph),
  ]);
  return {
    name: wellFormed(stored.source.name),
    names: listNodeNames(stored),
    ...listEdgeEndpoints(stored.source.graph),
    x: Array.from(x),
    y: Array.from(y),
    communities: Array.from(communities),
  };
}

/** Implements SimulationService.getMeasure. */
export function getMeasure(find: FindSimulation, loadGraph: LoadGraph, analyzer: GraphAnalyzer) {
  return async (
    request: GetMeasureRequest,
  ): Promise<MessageInitShape<typeof GetMeasureResponseSchema>> => {
    const { measure } = request;
    const score = SCORES.find((name) => name === measure);
    if (score === undefined && measure !== 'degree' && measure !== 'community') {
      throw invalid(
        `measure: ${quoteField(measure)} is unknown. Use one of these values: degree, community, ${SCORES.join(', ')}`,
      );
    }
    const simulation = await find(request.folder);
    const stored = await loadGraph(simulation, request.graph);
    if (measure === 'community') {
      const communities = await analyzer.communities(toMeasureInput(stored), seedOf(simulation));
      return { values: Array.from(communities) };
    }
    if (score === undefined) return { values: listDegrees(stored.source.graph) };
    const isLarge = stored.source.graph.nodeCount > MAX_EXACT_NODES;
    const sample =
      (simulation.manifest && findBetweennessSample(simulation.manifest)) ??
      (isLarge ? SAMPLE : null);
    const scores = await analyzer.scores(toMeasureInput(stored), score, seedOf(simulation), sample);
    return { values: Array.from(scores) };
  };
}

/** Returns the seed for community detection: the simulation's seed, or 0 if that is unknown. */
export function seedOf({ seed }: StoredSimulation): number {
  return seed ?? 0;
}

/** Returns the fields of a stored graph that are needed to compute measures. */
export function toMeasureInput({ source, words }: StoredGraph) {
  return { graph: source.graph, name: source.name, words };
}

function listDegrees(graph: Graph): number[] {
  return Array.from({ length: graph.nodeCount }, (_, node) => degreeOf(graph, node));
}

const MEASURE_NAMES = Object.keys(MEASURES) as MeasureName[];

/** Implements SimulationService.measureGraph. */
export function measureGraph(find: FindSimulation, loadGraph: LoadGraph, analyzer: GraphAnalyzer) {
  return async ({
    folder,
    graph,
    measures,
  }: MeasureGraphRequest): Promise<MessageInitShape<typeof MeasureGraphResponseSchema>> => {
    const unknown = measures.find((name) => !Object.hasOwn(MEASURES, name));
    if (unknown !== undefined) {
      throw invalid(`measures: ${quoteField(unknown)} is unknown. Use ${MEASURE_NAMES.join(', ')}`);
    }
    const simulation = await find(folder);
    const stored = await loadGraph(simulation, graph);
    const only = MEASURE_NAMES.filter((name) => measures.length === 0 || measures.includes(name));
    const { findings, remarks } = await analyzer.whole(
      toMeasureInput(stored),
      seedOf(simulation),
      only,
    );
    return measuresMessage({ findings, remarks });
  };
}

function measuresMessage({ findings, remarks }: GraphMeasures) {
  return {
    measures: [...findings].map(([name, { value, error }]) => ({
      name,
      meaning: MEASURES[name].meaning,
      value: value ?? undefined,
      error,
    })),
    remarks: remarks.map(wellFormed),
  };
}

/**
 * The maximum number of nodes for which a preview includes a picture. For larger graphs, computing the layout would
 * take seconds, so the preview shows only measures.
 */
const MAX_DRAWN_NODES = 2000;
/** The graph measures that a preview shows. They are the best indicators of how fast a value spreads in the graph. */
const PREVIEW_MEASURES: readonly MeasureName[] = [
  'nodeCount',
  'numEdges',
  'averageNodeDegree',
  'transitivity',
  'averagePathLength',
  'diameter',
  'numCommunities',
  'modularity',
];
/** The seed for community detection in previews, which have no simulation to take a seed from. */
const PREVIEW_SEED = 0;

/** Returns a function that implements SimulationService.previewGraph for a graph that was read or generated. */
export function createPreviewGraph(analyzer: GraphAnalyzer) {
  return async (
    source: GraphSource,
  ): Promise<MessageInitShape<typeof PreviewGraphResponseSchema>> => {
    const stored = storedGraph(source, sourceHash(source));
    const graph = toMeasureInput(stored);
    const isDrawn = source.graph.nodeCount <= MAX_DRAWN_NODES;
    return {
      graph: isDrawn ? await createGraphPicture(stored, graph, PREVIEW_SEED, analyzer) : undefined,
      ...measuresMessage(await analyzer.whole(graph, PREVIEW_SEED, PREVIEW_MEASURES)),
    };
  };
}
