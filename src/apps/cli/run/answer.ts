import { roundsAnswer, timedAnswer } from '../../../analysis/compare/answers/summary.ts';
import { kindOf } from '../../../analysis/compare/data/kinds/index.ts';
import { isLive, withoutLate } from '../../../analysis/compare/data/late-runs.ts';
import { buildCompletedSamples } from '../../../analysis/compare/data/samples.ts';
import { formatResultJson } from '../../../analysis/compare/output/json.ts';
import { resolveBaseline } from '../../../analysis/compare/questions/groups.ts';
import { sortByRounds, summaryRows } from '../../../analysis/compare/questions/summary-rows.ts';
import { timedRows } from '../../../analysis/compare/questions/timed-rows.ts';
import { inputError, msg, setting } from '../../../base/errors/index.ts';
import { prepareLastOutput } from '../../../base/runtime/signals.ts';
import { MEASURES, type MeasureName, parseMeasureNames } from '../../../graph/measures/index.ts';
import {
  type CompletedSimulation,
  type FinishedSimulation,
  formatExportCsv,
} from '../../../simulator/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import type { Storage } from '../../../storage/index.ts';
import { isAllKeyword } from '../../../strategies/index.ts';
import type { RunFlags } from '../flags/run-flags.ts';
import { spellForCommand } from '../program/running-command.ts';
import { renderAnswers } from '../terminal/answer.ts';
import { forReader, notice } from '../terminal/print.ts';
import type { CheckResult } from './check.ts';
import { checkSaveLatency } from './live.ts';
import { listVisualizedRuns, printPictures } from './locate-pictures.ts';
import { errorsText, getMeasureValues, measureGraphs, measuresAnswer } from './measured-graphs.ts';

/** How to print the results of a command. */
export interface AnswerSettings
  extends Pick<RunFlags, 'format' | 'explain' | 'jobs' | 'saveLatency'> {
  /** The algorithm that the others are compared with. */
  readonly baseline: string;
  /** Whether --baseline was given. Tables of timed runs show speed-ups only in that case. */
  readonly isBaselineNamed: boolean;
  /** Whether --algorithm has the keyword `all`, whose table is sorted by rounds. */
  readonly hasAll: boolean;
  /** The measures to print for each graph. */
  readonly measures: readonly MeasureName[];
  /** The result of --check, for JSON output. */
  readonly check?: CheckResult;
}

/**
 * Reads the output settings from the flags. Call this before any run starts, so that errors are reported early.
 *
 * @throws GossipError `input` for an unknown baseline or measure, or for a file that cannot be written
 */
export function answerSettings(
  plans: readonly SimulationPlan[],
  { format, explain, jobs, baseline, withMeasures, saveLatency, algorithm = [] }: RunFlags,
): AnswerSettings {
  checkSaveLatency(
    saveLatency,
    plans.some(({ spec }) => spec.live),
  );
  if (baseline !== undefined && format === 'csv') {
    throw inputError(
      '--baseline requires --format table or --format json: the baseline only affects speed-ups, which CSV output does not include',
    );
  }
  const measures = parseMeasureNames('--with-measures', withMeasures ?? [], MEASURES);
  const parameters = plans.flatMap(({ executions }) => executions.flatMap(Object.keys));
  const twice = measures.find((name) => parameters.includes(name));
  if (twice !== undefined && format === 'csv') {
    throw inputError(
      `--with-measures ${twice}: the CSV output already has a column "${twice}", which holds the algorithm parameter of that name; use --format json`,
    );
  }
  if (measures.length > 0) rejectDifferingComponents(plans);
  return {
    format,
    explain,
    jobs,
    saveLatency,
    baseline: resolveBaseline(plans, baseline),
    isBaselineNamed: baseline !== undefined,
    hasAll: algorithm.some((name) =>
      isAllKeyword(
        name,
        plans.map((plan) => plan.algorithm.name),
      ),
    ),
    measures,
  };
}

/**
 * Rejects simulations that use a disconnected graph in different ways: different components of it, the whole graph, or
 * the graph with added edges. Measures are printed once per graph name, so they would be ambiguous.
 */
