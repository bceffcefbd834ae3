import type { ComponentChildren } from 'preact';
import type { Spread, WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { count } from '../../format.ts';
import { describeSpread, formatSeconds, nameSubject } from './spread.ts';

/** Shows how the latest news or write has spread. Before there is any, it shows its children. */
export function SpreadLine(props: { report: WatchedNodes; children: ComponentChildren }) {
  const { report } = props;
  const { spread } = report;
  return (
    <div class="news-line">
      {spread && spread.delaysMs.length > 0 && <Curve spread={spread} />}
      <p role="status">{spread ? describeSpread(spread, report) : props.children}</p>
    </div>
  );
}

/** The plot within the picture, in pixels. */
const PLOT = { left: 38, right: 148, top: 6, bottom: 38 };

/** The share of the nodes that are up and have it, with a step for each of them. */
function Curve({ spread }: { spread: Spread }) {
  const { delaysMs: delays, up } = spread;
  const { left, right, top, bottom } = PLOT;
  const duration = delays.at(-1)!;
  const x = (delay: number): number => left + ((right - left) * delay) / Math.max(duration, 1);
  const y = (holders: number): number => bottom - ((bottom - top) * holders) / up;
  const steps = delays.map((delay, earlier) => `H${x(delay)}V${y(earlier + 1)}`);
  const label = `The share of nodes with the ${nameSubject(spread)} over time: ${count(delays.length)} of ${count(up)} after ${formatSeconds(duration)}`;
  return (
    <svg width="150" height="52" role="img" aria-label={label}>
      <path class="axes" d={`M${left} ${top}H${right}M${left} ${bottom}H${right}`} />
      <path class="curve" d={`M${left} ${bottom}${steps.join('')}`} />
      <text x={left - 4} y={top + 4}>
        100 %
      </text>
      <text x={left - 4} y={bottom + 4}>
        0
      </text>
      {duration > 0 && (
        <text x={right} y={bottom + 12}>
          {formatSeconds(duration)}
        </text>
      )}
    </svg>
  );
}
