/** What `--outcome` names: an outcome of runs, and how several runs are summarized in one number. */

import { inputError, nearest, quoted, wordsOf } from '../../../base/errors/index.ts';
import {
  FEWEST_FOR_INTERVAL,
  type Interval,
  mean,
  meanInterval,
  pairedMeans,
  quantile,
  quantileInterval,
  ratioInterval,
  ratioProbability,
  separateMeans,
  shareInterval,
  type TwoMeans,
} from '../../../base/statistics/index.ts';
import {
  hasOutcome,
  OUTCOME,
  OUTCOMES,
  OUTCOMES_IN_TIME,
  type OutcomeName,
  type RunOutcome,
  UNRESERVED,
} from '../../../simulation/record/outcomes.ts';
import { COUNTER_UNIT, TIMED_OUTCOMES } from '../../../simulation/record/timed-outcomes.ts';
import { hasEndingFault } from '../../results/faults.ts';
import { differenceProbability, haveSameDraws, levelOf } from '../contrast.ts';
import { type DescribedRow, outcomeCaveats } from '../described.ts';
import type { ComparedRun, Sample } from '../samples.ts';
import { outcomeIn, ownOutcomes, rateOver, reachesAll, roundsOf } from '../summarize.ts';
import { isLowerBound } from '../support/cut-short.ts';
import { unknownReach } from '../texts/shares.ts';

/** An outcome with its summary over runs. */
export interface Statistic {
  /** As users write it: "rounds", "rounds:p90", "reached_all". */
  readonly name: string;
  /** The part of the name before the colon. */
  readonly outcome: string;
  /** A rate is all events / all node-hours. */
  readonly kind: 'mean' | 'quantile' | 'share' | 'rate';
  /** The probability of a quantile; else null. */
  readonly probability: number | null;
  /** Its name on an axis: "mean rounds". */
  readonly label: string;
  /** What the outcome is in one run. */
  readonly definition: string;
  readonly unit: string;
  readonly lessIsBetter: boolean | null;
  /** Number of decimals in texts. */
  readonly decimals: number;
  /** What the protocols say about the outcome, as sentences; absent: nothing. */
  readonly caveats?: readonly string[];
}

/** The value of a statistic in some runs. */
export interface Estimate {
  /** Null if it is unknown or infinite, since runs did not get that far or lack the outcome. */
  readonly value: number | null;
  /** Null with too few runs, and if `isAlike`, except for a share and a rate. */
  readonly interval: Interval | null;
  readonly runs: number;
  /** Number of runs that did not get far enough to have the outcome. */
  readonly unfinished: number;
  /** Whether there are several runs, and all have the same value. */
  readonly isAlike: boolean;
  /** Whether runs ended too early for the outcome to have its final value. */
  readonly isLowerBound?: true;
  /** The mean share of pairs that runs in time delivered, if it is below 1 and the statistic is of another outcome. */
  readonly delivered?: number;
  /** Only of a time until a crash is noticed: the mean share of crashes that were detected, if it is below 1. */
  readonly detected?: number;
  /** Only of a rate: what it is computed from. */
  readonly events?: number;
  readonly nodeHours?: number;
}

interface Source extends Pick<RunOutcome, 'heading' | 'definition' | 'unit' | 'lessIsBetter'> {
  readonly min?: number;
  readonly max?: number;
  readonly decimals: number;
  /** Whether it is 1 or 0, so that its mean is a share of runs. */
  readonly isShare?: true;
  readonly summary?: RunOutcome['summary'];
  /** Returns its value in a run; Infinity: the run did not get that far; NaN: unknown. */
  of(run: ComparedRun, sample: Sample): number;
}

