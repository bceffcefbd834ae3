import { differenceInterval, type Interval, mean } from '../../base/statistics/index.ts';
import { OUTCOMES_IN_TIME, type OutcomeName } from '../../simulation/record/outcomes.ts';
import { distinguishRows, withoutContained } from '../compare/distinguish/distinguish.ts';
import { settingSentences, settingsLine } from '../compare/distinguish/settings.ts';
import { byLevels, nameText } from '../compare/distinguish/variables.ts';
import { mainOutcomes } from '../compare/kinds/main-outcomes.ts';
import { measurementOf } from '../compare/late-runs.ts';
import type { Sample } from '../compare/samples.ts';
import { ownOutcomes } from '../compare/statistic.ts';
import { latenciesOf } from './latencies.ts';
import type { LiveRun, LiveSample } from './predict.ts';

/** The fewest runs whose difference has an interval: of the default 5, one or two are often late. */
export const FEWEST_LIVE_RUNS = 3;

/** An outcome over some live runs and over their predictions, in its unit. */
export interface LiveOutcome {
  /** The means over the runs that have a value; null if none has. */
  readonly measured: number | null;
  readonly predicted: number | null;
  /** The numbers of these runs. */
  readonly measuredRuns: number;
  readonly predictedRuns: number;
  /** Measured - predicted; null if a run or its prediction has no value. That of late runs includes their lateness. */
  readonly difference: number | null;
  /** Its 95 % confidence interval (Welch); null with fewer than 3 runs, or if neither side varies. */
  readonly interval: Interval | null;
}

/** The runs of one execution on one graph that kept time, or those that were late. Plain JSON. */
export interface LiveRow
  extends Pick<
    Sample,
    'folder' | 'execution' | 'algorithm' | 'settings' | 'parameterValues' | 'seed'
  > {
  /** The protocol, and what tells the execution from the others: "gossipsub (d 8, loss 0.1)". */
  readonly name: string;
  readonly protocol: string;
  readonly graph: string;
  readonly measurement: string;
  readonly isLate: boolean;
  readonly runs: number;
  /** The most processes that a run had. */
  readonly processes: number;
  /** One-way latencies from each of them to each, without the emulated part: the medians over the runs. */
  readonly latenciesMs: readonly (readonly number[])[];
  /** What the senders emulated, by readable name. */
  readonly emulated: Readonly<Record<string, string>>;
  /** The highest values of these outcomes in a run. */
  readonly clockUncertaintyMs: number;
  readonly latenessP99Ms: number;
  readonly latenessMaxMs: number;
  readonly outcomes: Partial<Record<OutcomeName, LiveOutcome>>;
}

/** A row with what tables and figures need beyond its numbers. */
export interface LivePart {
  readonly row: LiveRow;
  /** Has the runs of the row. */
  readonly sample: LiveSample;
  /** The main outcomes, in the order of a table. */
  readonly shown: readonly OutcomeName[];
}

/** Live runs beside their predictions. */
export interface LiveSummary {
  /** The late runs of each sample follow its others. */
  readonly parts: readonly LivePart[];
  /** Sentences on what was played. */
  readonly setting: readonly string[];
  /** The settings that differ from their defaults, in one line. */
  readonly settingsLine: string;
}

/**
 * Sets the runs of samples beside their predictions.
 *
 * @param isSorted whether to order them by their settings, and not as given
 */
