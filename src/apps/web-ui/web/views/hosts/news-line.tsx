import type { ComponentChildren } from 'preact';
import { count } from '../../format.ts';
import { describeNews, formatSeconds, type News } from './news.ts';
import type { Services } from './node-states.ts';

/** Shows how the latest news has spread. Before there is any, it shows its children. */
export function NewsLine(props: { services: Services; children: ComponentChildren }) {
  const { news, report } = props.services;
  return (
    <div class="news-line">
      {news !== null && news.delays.length > 0 && <NewsCurve news={news} />}
      <p role="status">{news === null ? props.children : describeNews(news, report)}</p>
    </div>
  );
}

/** The plot within the picture, in pixels. */
const PLOT = { left: 38, right: 148, top: 6, bottom: 38 };

/** The share of the nodes that are up and hold the news, with a step for each of them. */
function NewsCurve({ news: { delays, up } }: { news: News }) {
  const { left, right, top, bottom } = PLOT;
  const duration = delays.at(-1)!;
  const x = (delay: number): number => left + ((right - left) * delay) / Math.max(duration, 1);
  const y = (holders: number): number => bottom - ((bottom - top) * holders) / up;
  const steps = delays.map((delay, earlier) => `H${x(delay)}V${y(earlier + 1)}`);
  const label = `The share of nodes with the news over time: ${count(delays.length)} of ${count(up)} after ${formatSeconds(duration)}`;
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
