import type { MessageInitShape } from '@bufbuild/protobuf';
import pLimit from 'p-limit';
import { type Comparison, comparisonMessage } from '../../../../../analysis/compare/index.ts';
import type { PageFigure, ReportData, Spread } from '../../../../../analysis/report/index.ts';
import { readRecords } from '../../../../../analysis/results/index.ts';
import { shellWord } from '../../../../../base/errors/index.ts';
import type {
  GetReportRequest,
  GetReportResponseSchema,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { workInThread } from '../../../../../base/runtime/threads.ts';
import type { RunCurve, Storage } from '../../../../../simulation/storage/index.ts';
import { yielding } from '../../../replay/index.ts';
import type { EnterContestants, Entered } from '../compare.ts';
import { tooLarge } from '../refusals.ts';
import type { MeasureCompared } from './measure-compared.ts';

/** The input of the thread that writes a report. */
export interface ReportWork extends Pick<ReportData, 'measures' | 'command'> {
  readonly comparison: Comparison;
  readonly curves: readonly Curves[];
}

/** What the thread returns. */
export interface ReportWorkDone {
  readonly html: string;
  readonly figures: readonly PageFigure[];
}

/** The curves of one contestant's runs. */
interface Curves extends Pick<Spread, 'folder' | 'graph' | 'parameters'> {
  readonly runs: readonly RunCurve[];
}

/** Maximum number of queued reports. They are written one after the other. */
const MOST_WAITING = 8;
/** Maximum number of runs of a contestant's simulation, which are all read. */
const MOST_READ = 50_000;
/** Maximum number of values in the curves of a report, which are kept in memory. */
const MOST_NUMBERS = 4_000_000;
const ELSEWHERE = 'gossip compare --report writes larger reports';

/** Implements SimulationService.getReport; `signal` stops threads. */
export function getReport(
  storage: Storage,
  enter: EnterContestants,
  measure: MeasureCompared,
  signal: AbortSignal,
) {
  const inTurn = pLimit(1);

  async function write(asked: GetReportRequest): Promise<ReportWorkDone> {
    const entered = await enter(asked);
    const samples = entered.map(({ sample }) => sample);
    const { comparison } = comparisonMessage(samples, asked.baseline);
    const work: ReportWork = {
      comparison,
      curves: await curvesOf(storage, entered),
      measures: await measure(comparison, entered),
      command: commandOf(asked),
    };
    const worker = 'src/apps/page/server/stored/report/report.worker';
    return workInThread<ReportWorkDone>(worker, work, signal);
  }

  return async (
    asked: GetReportRequest,
  ): Promise<MessageInitShape<typeof GetReportResponseSchema>> => {
    if (inTurn.activeCount + inTurn.pendingCount > MOST_WAITING) {
      throw tooLarge('too many reports are being written; try again in a minute');
    }
    const { html, figures } = await inTurn(() => write(asked));
    return {
      html: html.toWellFormed(),
      figures: figures.map(({ title, caption, wide, narrow }) => ({
        title: title.toWellFormed(),
        caption: caption.toWellFormed(),
        wide: wide.toWellFormed(),
        narrow: narrow.toWellFormed(),
      })),
    };
  };
}

async function curvesOf(storage: Storage, entered: readonly Entered[]): Promise<Curves[]> {
  const all: Curves[] = [];
  let numbers = 0;
  for (const { simulation, graph, sample } of entered) {
    const { folder, manifest, finished } = simulation;
    // Only simulations with a manifest have curves.
    if (manifest === null) continue;
    if (finished > MOST_READ) throw tooLarge(`${folder} has over ${MOST_READ} runs: ${ELSEWHERE}`);
    const runs: RunCurve[] = [];
    for await (const record of yielding(readRecords(storage, simulation, graph))) {
      if (record.execution !== sample.execution) continue;
      const { holding, spread } = record;
      numbers += (holding ?? spread ?? []).length;
      if (numbers > MOST_NUMBERS) {
        throw tooLarge(`the curves of these runs have over ${MOST_NUMBERS} numbers: ${ELSEWHERE}`);
      }
      runs.push({ holding, spread });
    }
    all.push({ folder, graph: sample.conditions.graph, parameters: sample.parameters, runs });
  }
  return all;
}

/** Returns commands that open the same comparison in the page. `gossip compare` cannot select single executions. */
function commandOf({ contestants, baseline }: GetReportRequest): string {
  const names = contestants.map(({ folder, graph, execution }) =>
    [folder, graph, execution || 1].map((part) => encodeURIComponent(part)).join('/'),
  );
  const params = names.map((name) => `with=${name}`);
  if (baseline > 0) params.push(`baseline=${names[baseline - 1]}`);
  const link = shellWord(`http://localhost:8080/#/compare?${params.join('&')}`);
  return `gossip serve --results RESULTS\nopen ${link}`;
}
