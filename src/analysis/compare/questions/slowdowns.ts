import { describeEnd } from '../../../simulator/plan/model/until.ts';
import type { RunOutcome } from '../../../simulator/record/outcomes.ts';
import { type Combination, combinationKey } from '../data/combination.ts';
import { conditionsKey } from '../data/conditions.ts';
import { type Contrast, computeContrast } from '../data/contrast.ts';
import type { Sample } from '../data/samples.ts';
import { defaultStatistic } from '../data/statistic.ts';
import { findObjection } from './findings/support.ts';

/**
 * The effect of simulated faults on an algorithm. `ratio` is the factor by which the faults worsen the outcome; for
 * example, 2 means twice as many rounds.
 */
export interface Slowdown
  extends Combination,
    Pick<Sample, 'seed' | 'folder'>,
    Pick<Contrast, 'ratio' | 'interval'> {
  /** The index of the comparison table that holds the same algorithm's runs without faults. */
  readonly graph: number;
  readonly faults: string;
}

/**
 * The default end rules, with and without faults. They all end a run at the same point, provided that the value reaches
 * all nodes.
 */
const DEFAULT_ENDS = [
  undefined,
  describeEnd({}),
  describeEnd({ faults: {} }),
  describeEnd({ faults: {} }, true),
];

/**
 * Compares samples that differ only in whether they have faults. Intervals are corrected for multiple comparisons. A
 * sample is skipped unless all its runs deliver the final value to all nodes, because a run that loses the value ends
 * early and would look fast.
 *
 * @param tables the samples of each comparison table, in table order
 */
export function findSlowdowns(
  tables: readonly (readonly Sample[])[],
  outcome: RunOutcome,
): Slowdown[] {
  const withDefaultEnd = tables
    .flatMap((samples, graph) => samples.map((sample) => ({ sample, graph })))
    .filter(({ sample }) => DEFAULT_ENDS.includes(sample.conditions.fields.end));
  const pairs = [
    ...Map.groupBy(withDefaultEnd, ({ sample }) => keyWithoutFaults(sample)).values(),
  ].flatMap((twins) => {
    const control = twins.find(({ sample }) => sample.conditions.fields.faults === undefined);
    if (control === undefined) return [];
    return twins.flatMap(({ sample }) =>
      isCompleteWithFaults(sample) && !findObjection([sample], defaultStatistic(outcome))
        ? [{ sample, control }]
        : [],
    );
  });
  return pairs.flatMap(({ sample, control }) => {
    const contrast = computeContrast(sample, control.sample, outcome, pairs.length);
    if (contrast === null) return [];
    const { algorithm, parameters, behavior, settings, seed, folder, conditions } = sample;
    const { ratio, interval } = contrast;
    const { faults } = conditions.fields;
    const row = { algorithm, parameters, behavior, settings, seed, folder };
    return { ...row, ratio, interval, faults, graph: control.graph };
  });
}

function isCompleteWithFaults({ conditions, runs }: Sample): boolean {
  return conditions.fields.faults !== undefined && runs.every(({ reached }) => reached === 1);
}

function keyWithoutFaults(sample: Sample): string {
  // The end and the revision of the rules follow from the faults.
  const { faults: _, end: __, rules: ___, ...fields } = sample.conditions.fields;
  return conditionsKey({ ...sample.conditions, fields }) + combinationKey(sample);
}
