/** Words and prints the answer of `gossip cluster --news`. */
import {
  type Answer,
  type Cell,
  type ColumnSpec,
  type Conclusion,
  context,
  createAnswer,
  createTable,
  findings,
  warnings,
  withPrecedence,
} from '../../../analysis/answer/answer.ts';
import {
  EMPTY_CELL,
  formatValue,
  numberCell,
  PLAIN,
  percentText,
  rangeCell,
  rangeText,
  textCell,
} from '../../../analysis/answer/format.ts';
import { MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { hasNews } from '../../../runner/news/scenario.ts';
import { findFavoredSide } from '../../../strategies/favored-side.ts';
import { renderAnswers } from '../terminal/answer.ts';
import type { NewsAnswer, NewsRow } from './answer.ts';
import { spellForCluster } from './messages.ts';

/** If the nodes miss a larger share of their turns, the times say more about the machine than about the algorithm. */
export const MAX_MISSED_SHARE = 0.01;

/** Prints the answer as text, or as JSON with its data. */
export function printNews(news: NewsAnswer, format: 'table' | 'json' = 'table'): void {
  const answer = createNewsAnswer(news);
  if (format === 'json') console.log(JSON.stringify({ ...answer, ...news }, null, 2));
  // The command has no --explain, so it prints all notes.
  else console.log(renderAnswers([answer], { width: process.stdout.columns, explain: true }));
}

/** Words the times. It claims only differences that the intervals support, and none if turns were missed. */
export function createNewsAnswer(news: NewsAnswer): Answer {
  const { graph, algorithms, starts, isolatedStarts } = news;
  const unreached = `On ${graph}, news could reach nobody in ${isolatedStarts} of ${formatCount(starts.length, 'start')}, because no two survivors were neighbors.`;
  const isolated = withPrecedence('decisive', warnings('cut-off', isolatedStarts > 0 && unreached));
  const timed = { ...news, starts: starts.filter(hasNews) };
  if (algorithms.length === 0)
    return createAnswer(isolated, () => ({ tables: [], notes: [] }), spellForCluster);
  const body = { tables: [createTimeTable(timed)], notes: describeConditions(timed) };
  return createAnswer([...isolated, ...conclude(timed)], () => body, spellForCluster);
}

function conclude(news: NewsAnswer): Conclusion[] {
  const { graph, algorithms, baseline, isolatedStarts } = news;
  const missed = Math.max(...algorithms.map(({ missedShare }) => missedShare));
  if (missed > MAX_MISSED_SHARE) {
    const text = `The nodes missed ${algorithms.length > 1 ? 'up to ' : ''}${percentText(missed)} of their turns, so these times are not reliable: use a longer --period, or a machine with less load.`;
    return withPrecedence('objection', warnings('late', text));
  }
  const { periods, predicted } = algorithms.find(({ algorithm }) => algorithm === baseline)!;
  const prediction =
    predicted === null
      ? 'in simulations, it can get stuck'
      : `${formatValue(predicted)} were predicted`;
  const time = `${isolatedStarts > 0 ? 'In the rest' : `On ${graph}`}, news ${describeReach(news)} in ${formatValue(periods)} periods with ${baseline}; ${prediction}.`;
  return withPrecedence('answer', [
    ...findings('prediction', time),
    ...findings('speed-up', algorithms.length > 1 && compareWithBaseline(news)),
  ]);
}

function describeReach({ nodes, starts }: NewsAnswer): string {
  const down = starts[0].down.length;
  if (down === 0) return `reached all ${formatCount(nodes, 'node')}`;
  if (starts.some(({ cutOff }) => cutOff.length > 0)) return 'reached all connected survivors';
  return `reached all ${formatCount(nodes - down, 'surviving node')}`;
}

/** Compares the fastest of the other algorithms, preferably one with a clear lead. The table has the rest. */
function compareWithBaseline({ algorithms, baseline, isolatedStarts }: NewsAnswer): string {
  const others = algorithms.filter(({ speedUp }) => speedUp).sort((a, b) => a.periods - b.periods);
  const leader = others.find(({ speedUp }) => (speedUp!.interval?.low ?? 0) > 1);
  const { algorithm, speedUp } = leader ?? others[0];
  const { ratio, interval } = speedUp!;
  if (interval === null && isolatedStarts > 0)
    return `To compare algorithms, raise --news until ${MIN_VALUES_FOR_INTERVAL} starts have news.`;
  if (interval === null)
    return `To compare algorithms, use --news ${MIN_VALUES_FOR_INTERVAL} or more.`;
  const amount = `${formatValue(ratio)} times as fast`;
  const range = `(95 % CI ${rangeCell(interval).text})`;
  if (leader) return `${algorithm} was ${amount} as ${baseline} ${range}.`;
  if (interval.high < 1) return `${algorithm} was slower than ${baseline}: ${amount} ${range}.`;
  return `No algorithm was clearly faster than ${baseline}: a larger --news gives narrower intervals.`;
}

function createTimeTable({ algorithms, periodMs }: NewsAnswer) {
  const column = (id: string, label: string, cell: (row: NewsRow) => Cell, hint?: string) =>
    ({ id, label, hint, type: 'number', priority: 1, cell }) as const;
  const speedUpCell = ({ speedUp }: NewsRow) =>
    speedUp?.interval ? numberCell(speedUp.ratio, PLAIN, speedUp.interval) : EMPTY_CELL;
  const predictedCell = ({ predicted }: NewsRow) =>
    predicted === null ? textCell('stuck', [], null) : numberCell(predicted);
  const columns: ColumnSpec<NewsRow>[] = [
    { ...column('algorithm', 'algorithm', (row) => textCell(row.algorithm)), type: 'name' },
    column('periods', 'periods', (row) => numberCell(row.periods, PLAIN, row.interval), '95 % CI'),
    column('predicted', 'predicted', predictedCell),
    column('speed_up', 'speed-up', speedUpCell, '95 % CI'),
    column('seconds', 'seconds', (row) => numberCell((row.periods * periodMs) / 1000)),
    column('missed', 'turns missed', (row) => numberCell(row.missedShare, { dimension: 'share' })),
  ];
  return createTable('', columns, algorithms);
}

function describeConditions({ nodes, processes, periodMs, seed, algorithms, starts }: NewsAnswer) {
  const side = algorithms.map(({ parameters }) => findFavoredSide(parameters)).find(Boolean);
  const news = formatCount(starts.flatMap(({ sources }) => sources).length, 'piece');
  const ages = algorithms.flatMap(({ pieces }) => pieces.flat().map(({ age }) => age));
  const down = starts[0].down.length;
  const cutOff = starts.map((start) => start.cutOff.length).filter((count) => count > 0);
  return context(
    'settings',
    `Mean time until all agree, over ${news} of news in ${formatCount(starts.length, 'start')}${algorithms.length > 1 ? ' for each algorithm' : ''}.`,
    `${formatCount(nodes, 'node service')} in ${formatCount(processes, 'process', 'processes')}, period ${periodMs} ms, ${side ? `favor ${side}, ` : ''}seed ${seed}.`,
    `News came when the cluster had run for ${rangeText(ages)} ${Math.max(...ages) === 1 ? 'period' : 'periods'}, and the prediction is for the same age.`,
    down > 0 &&
      `Each start had ${formatCount(down, 'random node')} down all along, and its prediction has the same.`,
    cutOff.length > 0 &&
      `In ${formatCount(cutOff.length, 'start')}, that cut off up to ${formatCount(Math.max(...cutOff), 'survivor')}. News begins in the largest connected component, and only its nodes count.`,
  );
}
