import type { MessageInitShape } from '@bufbuild/protobuf';
import pLimit from 'p-limit';
import { type Comparison, comparisonMessage } from '../../../../../analysis/compare/index.ts';
import { hasDetails } from '../../../../../analysis/compare/output/message.ts';
import type { PageFigure, ReportData, Spread } from '../../../../../analysis/report/index.ts';
import { measureCompared } from '../../../../../analysis/report/measured.ts';
import { replayRuns } from '../../../../../analysis/report/replayed-runs.ts';
import type { CollectedRun } from '../../../../../analysis/report/spread.ts';
import { readRecords } from '../../../../../analysis/results/index.ts';
import { inputError } from '../../../../../base/errors/index.ts';
import type {
  Contestant,
  GetReportRequest,
  GetReportResponseSchema,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { workInThread } from '../../../../../base/runtime/threads.ts';
import { shellWord } from '../../../../../base/text/index.ts';
import type { Storage } from '../../../../../storage/index.ts';
import { yielding } from '../../../replay/index.ts';
import { spellLabel } from '../../../web/labels.ts';
import type { CandidateLoader, LoadedCandidate } from '../compare.ts';
import type { PrepareRuns } from '../prepared-runs.ts';
import { tooLarge } from '../rpc-errors.ts';
import type { LoadGraph } from '../stored-graphs.ts';
import { computeAnswer, computeTrend, figureMessage, type MeasureCandidate } from './get-answer.ts';

/** The input of the thread that writes a report. */
export interface ReportWork extends Pick<ReportData, 'measures' | 'replayed' | 'command'> {
  readonly comparison: Comparison;
  readonly curves: readonly Curves[];
}

/** The output of the thread that writes a report. */
export interface ReportWorkResult {
  readonly html: string;
  readonly figures: readonly PageFigure[];
}

/** The curves of one candidate's runs. */
interface Curves extends Pick<Spread, 'folder' | 'graph' | 'parameters'> {
  readonly runs: readonly CollectedRun[];
}

/** The maximum number of queued reports. Reports are written one at a time. */
const MAX_WAITING = 8;
/** The maximum number of runs per simulation in a report. Finding one candidate's curves reads all of them. */
const MAX_RUNS_READ = 50_000;
/** The maximum number of values in all curves of a report. It is limited because the curves are held in memory. */
const MAX_CURVE_VALUES = 4_000_000;
const LARGE_REPORT_HINT = 'run gossip compare --report to write a report of this size';

/** Writes a report from what `getReport` has read. */
type WriteReport = (work: ReportWork) => Promise<ReportWorkResult>;

/** Creates a function that writes each report in a new thread, so that the server stays responsive. `signal` stops it. */
export function createReportWorker(signal: AbortSignal): WriteReport {
  return (work) => workInThread('src/apps/web-ui/server/stored/report/report.worker', work, signal);
}

/** Implements SimulationService.getReport. `signal` stops the replays. */
export function getReport(
  storage: Storage,
  candidateLoader: CandidateLoader,
  measure: MeasureCandidate,
  loadGraph: LoadGraph,
  prepareRuns: PrepareRuns,
  writeReport: WriteReport,
  signal: AbortSignal,
) {
  const enqueue = pLimit(1);

  async function write(request: GetReportRequest): Promise<ReportWorkResult> {
    const { contestants, baseline, question, answerTo } = request;
    const loaded = await (answerTo || question
      ? candidateLoader.loadAll(answerTo?.contestants ?? contestants)
      : candidateLoader.loadForRanking(request));
    const { comparison } = answerTo
      ? await computeAnswer(loaded, answerTo, measure)
      : question
        ? await computeTrend(loaded, question, measure)
        : comparisonMessage(
            loaded.map(({ sample }) => sample),
            baseline,
            spellLabel,
          );
    const work: ReportWork = {
      comparison,
      curves: await readCurves(storage, loaded),
      measures: await measureCompared(comparison, ({ conditions: { sha256 } }, names) =>
        measure(loaded.find(({ sample }) => sample.conditions.sha256 === sha256)!, names),
      ),
      replayed: await replayRuns(comparison.inTime ?? comparison, {
        signal,
        notice: () => {},
        async rebuild(row) {
          const { simulation } = loaded.find(({ sample }) => sample.folder === row.folder)!;
          const graph = await loadGraph(simulation, row.graph);
          const setup = await prepareRuns(simulation, graph, row.execution);
          if ('problem' in setup) throw inputError(setup.problem);
          return { storage, simulation, host: setup.host, graph: graph.source.graph };
        },
      }),
      command: formatReproduceCommand(request, comparison, loaded.length),
    };
    return writeReport(work);
  }

  return async (
    request: GetReportRequest,
  ): Promise<MessageInitShape<typeof GetReportResponseSchema>> => {
    if (enqueue.activeCount + enqueue.pendingCount > MAX_WAITING) {
      throw tooLarge('too many reports are being written; try again in a minute');
    }
    const { html, figures } = await enqueue(() => write(request));
    return { html: html.toWellFormed(), figures: figures.map(figureMessage) };
  };
}

async function readCurves(storage: Storage, loaded: readonly LoadedCandidate[]): Promise<Curves[]> {
  const all: Curves[] = [];
  let numbers = 0;
  // All executions of a simulation on one graph are stored together, so group the candidates by simulation and graph,
  // and read each group once.
  const places = Map.groupBy(loaded, ({ simulation, graph }) => `${simulation.folder}/${graph}`);
  for (const group of places.values()) {
    const [{ simulation, graph }] = group;
    const { folder, manifest, finished } = simulation;
    // Only simulations with a manifest have curves.
    if (manifest === null) continue;
    if (finished > MAX_RUNS_READ)
      throw tooLarge(`${folder} has over ${MAX_RUNS_READ} runs: ${LARGE_REPORT_HINT}`);
    const runs = new Map(
      group.map(({ sample }): [number, CollectedRun[]] => [sample.execution, []]),
    );
    for await (const record of yielding(readRecords(storage, simulation, graph))) {
      const { execution, holding, spread, activeNodes, meanErrors, delivery, delivery_histogram } =
        record;
      if (!runs.has(execution) || record.is_late) continue;
      numbers +=
        (holding ?? spread ?? delivery ?? []).length + (activeNodes ?? meanErrors ?? []).length;
      // A character takes an eighth of the memory of a number.
      numbers += (delivery_histogram?.length ?? 0) / 8;
      if (numbers > MAX_CURVE_VALUES) {
        throw tooLarge(
          `the curves of these runs have over ${MAX_CURVE_VALUES} values: ${LARGE_REPORT_HINT}`,
        );
      }
      runs
        .get(execution)!
        .push(
          (activeNodes ?? meanErrors) ? record : { holding, spread, delivery, delivery_histogram },
        );
    }
    for (const { parameters, execution } of group.map(({ sample }) => sample))
      all.push({ folder, graph, parameters, runs: runs.get(execution)! });
  }
  return all;
}

/**
 * Returns shell commands that reproduce the comparison. Normally the result is a call of `gossip compare`, but that
 * command cannot select individual executions. If the request selects individual executions, the returned commands
 * start and open the web UI instead.
 */
function formatReproduceCommand(
  request: GetReportRequest,
  { trend }: Comparison,
  samples: number,
): string {
  const details = request.answerTo !== undefined && hasDetails(request.answerTo, samples);
  const { contestants, question, baseline, require, minimize } = request.answerTo ?? {
    ...request,
    question: request.question && { ...request.question, outcome: trend?.statistic.name },
    baseline: request.question ? undefined : request.contestants[request.baseline - 1],
    require: [],
    minimize: '',
  };
  const choices = [
    ['outcome', question?.outcome],
    ['by', question?.by],
    ['panels', question?.panels.join()],
    ...require.map((limit) => ['require', limit]),
    ['minimize', minimize],
  ].filter((choice): choice is string[] => Boolean(choice[1]));
  if (baseline === undefined && contestants.every(({ graph }) => graph === '')) {
    const words = [
      ...new Set(contestants.map(({ folder }) => `RESULTS/${folder}`)),
      ...(details ? ['--details'] : []),
      ...choices.flatMap(([name, value]) => [`--${name}`, value]),
    ];
    return `gossip compare ${words.map((word) => shellWord(word)).join(' ')} --report report.html`;
  }
  const toParam = ({ folder, graph, execution }: Contestant) =>
    (graph === '' ? [folder] : [folder, graph, execution || 1]).map(encodeURIComponent).join('/');
  const params = [
    ...contestants.map((candidate) => `with=${toParam(candidate)}`),
    ...choices.map(([name, value]) => `${name}=${encodeURIComponent(value)}`),
    ...(baseline ? [`baseline=${toParam(baseline)}`] : []),
    ...(request.answerTo ? [`details=${Number(details)}`] : []),
  ];
  return `gossip serve --results RESULTS\nopen ${shellWord(`http://localhost:8080/#/compare?${params.join('&')}`)}`;
}
