/** Words and prints the answer of `gossip cluster --news`. */
import { wrap } from '../../../analysis/answer/format.ts';
import { type Interval, MIN_VALUES_FOR_INTERVAL } from '../../../base/statistics/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { hasNews } from '../../../cluster/news/scenario.ts';
import { findFavoredSide } from '../../../model/strategies/favored-side.ts';
import { plainTable } from '../terminal/table.ts';
import type { NewsAnswer, NewsRow } from './answer.ts';

/** If the nodes miss a larger share of their turns, the times say more about the machine than about the algorithm. */
export const MAX_MISSED_SHARE = 0.01;

const fixed = (value: number): string => value.toFixed(2);
const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;
const span = (interval: Interval | null): string =>
  interval === null ? '-' : `${fixed(interval.low)} to ${fixed(interval.high)}`;

/** Prints the answer as text or JSON. */
export function printNews(answer: NewsAnswer, format: 'table' | 'json' = 'table'): void {
  const headline = listHeadline(answer);
  if (format === 'json') {
    console.log(JSON.stringify({ headline, ...answer }, null, 2));
    return;
  }
  const paragraph = (sentences: readonly string[]) =>
    sentences.flatMap((sentence) => wrap(sentence, process.stdout.columns ?? Infinity)).join('\n');
  const body = answer.algorithms.length > 0 ? [layOut(answer), paragraph(listNotes(answer))] : [];
  console.log([paragraph(headline), ...body].join('\n\n'));
}

/** Returns the first sentences. They claim only differences that the intervals support, and none if turns were missed. */
export function listHeadline(answer: NewsAnswer): string[] {
  const { graph, baseline, starts, isolatedStarts } = answer;
  const isolated = `On ${graph}, news could reach nobody in ${isolatedStarts} of ${formatCount(starts.length, 'start')}, because no two survivors were neighbors.`;
  if (baseline === null) return [isolated];
  if (isolatedStarts === 0) return describeTimes(answer, baseline, `On ${graph}`);
  const others = { ...answer, starts: starts.filter(hasNews) };
  return [isolated, ...describeTimes(others, baseline, 'In the rest')];
}

function describeTimes(answer: NewsAnswer, baseline: string, where: string): string[] {
  const { algorithms, starts, isolatedStarts } = answer;
  const missed = Math.max(...algorithms.map(({ missedShare }) => missedShare));
  if (missed > MAX_MISSED_SHARE) {
    return [
      `The nodes missed ${algorithms.length > 1 ? 'up to ' : ''}${percent(missed)} of their turns, so these times are not reliable: use a longer --period, or a machine with less load.`,
    ];
  }
  const { periods, predicted } = algorithms.find(({ algorithm }) => algorithm === baseline)!;
  const prediction =
    predicted === null ? 'in simulations, it can get stuck' : `${fixed(predicted)} were predicted`;
  const time = `${where}, news ${describeReach(answer)} in ${fixed(periods)} periods with ${baseline}; ${prediction}.`;
  const others = algorithms.filter(({ algorithm }) => algorithm !== baseline);
  if (others.length > 0 && starts.length < MIN_VALUES_FOR_INTERVAL) {
    const fix =
      isolatedStarts > 0
        ? `raise --news until ${MIN_VALUES_FOR_INTERVAL} starts have news`
        : `use --news ${MIN_VALUES_FOR_INTERVAL} or more`;
    return [time, `To compare algorithms, ${fix}.`];
  }
  const sentences = [time, ...others.filter(isClear).map((row) => describeSpeedUp(row, baseline))];
  const unclear = others.filter((row) => !isClear(row)).map(({ algorithm }) => algorithm);
  if (unclear.length === 0) return sentences;
  return [
    ...sentences,
    `These runs show no clear difference from ${baseline} for ${unclear.join(', ')}: a larger --news gives narrower intervals.`,
  ];
}

function describeReach({ nodes, starts }: NewsAnswer): string {
  const down = starts[0].down.length;
  if (down === 0) return `reached all ${formatCount(nodes, 'node')}`;
  if (starts.some(({ cutOff }) => cutOff.length > 0)) return 'reached all connected survivors';
  return `reached all ${formatCount(nodes - down, 'surviving node')}`;
}

function isClear({ speedUp }: NewsRow): boolean {
  const { interval } = speedUp!;
  return interval !== null && (interval.low > 1 || interval.high < 1);
}

function describeSpeedUp({ algorithm, speedUp }: NewsRow, baseline: string): string {
  const { ratio, interval } = speedUp!;
  const amount = `${fixed(ratio)} times as fast`;
  const claim = ratio > 1 ? `${amount} as ${baseline}` : `slower than ${baseline}: ${amount}`;
  return `${algorithm} was ${claim} (95 % CI ${span(interval)}).`;
}

function layOut({ algorithms, periodMs }: NewsAnswer): string {
  const head = ['algorithm', 'periods', '95 % CI', 'predicted', 'seconds', 'turns missed'];
  const rows = algorithms.map(({ algorithm, periods, interval, predicted, missedShare }) => [
    algorithm,
    fixed(periods),
    span(interval),
    predicted === null ? 'stuck' : fixed(predicted),
    fixed((periods * periodMs) / 1000),
    percent(missedShare),
  ]);
  return plainTable(head, rows, ['left', 'right', 'right', 'right', 'right', 'right']);
}

function listNotes(answer: NewsAnswer): string[] {
  const { nodes, processes, periodMs, seed, algorithms } = answer;
  const starts = answer.starts.filter(hasNews);
  const side = algorithms.map(({ parameters }) => findFavoredSide(parameters)).find(Boolean);
  const news = formatCount(starts.flatMap(({ sources }) => sources).length, 'piece');
  const ages = algorithms.flatMap(({ pieces }) => pieces.flat().map(({ age }) => age));
  const youngest = Math.min(...ages);
  const oldest = Math.max(...ages);
  const age = `${youngest < oldest ? `${youngest} to ` : ''}${formatCount(oldest, 'period')}`;
  const notes = [
    `Mean time until all agree, over ${news} of news in ${formatCount(starts.length, 'start')}${algorithms.length > 1 ? ' for each algorithm' : ''}.`,
    `${formatCount(nodes, 'node service')} in ${formatCount(processes, 'process', 'processes')}, period ${periodMs} ms, ${side ? `favor ${side}, ` : ''}seed ${seed}.`,
    `News came when the cluster had run for ${age}, and the prediction is for the same age.`,
  ];
  const down = starts[0].down.length;
  if (down > 0)
    notes.push(
      `Each start had ${formatCount(down, 'random node')} down all along, and its prediction has the same.`,
    );
  const cutOff = starts.map((start) => start.cutOff.length).filter((count) => count > 0);
  if (cutOff.length > 0) {
    notes.push(
      `In ${formatCount(cutOff.length, 'start')}, that cut off up to ${formatCount(Math.max(...cutOff), 'survivor')}. News begins in the largest connected component, and only its nodes count.`,
    );
  }
  return notes;
}
