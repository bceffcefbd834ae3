import { MANY_ROWS } from '../../../../analysis/answer/arrange.ts';
import './dot-chart.css';
import { ALL_EQUAL_TEXT, isZeroWidth } from '../../../../analysis/answer/format.ts';
import { decimal } from '../format.ts';
import { formatNumber } from './axis.ts';
import { Drawing } from './drawing.tsx';
import {
  axisTitle,
  computeAxisRange,
  type DotHeads,
  type DotRow,
  drawAxis,
  drawTrack,
  nameTitle,
} from './tracks.ts';

interface DotChartProps {
  rows: readonly DotRow[];
  label: string;
  /** Without headings, `label` is shown. */
  heads?: DotHeads;
  /** Formats a position on the axis, if it needs a unit. */
  format?: (value: number) => string;
  startsAtZero?: boolean;
}

/**
 * Draws a dot for the value of each row, and a bar for its interval. Names and numbers are cells of a table, so that they
 * wrap, and can be links.
 */
export function DotChart({ rows, label, heads, format, startsAtZero = false }: DotChartProps) {
  const span = computeAxisRange(rows, startsAtZero);
  const hasRemarks = rows.some(({ remark }) => remark !== '');
  const hasDots = rows.some(({ value }) => value !== undefined);
  const axis = heads && axisTitle(heads, rows);
  return (
    <table class={rows.length > MANY_ROWS ? 'ranking dense' : 'ranking'}>
      <caption class={heads && 'unseen'}>{label}</caption>
      {heads && (
        <thead>
          <tr>
            <th scope="col">{nameTitle(heads, rows)}</th>
            <th scope="col" class="track">
              {axis}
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
      )}
      <tbody>
        {rows.map((row) => (
          <tr key={row.label} class={row.isLeader ? 'leader' : ''}>
            <th scope="row">
              <a href={row.link}>
                <bdi>{row.label}</bdi>
              </a>
            </th>
            <td class="track">
              <Drawing draw={(width) => drawTrack(row, span, width)} />
              <span class="unseen">{intervalText(row, format)}</span>
            </td>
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
          <td class={hasDots ? 'track' : 'track empty'}>
            <Drawing draw={(width) => drawAxis(span, width, format ?? formatNumber)} />
            <span class="unit">{axis}</span>
          </td>
        </tr>
      </tfoot>
    </table>
  );
}

function intervalText({ interval }: DotRow, format: (value: number) => string = decimal): string {
  if (interval === undefined) return '';
  if (isZeroWidth(interval)) return ALL_EQUAL_TEXT;
  return `${format(interval.low)} to ${format(interval.high)}`;
}
