/** Requirements, the limits that users ask for, and their parser. */

import { type Message, msg, setting } from '../../../../base/errors/index.ts';
import { parseAmount } from '../../../../base/schema/units.ts';
import type { OutcomeDimension } from '../../../../simulator/record/outcome-declaration.ts';
import { OUTCOME, type OutcomeName } from '../../../../simulator/record/outcomes.ts';
import { parseStatistic, questionError } from '../../data/parse-statistic.ts';
import { hasCeiling, type Kinds, outcomeBounds, type Statistic } from '../../data/statistic.ts';
import { hasTrait } from '../../data/traits.ts';
import type { Limit } from './deadline.ts';

/** A limit that a user has asked for. */
export interface Requirement extends Limit {
  /** The requirement as users write it: "rounds<=20". */
  readonly text: string;
  /**
   * The outcome that the limit must hold for too. Set if the named outcome is a mean, although its name does not say
   * so, and the user did not write `:mean`.
   */
  readonly counterpart?: string;
  /** Set if the user wrote `:mean`, and so accepts that single runs miss the limit. */
  readonly isExplicitMean?: true;
}

/**
 * Parses a requirement such as "rounds:p99<=20" or "delivery_p99_ms<=0.5s".
 *
 * @throws GossipError `input` if the text does not have this form, or if no number of runs could show that the
 * requirement is met
 */
export function parseRequirement(given: string, kinds: Kinds = []): Requirement {
  const reject = (why: Message) => questionError('require', given, why);
  const [, name, sign, number] = /^([^<>=]+)([<>]=?)([^<>=]+)$/.exec(given.trim()) ?? [];
  if (name === undefined) {
    throw reject(
      msg`write an outcome, then <= or >=, then a limit, as in ${setting({ require: 'rounds<=20' })} or ${setting({ require: 'reached_all>=0.99' })}`,
    );
  }
  const statistic = parseStatistic(name.trim(), 'require', kinds);
  const relation = sign as Requirement['relation'];
  const limit = parseLimit(number, statistic);
  const { min, max } = outcomeBounds(statistic);
  if (!Number.isFinite(limit) || limit < min || limit > max) {
    const range = max === 1 ? ' from 0 to 1, such as 0.99' : min === 0 ? ' of at least 0' : '';
    const example = UNIT_PARSERS[statistic.dimension]?.example;
    throw reject(
      `the limit must be a number${range}${example ? `, optionally with a unit, such as ${example}` : ''}`,
    );
  }
  const isAverage = statistic.kind === 'mean' && statistic.subject !== 'counter';
  const counterpart = isAverage ? OUTCOME[statistic.outcome as OutcomeName]?.replacedBy : undefined;
  const isExplicit = counterpart !== undefined && name.includes(':');
  const requirement: Requirement = {
    statistic: { ...statistic, countsLeftOut: true },
    relation,
    limit,
    text: `${statistic.name}${isExplicit ? ':mean' : ''}${relation}${limit}`,
    ...(counterpart !== undefined && !isExplicit && { counterpart }),
    ...(statistic.kind === 'mean' && name.includes(':') && { isExplicitMean: true }),
  };
  if (statistic.kind === 'maximum' && !isUpper(requirement))
    throw reject(
      `a maximum grows with the number of runs, so it takes only an upper limit; use <=, or ${statistic.name}:median`,
    );
  const [best, worst] = isUpper(requirement) ? [min, max] : [max, min];
  if (limit === worst && relation.endsWith('='))
    throw reject(
      `every possible run meets this requirement; use ${isUpper(requirement) ? '>=' : '<='}, or another limit`,
    );
  if (limit === best && (statistic.kind !== 'quantile' || !relation.endsWith('='))) {
    throw reject(
      msg`no number of runs can prove this requirement, since a further run could still violate it; allow a margin, as in '${achievableExample(statistic)}'${suggestCheck(statistic)}`,
    );
  }
  return requirement;
}

function achievableExample({ outcome, kind, subject, lessIsBetter, dimension }: Statistic): string {
  if (kind === 'rate') return `${outcome}<0.001`;
  if (subject === 'reach') return 'reached_all>=0.99';
  return lessIsBetter ? `${outcome}<${dimension === 'share' ? 0.1 : 1}` : `${outcome}>=0.999`;
}

/** Names the check that demands perfection of the runs at hand. Only timed protocols have checks. */
function suggestCheck(statistic: Statistic): Message {
  const { subject } = statistic;
  const isAboutItems =
    subject.startsWith('delivery') ||
    subject === 'holdings' ||
    hasTrait(statistic, 'vacuous', 'measures forgetting');
  const isAboutViews =
    ['detection', 'leaves', 'agreement', 'alarms', 'overlay'].includes(subject) ||
    hasTrait(statistic, 'time average', 'measures split');
  if (!isAboutItems && !isAboutViews) return '';
  const [check, state] = isAboutItems
    ? ['delivery', 'every item delivered']
    : ['views', 'the right views'];
  return `, or use "gossip run --check ${check}" to test that each run of a timed protocol ends with ${state}`;
}

const UNIT_PARSERS: Partial<
  Record<OutcomeDimension, { example: string; read(text: string): number | null }>
> = {
  time: { example: '0.5s', read: (text) => (parseAmount(text, 'duration') ?? Number.NaN) / 1000 },
  bytes: { example: '2kB', read: (text) => parseAmount(text, 'size') },
  'byte rate': { example: '2kB/s', read: (text) => parseAmount(text.replace(/\/s$/, ''), 'size') },
  share: { example: '99.9%', read: (text) => Number(text.replace(/(?<=\d) ?%$/, 'e-2')) },
};

/** Parses a limit and converts it to the unit of its outcome. Returns NaN if the text is not a valid limit. */
function parseLimit(text: string, { dimension }: Statistic): number {
  return Number.isNaN(Number(text))
    ? (UNIT_PARSERS[dimension]?.read(text.trim()) ?? Number.NaN)
    : Number(text);
}

/** Checks whether a requirement sets an upper limit. */
export function isUpper({ relation }: Requirement): boolean {
  return relation.startsWith('<');
}

/** Checks whether a value is within a limit. */
export function isWithinLimit(value: number, requirement: Requirement): boolean {
  const { limit, relation } = requirement;
  return value === limit ? relation.endsWith('=') : value < limit === isUpper(requirement);
}

/**
 * Checks whether the test of a requirement has to assume that there are no extreme outliers. Only tests of pooled
 * deliveries and of some means need this assumption. All other tests are either exact or test a rate.
 */
export function assumesNoOutliers({ statistic }: Requirement): boolean {
  // A delivered share lies between 0 and 1, but is treated as unbounded here. Without the assumption about outliers,
  // showing 99.9 % delivery would take thousands of runs that all deliver everything.
  const isUnbounded = !hasCeiling(statistic) || hasTrait(statistic, 'delivered share');
  return statistic.kind === 'pooled' || (statistic.kind === 'mean' && isUnbounded);
}
