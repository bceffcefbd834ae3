import { ALL_EQUAL_TEXT, capitalized, isZeroWidth } from '../../../../analysis/answer/format.ts';
import { formatNumber, ticks } from '../charts/axis.ts';
import { decimal } from '../format.ts';
import type { DotRow } from './dot-rows.ts';
import './answer.css';

/**
 * The approximate number of axis ticks to request from `ticks`. That function may return fewer, but with this value it
 * returns at least two.
 */
const TICK_COUNT = 5;

type Span = readonly [low: number, high: number];

/**
 * Draws a dot for the value of each row, and a bar for its 95 % confidence interval.
 *
 * The chart is an HTML table, although the figures in reports are drawn with the library Observable Plot. The chart
 * appears in the first view that loads, and Observable Plot would add 84 kB to that view's 142 kB of code.
 */
export function DotChart({
  rows,
  label,
  heads,
}: {
  rows: readonly DotRow[];
  label: string;
  /** The headings of the columns. `axis` is the quantity with its unit. */
  heads: Readonly<Record<'name' | 'axis' | 'value' | 'remark', string>>;
}) {
  const span = computeAxisRange(rows);
  const hasRemarks = rows.some(({ remark }) => remark !== '');
  return (
    <table class="ranking">
      <caption class="unseen">{label}</caption>
      <thead>
        <tr>
          <th scope="col">{heads.name}</th>
          <th scope="col" class="track">
            {capitalized(heads.axis)}
            {rows.some(({ interval }) => interval) && ', with 95 % interval'}
          </th>
          <th scope="col" class="number">
            {heads.value}
          </th>
          {hasRemarks && (
            <th scope="col" class="number">
              {heads.remark}
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.label}>
            <th scope="row">
              <a href={row.link}>
                <bdi>{row.label}</bdi>
              </a>
            </th>
            <Track row={row} span={span} />
            <td class="number">
              <b>{row.text}</b>
            </td>
            {hasRemarks && <td class="number quiet">{row.remark}</td>}
          </tr>
        ))}
      </tbody>
      {/* Hide the axis from screen readers, because each row already states its interval in numbers. */}
      <tfoot aria-hidden="true">
        <tr>
          <td />
          <td class="track">
            <span class="axis">
              {ticks(Math.max(0, span[0]), span[1], TICK_COUNT).map((mark) => (
                <span key={mark} style={{ left: toAxisPercent(span, mark) }}>
                  {formatNumber(mark)}
                </span>
              ))}
            </span>
            <span class="unit">{heads.axis}</span>
          </td>
        </tr>
      </tfoot>
    </table>
  );
}

function Track({ row: { value, interval, color }, span }: { row: DotRow; span: Span }) {
  const at = (position: number) => toAxisPercent(span, position);
  return (
    <td class="track">
      <span class="line">
        {interval !== undefined && !isZeroWidth(interval) && (
          <span
            class="interval"
            style={{
              left: at(interval.low),
              right: `calc(100% - ${at(interval.high)})`,
              background: color,
            }}
          />
        )}
        {value !== undefined && (
          <span class="mean" style={{ left: at(value), background: color }} />
        )}
      </span>
      {interval !== undefined && (
        <span class="unseen">
          {isZeroWidth(interval)
            ? ALL_EQUAL_TEXT
            : `${decimal(interval.low)} to ${decimal(interval.high)}`}
        </span>
      )}
    </td>
  );
}

function toAxisPercent([low, high]: Span, position: number): string {
  return `${(100 * (position - low)) / (high - low)}%`;
}

/** Returns the axis range that covers all values and their intervals, with a margin on both sides. */
function computeAxisRange(rows: readonly DotRow[]): Span {
  const ends = rows.flatMap(({ value, interval }) => [
    ...(value === undefined ? [] : [value]),
    ...(interval === undefined ? [] : [interval.low, interval.high]),
  ]);
  if (ends.length === 0) return [0, 1];
  const [low, high] = [Math.min(...ends), Math.max(...ends)];
  const margin = 0.06 * (high - low) || 1;
  return [low - margin, high + margin];
}
