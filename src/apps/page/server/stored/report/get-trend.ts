import { setImmediate } from 'node:timers/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { ConnectError } from '@connectrpc/connect';
import { trendMessage } from '../../../../../analysis/compare/index.ts';
import type { PageFigure } from '../../../../../analysis/report/index.ts';
import { measureNamed } from '../../../../../analysis/report/stored-measures.ts';
import { GossipError } from '../../../../../base/errors/index.ts';
import type {
  GetTrendRequest,
  GetTrendResponseSchema,
  Question,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphMeasures, MeasureName } from '../../../../../graph/measures/index.ts';
import type { EnterContestants, Entered } from '../compare.ts';
import { measuredOf, seedOf } from '../get-graph.ts';
import type { GraphAnalyzer } from '../graph-analyzer.ts';
import type { GraphOf } from '../stored-graphs.ts';

/** Returns measures of a contestant's graph; null if it is too large or cannot be measured. */
export type MeasureEntered = (
  entered: Entered,
  names: readonly MeasureName[],
) => Promise<GraphMeasures['findings'] | null>;

/** Creates the function. */
export function createMeasureEntered(graphOf: GraphOf, analyzer: GraphAnalyzer): MeasureEntered {
  return async ({ simulation, graph }, names) => {
    try {
      const stored = await graphOf(simulation, graph);
      return (await analyzer.whole(measuredOf(stored), seedOf(simulation), names)).findings;
    } catch (error) {
      if (error instanceof ConnectError || error instanceof GossipError) return null;
      throw error;
    }
  };
}

/** Answers a question about contestants, and measures their graphs if it names a measure. */
export async function answerTrend(
  entered: readonly Entered[],
  question: Question | undefined,
  measure: MeasureEntered,
) {
  const name = measureNamed(question?.by ?? '');
  const values = new Map<string | null, number | null>([[null, null]]);
  for (const one of entered) {
    const { sha256 } = one.sample.conditions;
    if (name === undefined || values.has(sha256)) continue;
    values.set(sha256, (await measure(one, [name]))?.get(name)?.value ?? null);
  }
  // Lets other tasks run before the comparison, which takes a while.
  await setImmediate();
  const samples = entered.map(({ sample }) => sample);
  return trendMessage(samples, question, name && values);
}

/** Implements SimulationService.getTrend. It reads only the rows of runs, which are cached, and no curves. */
export function getTrend(enter: EnterContestants, measure: MeasureEntered) {
  return async (
    asked: GetTrendRequest,
  ): Promise<MessageInitShape<typeof GetTrendResponseSchema>> => {
    const entered = await enter.ofTrend(asked.contestants);
    const { comparison, ...told } = await answerTrend(entered, asked.question, measure);
    if (asked.withoutFigure) return told;
    // A new thread would take longer to load the charts than it takes to draw them here.
    const { pageFigures } = await import('../../../../../analysis/report/figures.ts');
    const [figure] = pageFigures(comparison, { spreads: [], measures: [] });
    return { ...told, figure: figure && figureMessage(figure) };
  };
}

/** Converts a figure to its message. */
export function figureMessage({ title, caption, wide, narrow }: PageFigure): PageFigure {
  return {
    title: title.toWellFormed(),
    caption: caption.toWellFormed(),
    wide: wide.toWellFormed(),
    narrow: narrow.toWellFormed(),
  };
}
