import { type Comparison, partsOf } from '../../../analysis/compare/index.ts';
import {
  answerOf,
  captionOf,
  csvOf,
  type Detail,
  latexOf,
  latexTables,
  markdownOf,
  markdownTable,
  markdownText,
  problemsOf,
  shortCaption,
  type TextTable,
  tablesOf,
} from '../../../analysis/compare/texts/index.ts';
import {
  type LiveSummary,
  lateSentences,
  liveCaption,
  liveCells,
  liveTables,
} from '../../../analysis/live/index.ts';
import { liveJson, liveText, noticeLate } from '../run/live-answer.ts';
import { forReader } from '../terminal/print.ts';
import { fits, MEMBERSHIP_WIDTH, titledTable, withPointer, wrap } from '../terminal/table.ts';

/** The output formats of a comparison. */
export const COMPARISON_FORMATS = ['table', 'markdown', 'latex', 'csv', 'json'] as const;
export type ComparisonFormat = (typeof COMPARISON_FORMATS)[number];

/**
 * Returns a comparison, followed by live runs beside their predictions.
 *
 * @param comparison null if all runs were late
 * @param explains whether the captions of the format `table` also define the columns, as the others always do
 */
export function answerText(
  comparison: Comparison | null,
  format: ComparisonFormat,
  live?: LiveSummary,
  explains = false,
): string {
  if (format === 'json') {
    const all = { ...comparison, ...(live && liveJson(live)) };
    return `${JSON.stringify(all, withoutDescriptions, 2)}\n`;
  }
  if (format === 'csv') return csvOf(comparison, live && [liveCells(live)]);
  const [ofComparison, ofLive] = TEXTS[format];
  const above = comparison ? ofComparison(comparison, explains) : '';
  return [above, live && ofLive(live, above, explains)].filter(Boolean).join('\n');
}

/** Leaves out the paragraphs that each row has about its protocol. */
function withoutDescriptions(field: string, value: object): object {
  return field === 'timedKind' && value ? { ...value, description: undefined } : value;
}

const notesOf = (live: LiveSummary) => [...liveCaption(live), ...lateSentences(live)];

const TEXTS: Record<
  'table' | 'markdown' | 'latex',
  [
    ofComparison: (comparison: Comparison, explains: boolean) => string,
    ofLive: (live: LiveSummary, above: string, explains: boolean) => string,
  ]
> = {
  table: [
    (comparison, explains) => `${comparisonText(comparison, process.stdout.columns, explains)}\n`,
    (live, above, explains) => `${liveText(live, process.stdout.columns, above, explains)}\n`,
  ],
  markdown: [
    markdownOf,
    (live) =>
      `${[...liveTables(live).map(markdownTable), ...notesOf(live).map(markdownText)].join('\n\n')}\n`,
  ],
  latex: [latexOf, (live) => latexTables(liveTables(live), notesOf(live))],
};

/** Prints what answerText returns. */
export function printComparison(
  comparison: Comparison | null,
  { format, explain = false }: { readonly format: ComparisonFormat; readonly explain?: boolean },
  live?: LiveSummary,
): void {
  const text = answerText(comparison, format, live, explain);
  if (format === 'table') console.log(withPointer(text.slice(0, -1), explain));
  else process.stdout.write(forReader(text));
  if (live && format !== 'table') noticeLate(live);
}

/** Longer names are broken into several lines in narrow tables. */
const LONG_NAME = 22;
/** The layouts from the widest to the narrowest. */
const LAYOUTS: readonly [detail: Detail, isNarrow: boolean][] = [
  [3, false],
  [3, true],
  [2, true],
  [1, true],
];

/**
 * Formats a comparison for a terminal: the answer, one table per graph, and notes on the numbers.
 *
 * @param width the maximum length of a line in characters; wider tables are broken into more lines and fewer columns
 * @param explains whether the notes also define the columns
 */
export function comparisonText(
  comparison: Comparison,
  width = Number.POSITIVE_INFINITY,
  explains = false,
): string {
  if (comparison.inTime) {
    const [inRounds, inTime] = partsOf(comparison).map((part) =>
      comparisonText(part, width, explains),
    );
    return `In rounds\n\n${inRounds}\n\nIn time\n\n${inTime}`;
  }
  const layoutOf = ([detail, isNarrow]: (typeof LAYOUTS)[number]) => {
    const tables = tablesOf(comparison, detail);
    return { detail, tables: (isNarrow ? tables.map(narrow) : tables).map(titledTable) };
  };
  const hasViews = comparison.graphs.some(({ main }) => main);
  const room = hasViews && !Number.isFinite(width) ? MEMBERSHIP_WIDTH : width;
  const { detail, tables } = layoutOf(
    LAYOUTS.find((layout) => layoutOf(layout).tables.every((table) => fits(table, room))) ??
      LAYOUTS[3],
  );
  const lines = (sentences: readonly string[]) =>
    sentences.map((sentence) => wrap(sentence, width)).join('\n');
  return [
    lines(answerOf(comparison)),
    ...tables,
    lines([
      ...problemsOf(comparison),
      ...(explains ? captionOf : shortCaption)(comparison, detail),
    ]),
  ].join('\n\n');
}

/** Returns a narrower table, with intervals and parameters on separate lines. */
function narrow(table: TextTable): TextTable {
  const cell = (text: string, column: number) =>
    table.head[column] === 'algorithm' || (table.head[column] === 'protocol' && text.endsWith(')'))
      ? nameLines(text)
      : text.replace(/ (?=\(|graph$|neighbors$|[\d.]+ % delivered$)/g, '\n');
  return {
    ...table,
    head: table.head.map((text) =>
      text.replace(
        / (?=\(|over|node$|know$|differ$|dead$|deaths$|suspicions$|regions$|agree$)/g,
        '\n',
      ),
    ),
    rows: table.rows.map((cells) => cells.map(cell)),
  };
}

/** Breaks a long algorithm name after a _, and puts each parameter on its own line. */
function nameLines(name: string): string {
  const [algorithm, ...parameters] = name.split(/ \(|, |\)$/).filter((part) => part !== '');
  const lines = [''];
  for (const word of algorithm.split(/(?<=_)/)) {
    if (lines.at(-1)!.length + word.length > LONG_NAME) lines.push('');
    lines[lines.length - 1] += word;
  }
  return [...lines, ...parameters].join('\n  ');
}
