/** Reads the latencies in the cells of a table. */
import { msg, setting } from '../../../base/errors/index.ts';
import { formatCount, quoted } from '../../../base/text/index.ts';
import { parseDecimal } from '../../../graph/formats/decimal.ts';
import { LATENCY_UNITS, parseLatency } from '../../../graph/formats/latency-names.ts';
import { isNumeric } from '../../../graph/formats/numeric-attributes.ts';
import {
  ambiguousPointWarning,
  mixedDecimalMarksMessage,
  THOUSANDS,
} from '../../../graph/formats/tables/cells.ts';
import { type Row, textAt } from '../../../graph/formats/tables/rows.ts';
import type { Table } from '../../../graph/formats/tables/table.ts';
import { MAX_LATENCY_MS, MAX_REGIONS } from '../../model/time/regions.ts';
import { isNegative, NO_LATENCY } from './layout.ts';
import { type LatencyMeaning, oneWayFactor } from './meaning.ts';
import type { RowMeanings } from './row-meanings.ts';
import { createSamples } from './samples.ts';
import { createSites } from './sites.ts';

/** The maximum number of latencies in a table. It allows one row for each ordered pair of sites. */
const MAX_SAMPLES = MAX_REGIONS ** 2;

/** Collects the site names and latencies in a table's cells. */
export type CellReader = ReturnType<typeof createCellReader>;

/** Creates a reader. `common` is the meaning of the numbers in a row that does not say otherwise. */
export function createCellReader(table: Table, common: LatencyMeaning, meanings: RowMeanings) {
  const { separator, error, warn } = table;
  let meaning = common;
  let factor = oneWayFactor(meaning);
  const sites = createSites(table);
  const samples = createSamples();
  let withUnit = 0;
  let withPoint = '';
  let withComma = '';
  let hasEmptyCells = false;
  let negatives: { text: string; line: number; count: number } | undefined;

  /** Applies what a row says about its numbers. Returns false if they are not latencies. */
  function startRow(row: Row): boolean {
    const { latencyUnit, roundTrip, isOther } = meanings.explain(row);
    // What all rows say is part of `common`, where flags override it.
    const said = meanings.sampled.common;
    const hasUnit = latencyUnit !== undefined && latencyUnit !== said.latencyUnit;
    const hasKind = roundTrip !== undefined && roundTrip !== said.roundTrip;
    meaning =
      hasUnit || hasKind
        ? {
            latencyUnit: hasUnit ? latencyUnit : common.latencyUnit,
            roundTrip: hasKind ? roundTrip : common.roundTrip,
          }
        : common;
    factor = oneWayFactor(meaning);
    return !isOther;
  }

  /**
   * Parses a latency such as "4e-2", "42,5" or "42.5ms", and returns NaN if the text is invalid. "1,234" also gives
   * NaN, because the comma could be a decimal or a thousands separator. In a semicolon-separated table, however, a
   * comma is always a decimal separator.
   */
  function parseText(text: string): number {
    const isDecimal = separator === ';' || !THOUSANDS.test(text);
    if (isDecimal && /\d,\d/.test(text)) withComma ||= text;
    const plain = isDecimal ? text.replace(',', '.') : text;
    if (isNumeric(plain)) return Number(plain);
    withUnit++;
    return parseLatency(plain) / LATENCY_UNITS[meaning.latencyUnit ?? 'ms'];
  }

  /** Adds the number in a cell as a sample, unless it is missing. */
  function add(row: Row, cell: number, from: number, to: number): void {
    const start = row.cells[3 * cell];
    const end = row.cells[3 * cell + 1];
    let value = parseDecimal(row.codes, start, end);
    if (!(value >= 0) || start === end) {
      const text = textAt(row, cell);
      const isPlaceholder = NO_LATENCY.test(text);
      if (isPlaceholder || isNegative(text)) {
        hasEmptyCells = true;
        if (isPlaceholder) return;
        negatives ??= { text, line: row.line, count: 0 };
        negatives.count++;
        return;
      }
      value = parseText(text);
    } else if (
      withPoint === '' &&
      (value % 1 !== 0 || (end - start > 4 && row.text[end - 4] === '.'))
    ) {
      withPoint = textAt(row, cell);
      if (separator === ';' && THOUSANDS.test(withPoint)) warn(ambiguousPointWarning(withPoint));
    }
    const ms = value * factor;
    if (!(ms >= 0 && ms <= MAX_LATENCY_MS)) {
      throw error(
        msg`the latency from ${quoted(sites.nameOf(from))} to ${quoted(sites.nameOf(to))} is ${quoted(textAt(row, cell))}: write a latency between 0 and one hour without thousands separators, such as 42.5. If the values are not in ${meaning.latencyUnit ?? 'ms'}, use ${setting('latencyUnit')}`,
        row.line,
      );
    }
    if (withPoint !== '' && withComma !== '') {
      throw error(mixedDecimalMarksMessage(withPoint, withComma), row.line);
    }
    if (samples.size() === MAX_SAMPLES)
      throw error(
        `the table has more than ${MAX_SAMPLES} latencies, which is the limit: remove some rows`,
        row.line,
      );
    samples.add(from, to, ms);
    sites.connect(from, to);
  }

  return {
    sites,
    samples,
    startRow,
    add,
    /** Warns of the negative numbers other than -1, which is the usual one for "not measured". */
    warnOfNegatives(): void {
      if (negatives === undefined) return;
      const { text, line, count } = negatives;
      warn(
        `${formatCount(count, 'negative number is', 'negative numbers are')} read as not measured, such as ${text} in line ${table.lineOf?.(line) ?? line}.`,
      );
    },
    hasEmptyCells: () => hasEmptyCells,
    hasOnlyUnits: () => withUnit === samples.size(),
  };
}
