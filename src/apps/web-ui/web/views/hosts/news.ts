/** Follows news among nodes that take their own turns. Times are those that the nodes note, so polling does not blur them. */
import type { NodeState } from '../../../../../base/gen/gossip/v1/node_pb.ts';
import type { WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { count } from '../../format.ts';
import { computeBounds } from '../../graph/geometry.ts';
import { shortName } from '../../graph/names.ts';
import { findComponents } from './components.ts';

/** How far a value below all earlier ones has spread. */
export interface News {
  readonly value: number;
  /** When the first node got it, as a time of `NodeClock`. */
  readonly startMs: number;
  /** The milliseconds from then until each node that is up got it, in ascending order. */
  readonly delays: readonly number[];
  /** The numbers of nodes that are up, and that are down. */
  readonly up: number;
  readonly down: number;
  /** Whether it has reached all that it could. It then keeps the numbers of that moment. */
  readonly isOver: boolean;
}

/** Returns the latest news, whoever has sent it, or null if there was none. `last` is the result for `before`. */
export function followNews(
  last: News | null,
  before: WatchedNodes | null,
  report: WatchedNodes,
): News | null {
  if (before?.addresses.join() !== report.addresses.join() || !haveClocks(report)) return null;
  const value = findMinimum(report);
  if (value < findMinimum(before)) return measureNews(value, Infinity, report);
  return last === null || last.isOver ? last : measureNews(last.value, last.startMs, report);
}

/** Whether all nodes take their own turns. */
export function haveClocks({ nodes }: WatchedNodes): boolean {
  return nodes.every(({ clock }) => clock !== undefined);
}

/** Returns the period of the nodes in milliseconds, if all have the same. */
export function findPeriod({ nodes }: WatchedNodes): number | undefined {
  const periods = new Set(nodes.map(({ clock }) => clock?.periodMs));
  return periods.size === 1 ? nodes[0].clock?.periodMs : undefined;
}

function findMinimum({ nodes }: WatchedNodes): number {
  return computeBounds(nodes.map(({ value }) => value))[0];
}

function measureNews(value: number, knownStartMs: number, report: WatchedNodes): News {
  const { nodes } = report;
  const { up, componentOf } = findComponents(report);
  const timeOf = ({ clock }: NodeState): number => clock!.changedAtMs;
  // The first node may have gone down since, or may have been polled just before it got the news.
  const [firstMs] = computeBounds(nodes.filter((node) => node.value === value).map(timeOf));
  const startMs = Math.min(knownStartMs, firstMs);
  const holders = up.filter((node) => nodes[node].value === value);
  const reached = new Set(holders.map(componentOf));
  const reachable = up.filter((node) => reached.has(componentOf(node)));
  return {
    value,
    startMs,
    delays: holders.map((node) => timeOf(nodes[node]) - startMs).sort((a, b) => a - b),
    up: up.length,
    down: nodes.length - up.length,
    isOver: holders.length > 0 && holders.length === reachable.length,
  };
}

/** Says how far news has come, or how long it took. */
export function describeNews(news: News, report: WatchedNodes): string {
  const { value, delays, up, down, isOver } = news;
  const { up: nowUp } = findComponents(report);
  const holders = nowUp.filter((node) => report.nodes[node].value === value).length;
  if (holders === 0) return `No node that is up has the news ${value}.`;
  if (!isOver) return `The news ${value} is spreading.`;
  const reached = `The news ${value} reached ${count(delays.length)} of ${formatCount(up + down, 'node')}`;
  const missed = Object.entries({ down, 'cut off': up - delays.length })
    .filter(([, number]) => number > 0)
    .map(([state, number]) => `${count(number)} ${number === 1 ? 'was' : 'were'} ${state}`);
  const time = describeTime(delays.at(-1)!, findPeriod(report));
  const others = missed.length === 0 ? '' : `; ${missed.join(' and ')}`;
  const since = holders > delays.length ? ` Now ${count(holders)} have it.` : '';
  return `${reached} in ${time}${others}.${describeCatchUp(news, report)}${since}`;
}

/** Polling often misses the short time in which a restarted node has its start value. */
function describeCatchUp({ value, startMs }: News, { nodes, isDown, graph }: WatchedNodes): string {
  const [latest] = nodes
    .filter((state, node) => !isDown[node] && state.value === value)
    .filter(({ startedAtMs = 0 }) => startedAtMs > startMs)
    .sort((a, b) => b.startedAtMs! - a.startedAtMs!);
  if (latest === undefined) return '';
  const delay = formatSeconds(latest.clock!.changedAtMs - latest.startedAtMs!);
  const label = graph!.names[nodes.indexOf(latest)];
  return ` Node ${shortName(label)} caught up ${delay} after its restart.`;
}

const TWO_DIGITS = new Intl.NumberFormat('en', {
  maximumSignificantDigits: 2,
  maximumFractionDigits: 1,
  roundingPriority: 'morePrecision',
});

function describeTime(milliseconds: number, periodMs?: number): string {
  if (periodMs === undefined) return formatSeconds(milliseconds);
  const periods = TWO_DIGITS.format(milliseconds / periodMs);
  return `${formatSeconds(milliseconds)} (${periods} ${periods === '1' ? 'period' : 'periods'})`;
}

/** Formats milliseconds as seconds, such as "3.2 s". */
export function formatSeconds(milliseconds: number): string {
  return `${TWO_DIGITS.format(milliseconds / 1000)} s`;
}