function rejectDifferingComponents(plans: readonly SimulationPlan[]): void {
  const graphs = plans.flatMap((plan) => plan.graphs);
  for (const [name, same] of Map.groupBy(graphs, ({ source }) => source.name)) {
    if (new Set(same.map(({ connection, words }) => connection && words.join())).size === 1)
      continue;
    throw inputError(
      msg`--with-measures: the Simulations use different connected components of the graph ${name}, or differ in ${setting('connect')}, so the graph has no single set of measures; run the Simulations without this flag, then get the measures with gossip results --format table --with-measures`,
    );
  }
}

/** Prints results in the place of `printAnswer`, and may return the exit code of its verdict. */
export type Printer = (...results: Parameters<typeof printAnswer>) => Promise<number | undefined>;

/**
 * Prints the results of simulations and the measures of their graphs.
 *
 * @param storage the storage with the traces of live runs. The traces are needed to simulate a prediction of each live
 * run.
 */
export async function printAnswer(
  simulations: readonly CompletedSimulation[],
  settings: AnswerSettings,
  storage: Storage,
  signal?: AbortSignal,
): Promise<undefined> {
  const { format, explain = false, jobs, baseline, isBaselineNamed, measures } = settings;
  // Import the prediction code only if there are live runs.
  const live = simulations.some(({ plan }) => plan.spec.live)
    ? await (await import('./live-answer.ts')).predictLive(storage, simulations, settings, signal)
    : null;
  const plans = simulations.map(({ plan }) => plan);
  const measured = await measureGraphs(plans, measures, { jobs, notice });
  const valuesOn = (graph: string, run?: number) => getMeasureValues(measured, graph, run);
  if (format !== 'table') {
    for (const [graph, found] of measured.findings) {
      const errors = errorsText(found);
      if (errors !== '') notice(`${graph}: estimated: ${errors}`);
    }
  }
  prepareLastOutput();
  if (format === 'csv') {
    process.stdout.write(
      forReader(formatExportCsv(simulations, { columns: measures, cellsOn: valuesOn })),
    );
    return;
  }
  const { rounds = [], time = [] } = Object.groupBy(simulations, ({ plan }) => kindOf(plan).name);
  const rows = summaryRows(rounds, baseline);
  const timed = time.flatMap(buildCompletedSamples);
  if (format === 'json') {
    const names = simulations.map(({ plan: { name, id, folder, seed } }) => ({
      name,
      id,
      folder,
      seed,
    }));
    const all = [...rows, ...(timed.length > 0 ? timedRows(timed, baseline) : [])];
    const described = all.map((row) => ({ ...row, ...valuesOn(row.graph) }));
    const result = {
      simulations: names,
      baseline,
      rows: described,
      ...live?.json,
      check: settings.check,
    };
    console.log(formatResultJson(result, spellForCommand));
    return;
  }
  // Live runs get their own tables, which show everything except speed-ups. Include live runs in the table of timed
  // runs only if --baseline was given, because that flag asks for speed-ups. Late runs are always left out.
  const shown = timed.filter(
    (sample) => (isBaselineNamed || !isLive(sample)) && withoutLate(sample).length > 0,
  );
  const answers = [
    ...(rows.length > 0
      ? [roundsAnswer(settings.hasAll ? sortByRounds(rows) : rows, spellForCommand)]
      : []),
    ...(shown.length > 0
      ? [
          timedAnswer(
            timedRows(shown, isBaselineNamed ? baseline : undefined),
            isBaselineNamed,
            spellForCommand,
          ),
        ]
      : []),
    ...(live?.answers ?? []),
    ...(measures.length > 0 ? [measuresAnswer(measured)] : []),
  ];
  console.log(renderAnswers(answers, { width: process.stdout.columns, explain }));
}

/** Prints where the results are (the folder of a single simulation, or else the parent folder), and their pictures. */
export function printResults(storage: Storage, simulations: readonly FinishedSimulation[]): void {
  const place = storage.describe();
  const text =
    simulations.length === 1
      ? `${place}/${simulations[0].plan.folder}`
      : `${simulations.length} folders in ${place}`;
  console.error(`Results: ${text}`);
  printPictures(storage, listVisualizedRuns(simulations));
}
