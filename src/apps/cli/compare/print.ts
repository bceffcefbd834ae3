import type { Answer } from '../../../analysis/answer/answer.ts';
import { renderLatex } from '../../../analysis/answer/latex.ts';
import { renderMarkdown } from '../../../analysis/answer/markdown.ts';
import { isLive } from '../../../analysis/compare/data/late-runs.ts';
import {
  type Comparison,
  createComparisonAnswer,
  createComparisonAnswers,
} from '../../../analysis/compare/index.ts';
import { formatComparisonCsv } from '../../../analysis/compare/output/csv.ts';
import { formatResultJson } from '../../../analysis/compare/output/json.ts';
import { type LiveSummary, liveAnswer, liveCells } from '../../../analysis/live/index.ts';
import type { Spelling } from '../../../base/errors/index.ts';
import { prepareLastOutput } from '../../../base/runtime/signals.ts';
import { liveJson, noticeLate } from '../run/live-answer.ts';
import { renderAnswers } from '../terminal/answer.ts';
import { forReader } from '../terminal/print.ts';

/** The output formats of a comparison. */
export const COMPARISON_FORMATS = ['table', 'markdown', 'latex', 'csv', 'json'] as const;
export type ComparisonFormat = (typeof COMPARISON_FORMATS)[number];

/**
 * Formats a comparison. If there are live runs, appends a comparison of those runs with their simulated predictions.
 *
 * @param comparison null if all runs were late (a host fell behind its clock)
 * @param explain whether the `table` format includes all findings, settings and definitions. The other formats always
 * include them.
 * @param further additional answers to append in the human-readable formats
 */
export function formatComparison(
  comparison: Comparison | null,
  format: ComparisonFormat,
  spell: Spelling,
  live?: LiveSummary,
  explain = false,
  further: readonly Answer[] = [],
): string {
  if (format === 'json')
    return `${formatResultJson({ ...(comparison && withAnswers(comparison, spell)), ...(live && liveJson(live)) }, spell)}\n`;
  if (format === 'csv') return formatComparisonCsv(comparison, live && [liveCells(live)]);
  const isRedundant = comparison !== null && live !== undefined && isOneLiveRow(comparison);
  const answers = [
    ...(isRedundant ? [] : createComparisonAnswers(comparison, spell)),
    ...(live ? [liveAnswer(live, spell)] : []),
    ...further,
  ];
  if (format === 'table')
    return `${renderAnswers(answers, { width: process.stdout.columns, explain })}\n`;
  return answers.map(format === 'latex' ? renderLatex : renderMarkdown).join('\n');
}

/** Adds an `answer` field to a comparison and to its nested comparison of timed runs. */
function withAnswers({ inTime, ...comparison }: Comparison, spell: Spelling): object {
  return {
    ...comparison,
    answer: createComparisonAnswer(comparison, spell),
    ...(inTime && { inTime: withAnswers(inTime, spell) }),
  };
}

/**
 * Checks whether the comparison consists of just one row of live runs. Its ranking would then only repeat the table
 * that compares live runs with their simulated predictions.
 */
function isOneLiveRow({ graphs, inTime, trend, choice, excluded }: Comparison): boolean {
  const [row, ...others] = graphs.flatMap(({ rows }) => rows);
  return (
    others.length === 0 && isLive(row) && !(row.objection ?? inTime ?? trend ?? choice ?? excluded)
  );
}

/** Prints the output of `formatComparison`. */
export function printComparison(
  comparison: Comparison | null,
  { format, explain = false }: { readonly format: ComparisonFormat; readonly explain?: boolean },
  spell: Spelling,
  live?: LiveSummary,
  further?: readonly Answer[],
): void {
  const text = formatComparison(comparison, format, spell, live, explain, further);
  prepareLastOutput();
  if (format === 'table') console.log(text.slice(0, -1));
  else process.stdout.write(forReader(text));
  if (live && format !== 'table') noticeLate(live);
}
