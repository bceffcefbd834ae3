import { ALL_EQUAL_TEXT, isZeroWidth } from '../../../../analysis/answer/format.ts';
import type { Compared, Summary } from '../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatNumber, ticks } from '../charts/axis.ts';
import { decimal } from '../format.ts';
import { type ShownExecution, toShownExecutions } from '../views/compare/executions.ts';
import './answer.css';

/**
 * The approximate number of axis ticks to request from `ticks`. That function may return fewer, but with this value it
 * returns at least two.
 */
const TICK_COUNT = 5;

/**
 * Ranks strategies, fastest first, with a dot for the mean number of rounds and a bar for its 95 % confidence interval.
 * Each name links to the strategy's first run.
 *
 * The ranking is an HTML table, although the figures in reports are drawn with the library Observable Plot. The ranking
 * appears in the first view that loads, and Observable Plot would add 84 kB to that view's 142 kB of code.
 */
export function Ranking({
  executions,
  hasColors = false,
  label,
}: {
  executions: readonly Compared[];
  /** Whether the dots use the colors of the surrounding charts. Otherwise only the fastest strategies are colored. */
  hasColors?: boolean;
  label: string;
}) {
  const all = toShownExecutions(executions, executions[0]?.runs[0] ?? 1).toSorted(
    (a, b) => a.compared.place - b.compared.place,
  );
  const span = computeAxisRange(executions.flatMap(({ summary }) => summary ?? []));
  const hasSpeedUps = executions.some(({ speedUp }) => speedUp !== undefined);
  return (
    <table class="ranking">
      <caption class="unseen">{label}</caption>
      <thead>
        <tr>
          <th scope="col">Strategy</th>
          <th scope="col" class="track">
            Rounds, with 95 % interval
          </th>
          <th scope="col" class="number">
            Mean
          </th>
          {hasSpeedUps && (
            <th scope="col" class="number">
              Speed-up
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        {all.map((shown) => (
          <Row
            key={shown.key}
            shown={shown}
            span={span}
            hasColors={hasColors}
            hasSpeedUps={hasSpeedUps}
          />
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
            <span class="unit">rounds</span>
          </td>
        </tr>
      </tfoot>
    </table>
  );
}

function Row({
  shown,
  span,
  hasColors,
  hasSpeedUps,
}: {
  shown: ShownExecution;
  span: readonly [number, number];
  hasColors: boolean;
  hasSpeedUps: boolean;
}) {
  const { summary, speedUp, ranks, unpaired } = shown.compared;
  const { mean, interval } = summary ?? {};
  const at = (rounds: number) => toAxisPercent(span, rounds);
  const color = hasColors ? shown.color : ranks?.first === 1 ? 'var(--accent)' : 'var(--text)';
  return (
    <tr>
      <th scope="row">
        <a href={shown.runLink(0)}>
          <bdi>{shown.label}</bdi>
        </a>
      </th>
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
          {mean !== undefined && (
            <span class="mean" style={{ left: at(mean), background: color }} />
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
      <td class="number">
        <b>{decimal(mean)}</b>
      </td>
      {hasSpeedUps && (
        <td class="number quiet">
          {speedUp !== undefined
            ? `${decimal(speedUp.ratio)}×`
            : unpaired === ''
              ? 'baseline'
              : '–'}
        </td>
      )}
    </tr>
  );
}

function toAxisPercent([low, high]: readonly [number, number], rounds: number): string {
  return `${(100 * (rounds - low)) / (high - low)}%`;
}

/** Returns the axis range that covers all means and their intervals, with a margin on both sides. */
function computeAxisRange(
  summaries: readonly Pick<Summary, 'mean' | 'interval'>[],
): readonly [low: number, high: number] {
  const ends = summaries.flatMap(({ mean, interval }) => [
    ...(mean === undefined ? [] : [mean]),
    ...(interval === undefined ? [] : [interval.low, interval.high]),
  ]);
  if (ends.length === 0) return [0, 1];
  const [low, high] = [Math.min(...ends), Math.max(...ends)];
  const margin = 0.06 * (high - low) || 1;
  return [low - margin, high + margin];
}
