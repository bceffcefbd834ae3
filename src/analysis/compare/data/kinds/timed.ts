import { SEGMENT_BYTES } from '../../../../simulator/model/time/congestion.ts';
import { hasOutcome, OUTCOME, TIMED_OUTCOME_LIST } from '../../../../simulator/record/outcomes.ts';
import type { Timed } from '../../../../simulator/record/timed-outcomes.ts';
import { checkEach } from '../claim.ts';
import { findCutShort } from '../cut-short.ts';
import { deliveredIn, detectedIn, estimate } from '../estimate.ts';
import type { Sample } from '../samples.ts';
import { defaultStatistic, listProtocolOutcomes } from '../statistic.ts';
import { findUncountedAlarms } from '../support/alarms.ts';
import { findDilutedFault, findIdleTail } from '../support/dilution.ts';
import { findForgotten, findUnfinishedCatchUp } from '../support/holdings.ts';
import { completeShare, findIncomplete } from '../support/incomplete.ts';
import { findGrowingQueues } from '../support/queues.ts';
import type { Kind } from './kind.ts';
import { mainOutcomes, typicalOutcomes } from './main-outcomes.ts';
import {
  describeVariable,
  findFollowing,
  readLevels,
  resolveTimedDefaults,
  tableVariables,
} from './timed-levels.ts';
import { describeWorkloads } from './workloads.ts';

/** Timed simulations: exchanges, broadcasts and membership, simulated or live. */
export const TIMED: Kind<Timed<Sample>> = {
  name: 'time',
  label: 'timed runs',
  rowNoun: 'combination',
  rowSubject: 'protocol',
  baselineVariables: ['protocol', 'algorithm'],
  summarized: (samples) => [
    ...TIMED_OUTCOME_LIST.filter(({ name }) => hasOutcome(samples[0], name)),
    ...listProtocolOutcomes(samples),
  ],
  rankedBy: OUTCOME.mean_ms,
  findMain: (samples) =>
    samples.some(({ timedKind }) => timedKind.views) ? mainOutcomes(samples) : undefined,
  speedOf: (samples) => mainOutcomes(samples).ranked,
  typicalOutcomes,
  describeCandidate(samples) {
    const { isWithoutItems, isBroadcast, views } = samples[0].timedKind;
    const toSurvivors = hasOutcome(samples[0], 'delivered_to_survivors')
      ? estimate(samples, defaultStatistic(OUTCOME.delivered_to_survivors)).value
      : null;
    return {
      ...(!isWithoutItems && { delivered: deliveredIn(samples) }),
      ...(toSurvivors !== null && { deliveredToSurvivors: toSurvivors }),
      isExchange: !isBroadcast,
      ...(views && { detected: detectedIn(samples) }),
      ...(views === 'full' && {
        falseDeaths: estimate(samples, defaultStatistic(OUTCOME.false_deaths)),
      }),
    };
  },
  csv: {
    trendShares: ['delivered'],
    omittedColumns:
      /^(mean_(rounds|low|high)|sd|median|must_know|busiest_node|t99|messages|residue|reached|t_last|interest)$/,
  },
  supportChecks: [
    checkEach(findCutShort),
    checkEach(findUnfinishedCatchUp),
    checkEach(findUncountedAlarms),
    checkEach(findForgotten),
    findIncomplete,
    checkEach(findIdleTail),
    checkEach(findDilutedFault),
    checkEach(findGrowingQueues),
  ],
  completeShare,
  readLevels,
  modeOf: ({ timedKind }) => (timedKind.isBroadcast ? 'broadcasts' : 'exchanges'),
  describeVariable,
  findFollowing,
  tableVariables,
  defaultsOf: resolveTimedDefaults,
  statedVariables: (samples) => [
    'protocol',
    'stream_timeout_ms',
    ...(samples.some(
      ({ timedKind }) => !timedKind.isWithoutItems && timedKind.description?.payloads !== false,
    )
      ? ['item_bytes']
      : []),
    // Without loss, the congestion window rarely delays items that fit in one segment.
    ...(samples.some(
      ({ settings: { item_bytes, items, loss } }) =>
        Number(item_bytes) > SEGMENT_BYTES || (Number(items) > 0 && Number(loss) > 0),
    )
      ? ['streams']
      : []),
  ],
  describeRuns: describeWorkloads,
};
