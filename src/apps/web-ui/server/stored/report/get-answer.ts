import { setImmediate } from 'node:timers/promises';
import type { MessageInitShape } from '@bufbuild/protobuf';
import { ConnectError } from '@connectrpc/connect';
import {
  answerMessage,
  type Comparison,
  trendMessage,
} from '../../../../../analysis/compare/index.ts';
import type { PageFigure } from '../../../../../analysis/report/index.ts';
import { findMeasureByName } from '../../../../../analysis/report/stored-measures.ts';
import { GossipError } from '../../../../../base/errors/index.ts';
import type {
  GetAnswerRequest,
  GetAnswerResponseSchema,
  GetTrendRequest,
  GetTrendResponseSchema,
  Question,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { GraphMeasures, MeasureName } from '../../../../../graph/measures/index.ts';
import { spellLabel } from '../../../web/labels.ts';
import { type CandidateLoader, executionMessage, type LoadedCandidate } from '../compare.ts';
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

/** If a question is about a graph measure, returns its value for the graph of each candidate, by the graph's hash. */
async function measureAll(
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
  // Let other tasks run first, because the comparison that follows blocks the event loop for a while.
  await setImmediate();
  return name && values;
}

/** Computes the answer to a request about these candidates. */
export async function computeAnswer(
  loaded: readonly LoadedCandidate[],
  request: GetAnswerRequest,
  measure: MeasureCandidate,
) {
  const { baseline, question } = request;
  const chosen = loaded.find(
    ({ sample, graph }) =>
      sample.folder === baseline?.folder &&
      graph === baseline.graph &&
      sample.execution === (baseline.execution || 1),
  );
  const samples = loaded.map(({ sample }) => sample);
  return answerMessage(
    samples,
    request,
    spellLabel,
    chosen?.sample,
    await measureAll(loaded, question, measure),
  );
}

/** Computes the trend that a question about these candidates asks for. */
export async function computeTrend(
  loaded: readonly LoadedCandidate[],
  question: Question | undefined,
  measure: MeasureCandidate,
) {
  const samples = loaded.map(({ sample }) => sample);
  return trendMessage(samples, question, spellLabel, await measureAll(loaded, question, measure));
}

/** Implements SimulationService.getAnswer. It needs only the rows of the runs, which are cached, and no curves. */
export function getAnswer(loader: CandidateLoader, measure: MeasureCandidate) {
  return async (
    request: GetAnswerRequest,
  ): Promise<MessageInitShape<typeof GetAnswerResponseSchema>> => {
    const loaded = await loader.loadAll(request.contestants);
    const { comparison, ...response } = await computeAnswer(loaded, request, measure);
    const figures = request.withoutFigures ? [] : await drawFigures(comparison);
    return { ...response, figures, executions: loaded.map(executionMessage) };
  };
}

/** Implements SimulationService.getTrend. */
export function getTrend(loader: CandidateLoader, measure: MeasureCandidate) {
  return async (
    request: GetTrendRequest,
  ): Promise<MessageInitShape<typeof GetTrendResponseSchema>> => {
    const loaded = await loader.loadAll(request.contestants);
    const { comparison, ...response } = await computeTrend(loaded, request.question, measure);
    const [figure] = request.withoutFigure ? [] : await drawFigures(comparison);
    return { ...response, figure };
  };
}

/** Draws in the main thread, because a new thread would spend more time loading the chart code than drawing. */
async function drawFigures(comparison: Comparison): Promise<PageFigure[]> {
  const { pageFigures } = await import('../../../../../analysis/report/figures.ts');
  return pageFigures(comparison, { spreads: [], measures: [] }, spellLabel).map(figureMessage);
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
