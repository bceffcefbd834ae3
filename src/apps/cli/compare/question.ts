import type { Command } from 'commander';
import {
  buildPlannedSamples,
  type Comparison,
  type ComparisonRequest,
  compare,
  computeTrendLayout,
  explainMissingOutcome,
  hasFaultsFor,
  parseCriteria,
  parseStatistic,
  questionError,
  type Sample,
} from '../../../analysis/compare/index.ts';
import { judgeComparison } from '../../../analysis/compare/questions/comparison.ts';
import {
  computeStoredMeasure,
  findMeasureByName,
} from '../../../analysis/report/stored-measures.ts';
import { inputError } from '../../../base/errors/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { listRunOutcomes } from '../../../simulator/record/create-record.ts';
import { OUTCOME, type OutcomeName } from '../../../simulator/record/outcomes.ts';
import type { Storage } from '../../../storage/index.ts';
import { EXIT_CODES } from '../flags/check-flags.ts';
import { listFlag } from '../flags/flags.ts';
import { notice } from '../terminal/print.ts';

/** Names of the flags in QuestionFlags. Study files have fields with the same names. */
export const QUESTION_FLAGS = [
  'outcome',
  'by',
  'panels',
  'details',
  'require',
  'minimize',
] as const;

/** The flags that define the question that a comparison answers. */
export type QuestionFlags = Pick<ComparisonRequest, (typeof QUESTION_FLAGS)[number]> & {
  readonly exitCode?: boolean;
};

/** Adds the options of QuestionFlags. */
export function questionOptions(command: Command): Command {
  return command
    .optionsGroup('Question:')
    .option(
      '--outcome <name>',
      'the outcome to compare, such as "rounds", "messages", "residue" or "reached_all"; timed simulations have outcomes such as "delivery_p99_ms", "delivered" or "bytes_per_item"; to compare a quantile over the runs instead of the mean, append :median or :p90, as in rounds:p90 (default: "rounds"; with --interest, "residue"; in a timed simulation, "mean_ms"; with --deadline, "delivered_in_time"; for membership protocols, an outcome that suits the faults)',
    )
    .option(
      '--by <setting>',
      'the setting or graph measure to plot the outcome against, such as "loss" (default: a fault or numeric setting that varies)',
    )
    .option(
      '--panels <a,b,…>',
      'draw one panel per value of these settings, such as "family"; pass "none" to draw a single panel (default: chosen for legibility)',
      listFlag,
    )
    .option(
      '--require <limit,…>',
      "find the cheapest combination that meets this limit with 95 % confidence; for example, 'rounds<=20' or 'false_deaths<0.001' (upper limit), 'reached_all>=0.99' (lower limit), 'rounds:p99<=30' (quantile) or 'delivery_p99_ms<=0.5s' (with a unit); repeat the flag for several limits",
      listFlag,
    )
    .option(
      '--exit-code',
      'exit with 0 if a combination meets the limits of --require, with 1 if all fail, and with 3 if that is undecided (default with --require)',
    )
    .option('--no-exit-code', 'exit with 0 whether or not the limits of --require are met')
    .option(
      '--minimize <outcome>',
      'choose the parameter combination with the lowest value of this outcome (default with --require: "messages"; in a timed simulation, "bytes_per_item"; in a timed simulation without items, "bytes_per_s"; if all limits are on traffic, the rounds or the time)',
    )
    .option(
      '--details',
      'also print a ranking for each graph and set of conditions, ordered by rounds or, for timed runs, by their main outcome',
    );
}

/**
 * Validates the syntax of the question flags, and the outcome names in them. Throws GossipError `input` if any is
 * invalid.
 *
 * @param plans the simulations that the question is about. If omitted, round-based simulations are assumed.
 */
export function checkQuestion(
  { outcome, ...flags }: QuestionFlags,
  plans: readonly SimulationPlan[] = [],
): void {
  checkExitCode(flags);
  parseCriteria(flags, plans);
  if (outcome !== undefined) parseStatistic(outcome, 'outcome', plans);
}

/**
 * Checks, before any run starts, that the plans can answer the question. They must produce the requested outcomes, and
 * must vary the settings named in --by and --panels. Otherwise, throws GossipError `input`.
 */
export function checkAnswerable(plans: readonly SimulationPlan[], flags: QuestionFlags): void {
  const { by, panels, outcome, minimize, require = [] } = flags;
  checkQuestion(flags, plans);
  const available = new Set(plans.flatMap(listRunOutcomes).map(({ name }) => name));
  const hasRounds = available.has('num_rounds');
  for (const [field, text] of [
    ['outcome', outcome],
    ['minimize', minimize],
    ...require.map((requirement) => ['require', requirement]),
  ]) {
    const statistic =
      text === undefined ? null : parseStatistic(text.replace(/[<>].*/, ''), field, plans);
    if (statistic === null) continue;
    const name = statistic.outcome as OutcomeName;
    // Outcomes that are not in the `OUTCOME` table are derived from the outcomes of round-based runs.
    const isImplied = hasRounds && (!Object.hasOwn(OUTCOME, name) || OUTCOME[name].implied);
    const isDerived = available.has('delivered') && OUTCOME[name]?.derive;
    const isAvailable =
      available.has(name) || isImplied || isDerived || statistic.outcome === 'converged';
    if (!isAvailable || !hasFaultsFor(statistic, () => plans.flatMap(buildPlannedSamples)))
      throw questionError(field!, text!, explainMissingOutcome(statistic, plans));
  }
  if ((by ?? panels) === undefined) return;
  // If round-based and timed plans are mixed, it is enough that one of the two kinds can answer the question.
  if (hasRounds && available.has('mean_ms')) return;
  const samples = plans.flatMap(buildPlannedSamples);
  // The graphs have not been measured yet, so give each graph a distinct placeholder value.
  const values = new Map(samples.map(({ conditions }, index) => [conditions.sha256, index]));
  computeTrendLayout(samples, { by, panels, measured: findMeasureByName(by ?? '') && values });
}

/** Throws GossipError `input` if --exit-code has no verdict to report. */
export function checkExitCode({ exitCode, require = [] }: QuestionFlags): void {
  if (exitCode && require.length === 0)
    throw inputError(
      "--exit-code reports whether limits are met, but there are none: add one, such as --require 'converged>=0.9'",
    );
}

/** Returns the exit code of a command that has printed a comparison. */
export function toExitCode(comparison: Comparison | null, flags: QuestionFlags): number {
  const { require = [], exitCode = require.length > 0 } = flags;
  return exitCode ? EXIT_CODES[judgeComparison(comparison)] : 0;
}

/** Compares samples as the flags specify. If --by names a measure, the graphs are read from `storages`. */
export async function answerQuestion(
  samples: readonly Sample[],
  flags: QuestionFlags & { readonly baseline?: string },
  storages: readonly Storage[],
): Promise<Comparison> {
  const { outcome, by, panels, details, require, minimize, baseline } = flags;
  const measured = await computeStoredMeasure(samples, by ?? '', storages, notice);
  return compare(samples, { outcome, by, panels, details, require, minimize, baseline, measured });
}
