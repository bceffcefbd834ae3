import { KEPT_ORDER } from '../../../../simulator/model/setting-texts.ts';
import { hasOutages } from '../../../../simulator/plan/model/running-cluster.ts';
import { OUTCOME, OUTCOMES } from '../../../../simulator/record/outcomes.ts';
import { textCell } from '../../../answer/format.ts';
import { checkEach } from '../claim.ts';
import { isEpidemicRow } from '../combination.ts';
import { endOf, endsText } from '../ends.ts';
import { findEarlyEnd, findUninformed, meanInformedShare } from '../support/early-end.ts';
import { listTuning } from '../tuning.ts';
import { type Design, type Levels, namedLevels, type Variable } from '../variables.ts';
import type { Kind } from './kind.ts';
import { listRulesLevels } from './rules-levels.ts';

const SUMMARIZED = OUTCOMES.filter(({ summary }) => summary !== undefined);

/** Round-based simulations. */
export const ROUNDS: Kind = {
  name: 'rounds',
  label: 'runs in rounds',
  rowNoun: 'algorithm',
  rowSubject: 'algorithm',
  baselineVariables: ['algorithm'],
  summarized: () => SUMMARIZED,
  rankedBy: OUTCOME.num_rounds,
  findMain: () => undefined,
  speedOf: () => 'rounds',
  typicalOutcomes: () => ['rounds', 'messages'],
  describeCandidate: () => ({}),
  csv: { trendShares: [] },
  supportChecks: [checkEach(findEarlyEnd), findUninformed],
  completeShare: meanInformedShare,
  readLevels: (samples) => ({
    settings: listRulesLevels(samples).map((rules, index) => {
      const { algorithm, settings } = samples[index];
      return { algorithm, ...settings, ...rules };
    }),
    parameters: samples.map(({ parameterValues }) => namedLevels(parameterValues)),
  }),
  modeOf: () => 'rounds',
  describeVariable,
  findFollowing: () => [],
  tableVariables: ({ variables }) =>
    variables.filter(({ role, isReplicate }) => role !== 'compared' && !isReplicate),
  defaultsOf: () => ({}),
  statedVariables: (samples) => [
    ...(samples.every(isEpidemicRow) ? [] : ['algorithm', 'fan_out', 'aggregate']),
    'protocol',
    'schedule',
    'tolerance',
    'start',
    'source',
    'redraw',
  ],
  describeRuns,
};

const isRunning = ({ running_for }: Levels): boolean => typeof running_for === 'number';

function describeVariable(name: string, all: readonly Levels[]): Partial<Variable> | null {
  if (name === 'algorithm') return nameTunedAlgorithms(all);
  if (!all.some(isRunning)) return null;
  if (name === 'running_for') return { noun: 'round' };
  if (name !== 'schedule') return null;
  const isMixed = all.some((levels) => levels.schedule === 'shuffled' && !isRunning(levels));
  const shuffled = isMixed ? 'shuffled (once per run in a running cluster)' : KEPT_ORDER;
  return { texts: { shuffled } };
}

function nameTunedAlgorithms(all: readonly Levels[]): Partial<Variable> | null {
  const rows = Map.groupBy(all, ({ algorithm }) => `${algorithm}`);
  const texts = [...rows].flatMap(([algorithm, [row]]) => {
    const tuning = listTuning(row, all);
    return tuning.length > 0 ? [[algorithm, textCell(algorithm, tuning).text]] : [];
  });
  return texts.length > 0 ? { texts: Object.fromEntries(texts) } : null;
}

function describeRuns({ placed }: Design): string[] {
  const running = placed.filter(({ sample }) => isRunning(sample.settings));
  const isReplaced = running.some(
    ({ sample }) => sample.settings.source === 'random' && hasOutages(sample.faultSpec),
  );
  const exception = isReplaced
    ? ', except that a running cluster replaces a source that is down'
    : '';
  const fields = placed.map(({ sample }) => sample.conditions.fields);
  const ends = placed.map(({ sample }) => endOf(sample));
  return [
    ...(fields.some((sampleFields) => 'seed of the start' in sampleFields)
      ? [
          `The start values are drawn once per graph and seed, and all runs with that graph and seed share them${exception}.`,
        ]
      : []),
    ...(running.length > 0
      ? [
          'In a running cluster, nodes keep one random order of turns for a whole run. Before the start values appear, they all hold the same old value, under the faults of round 1; those rounds are not counted.',
        ]
      : []),
    ...(placed.some(({ sample }) => isEpidemicRow(sample))
      ? [
          'In each round of an epidemic, an active node tells each neighbor with probability beta, and then stops with probability gamma.',
        ]
      : []),
    `Runs last ${endsText(ends)}.`,
  ];
}
