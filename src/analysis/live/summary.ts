import { differenceInterval, type Interval, mean } from '../../base/statistics/index.ts';
import {
  hasOutcome,
  isPooled,
  type OutcomeName,
  preferredOutcome,
  type RunOutcome,
  TIMED_OUTCOME_LIST,
} from '../../simulator/record/outcomes.ts';
import { hasRates } from '../compare/answers/columns.ts';
import { distinguishRows, withoutContained } from '../compare/data/distinguish/distinguish.ts';
import { settingSentences, settingsLine } from '../compare/data/distinguish/settings.ts';
import { mainOutcomes } from '../compare/data/kinds/main-outcomes.ts';
import { measurementOf } from '../compare/data/late-runs.ts';
import { pooledValue, readDeliveries } from '../compare/data/pooled.ts';
import type { Sample } from '../compare/data/samples.ts';
import { withoutStalled } from '../compare/data/stalled.ts';
import { defaultStatistic, listProtocolOutcomes } from '../compare/data/statistic.ts';
import { byLevels, nameText } from '../compare/data/variables.ts';
import { medianLatencies } from './latencies.ts';
import type { LiveRun, LiveSample } from './predict.ts';

/**
 * The minimum number of runs for a confidence interval of the difference between measured and predicted values. The
 * minimum is low because there are only 5 runs by default, and one or two of them are often late.
 */
export const MIN_LIVE_RUNS = 3;

/** The measured and predicted values of one outcome over a set of live runs, in the outcome's unit. */
export interface LiveOutcome {
  /** The means over the runs that have a value. Null if no run has a value. */
  readonly measured: number | null;
  readonly predicted: number | null;
  /** The number of runs that contribute to `measured` and to `predicted`, respectively. */
  readonly measuredRuns: number;
  readonly predictedRuns: number;
  /**
   * Measured minus predicted. Null if a run or its prediction has no value. For late runs, the difference includes the
   * delays caused by overloaded hosts.
   */
  readonly difference: number | null;
  /**
   * 95 % confidence interval of the difference (Welch). Null with fewer than 3 runs, or if neither the measurements nor
   * the predictions vary.
   */
  readonly interval: Interval | null;
  /**
   * Set if the values are no means, but cover the deliveries of all runs together. Such a value is null if it falls on a
   * missing delivery. Its runs are those in which a delivery was expected, and its difference has no interval.
   */
  readonly isPooled?: true;
}

/** The live runs of one execution on one graph, summarized. On-time and late runs get separate rows. Plain JSON. */
export interface LiveRow
  extends Pick<
    Sample,
    'folder' | 'execution' | 'algorithm' | 'settings' | 'parameterValues' | 'seed'
  > {
  /** The protocol, followed by what distinguishes this execution from the others: "gossipsub (d 8, loss 0.1)". */
  readonly name: string;
  readonly protocol: string;
  readonly graph: string;
  readonly measurement: string;
  readonly isLate: boolean;
  readonly runs: number;
  /** The highest number of host processes in any run. */
  readonly processes: number;
  /** The matrix of one-way latencies between processes, as medians over the runs. Excludes emulated latency. */
  readonly latenciesMs: readonly (readonly number[])[];
  /** The network conditions that the senders emulated, keyed by readable name. */
  readonly emulated: Readonly<Record<string, string>>;
  /** The next three fields are each the maximum over all runs. */
  readonly clockUncertaintyMs: number;
  readonly latenessP99Ms: number;
  readonly latenessMaxMs: number;
  readonly outcomes: Partial<Record<OutcomeName, LiveOutcome>>;
}

/** A row, plus the additional data that tables and figures need. */
export interface LivePart {
  readonly row: LiveRow;
  /** The sample that holds the row's runs. */
  readonly sample: LiveSample;
  /** The main outcomes, in table order. */
  readonly shown: readonly OutcomeName[];
}

/** Live runs together with their predictions. */
export interface LiveSummary {
  /** For each sample, the on-time runs come first, then the late runs. */
  readonly parts: readonly LivePart[];
  /** Sentences that describe the graphs and settings of the runs. */
  readonly setting: readonly string[];
  /** The settings that differ from their defaults, in one line. */
  readonly settingsLine: string;
}

/**
 * Summarizes the runs of live samples together with their predictions.
 *
 * @param isSorted whether to sort the samples by their settings instead of keeping the given order
 */
export function liveSummary(samples: readonly LiveSample[], isSorted = false): LiveSummary {
  if (samples.length === 0) return { parts: [], setting: [], settingsLine: '' };
  const design = distinguishRows(withoutContained(samples));
  const [protocol] = [...design.variables, ...design.shared].filter(
    (variable) => variable.name === 'protocol',
  );
  const naming = [protocol, ...design.variables.filter((variable) => variable !== protocol)];
  const placed = isSorted ? design.placed.toSorted(byLevels(design.variables)) : design.placed;
  const parts = placed.flatMap(({ sample: given, levels }) => {
    const whole = given as LiveSample;
    const name = nameText({ protocol: whole.behavior.protocol, ...levels }, naming);
    return [false, true].flatMap((isLate) => {
      const sample = { ...whole, runs: whole.runs.filter((run) => !!run.is_late === isLate) };
      if (sample.runs.length === 0) return [];
      return {
        row: createLiveRow(sample, name, isLate),
        sample,
        shown: selectShownOutcomes(sample),
      };
    });
  });
  const runs = samples.map((sample) => sample.runs.length);
  return { parts, setting: settingSentences(design), settingsLine: settingsLine(design, runs) };
}

