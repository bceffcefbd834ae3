/** Formats the values of the fields of faults, for the phrases that those fields declare. */

import { formatCount } from '../../../base/text/index.ts';

/** Either a number of rounds, or a duration such as "50ms". */
type Time = number | string;

/** Formats a share: "10 %". */
export function formatShare(share: number): string {
  return `${Number((100 * share).toPrecision(10))} %`;
}

/** Formats a length of time: "5 rounds" or "50 ms". */
export function formatTime(time: Time): string {
  if (typeof time === 'number') return formatCount(time, 'round');
  return time.replace(/(?<=\d)(?=[a-z])/, ' ');
}

/** Returns the phrase of a field that is a point in a run: "in round 2", "at 10 s" or "from round 2". */
export function momentPhrase(word: 'at' | 'from' | 'until'): (time: Time) => string {
  return (time) =>
    typeof time === 'number'
      ? `${word === 'at' ? 'in' : word} round ${time}`
      : `${word} ${formatTime(time)}`;
}

/** Formats the distribution of a random length of time: "5 rounds, distribution pareto, shape 2". */
export function formatLengths(lengths: {
  mean: Time;
  distribution: string;
  shape?: number;
}): string {
  const { mean, distribution, shape } = lengths;
  const form = distribution === 'exponential' ? '' : `, distribution ${distribution}`;
  return `${formatTime(mean)}${form}${shape === undefined ? '' : `, shape ${shape}`}`;
}
