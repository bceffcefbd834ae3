/** Describes a question's results in sentences. A difference is claimed only if it is statistically significant. */
import {
  capitalized,
  formatValue,
  percentText,
  rateDigits,
} from '../../../../../analysis/answer/format.ts';
import { MIN_VALUES_FOR_INTERVAL } from '../../../../../base/statistics/index.ts';
import type { TimedRow } from '../../../../library/simulation.ts';
import { count } from '../../format.ts';
import {
  completeShare,
  estimate,
  findClaimProblem,
  isUnsustainable,
  MEASURES,
  type Measure,
  significantRatio,
} from './measures.ts';
import type { Side } from './run-timed.ts';

/** One of the compared simulations (a side), with the result rows of its finished runs. */
export interface SideResults extends Side {
  readonly rows: readonly TimedRow[];
}

/** Whether a side takes part in a ranking of protocols. Push-pull has another workload than the broadcasts. */
export const isRanked = ({ options }: Side): boolean => options.protocol !== 'push-pull';

/** The text of an answer. */
export interface AnswerText {
  readonly headline: string;
  readonly details: readonly string[];
}

const { time: meanTime, p99, perItem, suspected, firstDead, allDead, deaths, perSecond } = MEASURES;
const LIST = new Intl.ListFormat('en');
const TOO_FEW = 'More runs are needed for a comparison.';

function valueText({ rows }: SideResults, measure: Measure): string | undefined {
  const found = estimate(rows, measure);
  return found === null ? undefined : formatValue(found.value, measure);
}

/** Whether every item was delivered, but messages were still waiting to be sent when the run ended. */
const hasBacklog = ({ rows }: SideResults) =>
  completeShare(rows) === 1 && findClaimProblem(rows, perItem) !== null;
const isComplete = (side: SideResults) => completeShare(side.rows) === 1 && !hasBacklog(side);
const shareText = ({ rows }: SideResults) => percentText(completeShare(rows));
const hasFewRuns = ({ rows }: SideResults) => rows.length < MIN_VALUES_FOR_INTERVAL;

/**
 * Describes how fast a crash is detected. If two values of a setting are compared, `change` names the difference
 * between them, and the text describes its effect on crash detection.
 */
export function crashWords(results: readonly SideResults[], change?: string): AnswerText {
  if (change !== undefined) return crashChange(results, change);
  const [side] = results;
  const among = `Among ${count(side.options.nodes)} nodes`;
  const perDay = 24 * side.options.nodes * estimate(side.rows, deaths)!.value;
  const alarms =
    perDay === 0
      ? 'In these runs, no running node was marked failed'
      : `Running nodes were wrongly marked failed at a rate of ${rateDigits(perDay)} per day across the whole cluster`;
  const price = [`The price: each node sends ${valueText(side, perSecond)}.`, `${alarms}.`];
  if (!isComplete(side)) {
    return {
      headline: `${among}, ${shareText(side)} of the crashes became known to all nodes before the run ended.`,
      details: price,
    };
  }
  return {
    headline: `${among}, every node knows of a crash after ${valueText(side, allDead)} on average.`,
    details: [
      `The crashed node is first suspected after ${valueText(side, suspected)}, and first marked failed after ${valueText(side, firstDead)}.`,
      ...price,
    ],
  };
}

function crashChange(results: readonly SideResults[], change: string): AnswerText {
  const [base, other] = results;
  const [before, after] = results.map(({ rows }) => estimate(rows, deaths)!);
  const isMore = after.interval!.low > before.interval!.high;
  const isFewer = after.interval!.high < before.interval!.low;
  const alarms = (isMore || isFewer) && `there are ${isMore ? 'more' : 'fewer'} false alarms`;
  const wrongly =
    before.value + after.value === 0
      ? 'In neither case was a running node wrongly marked failed.'
      : `Per node and hour, running nodes were wrongly marked failed ${formatValue(after.value, deaths)} times instead of ${formatValue(before.value, deaths)}${alarms ? '' : ', but this difference may be due to chance'}.`;
  const bytes = `Each node sends ${describeDifference(results, perSecond)}.`;
  if (!results.every(isComplete)) {
    return {
      headline: `With ${change}, ${shareText(other)} of the crashes became known to all nodes, compared with ${shareText(base)} without this change.`,
      details: [wrongly, bytes],
    };
  }
  const time = timeChange(results, allDead, 'noticing a crash takes');
  const price = alarms ? { text: alarms, isBetter: isFewer } : bytesChange(results, perSecond);
  return {
    headline: hasFewRuns(base) ? TOO_FEW : changeText(change, time, price),
    details: [
      `On average, all nodes know of a crash after ${describeDifference(results, allDead)}.`,
      wrongly,
      bytes,
    ],
  };
}

