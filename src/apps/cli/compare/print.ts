import type { Answer } from '../../../analysis/answer/answer.ts';
import { renderLatex } from '../../../analysis/answer/latex.ts';
import { renderMarkdown } from '../../../analysis/answer/markdown.ts';
import { csvOf } from '../../../analysis/compare/csv.ts';
import { answerOf, answersOf, type Comparison } from '../../../analysis/compare/index.ts';
import { jsonOf } from '../../../analysis/compare/json.ts';
import { isLive } from '../../../analysis/compare/late-runs.ts';
import { type LiveSummary, liveAnswer, liveCells } from '../../../analysis/live/index.ts';
import { liveJson, noticeLate } from '../run/live-answer.ts';
import { renderAnswers } from '../terminal/answer.ts';
import { forReader } from '../terminal/print.ts';

/** The output formats of a comparison. */
export const COMPARISON_FORMATS = ['table', 'markdown', 'latex', 'csv', 'json'] as const;
export type ComparisonFormat = (typeof COMPARISON_FORMATS)[number];

/**
 * Returns a comparison, followed by live runs beside their predictions.
 *
 * @param comparison null if all runs were late
 * @param explain whether the format `table` also has all findings, settings and definitions, as the others always do
 * @param further answers that follow in the formats for people
 */
export function answerText(
  comparison: Comparison | null,
  format: ComparisonFormat,
  live?: LiveSummary,
  explain = false,
  further: readonly Answer[] = [],
): string {
  if (format === 'json')
    return `${jsonOf({ ...(comparison && withAnswers(comparison)), ...(live && liveJson(live)) })}\n`;
  if (format === 'csv') return csvOf(comparison, live && [liveCells(live)]);
  const isRepeat = comparison !== null && live !== undefined && isOneLiveRow(comparison);
  const answers = [
    ...(isRepeat ? [] : answersOf(comparison)),
    ...(live ? [liveAnswer(live)] : []),
    ...further,
  ];
  if (format === 'table')
    return `${renderAnswers(answers, { width: process.stdout.columns, explain })}\n`;
  return answers.map(format === 'latex' ? renderLatex : renderMarkdown).join('\n');
}

/** Returns a comparison with the answer of each of its parts. */
function withAnswers({ inTime, ...comparison }: Comparison): object {
  return {
    ...comparison,
    answer: answerOf(comparison),
    ...(inTime && { inTime: withAnswers(inTime) }),
  };
}

/** Checks whether a comparison only ranks one live row, whose table beside its prediction says the same. */
function isOneLiveRow({ graphs, inTime, trend, choice, excluded }: Comparison): boolean {
  const [row, ...others] = graphs.flatMap(({ rows }) => rows);
  return (
    others.length === 0 && isLive(row) && !(row.objection ?? inTime ?? trend ?? choice ?? excluded)
  );
}

/** Prints what answerText returns. */
export function printComparison(
  comparison: Comparison | null,
  { format, explain = false }: { readonly format: ComparisonFormat; readonly explain?: boolean },
  live?: LiveSummary,
  further?: readonly Answer[],
): void {
  const text = answerText(comparison, format, live, explain, further);
  if (format === 'table') console.log(text.slice(0, -1));
  else process.stdout.write(forReader(text));
  if (live && format !== 'table') noticeLate(live);
}
