import {
  capitalized,
  chooseNotation,
  formatValue,
  NOT_REACHED,
  percentText,
} from '../../../../../analysis/answer/format.ts';
import { poolsRuns } from '../../../../../analysis/compare/pooled.ts';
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
import { isRanked, type SideResults } from './words.ts';
import './bars.css';

/** A side that is not ranked may stretch the axis by at most this factor. A longer bar is cut off. */
const MAX_STRETCH = 1.5;

/**
 * A bar chart with one bar for each outcome of each compared simulation (side). Each bar starts at 0, and shows the
 * value and its 95 % confidence interval both graphically and as numbers.
 */
export function Bars({ chart, played }: { chart: Chart; played: readonly SideResults[] }) {
  const lines = chart.measures.flatMap((measure) =>
    played.map((side, at) => ({ measure, side, at, found: estimate(side.rows, measure) })),
  );
  // The interval of a rate of 0 is only a bound on what the runs could have missed, so it is not drawn.
  const intervalOf = (found: Estimate | null) => (found?.value ? found.interval : null);
  const reach = (some: typeof lines) =>
    Math.max(0, ...some.map(({ found }) => intervalOf(found)?.high ?? found?.value ?? 0));
  const ofRanked = reach(lines.filter(({ side }) => isRanked(side)));
  const max = ofRanked > 0 && reach(lines) > MAX_STRETCH * ofRanked ? ofRanked : reach(lines);
  const place = (value: number) => `${(100 * Math.min(max, Math.max(0, value))) / (max || 1)}%`;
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
              <Bar value={found?.value ?? 0} interval={intervalOf(found)} max={max} place={place} />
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

interface BarProps extends Pick<Estimate, 'value' | 'interval'> {
  /** The end of the axis. */
  readonly max: number;
  /** Returns the position of a value on the axis, as a CSS percentage. */
  readonly place: (value: number) => string;
}

function Bar({ value, interval, max, place }: BarProps) {
  if (value > max) return <span class="length beyond" title="Longer than the axis" />;
  return (
    <>
      <span class="length" style={{ width: place(value) }} />
      {interval && (
        <span
          class="spread"
          style={{ left: place(interval.low), right: `calc(100% - ${place(interval.high)})` }}
        />
      )}
    </>
  );
}

function numberText({ rows }: SideResults, measure: Measure, found: Estimate | null): string {
  if (found === null) return rows.length > 0 && poolsRuns(measure) ? NOT_REACHED : '–';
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