/**
 * Describes which protocol is fastest and which sends the least data. If two values of a setting are compared, `change`
 * names the difference between them. The text then describes how that change affects a single protocol.
 */
export function broadcastWords(results: readonly SideResults[], change?: string): AnswerText {
  if (change !== undefined) return broadcastChange(results, change);
  if (results.length === 1) {
    const [headline, ...details] = sideTexts(results);
    return { headline, details };
  }
  const ranked = results.filter(isRanked);
  const unranked = results.filter((side) => !ranked.includes(side));
  const details = sideTexts(ranked);
  const complete = ranked.filter(isComplete);
  const succeeded = results.some(hasBacklog) ? 'kept up with the load' : 'delivered every item';
  const pairs = (results.length * (results.length - 1)) / 2;
  const beats = (side: SideResults, other: SideResults, measure: Measure) =>
    side === other || (significantRatio(side.rows, other.rows, measure, pairs) ?? 1) < 1;
  // Push-pull is shown but not ranked. If the headline would be false with push-pull included, prefix it with "apart
  // from push-pull".
  const scoped = (holds: (unranked: SideResults) => boolean, text: string) => ({
    headline: capitalized(unranked.every(holds) ? text : `apart from push-pull, ${text}`),
    details,
  });
  if (complete.length < 2) {
    const who = complete.length === 0 ? 'no protocol' : `only ${complete[0].label}`;
    return scoped((side) => !isComplete(side), `${who} ${succeeded}.`);
  }
  if (hasFewRuns(results[0])) return { headline: TOO_FEW, details };
  const [fastest, leanest] = [meanTime, perItem].map((measure) =>
    complete.find((side) => complete.every((other) => beats(side, other, measure))),
  );
  const [fastestWord, leastWord] = complete.length > 2 ? ['fastest', 'least'] : ['faster', 'less'];
  const speed = fastest
    ? `${fastest.label} is ${fastestWord} (${valueText(fastest, meanTime)} on average)`
    : `none is clearly ${fastestWord}`;
  const cost = leanest
    ? `${leanest === fastest ? 'it' : leanest.label} sends ${leastWord} (${valueText(leanest, perItem)} per item)`
    : `none clearly sends ${leastWord}`;
  const among = complete.length < ranked.length ? `of those that ${succeeded}, ` : '';
  return scoped(
    (side) =>
      (among !== '' && !isComplete(side)) ||
      [meanTime, perItem].every((measure) =>
        complete.some((candidate) => beats(candidate, side, measure)),
      ),
    `${among}${speed}, and ${cost}.`,
  );
}

/** Describes the results of each side. Times are given only for the sides that delivered every item. */
function sideTexts(results: readonly SideResults[]): string[] {
  const complete = results.filter(isComplete);
  const times = complete.map((side) => `${valueText(side, meanTime)} with ${side.label}`);
  const tails = complete.map((side) => `${valueText(side, p99)}`);
  const bytes = complete.map((side) => `${valueText(side, perItem)}`);
  return [
    ...(complete.length === 0
      ? []
      : [
          `On average, an item reaches a node in ${LIST.format(times)}.`,
          `In these runs, 99 % of all deliveries happened within ${LIST.format(tails)}.`,
          `For each item, a node sends ${LIST.format(bytes)}.`,
          ...loadTexts(complete),
        ]),
    ...results
      .filter((side) => !isComplete(side))
      .map((side) =>
        hasBacklog(side)
          ? backlogText(side)
          : `${capitalized(side.label)} made ${shareText(side)} of the expected deliveries before the run ended.`,
      ),
  ];
}