/** The outcomes whose heading in a table is too short for an axis. */
const LONG_NAMES: Partial<Record<OutcomeName, string>> = {
  ...{ useful: 'useful exchanges', max_load: 'load of the busiest node', lost: 'lost messages' },
  ...{ reached: 'share of nodes reached', cut_off: 'share of nodes cut off' },
  ...{ delivered: 'share delivered', mean_ms: 'time to delivery', p50_ms: 'time until half' },
  ...{ p90_ms: 'time until 90 %', p99_ms: 'time until 99 %', max_ms: 'time until the last' },
  busiest_bytes_per_s: 'bytes per second of the busiest node',
  cross_region_bytes_per_s: 'bytes per second between regions',
  first_suspect_ms: 'time until first suspected',
  first_dead_ms: 'time until first declared dead',
  all_dead_ms: 'time until dead for all',
  agreed_ms: 'time until views agree',
  ...{ detected: 'share of crashes detected', wrong_views: 'share of wrong entries' },
  ...{ one_sided: 'share of one-sided links', largest_part: 'share of nodes connected' },
};

type Named = Pick<Statistic, 'outcome' | 'unit'>;

/** Checks whether an outcome is a counter of a protocol. It may have the name of an outcome of membership. */
function isCounter({ unit }: Pick<Named, 'unit'>): boolean {
  return unit === COUNTER_UNIT;
}

/** Checks whether an outcome is a time from a crash until it is noticed. */
export function isDetection(one: Named): boolean {
  return /^(first_suspect|first_dead|all_dead)_ms$/.test(one.outcome) && !isCounter(one);
}

/** Checks whether an outcome is one of crashes, about which a run without any says nothing. */
export function isOfCrashes(one: Named): boolean {
  return isDetection(one) || (one.outcome === 'detected' && !isCounter(one));
}

/** Returns an outcome of a run in time, like `Source.of`. */
function valueInTime(
  run: ComparedRun,
  sample: Sample,
  { name, unit }: RunOutcome,
  never: number,
): number {
  const value = hasOutcome(sample, name) ? run[name] : undefined;
  const named = { outcome: name, unit };
  if (value === undefined || (isOfCrashes(named) && run.crashes === 0)) return Number.NaN;
  // The crashes that a run missed are the slowest, so the mean of the others would flatter it.
  if (isDetection(named) && run.detected! < 1) return Infinity;
  if (value === null && name === 'agreed_ms' && !hasEndingFault(sample)) return Number.NaN;
  if (value === null && unit === 'hops' && run.mean_ms !== null) return Number.NaN;
  return value ?? never;
}

function sourceOf(outcome: RunOutcome): Source {
  const { summary, isNullable, implied } = outcome;
  // What a run would still have sent after its limit of rounds is unknown, so it must not look cheap.
  const isTotal = outcome.lessIsBetter === true && /^(messages|exchanges$)/.test(outcome.unit);
  const isWaitedFor = isNullable && /^(rounds|ms|hops)$/.test(outcome.unit);
  const never = isWaitedFor || summary?.kind === 'censored' ? Infinity : Number.NaN;
  return {
    ...outcome,
    heading: (isCounter(outcome) ? null : LONG_NAMES[outcome.name]) ?? outcome.heading,
    decimals: outcome.max === 1 ? 4 : 2,
    of(run, sample) {
      if (sample.timedKind) return valueInTime(run, sample, outcome, never);
      if (isTotal && roundsOf(run) === Infinity) return Infinity;
      const value = outcomeIn(run, outcome);
      return value === undefined ? (implied?.(run) ?? Number.NaN) : (value ?? never);
    },
  };
}

const SHARE = {
  min: 0,
  max: 1,
  unit: 'share of runs',
  lessIsBetter: false,
  decimals: 3,
  isShare: true,
} as const;
const messages = sourceOf(OUTCOME.messages);

