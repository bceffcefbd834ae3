import { inputError } from '../../../base/errors/index.ts';
import { mean } from '../../../base/statistics/index.ts';
import { OUTCOME, type RunOutcome } from '../../../simulator/record/outcomes.ts';
import { describeAmbiguity } from '../../../strategies/algorithms.ts';
import { resolveAlgorithmName } from '../../../strategies/name.ts';
import type { Objection } from '../data/claim.ts';
import { isPlain, PLAIN_TEXTS, subjectOf } from '../data/combination.ts';
import { type Conditions, conditionsKey } from '../data/conditions.ts';
import { type Contrast, computeContrast } from '../data/contrast.ts';
import { kindOf } from '../data/kinds/index.ts';
import type { MainOutcomes } from '../data/kinds/main-outcomes.ts';
import { questionError } from '../data/parse-statistic.ts';
import type { Sample } from '../data/samples.ts';
import { withoutStalled } from '../data/stalled.ts';
import { defaultStatistic, type Kinds, outcomeIn } from '../data/statistic.ts';
import { findObjections } from './findings/support.ts';
import { hasRumors, type RunsSummary, summarizeSamples } from './summarize.ts';

/** The samples that share a graph and conditions. Samples are compared only within a group. */
export interface SampleGroup {
  readonly conditions: Conditions;
  /** The outcome that is compared. */
  readonly outcome: RunOutcome;
  /** Set only if a member has a membership protocol. */
  readonly main?: MainOutcomes;
  /**
   * Ordered from best to worst mean. Next come the members without a mean, ordered by the share of their runs that have
   * the outcome. Members with an objection come last.
   */
  readonly members: readonly GroupMember[];
  /**
   * Whether the members can be ranked by the outcome. False if the outcome is rounds and runs can end before all nodes
   * have the value.
   */
  readonly isComparable: boolean;
  /** The number of comparisons per member, used in the Bonferroni correction of p-values, intervals and ranks. */
  readonly comparisons: number;
}

/** A sample in its group. */
export interface GroupMember {
  readonly sample: Sample;
  readonly summary: RunsSummary;
  /** Mean of the compared outcome; null if a run lacks it. */
  readonly mean: number | null;
  /**
   * The baseline sample that this member is compared with. For the baseline's own member, this is `sample` itself. Null
   * if the group has no runs of the baseline.
   */
  readonly baseline: Sample | null;
  /** Why this member's value is not comparable with the other members' values. Null if it is comparable. */
  readonly objection: Objection | null;
  /**
   * The comparison with the baseline. Null if there is no baseline or the group is not comparable. Also null if the
   * member or the baseline has an objection, or has a run that lacks the outcome.
   */
  readonly contrast: Contrast | null;
}

/** The outcome and the baseline to use in a comparison. */
export interface ComparedBy {
  /**
   * The outcome to compare. The default is rounds for round-based runs. For timed runs, `mainOutcomes` selects the
   * default separately for each set of conditions.
   */
  readonly outcome?: RunOutcome;
  /** The algorithm that the others are compared with. For timed runs, this can also be a protocol. */
  readonly baseline: string;
  /**
   * Selects the baseline if a group has several samples of the baseline algorithm. The default is the first sample with
   * the default exchange settings, or else the first sample.
   */
  readonly preferred?: Sample;
}

/**
 * Groups samples by graph and conditions, in the order given, and compares each sample with the baseline of its group.
 *
 * @throws GossipError `input` if neither lower nor higher values of the outcome are better
 */