export function liveSummary(samples: readonly LiveSample[], isSorted = false): LiveSummary {
  if (samples.length === 0) return { parts: [], setting: [], settingsLine: '' };
  const design = distinguishRows(withoutContained(samples));
  const [protocol] = [...design.variables, ...design.shared].filter(
    (one) => one.name === 'protocol',
  );
  const naming = [protocol, ...design.variables.filter((one) => one !== protocol)];
  const placed = isSorted ? design.placed.toSorted(byLevels(design.variables)) : design.placed;
  const parts = placed.flatMap(({ sample: given, levels }) => {
    const whole = given as LiveSample;
    const name = nameText({ protocol: whole.behavior.protocol, ...levels }, naming);
    return [false, true].flatMap((isLate) => {
      const sample = { ...whole, runs: whole.runs.filter((run) => !!run.is_late === isLate) };
      if (sample.runs.length === 0) return [];
      return { row: rowOf(sample, name, isLate), sample, shown: shownOf(sample) };
    });
  });
  const runs = samples.map((sample) => sample.runs.length);
  return { parts, setting: settingSentences(design), settingsLine: settingsLine(design, runs) };
}

function shownOf(sample: LiveSample): OutcomeName[] {
  const runs = sample.runs.flatMap((run) => [run, ...(run.predicted ? [run.predicted] : [])]);
  const { isMean, views } = sample.timedKind!;
  const further: Partial<Record<OutcomeName, OutcomeName[]>> = {
    // Nodes agree on a mean at one moment.
    mean_ms: isMean ? ['mean_error'] : ['p50_ms', 'p99_ms', 'max_ms'],
    // With full views, most bytes have nothing to do with items.
    bytes_per_s: views === 'full' ? [] : ['bytes_per_item', 'duplicates'],
  };
  return mainOutcomes([{ ...sample, runs }])
    .shown.flatMap((name) => [name, ...(further[name] ?? [])])
    .filter((name) => runs[0][name] !== undefined);
}

/** The conditions that senders emulate, and their values that stand for nothing. */
const EMULATED = /^(latency|jitter|upload|faults)$/;
const NOTHING = /^(0[a-z]*|unlimited|none|)$/;

function rowOf(sample: LiveSample, name: string, isLate: boolean): LiveRow {
  const { folder, execution, algorithm, settings, parameterValues, seed, conditions, runs } =
    sample;
  const most = (of: (run: LiveRun) => number | null | undefined) =>
    runs.reduce((highest, run) => Math.max(highest, of(run) ?? 0), 0);
  const processes = most(({ hosts }) => hosts.length);
  const compared = [...OUTCOMES_IN_TIME, ...ownOutcomes([sample])].filter(
    (outcome) => outcome.summary !== undefined && runs[0][outcome.name] !== undefined,
  );
  return {
    ...{ name, protocol: sample.behavior.protocol, algorithm, folder, execution },
    ...{ graph: runs[0].graph, settings, parameterValues, seed },
    ...{ measurement: measurementOf(sample), isLate, runs: runs.length, processes },
    latenciesMs: latenciesOf(runs.filter(({ hosts }) => hosts.length === processes)),
    emulated: Object.fromEntries(
      Object.entries(conditions.fields).filter(
        ([field, value]) => EMULATED.test(field) && !NOTHING.test(value),
      ),
    ),
    clockUncertaintyMs: most((run) => run.clock_uncertainty_ms),
    latenessP99Ms: most((run) => run.lateness_p99_ms),
    latenessMaxMs: most((run) => run.lateness_max_ms),
    outcomes: Object.fromEntries(compared.map(({ name }) => [name, outcomeOf(runs, name)])),
  };
}

function outcomeOf(runs: readonly LiveRun[], name: OutcomeName): LiveOutcome {
  const measured = runs.flatMap((run) => run[name] ?? []);
  const predicted = runs.flatMap((run) => run.predicted?.[name] ?? []);
  // Runs without a time are the slowest, so a difference of the others would mislead.
  const isCompared = measured.length + predicted.length === 2 * runs.length;
  return {
    measured: measured.length === 0 ? null : mean(measured),
    predicted: predicted.length === 0 ? null : mean(predicted),
    ...{ measuredRuns: measured.length, predictedRuns: predicted.length },
    difference: isCompared ? mean(measured) - mean(predicted) : null,
    interval: isCompared ? differenceInterval(measured, predicted, FEWEST_LIVE_RUNS) : null,
  };
}