const IN_ROUNDS: ReadonlyMap<string, Source> = new Map<string, Source>([
  ...OUTCOMES.map((outcome): [string, Source] => [
    outcome.name === 'num_rounds' ? 'rounds' : outcome.name,
    sourceOf(outcome),
  ]),
  [
    'messages_per_node',
    {
      ...{ ...messages, heading: 'messages per node', unit: 'messages per node' },
      definition: `${messages.definition}, per node`,
      of: (run, sample) => messages.of(run, sample) / (sample.conditions.nodes ?? Number.NaN),
    },
  ],
  [
    'reached_all',
    {
      ...{ ...SHARE, heading: 'share of runs that reach all nodes' },
      definition: 'whether all nodes hold the final value at the end',
      of: (run, sample) =>
        Number((sample.timedKind ? null : reachesAll(run, sample)) ?? Number.NaN),
    },
  ],
  [
    'converged',
    {
      ...{ ...SHARE, heading: 'share of runs that converge' },
      definition: 'whether the run meets its rule for the end within the maximum number of rounds',
      of: (run) => Number(run.converged),
    },
  ],
]);

const IN_TIME: ReadonlyMap<string, Source> = new Map([
  ...OUTCOMES_IN_TIME.map((outcome): [string, Source] => [outcome.name, sourceOf(outcome)]),
  [
    'converged',
    {
      ...IN_ROUNDS.get('converged')!,
      definition: 'whether everything was delivered to all surviving nodes',
    },
  ],
]);

const CONVERGED_VIEWS: Source = {
  ...IN_TIME.get('converged')!,
  definition:
    'whether at the end full views have exactly the nodes that are up, partial views connect these, and any items were delivered to all live nodes',
};

const SOURCES = new Map([...IN_TIME, ...IN_ROUNDS]);

const sourceFor = (one: Named) => (isCounter(one) ? undefined : SOURCES.get(one.outcome));

/** The names of the outcomes in rounds that statistics summarize. */
export const STATISTIC_OUTCOMES: readonly string[] = [...IN_ROUNDS.keys()];

/** Samples or plans, as far as they decide which outcomes there are. */
export type Kinds = readonly Pick<Sample, 'timedKind'>[];

/** Returns the outcomes that runs of these kinds can have; in rounds, if there are none. */
function sourcesOf(kinds: Kinds): Map<string, Source> {
  return new Map([
    ...(kinds.some(({ timedKind }) => timedKind) ? IN_TIME : []),
    ...(kinds.length > 0 && kinds.every(({ timedKind }) => timedKind) ? [] : IN_ROUNDS),
    ...(kinds.some(({ timedKind }) => timedKind?.views)
      ? [['converged', CONVERGED_VIEWS] as const]
      : []),
    ...ownOutcomes(kinds)
      .filter(
        ({ name }) => !UNRESERVED.includes(name) || !kinds.some((one) => hasOutcome(one, name)),
      )
      .map((outcome): [string, Source] => [outcome.name, sourceOf(outcome)]),
  ]);
}

/**
 * Parses an outcome, optionally followed by `:mean`, `:median` or a percentile such as `:p90`.
 *
 * @param field the flag or field that has the text, for messages
 * @param kinds what it is asked of, since timed protocols have outcomes of their own
 * @throws GossipError `input` if the text is not of this form
 */
