import { inputError } from '../../base/errors/index.ts';
import { mean } from '../../base/statistics/index.ts';
import { OUTCOME, type RunOutcome } from '../../simulation/record/outcomes.ts';
import { isPlain, PLAIN_TEXTS, subjectOf } from './combination.ts';
import { type Conditions, conditionsKey } from './conditions.ts';
import { type Contrast, contrastOf } from './contrast.ts';
import { kindOf } from './kinds/index.ts';
import type { MainOutcomes } from './kinds/main-outcomes.ts';
import type { Sample } from './samples.ts';
import { type Kinds, meanOf, outcomeIn } from './statistic.ts';
import { hasRumors, type RunsSummary, summarizeSamples } from './summarize.ts';
import type { Objection } from './support/claim.ts';
import { findObjections } from './support/support.ts';

/** The samples of one graph and the same conditions. Only these are compared with each other. */
export interface SampleGroup {
  readonly conditions: Conditions;
  /** The outcome that is compared. */
  readonly outcome: RunOutcome;
  /** Only if a member has a membership protocol. */
  readonly main?: MainOutcomes;
  /** From the best mean to the worst. Those without a mean follow, by the share of their runs that have the outcome, and then those with an objection. */
  readonly members: readonly GroupMember[];
  /** Whether the outcome says which member is better. Rounds do not if runs can end before all nodes have the value. */
  readonly isComparable: boolean;
  /** Comparisons per member, for which p-values, intervals and ranks are adjusted. */
  readonly comparisons: number;
}

/** A sample in its group. */
export interface GroupMember {
  readonly sample: Sample;
  readonly summary: RunsSummary;
  /** Mean of the compared outcome; null if a run lacks it. */
  readonly mean: number | null;
  /** The sample that it is compared with, which can be itself; null: the group has no runs of the baseline. */
  readonly baseline: Sample | null;
  /** Why its value cannot be compared with those of the others; null: it can. */
  readonly objection: Objection | null;
  /** Null without a baseline, if either has an objection or a run without the outcome, and if the group is not comparable. */
  readonly contrast: Contrast | null;
}

/** What samples are compared by, and with. */
export interface ComparedBy {
  /** Default: rounds, or in time what `mainOutcomes` chooses for the samples with the same conditions. */
  readonly outcome?: RunOutcome;
  /** The algorithm that the others are compared with; in time, also a protocol. */
  readonly baseline: string;
  /** The sample of this algorithm to use in its group (default: the first with the plain exchange, or else the first). */
  readonly preferred?: Sample;
}

/**
 * Groups samples by graph and conditions, in the order given, and contrasts each with the baseline of its group.
 *
 * @throws GossipError `input` if neither less nor more of the outcome is better
 */
export function groupSamples(samples: readonly Sample[], by: ComparedBy): SampleGroup[] {
  if (by.outcome?.lessIsBetter === null) {
    throw inputError(
      `runs cannot be compared by ${by.outcome.name}: neither less nor more is better`,
    );
  }
  const groups = Map.groupBy(samples, ({ conditions }) => conditionsKey(conditions));
  // The graphs of a series need the same outcome.
  const seriesKey = ({ conditions }: Sample) => JSON.stringify(conditions.fields);
  const kind = kindOf(samples[0]);
  const mains = new Map(
    Array.from(Map.groupBy(samples, seriesKey), ([key, some]) => [key, kind.findMain(some)]),
  );
  return [...groups.values()].map((group) => groupOf(group, by, mains.get(seriesKey(group[0]))));
}

function groupOf(samples: readonly Sample[], by: ComparedBy, main?: MainOutcomes): SampleGroup {
  const [{ conditions }] = samples;
  const outcome = by.outcome ?? (main ? OUTCOME[main.ranked] : kindOf(samples[0]).rankedBy);
  // A ratio of bytes or of false alarms is no speed-up.
  const hasRatios = !main || by.outcome !== undefined || outcome.dimension === 'time';
  const summaries = samples.map((sample) => summarizeSamples([sample], samples));
  const isComparable = outcome.summary?.kind !== 'censored' || !hasRumors({ rows: summaries });
  const comparisons = Math.max(1, samples.length - 1);
  const baselines = baselinesOf(samples, by);
  const objections = findObjections(
    samples.map((sample) => [sample]),
    meanOf(outcome),
  );
  const disputed = new Set(samples.filter((_, index) => objections[index]));
  const members = samples.map((sample, index) => {
    const values = sample.runs
      .map((run) => outcomeIn(run, outcome))
      .filter((value) => typeof value === 'number');
    const known = values.length / sample.runs.length;
    const baseline = baselines.find(({ seed }) => seed === sample.seed) ?? baselines.at(0) ?? null;
    return {
      ...{ sample, baseline, known, summary: summaries[index] },
      mean: known === 1 ? mean(values) : null,
      objection: objections[index],
      contrast:
        isComparable && hasRatios && baseline && !disputed.has(sample) && !disputed.has(baseline)
          ? contrastOf(baseline, sample, outcome, comparisons)
          : null,
    };
  });
  const sign = outcome.lessIsBetter ? 1 : -1;
  members.sort(
    (a, b) =>
      Number(disputed.has(a.sample)) - Number(disputed.has(b.sample)) ||
      b.known - a.known ||
      sign * ((a.mean ?? 0) - (b.mean ?? 0)),
  );
  return { conditions, outcome, main, members, isComparable, comparisons };
}

/** Returns the samples that can be a baseline: those of its algorithm with one behavior. The first of each seed is one. */
function baselinesOf(samples: readonly Sample[], { baseline, preferred }: ComparedBy): Sample[] {
  const { baselineVariables } = kindOf(samples[0]);
  const own = samples.filter((sample) =>
    baselineVariables.some((variable) => subjectOf(sample, variable) === baseline),
  );
  const first =
    own.find((sample) => sample === preferred) ??
    own.find(({ behavior }) => isPlain(behavior)) ??
    own.at(0);
  return own.filter(({ behavior }) => JSON.stringify(behavior) === JSON.stringify(first?.behavior));
}

/** Returns the index of the default baseline among several algorithms: `default`, or else the first. */
export function defaultBaseline(algorithms: readonly string[]): number {
  return Math.max(0, algorithms.indexOf('default'));
}

/**
 * Returns the algorithm that the others are compared with: the given one, or else `default`, or else the first.
 * In time, the given one can also be a protocol.
 * @throws GossipError `input` if no plan has the given algorithm
 */
export function baselineOf(
  plans: readonly (Kinds[number] & {
    readonly algorithm: { readonly name: string };
    readonly spec?: { readonly protocol?: string };
  })[],
  named?: string,
): string {
  const names = [...new Set(plans.map(({ algorithm }) => algorithm.name))];
  if (named === undefined) return names[defaultBaseline(names)];
  const protocols = new Set(
    plans
      .filter((plan) => kindOf(plan).baselineVariables.includes('protocol'))
      .map(({ spec }) => spec?.protocol ?? PLAIN_TEXTS.protocol),
  );
  if (names.includes(named) || protocols.has(named)) return named;
  throw inputError(
    `--baseline ${named}: the comparison does not include this ${protocols.size > 0 ? 'protocol or ' : ''}algorithm; choose one of ${[...protocols, ...names].join(', ')}`,
  );
}