export function groupSamples(samples: readonly Sample[], by: ComparedBy): SampleGroup[] {
  if (by.outcome?.lessIsBetter === null) {
    throw inputError(
      `runs cannot be compared by "${by.outcome.name}": neither lower nor higher values of this outcome are better`,
    );
  }
  const groups = Map.groupBy(samples, ({ conditions }) => conditionsKey(conditions));
  // All graphs of a series must be ranked by the same outcome.
  const seriesKey = ({ conditions }: Sample) => JSON.stringify(conditions.fields);
  const kind = kindOf(samples[0]);
  const mains = new Map(
    Array.from(Map.groupBy(samples, seriesKey), ([key, seriesSamples]) => [
      key,
      kind.findMain(seriesSamples),
    ]),
  );
  return [...groups.values()].map((group) =>
    createGroup(group, by, mains.get(seriesKey(group[0]))),
  );
}

function createGroup(samples: readonly Sample[], by: ComparedBy, main?: MainOutcomes): SampleGroup {
  const [{ conditions }] = samples;
  const outcome = by.outcome ?? (main ? OUTCOME[main.ranked] : kindOf(samples[0]).rankedBy);
  // A ratio of bytes or of false alarms is not a speed-up.
  const hasRatios = !main || by.outcome !== undefined || outcome.dimension === 'time';
  const summaries = samples.map((sample) => summarizeSamples([sample], samples));
  const isComparable = outcome.summary?.kind !== 'censored' || !hasRumors({ rows: summaries });
  const comparisons = Math.max(1, samples.length - 1);
  const baselines = findBaselineSamples(samples, by);
  const objections = findObjections(
    samples.map((sample) => [sample]),
    defaultStatistic(outcome),
  );
  const disputed = new Set(samples.filter((_, index) => objections[index]));
  const members = samples.map((sample, index) => {
    const { runs } = withoutStalled(sample, outcome);
    const values = runs
      .map((run) => outcomeIn(run, outcome))
      .filter((value) => typeof value === 'number');
    const known = values.length / Math.max(1, runs.length);
    const baseline = baselines.find(({ seed }) => seed === sample.seed) ?? baselines.at(0) ?? null;
    return {
      sample,
      baseline,
      known,
      summary: summaries[index],
      mean: known === 1 ? mean(values) : null,
      objection: objections[index],
      contrast:
        isComparable && hasRatios && baseline && !disputed.has(sample) && !disputed.has(baseline)
          ? computeContrast(baseline, sample, outcome, comparisons)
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

/**
 * Returns the samples that can serve as the baseline. They all have the baseline algorithm and the same behavior
 * settings. Each member of the group is compared with the first of these samples that has the same seed as the member,
 * if there is one.
 */
function findBaselineSamples(
  samples: readonly Sample[],
  { baseline, preferred }: ComparedBy,
): Sample[] {
  const { baselineVariables } = kindOf(samples[0]);
  const matching = samples.filter((sample) =>
    baselineVariables.some((variable) => subjectOf(sample, variable) === baseline),
  );
  const first =
    matching.find(
      ({ folder, execution }) => folder === preferred?.folder && execution === preferred.execution,
    ) ??
    matching.find(({ behavior }) => isPlain(behavior)) ??
    matching.at(0);
  return matching.filter(
    ({ behavior }) => JSON.stringify(behavior) === JSON.stringify(first?.behavior),
  );
}

/** Returns the index of the default baseline among several algorithms: `default`, or else the first. */
export function defaultBaseline(algorithms: readonly string[]): number {
  return Math.max(0, algorithms.indexOf('default'));
}

/**
 * Returns the algorithm that the others are compared with: `named` if given, or else `default`, or else the first
 * algorithm. For timed runs, `named` can also be a protocol.
 *
 * @throws GossipError `input` if no plan has the named algorithm
 */
export function resolveBaseline(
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
  if (protocols.has(named)) return named;
  const algorithm = resolveAlgorithmName(named, names);
  if (names.includes(algorithm)) return algorithm;
  const ambiguity = describeAmbiguity(named, names);
  if (ambiguity !== null) throw questionError('baseline', named, ambiguity);
  throw questionError(
    'baseline',
    named,
    `the comparison does not include this ${protocols.size > 0 ? 'protocol or ' : ''}algorithm; choose one of ${[...protocols, ...names].join(', ')}`,
  );
}