export function statisticOf(text: string, field = '--outcome', kinds: Kinds = []): Statistic {
  const [written, summary = 'mean', ...more] = text.trim().split(':');
  const sources = sourcesOf(kinds);
  const outcome = (sources.has(written) ? written : columnName(written))
    .replace(/^num_rounds$/, 'rounds')
    .replace(/^time$/, 'time100');
  const source = sources.get(outcome) ?? SOURCES.get(outcome);
  const refuse = (why: string) => inputError(`${field} ${quoted(text)}: ${why}`);
  if (source === undefined) {
    const names = [...sources.keys()];
    const near = names.find((name) => name === `${outcome}_ms`) ?? nearest(outcome, names);
    throw refuse(`there is no such outcome; use ${near ?? `one of ${names.join(', ')}`}`);
  }
  const { heading, definition, unit, lessIsBetter, decimals, isShare } = source;
  const samples = kinds.filter((kind): kind is DescribedRow => 'settings' in kind);
  const caveats = outcomeCaveats(samples, [outcome]);
  const common = {
    outcome,
    definition,
    unit,
    lessIsBetter,
    decimals,
    ...(caveats.length > 0 && { caveats }),
  };
  if (summary === 'mean' && more.length === 0) {
    const kind = isShare ? 'share' : source.summary?.kind === 'rate' ? 'rate' : 'mean';
    const label = { share: heading, rate: `rate of ${heading}`, mean: `mean ${heading}` }[kind];
    return { ...common, name: outcome, kind, probability: null, label };
  }
  if (isShare) throw refuse(`a share of runs has no quantiles; use ${outcome}`);
  const percent = summary === 'median' ? 50 : Number(/^p(\d\d?(\.\d{1,3})?)$/.exec(summary)?.[1]);
  if (!(percent > 0) || more.length > 0)
    throw refuse(`use ${outcome} for the mean, ${outcome}:median, or ${outcome}:p90`);
  return {
    ...{ ...common, kind: 'quantile', probability: percent / 100 },
    name: `${outcome}:${percent === 50 ? 'median' : `p${percent}`}`,
    label: percent === 50 ? `median ${heading}` : `${percent} % quantile of ${heading}`,
  };
}

/** Returns a flag or a field as the name of its column: "fan_out" for "fan-out" and "fanOut". */
export function columnName(name: string): string {
  return wordsOf(name, '_').replace(/[-.]/g, '_');
}

/**
 * Returns the outcome in each run of the samples; Infinity: the run did not get that far; NaN: unknown. If chance gave only
 * some runs a crash, its outcomes are those of these runs.
 */
export function valuesIn(samples: readonly Sample[], statistic: Statistic): number[] {
  const of: Source['of'] =
    sourceFor(statistic)?.of ?? ((run) => run[statistic.outcome as OutcomeName] ?? Number.NaN);
  const values = samples.flatMap((sample) => sample.runs.map((run) => of(run, sample)));
  const had = isOfCrashes(statistic) ? values.filter((one) => !Number.isNaN(one)) : values;
  return had.length > 0 ? had : values;
}

/** Throws GossipError `input`, which names the flag, if no run of the samples has the outcome. */
export function checkOutcome(samples: readonly Sample[], statistic: Statistic, flag: string): void {
  if (!valuesIn(samples, statistic).every(Number.isNaN)) return;
  const why =
    statistic.outcome === 'reached_all' && !samples[0].timedKind
      ? `${unknownReach().replace('From', 'from')}; use reached`
      : lackText(statistic, samples);
  throw inputError(`${flag} ${statistic.name}: ${why}`);
}

/** Checks before any run whether one of the samples has the faults that the outcome of a statistic needs. */
export function hasFaultsFor(statistic: Statistic, samples: () => readonly Sample[]): boolean {
  if (statistic.outcome === 'agreed_ms' && !isCounter(statistic))
    return samples().some(hasEndingFault);
  const crashes = ({ settings }: Sample) =>
    Object.keys(settings).some((name) => /^(crash|churn|restart)_/.test(name));
  return !isOfCrashes(statistic) || samples().some(crashes);
}

