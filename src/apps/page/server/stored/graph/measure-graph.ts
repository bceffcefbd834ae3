import type { MessageInitShape } from '@bufbuild/protobuf';
import type {
  MeasureGraphRequest,
  MeasureGraphResponseSchema,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import {
  type GraphMeasures,
  MEASURES,
  type MeasureName,
} from '../../../../../graph/measures/index.ts';
import { type FindSimulation, shown } from '../find.ts';
import { measuredOf, seedOf } from '../get-graph.ts';
import type { GraphAnalyzer } from '../graph-analyzer.ts';
import { wellFormed } from '../messages.ts';
import { invalid } from '../refusals.ts';
import type { GraphOf } from '../stored-graphs.ts';

const NAMES = Object.keys(MEASURES) as MeasureName[];

/** Implements SimulationService.measureGraph. */
export function measureGraph(find: FindSimulation, graphOf: GraphOf, analyzer: GraphAnalyzer) {
  return async ({
    folder,
    graph,
    measures,
  }: MeasureGraphRequest): Promise<MessageInitShape<typeof MeasureGraphResponseSchema>> => {
    const unknown = measures.find((name) => !Object.hasOwn(MEASURES, name));
    if (unknown !== undefined) {
      throw invalid(`measures: ${shown(unknown)} is unknown. Use ${NAMES.join(', ')}`);
    }
    const simulation = await find(folder);
    const stored = await graphOf(simulation, graph);
    const only = NAMES.filter((name) => measures.length === 0 || measures.includes(name));
    const { findings, remarks } = await analyzer.whole(
      measuredOf(stored),
      seedOf(simulation),
      only,
    );
    return measuresMessage({ findings, remarks });
  };
}

/** Converts the measures of a graph to their message. */
export function measuresMessage({ findings, remarks }: GraphMeasures) {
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
