import { setImmediate } from 'node:timers/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { ConnectError } from '@connectrpc/connect';
import { trendMessage } from '../../../../../analysis/compare/index.ts';
import type { PageFigure } from '../../../../../analysis/report/index.ts';
import { findMeasureByName } from '../../../../../analysis/report/stored-measures.ts';
import { GossipError } from '../../../../../base/errors/index.ts';
import type {
  GetTrendRequest,
  GetTrendResponseSchema,
  Question,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphMeasures, MeasureName } from '../../../../../graph/measures/index.ts';
import type { CandidateLoader, LoadedCandidate } from '../compare.ts';
import { seedOf, toMeasureInput } from '../get-graph.ts';
import type { GraphAnalyzer } from '../graph-analyzer.ts';
import type { LoadGraph } from '../stored-graphs.ts';

/** Returns measures of a candidate's graph, or null if the graph is too large or cannot be measured. */
export type MeasureCandidate = (
  loaded: LoadedCandidate,
  names: readonly MeasureName[],
) => Promise<GraphMeasures['findings'] | null>;

/** Creates a `MeasureCandidate` function that loads the graph and measures it with `analyzer`. */
export function createMeasureCandidate(
  loadGraph: LoadGraph,
  analyzer: GraphAnalyzer,
): MeasureCandidate {
  return async ({ simulation, graph }, names) => {
    try {
      const stored = await loadGraph(simulation, graph);
      return (await analyzer.whole(toMeasureInput(stored), seedOf(simulation), names)).findings;
    } catch (error) {
      if (error instanceof ConnectError || error instanceof GossipError) return null;
      throw error;
    }
  };
}

/**
 * Computes the trend that `question` asks for. If the independent variable of the trend is a graph measure, it first
 * computes that measure for the graph of each candidate.
 */
export async function answerTrend(
  loaded: readonly LoadedCandidate[],
  question: Question | undefined,
  measure: MeasureCandidate,
) {
  const name = findMeasureByName(question?.by ?? '');
  const values = new Map<string | null, number | null>([[null, null]]);
  for (const candidate of loaded) {
    const { sha256 } = candidate.sample.conditions;
    if (name === undefined || values.has(sha256)) continue;
    values.set(sha256, (await measure(candidate, [name]))?.get(name)?.value ?? null);
  }
  // Let other tasks run first, because the comparison blocks the event loop for a while.
  await setImmediate();
  const samples = loaded.map(({ sample }) => sample);
  return trendMessage(samples, question, name && values);
}

/**
 * Implements SimulationService.getTrend. It needs only the result rows of the runs, which are cached. It does not read
 * their progress curves.
 */
export function getTrend(candidateLoader: CandidateLoader, measure: MeasureCandidate) {
  return async (
    request: GetTrendRequest,
  ): Promise<MessageInitShape<typeof GetTrendResponseSchema>> => {
    const loaded = await candidateLoader.loadForTrend(request.contestants);
    const { comparison, ...response } = await answerTrend(loaded, request.question, measure);
    if (request.withoutFigure) return response;
    // Draw the figure in the main thread. A new thread would spend more time loading the chart code than drawing.
    const { pageFigures } = await import('../../../../../analysis/report/figures.ts');
    const [figure] = pageFigures(comparison, { spreads: [], measures: [] });
    return { ...response, figure: figure && figureMessage(figure) };
  };
}

/** Converts a figure to its protobuf message. */
export function figureMessage({ title, caption, wide, narrow }: PageFigure): PageFigure {
  return {
    title: title.toWellFormed(),
    caption: caption.toWellFormed(),
    wide: wide.toWellFormed(),
    narrow: narrow.toWellFormed(),
  };
}