/** Says what runs need to have the outcome of a statistic. */
export function lackText(statistic: Statistic, kinds: Kinds): string {
  const { outcome } = statistic;
  const hasItems = kinds.some(({ timedKind }) => !timedKind?.isWithoutItems);
  if (!sourcesOf(kinds).has(outcome)) {
    return IN_TIME.has(outcome)
      ? 'these runs are in rounds, but this outcome needs time: play them with --latency, or use an outcome such as rounds'
      : `these runs are in time, but this is an outcome of rounds: use one such as ${hasItems ? 'mean_ms, delivered or bytes_per_item' : 'all_dead_ms or bytes_per_s'}`;
  }
  const { exists } = TIMED_OUTCOMES[outcome as 'detected'] ?? {};
  if (kinds.some(({ timedKind }) => timedKind && exists?.(timedKind))) {
    if (statistic.unit === 'hops')
      return 'hops are undefined in these runs, since nodes got items from relays that lacked them';
    return isOfCrashes(statistic)
      ? 'no node crashes in these runs: add a crash, such as --crash 1@10s'
      : 'no fault ends in these runs: add one, such as --partition 0.5@10s-40s, or a longer --duration';
  }
  const needed = OUTCOME[outcome as OutcomeName]?.existsWith?.replaceAll('`', '');
  return `these runs do not have this outcome${needed ? `, which needs ${needed}` : ''}`;
}

/** Returns the number of runs from which `differs` can find a difference at a significance level. */
export function fewestToTest({ kind, probability }: Statistic, level: number): number {
  if (kind === 'mean') return FEWEST_FOR_INTERVAL;
  if (kind === 'rate') return 1;
  // Both intervals must have ends, and leave room for each other.
  const likelier = Math.max(probability ?? 0.5, 1 - (probability ?? 0.5));
  return Math.ceil(Math.log(level / 2) / Math.log(likelier));
}

/** Returns the lowest and the highest value that the outcome can have in a run. */
export function boundsOf(statistic: Statistic): { min: number; max: number } {
  const { min = -Infinity, max = Infinity } = sourceFor(statistic) ?? {};
  return { min, max };
}

/**
 * Estimates a statistic from all runs of the samples. The interval is Student's for a mean, exact for a share and a
 * quantile, and Poisson's for a rate. With several graphs, it applies to further runs on these graphs.
 */
export function estimateOf(
  samples: readonly Sample[],
  statistic: Statistic,
  level = 0.95,
): Estimate {
  const values = valuesIn(samples, statistic);
  const { kind, probability } = statistic;
  const runs = values.length;
  const value = probability === null ? mean(values) : quantile(values, probability);
  const unfinished = values.filter((one) => one === Infinity).length;
  const detected = isDetection(statistic) ? detectedIn(samples) : 1;
  const counts = { runs, unfinished, ...(detected < 1 && { detected }) };
  if (!Number.isFinite(value) || values.some(Number.isNaN))
    return { value: null, interval: null, ...counts, isAlike: false };
  const isAlike = runs > 1 && values.every((one) => one === values[0]);
  const delivered = statistic.outcome === 'delivered' ? 1 : deliveredIn(samples);
  const known = {
    value,
    ...counts,
    isAlike,
    ...(delivered < 1 && { delivered }),
    ...(isLowerBound(samples, statistic) && { isLowerBound: true as const }),
  };
  if (kind === 'rate') {
    const all = samples.flatMap((sample) => sample.runs);
    const { rate, low, high, events, exposure } = rateOver(
      all,
      OUTCOME[statistic.outcome as OutcomeName],
      level,
    );
    const interval = exposure > 0 ? { low, high } : null;
    return { ...known, value: rate, interval, events, nodeHours: exposure };
  }
  if (kind === 'share')
    return { ...known, interval: shareInterval(Math.round(value * runs), runs, level) };
  const interval =
    probability === null
      ? meanInterval(values, level)
      : quantileInterval(values, probability, level);
  if (isAlike || interval === null || !Number.isFinite(interval.high - interval.low))
    return { ...known, interval: null };
  const { min, max } = boundsOf(statistic);
  return {
    ...known,
    interval: { low: Math.max(min, interval.low), high: Math.min(max, interval.high) },
  };
}

/** Returns the mean share of pairs that the runs of samples delivered; 1 in rounds. */
export function deliveredIn(samples: readonly Sample[]): number {
  return mean(samples.flatMap(({ runs }) => runs.map(({ delivered = 1 }) => delivered)));
}