function selectShownOutcomes(sample: LiveSample): OutcomeName[] {
  const runs = sample.runs.flatMap((run) => [run, ...(run.predicted ? [run.predicted] : [])]);
  const { isMean, views } = sample.timedKind!;
  const hasUnpublished = hasOutcome(sample, 'published') && runs.some((run) => run.published! < 1);
  const further: Partial<Record<OutcomeName, OutcomeName[]>> = {
    delivered: [...(hasUnpublished ? (['published'] as const) : []), 'delivered_in_time'],
    // If nodes compute a mean, the result counts as delivered to all nodes at the same moment, so quantiles of the
    // delivery time would add nothing.
    mean_ms: isMean ? ['mean_error'] : ['p50_ms', 'p99_ms', 'max_ms'],
    // If every node tracks all members (full views), most traffic is for membership and not for items.
    bytes_per_s: views === 'full' ? [] : ['bytes_per_item', 'messages_per_item', 'duplicates'],
  };
  return mainOutcomes([{ ...sample, runs }])
    .shown.flatMap((name) => [name, ...(further[name] ?? [])])
    .filter((name) => name !== 'bytes_per_s' || hasRates([sample]))
    .map((name) => preferredOutcome([sample], name))
    .filter((name) => hasOutcome(sample, name) && runs[0][name] !== undefined);
}

/** `EMULATED` matches the conditions that senders emulate. `NO_EMULATION` matches the values that mean no emulation. */
const EMULATED = /^(latency|jitter|upload|faults)$/;
const NO_EMULATION = /^(0[a-z]*|unlimited|none|)$/;

function createLiveRow(sample: LiveSample, name: string, isLate: boolean): LiveRow {
  const { folder, execution, algorithm, settings, parameterValues, seed, conditions, runs } =
    sample;
  const maxOverRuns = (readValue: (run: LiveRun) => number | null | undefined) =>
    runs.reduce((highest, run) => Math.max(highest, readValue(run) ?? 0), 0);
  const processes = maxOverRuns(({ hosts }) => hosts.length);
  const compared = [...TIMED_OUTCOME_LIST, ...listProtocolOutcomes([sample])].filter(
    (outcome) => outcome.summary !== undefined && runs[0][outcome.name] !== undefined,
  );
  return {
    name,
    protocol: sample.behavior.protocol,
    algorithm,
    folder,
    execution,
    graph: runs[0].graph,
    settings,
    parameterValues,
    seed,
    measurement: measurementOf(sample),
    isLate,
    runs: runs.length,
    processes,
    latenciesMs: medianLatencies(runs.filter(({ hosts }) => hosts.length === processes)),
    emulated: Object.fromEntries(
      Object.entries(conditions.fields).filter(
        ([field, value]) => EMULATED.test(field) && !NO_EMULATION.test(value),
      ),
    ),
    clockUncertaintyMs: maxOverRuns((run) => run.clock_uncertainty_ms),
    latenessP99Ms: maxOverRuns((run) => run.lateness_p99_ms),
    latenessMaxMs: maxOverRuns((run) => run.lateness_max_ms),
    outcomes: Object.fromEntries(
      compared.map((outcome) => [
        outcome.name,
        isPooled(outcome) && hasOutcome(sample, outcome.name)
          ? poolLiveOutcome(sample, outcome)
          : summarizeLiveOutcome(withoutStalled(sample, outcome).runs, outcome.name),
      ]),
    ),
  };
}

function summarizeLiveOutcome(runs: readonly LiveRun[], name: OutcomeName): LiveOutcome {
  const measured = runs.flatMap((run) => run[name] ?? []);
  const predicted = runs.flatMap((run) => run.predicted?.[name] ?? []);
  // Compute a difference only if every run has a value. The runs that lack a time are the slowest, so leaving them out
  // would bias the difference.
  const isCompared = measured.length + predicted.length === 2 * runs.length;
  return {
    measured: measured.length === 0 ? null : mean(measured),
    predicted: predicted.length === 0 ? null : mean(predicted),
    measuredRuns: measured.length,
    predictedRuns: predicted.length,
    difference: isCompared ? mean(measured) - mean(predicted) : null,
    interval: isCompared ? differenceInterval(measured, predicted, MIN_LIVE_RUNS) : null,
  };
}

function poolLiveOutcome(sample: LiveSample, outcome: RunOutcome): LiveOutcome {
  const statistic = defaultStatistic(outcome);
  const [measuredRuns, predictedRuns] = [
    sample.runs,
    sample.runs.flatMap((run) => run.predicted ?? []),
  ].map((runs) => readDeliveries([{ ...sample, runs }], statistic));
  const [measured, predicted] = [measuredRuns, predictedRuns].map((runs) =>
    pooledValue(runs, statistic),
  );
  return {
    measured,
    predicted,
    measuredRuns: measuredRuns.length,
    predictedRuns: predictedRuns.length,
    difference: measured === null || predicted === null ? null : measured - predicted,
    interval: null,
    isPooled: true,
  };
}