function loadTexts(results: readonly SideResults[]): string[] {
  const labels = results.filter(({ rows }) => isUnsustainable(rows)).map(({ label }) => label);
  if (labels.length === 0) return [];
  return [
    `With ${LIST.format(labels)}, items were published faster than the busiest node could send them, so further items may take longer.`,
  ];
}

function backlogText({ label, rows }: SideResults): string {
  return `With ${label}, ${findClaimProblem(rows, perItem)!.problem}.`;
}

function broadcastChange(results: readonly SideResults[], change: string): AnswerText {
  const [base, other] = results;
  const cutShort = results.filter(({ rows }) => findClaimProblem(rows, perItem) !== null);
  if (cutShort.length > 0) {
    return {
      headline: `With ${LIST.format(cutShort.map(({ label }) => label))}, the network does not keep up with the load, so the two cases are not compared.`,
      details: cutShort.map(backlogText),
    };
  }
  const bytes = `A node sends ${describeDifference(results, perItem, ' per item')}.`;
  if (!results.every(isComplete)) {
    return {
      headline: `With ${change}, ${shareText(other)} of the expected deliveries were made, compared with ${shareText(base)} without this change.`,
      details: [
        'Delivery times are not compared, because they would leave out the items that never arrived.',
        bytes,
      ],
    };
  }
  const time = timeChange(results, meanTime, 'items take');
  return {
    headline: hasFewRuns(base) ? TOO_FEW : changeText(change, time, bytesChange(results, perItem)),
    details: [
      `On average, an item reaches a node in ${describeDifference(results, meanTime)}.`,
      `In these runs, 99 % of all deliveries happened within ${describeDifference(results, p99)}.`,
      bytes,
      'In both cases, every item reached every node.',
      ...loadTexts(results),
    ],
  };
}

function describeDifference(
  [base, other]: readonly SideResults[],
  measure: Measure,
  per = '',
): string {
  const [before, after] = [valueText(base, measure), valueText(other, measure)];
  return `${after}${per} ${before === after ? 'in both cases' : `instead of ${before}`}`;
}

/** A statistically significant difference between two sides. */
interface Change {
  readonly text: string;
  readonly isBetter: boolean;
}

/**
 * Describes the second side relative to the first, such as "30 % more". Returns null if the difference is not
 * statistically significant or rounds to 0 %.
 */
function ratioWords(
  [base, other]: readonly SideResults[],
  measure: Measure,
  subject: string,
  [less, more, times]: readonly string[],
): Change | null {
  const ratio = significantRatio(other.rows, base.rows, measure, 2) ?? 1;
  // Cap the percentage at 99. Otherwise a value that is tiny but not zero would be rounded to "100 % less".
  const percent = Math.min(99, Math.round(100 * Math.abs(ratio - 1)));
  if (percent === 0) return null;
  const size =
    ratio >= 1.95
      ? `${count(Number(ratio.toPrecision(2)))} times ${times}`
      : `${percent} % ${ratio < 1 ? less : more}`;
  return { text: `${subject} ${size}`, isBetter: ratio < 1 };
}

function timeChange(
  results: readonly SideResults[],
  measure: Measure,
  subject: string,
): Change | null {
  return ratioWords(results, measure, subject, ['less time', 'longer', 'as long']);
}

function bytesChange(results: readonly SideResults[], measure: Measure): Change | null {
  return ratioWords(results, measure, 'nodes send', ['less', 'more', 'as much']);
}

/** Combines the differences in time and cost into one sentence, with the improvement first. */
function changeText(change: string, time: Change | null, price: Change | null): string {
  const clear = [time, price].filter((difference) => difference !== null);
  const [first, second] = clear.toSorted((a, b) => Number(b.isBetter) - Number(a.isBetter));
  if (first === undefined) return `With ${change}, these runs show no clear difference.`;
  if (second === undefined) {
    return `With ${change}, ${first.text}, with no clear difference in ${time === null ? 'time' : 'cost'}.`;
  }
  return `With ${change}, ${first.text}, ${first.isBetter === second.isBetter ? 'and' : 'but'} ${second.text}.`;
}
