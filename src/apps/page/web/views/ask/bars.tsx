import {
  capitalized,
  chooseNotation,
  formatValue,
  percentText,
} from '../../../../../analysis/answer/format.ts';
import { defaultStatistic } from '../../../../../analysis/compare/statistic.ts';
import { OUTCOME } from '../../../../../simulation/record/outcomes.ts';
import { ticks } from '../../charts/axis.ts';
import {
  type Chart,
  completeShare,
  type Estimate,
  estimate,
  findClaimProblem,
  type Measure,
} from './measures.ts';
import type { SideResults } from './words.ts';
import './bars.css';

/**
 * A bar chart with one bar for each outcome of each compared simulation (side). Each bar starts at 0, and shows the
 * mean and its 95 % confidence interval both graphically and as numbers.
 */
export function Bars({ chart, played }: { chart: Chart; played: readonly SideResults[] }) {
  const lines = chart.measures.flatMap((measure) =>
    played.map((side, at) => ({ measure, side, at, found: estimate(side.rows, measure) })),
  );
  const max = Math.max(...lines.map(({ found }) => found?.interval?.high ?? found?.value ?? 0));
  const place = (value: number) => `${(100 * Math.max(0, value)) / (max || 1)}%`;
  const marks = ticks(0, max, 3);
  const last = marks.at(-1)!;
  const { digits, symbol } = chooseNotation(last, chart.measures[0]);
  return (
    <table class="bars">
      <caption>{chart.title}</caption>
      <tbody>
        {lines.map(({ measure, side, at, found }) => (
          <tr
            key={`${measure.name} ${at}`}
            data-outcome={measure.name}
            style={{ color: `var(--series-${at + 1})` }}
          >
            <th scope="row">{capitalized(measure.caption ?? side.label)}</th>
            <td class="bar">
              {found !== null && <span class="length" style={{ width: place(found.value) }} />}
              {found?.interval && (
                <span
                  class="spread"
                  style={{
                    left: place(found.interval.low),
                    right: `calc(100% - ${place(found.interval.high)})`,
                  }}
                />
              )}
            </td>
            <td class="number">
              <b>{numberText(side, measure, found)}</b>
              <small>{describeCaveat(side, measure, found)}</small>
            </td>
          </tr>
        ))}
        <tr class="axis">
          <td />
          <td class="bar">
            <div aria-hidden="true">
              {marks.map((tick) => (
                <span key={tick} style={{ left: place(tick) }}>
                  {Number(digits(tick).replaceAll(',', ''))}
                  {tick === last && tick > 0 && symbol}
                </span>
              ))}
            </div>
          </td>
          <td />
        </tr>
      </tbody>
    </table>
  );
}

function numberText({ rows }: SideResults, measure: Measure, found: Estimate | null): string {
  if (found === null) return '–';
  const isLowerBound = findClaimProblem(rows, measure)?.reason === 'cut-short';
  return isLowerBound
    ? `≥${formatValue(found.value, measure)}`
    : formatValue(found.value, measure, found.interval);
}

/**
 * Returns a note such as "98 % delivered" if the value is based on only some of the deliveries or only some of the
 * runs. Otherwise returns an empty string.
 */
function describeCaveat({ rows }: SideResults, { unit }: Measure, found: Estimate | null): string {
  if (rows.length === 0) return '';
  const share = completeShare(rows);
  if (rows[0].delivered !== undefined && share < 1) {
    const isLowerBound = findClaimProblem(rows, defaultStatistic(OUTCOME.delivered)) !== null;
    return `${isLowerBound ? '≥' : ''}${percentText(share)} delivered`;
  }
  const runs = found?.runs ?? 0;
  return unit === 'ms' && runs < rows.length ? `in ${runs} of ${rows.length} runs` : '';
}
