import type { MessageInitShape } from '@bufbuild/protobuf';
import type { PreviewGraphResponseSchema } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { sourceHash } from '../../../../../graph/content-hash.ts';
import type { GraphSource } from '../../../../../graph/index.ts';
import type { MeasureName } from '../../../../../graph/measures/index.ts';
import { measuredOf, pictureOf } from '../get-graph.ts';
import type { GraphAnalyzer } from '../graph-analyzer.ts';
import { storedGraph } from '../stored-graphs.ts';
import { measuresMessage } from './measure-graph.ts';

/** Graphs with more nodes are only measured, since their layout takes seconds. */
const MOST_DRAWN = 2000;
/** The measures that tell the most about how fast a value spreads. */
const TELLING: readonly MeasureName[] = [
  'nodeCount',
  'numEdges',
  'averageNodeDegree',
  'transitivity',
  'averagePathLength',
  'diameter',
  'numCommunities',
  'modularity',
];
/** Communities depend on a seed, and a preview has none. */
const SEED = 0;

/** Returns a function that implements SimulationService.previewGraph for a graph that was read or generated. */
export function createPreviewGraph(analyzer: GraphAnalyzer) {
  return async (
    source: GraphSource,
  ): Promise<MessageInitShape<typeof PreviewGraphResponseSchema>> => {
    const stored = storedGraph(source, sourceHash(source));
    const graph = measuredOf(stored);
    const isDrawn = source.graph.nodeCount <= MOST_DRAWN;
    return {
      graph: isDrawn ? await pictureOf(stored, graph, SEED, analyzer) : undefined,
      ...measuresMessage(await analyzer.whole(graph, SEED, TELLING)),
    };
  };
}
