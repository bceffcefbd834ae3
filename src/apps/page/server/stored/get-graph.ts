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
import { sampleOf } from '../../../../simulation/plan/index.ts';
import { edgesOf } from '../../replay/edges.ts';
import { type FindSimulation, shown } from './find.ts';
import type { GraphAnalyzer } from './graph-analyzer.ts';
import { wellFormed } from './messages.ts';
import { invalid } from './refusals.ts';
import { type GraphOf, namesOf, type StoredGraph, storedGraph } from './stored-graphs.ts';

const SCORES = ['betweenness', 'eigenvector', 'hubScore'] as const;

/** Implements SimulationService.getGraph. */
export function getGraph(find: FindSimulation, graphOf: GraphOf, analyzer: GraphAnalyzer) {
  return async (
    request: GetGraphRequest,
  ): Promise<MessageInitShape<typeof GetGraphResponseSchema>> => {
    const simulation = await find(request.folder);
    const stored = await graphOf(simulation, request.graph);
    if (request.withoutLayout) {
      const names = namesOf(stored);
      return { graph: { name: request.graph, names, ...edgesOf(stored.source.graph) } };
    }
    const graph = measuredOf(stored);
    return { graph: await pictureOf(stored, graph, seedOf(simulation), analyzer) };
  };
}

/** Builds the message for drawing a graph: its edges, node positions, and the communities detected with `seed`. */
async function pictureOf(
  stored: Pick<StoredGraph, 'source'>,
  graph: ReturnType<typeof measuredOf>,
  seed: number,
  analyzer: GraphAnalyzer,
): Promise<MessageInitShape<typeof GraphPictureSchema>> {
  const [communities, { x, y }] = await Promise.all([
    analyzer.communities(graph, seed),
    analyzer.layout(graph),
  ]);
  return {
    name: wellFormed(stored.source.name),
    names: namesOf(stored),
    ...edgesOf(stored.source.graph),
    x: Array.from(x),
    y: Array.from(y),
    communities: Array.from(communities),
  };
}

/** Implements SimulationService.getMeasure. */
export function getMeasure(find: FindSimulation, graphOf: GraphOf, analyzer: GraphAnalyzer) {
  return async (
    request: GetMeasureRequest,
  ): Promise<MessageInitShape<typeof GetMeasureResponseSchema>> => {
    const { measure } = request;
    const score = SCORES.find((name) => name === measure);
    if (score === undefined && measure !== 'degree' && measure !== 'community') {
      throw invalid(
        `measure: ${shown(measure)} is unknown. Use degree, community, ${SCORES.join(', ')}`,
      );
    }
    const simulation = await find(request.folder);
    const stored = await graphOf(simulation, request.graph);
    if (measure === 'community') {
      const communities = await analyzer.communities(measuredOf(stored), seedOf(simulation));
      return { values: Array.from(communities) };
    }
    if (score === undefined) return { values: degreesOf(stored.source.graph) };
    const sample = simulation.manifest && sampleOf(simulation.manifest);
    const scores = await analyzer.scores(measuredOf(stored), score, seedOf(simulation), sample);
    return { values: Array.from(scores) };
  };
}

/** Returns the seed for community detection: the simulation's seed, or 0 if that is unknown. */
export function seedOf({ seed }: StoredSimulation): number {
  return seed ?? 0;
}

/** Returns the fields of a stored graph that are needed to compute measures. */
export function measuredOf({ source, words }: StoredGraph) {
  return { graph: source.graph, name: source.name, words };
}

function degreesOf(graph: Graph): number[] {
  return Array.from({ length: graph.nodeCount }, (_, node) => degreeOf(graph, node));
}

const MEASURE_NAMES = Object.keys(MEASURES) as MeasureName[];

/** Implements SimulationService.measureGraph. */
export function measureGraph(find: FindSimulation, graphOf: GraphOf, analyzer: GraphAnalyzer) {
  return async ({
    folder,
    graph,
    measures,
  }: MeasureGraphRequest): Promise<MessageInitShape<typeof MeasureGraphResponseSchema>> => {
    const unknown = measures.find((name) => !Object.hasOwn(MEASURES, name));
    if (unknown !== undefined) {
      throw invalid(`measures: ${shown(unknown)} is unknown. Use ${MEASURE_NAMES.join(', ')}`);
    }
    const simulation = await find(folder);
    const stored = await graphOf(simulation, graph);
    const only = MEASURE_NAMES.filter((name) => measures.length === 0 || measures.includes(name));
    const { findings, remarks } = await analyzer.whole(
      measuredOf(stored),
      seedOf(simulation),
      only,
    );
    return measuresMessage({ findings, remarks });
  };
}

/** Converts the measures of a graph to protobuf message fields. */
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

/** A preview of a graph with more nodes than this has measures but no picture, because the layout would take seconds. */
const MOST_DRAWN = 2000;
/** The measures shown in a preview: those that best indicate how fast a value spreads. */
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
/** Community detection needs a seed, and a preview has no simulation to take one from. */
const PREVIEW_SEED = 0;

/** Returns a function that implements SimulationService.previewGraph for a graph that was read or generated. */
export function createPreviewGraph(analyzer: GraphAnalyzer) {
  return async (
    source: GraphSource,
  ): Promise<MessageInitShape<typeof PreviewGraphResponseSchema>> => {
    const stored = storedGraph(source, sourceHash(source));
    const graph = measuredOf(stored);
    const isDrawn = source.graph.nodeCount <= MOST_DRAWN;
    return {
      graph: isDrawn ? await pictureOf(stored, graph, PREVIEW_SEED, analyzer) : undefined,
      ...measuresMessage(await analyzer.whole(graph, PREVIEW_SEED, PREVIEW_MEASURES)),
    };
  };
}