/** Returns the mean share of crashes that the runs of samples detected; 1 without any. */
export function detectedIn(samples: readonly Sample[]): number {
  const shares = samples
    .filter((one) => hasOutcome(one, 'detected'))
    .flatMap(({ runs }) => runs.flatMap(({ detected }) => detected ?? []));
  return shares.length === 0 ? 1 : mean(shares);
}

/** The ratio of a statistic in two lists of samples. */
export interface Ratio {
  readonly ratio: number;
  /** 95 % confidence interval (Fieller), adjusted for the ratios that it stands with; null unless it is a ratio of means whose runs vary. */
  readonly interval: Interval | null;
  /** The means that the interval is computed from. */
  readonly means: TwoMeans | null;
}

/** Returns the ratio of each pair of lists; null if one has no value, or the second is not above 0. */
export function ratiosOf(
  pairs: readonly (readonly (readonly Sample[])[])[],
  statistic: Statistic,
): (Ratio | null)[] {
  return pairs.map(([one, other]) => {
    const [above, below] = [one, other].map((some) => estimateOf(some, statistic).value);
    if (above === null || below === null || !(below > 0)) return null;
    const ratio = above / below;
    const found = meansIn(one, other, statistic);
    // Runs without any spread give no interval and no test.
    const means = found && ratioProbability(found, ratio) !== null ? found : null;
    return { ratio, interval: means && ratioInterval(means, levelOf(pairs.length)), means };
  });
}

/**
 * Returns the means of two lists of samples for a test, paired if their runs have the same random numbers; null if the
 * statistic is no mean, or with too few runs.
 */
function meansIn(
  one: readonly Sample[],
  other: readonly Sample[],
  statistic: Statistic,
): TwoMeans | null {
  const [above, below] = [valuesIn(one, statistic), valuesIn(other, statistic)];
  if (statistic.kind !== 'mean' || Math.min(above.length, below.length) < FEWEST_FOR_INTERVAL)
    return null;
  const runs = one.reduce((sum, sample) => sum + sample.runs.length, 0);
  const isPaired =
    one.length === other.length &&
    one.every((sample, at) => arePaired(sample, other[at])) &&
    [above, below].every(({ length }) => length === runs);
  return isPaired ? pairedMeans(above, below) : separateMeans(above, below);
}

function arePaired(one: Sample, other: Sample): boolean {
  return (
    haveSameDraws(one, other) &&
    one.conditions.sha256 === other.conditions.sha256 &&
    one.runs.length === other.runs.length &&
    one.runs.every(({ run }, at) => run === other.runs[at].run)
  );
}

/** A test of whether a statistic differs. */
export type TestName = 'paired' | 'welch' | 'sign' | 'overlap';

/**
 * Tests whether a statistic differs between two lists of samples that both have a value: means by a t-test, shares,
 * rates and quantiles by whether their intervals overlap.
 *
 * @param level the significance level, such as 0.05
 * @param used gets the test that was made
 */
export function differs(
  one: readonly Sample[],
  other: readonly Sample[],
  statistic: Statistic,
  level: number,
  used?: Set<TestName>,
): boolean {
  if (statistic.kind !== 'mean') {
    used?.add('overlap');
    const [a, b] = [one, other].map((samples) => {
      const { probability } = statistic;
      if (probability === null) return estimateOf(samples, statistic, 1 - level).interval;
      return quantileInterval(valuesIn(samples, statistic), probability, 1 - level);
    });
    return a !== null && b !== null && (a.high < b.low || b.high < a.low);
  }
  const means = meansIn(one, other, statistic);
  if (means === null || means.numerator === means.denominator) return false;
  const probability = ratioProbability(means);
  used?.add(probability === null ? 'sign' : means.isPaired ? 'paired' : 'welch');
  return differenceProbability(means) < level;
}
