/** Says how far news or a write has come. */
import type { Spread, WatchedNodes } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import { count } from '../../format.ts';
import { shortName } from '../../graph/names.ts';

/** Returns the period of the nodes in milliseconds, if all have the same. */
export function findPeriod({ nodes }: WatchedNodes): number | undefined {
  const periods = new Set(nodes.map(({ clock }) => clock?.periodMs));
  return periods.size === 1 ? nodes[0].clock?.periodMs : undefined;
}

/** Returns the write that the graph shows in place of the minimum, if there is one. */
export function findShownWrite({ spread }: WatchedNodes): Spread | undefined {
  return spread?.subject.case === 'key' && !spread.isReplaced ? spread : undefined;
}

/** Returns "news 6", or `write of “color”`. */
export function nameSubject({ subject }: Spread): string {
  return subject.case === 'key'
    ? `write of “${shortName(subject.value)}”`
    : `news ${subject.value}`;
}

/** Says how far it has come, or how long it took. */
export function describeSpread(spread: Spread, report: WatchedNodes): string {
  const { arrivedAtMs, delaysMs, up, down, unwatched, isOver, isReplaced } = spread;
  const subject = nameSubject(spread);
  const holders = arrivedAtMs.filter((time) => time > 0).length;
  if (isReplaced && !isOver) return `A later write or delete has replaced the ${subject}.`;
  if (holders === 0 && !isReplaced) return `No node that is up has the ${subject}.`;
  if (!isOver) return `The ${subject} is spreading.`;
  const noun = unwatched > 0 ? 'watched node' : 'node';
  const reached = `The ${subject} reached ${count(delaysMs.length)} of ${formatCount(up + down, noun)}`;
  const missed = Object.entries({ down, 'cut off': up - delaysMs.length, 'not watched': unwatched })
    .filter(([, number]) => number > 0)
    .map(([state, number]) => `${count(number)} ${number === 1 ? 'was' : 'were'} ${state}`);
  const time = describeTime(delaysMs.at(-1)!, findPeriod(report));
  const others = missed.length === 0 ? '' : `; ${new Intl.ListFormat('en').format(missed)}`;
  if (isReplaced) return `${reached} in ${time}${others}. A later write or delete has replaced it.`;
  const since = holders > delaysMs.length ? ` Now ${count(holders)} have it.` : '';
  return `${reached} in ${time}${others}.${describeCatchUp(spread, report)}${since}`;
}

/** Polling often misses the short time in which a node that has just started lacks it. */
function describeCatchUp({ arrivedAtMs, startMs }: Spread, { nodes, graph }: WatchedNodes): string {
  const startOf = (node: number): number => nodes[node].startedAtMs!;
  const [latest] = [...nodes.keys()]
    .filter((node) => arrivedAtMs[node] > 0 && startOf(node) > startMs)
    .sort((a, b) => startOf(b) - startOf(a));
  if (latest === undefined) return '';
  const delay = formatSeconds(arrivedAtMs[latest] - startOf(latest));
  return ` Node ${shortName(graph!.names[latest])} caught up ${delay} after it started.`;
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
