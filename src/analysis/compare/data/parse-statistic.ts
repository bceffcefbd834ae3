/** Parses the name of a statistic, such as `rounds:p90`. */

import {
  type GossipError,
  inputError,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import { excerpt, nearest, splitCamelCase, visibleLine } from '../../../base/text/index.ts';
import { isPooled } from '../../../simulator/record/outcomes.ts';
import { type DescribedRow, outcomeCaveats } from './protocol-descriptions.ts';
import {
  createDefault,
  createMean,
  type Kinds,
  listSources,
  nounOf,
  SOURCES,
  type Statistic,
} from './statistic.ts';

/**
 * Parses an outcome name, optionally followed by `:mean`, `:median` or a percentile such as `:p90`.
 *
 * @param field the option that the text came from, for error messages
 * @param kinds the samples or plans that the statistic applies to, since timed protocols can declare custom outcomes
 * @throws GossipError `input` if the text does not have this form
 */
export function parseStatistic(text: string, field = 'outcome', kinds: Kinds = []): Statistic {
  const [written, summary, ...more] = text.trim().split(':');
  const sources = listSources(kinds);
  const outcome = (sources.has(written) ? written : columnName(written))
    .replace(/^num_rounds$/, 'rounds')
    .replace(/^time$/, 'time100');
  const source = sources.get(outcome) ?? SOURCES.get(outcome);
  const reject = (why: string) => questionError(field, text, why);
  if (source === undefined) {
    const names = [...sources.keys()];
    const near = names.find((name) => name === `${outcome}_ms`) ?? nearest(outcome, names);
    throw reject(`there is no such outcome; use ${near ?? `one of ${names.join(', ')}`}`);
  }
  const samples = kinds.filter((kind): kind is DescribedRow => 'settings' in kind);
  const caveats = outcomeCaveats(samples, [outcome]);
  const noted = caveats.length > 0 && { caveats };
  if (summary === undefined) return { ...createDefault(outcome, source), ...noted };
  const mean = { ...createMean(outcome, source), ...noted };
  if (summary === 'mean' && more.length === 0)
    return isPooled(source) ? { ...mean, name: `${outcome}:mean` } : mean;
  if (source.isShare) throw reject(`a share of runs has no quantiles; use "${outcome}"`);
  const percent = summary === 'median' ? 50 : Number(/^p(\d\d?(\.\d{1,3})?)$/.exec(summary)?.[1]);
  if (!(percent > 0) || more.length > 0)
    throw reject(
      `use ${outcome}${isPooled(source) ? ':mean' : ''} for the mean, ${outcome}:median, or ${outcome}:p90`,
    );
  const { heading, label = heading } = source;
  const quantile = percent === 50 ? 'median' : `${percent} % quantile of`;
  return {
    ...mean,
    name: `${outcome}:${percent === 50 ? 'median' : `p${percent}`}`,
    kind: 'quantile',
    probability: percent / 100,
    label: `${quantile} ${label}`,
    noun: `${quantile} ${nounOf(source)}`,
  };
}

/** Creates the error for an option of a question, such as `outcome` or `by`, that has the value `given`. */
export function questionError(field: string, given: string, why: Message): GossipError {
  return inputError(msg`${setting({ [field]: visibleLine(excerpt(given)) })}: ${why}`);
}

/** Converts a flag or field name to its column name: "fan_out" for "fan-out" and "fanOut". */
export function columnName(name: string): string {
  return splitCamelCase(name, '_').replace(/[-.]/g, '_');
}
