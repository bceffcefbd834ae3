import { ratioProbability } from '../../../base/statistics/index.ts';
import { OUTCOME, OUTCOMES } from '../../../simulation/record/outcomes.ts';
import { isEpidemicRow } from '../combination.ts';
import { type Design, namedLevels } from '../distinguish/variables.ts';
import { endOf, endsText } from '../ends.ts';
import { checkEach } from '../support/claim.ts';
import { findEarlyEnd, findUninformed, meanInformedShare } from '../support/early-end.ts';
import type { Kind } from './kind.ts';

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
  testDifference: ratioProbability,
  describeCandidate: () => ({}),
  csv: { trendShares: [] },
  supportChecks: [checkEach(findEarlyEnd), findUninformed],
  completeShare: meanInformedShare,
  readLevels: (samples) => ({
    settings: samples.map(({ algorithm, settings }) => ({ algorithm, ...settings })),
    parameters: samples.map(({ parameterValues }) => namedLevels(parameterValues)),
  }),
  modeOf: () => 'rounds',
  describeVariable: () => null,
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
  ],
  describeRuns,
};

function describeRuns({ placed }: Design): string[] {
  const fields = placed.map(({ sample }) => sample.conditions.fields);
  const ends = placed.map(({ sample }) => endOf(sample));
  return [
    ...(fields.some((sampleFields) => 'seed of the start' in sampleFields)
      ? [
          'The start values are drawn once per graph and seed, and all runs with that graph and seed share them.',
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
