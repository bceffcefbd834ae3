/** How far a rare run may lie from the observed ones, which the test of a mean must assume if no ceiling is known. */

import { mean } from '../../../../base/statistics/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import { hasLoss, isDrawn, readFaults, toTime } from '../../../../simulator/evidence/faults.ts';
import {
  CONGESTION_CONTROLS,
  retransmissionTimeout,
} from '../../../../simulator/model/time/congestion.ts';
import { hasWindow } from '../../../../simulator/model/time/settings.ts';
import type { OutcomeDimension } from '../../../../simulator/record/outcome-declaration.ts';
import { TIMED_OUTCOME_LIST } from '../../../../simulator/record/outcomes.ts';
import type { Objection } from '../../data/claim.ts';
import { isEpidemicRow } from '../../data/combination.ts';
import { outlierShare } from '../../data/pooled.ts';
import type { Sample } from '../../data/samples.ts';
import { isInteger, type Statistic, valuesIn } from '../../data/statistic.ts';
import { hasTrait } from '../../data/traits.ts';
import type { Limit } from './deadline.ts';

/** The dimensions whose unit is a convention, such as a millisecond. In the others, 1 is an event or a whole. */
const ARBITRARY_UNITS: readonly OutcomeDimension[] = ['time', 'bytes', 'byte rate', 'event rate'];

/** The load of the busiest node also varies if the runs differ only in which of several equal nodes publish. */
const SIGNS_OF_CHANCE = TIMED_OUTCOME_LIST.filter(({ name }) => name !== 'busiest_bytes_per_s');

/** Checks whether 1 is a natural step of an outcome, which can stand in for the scale that runs lack. */
export function isCount({ dimension }: Statistic): boolean {
  return !ARBITRARY_UNITS.includes(dimension);
}

/**
 * Objects to a test of a mean whose assumed bound would rest on nothing but the outcome's unit.
 *
 * @param quantile the suffix of the quantile to advise instead, such as `p95`
 */
export function findMissingScale(
  samples: readonly Sample[],
  statistic: Statistic,
  quantile: string,
): Objection | null {
  const values = valuesIn(samples, statistic);
  if (isCount(statistic) || values.some((value) => value !== 0)) return null;
  if (!samples.some(hasChance)) return null;
  return {
    reason: 'not-applicable',
    problem: `${statistic.outcome} is 0 in ${formatCount(values.length, 'run')}, so nothing shows how far a rare run could raise its mean`,
    fix: `limit ${statistic.outcome}:${quantile} instead`,
  };
}

/**
 * Estimates how far a rare outlier may deviate from the observed runs, even if those all have the same value. `sign` is
 * 1 for an upward deviation and -1 for a downward deviation.
 */
export function estimateOutlierMargin(
  samples: readonly Sample[],
  { statistic, limit }: Limit,
  center: number,
  sign: number,
): number {
  const wait = sign === 1 ? Math.max(...samples.map(maxFaultDelay)) : 1;
  if (hasTrait(statistic, 'delivered share')) return Math.max(1 - limit, outlierShare(samples));
  const rounds = samples.flatMap(({ runs }) => runs.flatMap((run) => run.num_rounds ?? []));
  if (rounds.length > 0) {
    const outbreak = sign === 1 ? countUnreached(samples, statistic) : 0;
    return Math.max(outbreak, (wait * Math.abs(center)) / Math.max(1, mean(rounds)));
  }
  // Assume that an outlier needs one extra hop, which adds about a tenth to the value.
  return Math.max(Math.abs(center) / 10, statistic.dimension === 'time' ? wait : 0);
}

/**
 * Returns the longest delay that a fault may cause in a run, in rounds or milliseconds. The result is at least 1. A
 * fault of random length counts as 3 times its mean length.
 */
function maxFaultDelay(sample: Sample): number {
  const delays = readFaults(sample).flatMap((fault) => {
    const { kind, from, until, meanDown = 0, delay, rollout } = fault;
    if (rollout) return toTime(rollout.down);
    const isHolding = kind !== 'slow' && kind !== 'loss' && until < Infinity;
    return [kind === 'pause' ? 0 : 3 * meanDown, delay, isHolding ? until - from : 0];
  });
  return Math.max(1, findRetransmissionWait(sample), ...delays);
}

/**
 * Returns the milliseconds that a stream waits before it resends a lost message; 0 if streams lose none. Rows have the
 * round-trip time only if the latency is constant, so it is left out otherwise.
 */
function findRetransmissionWait(sample: Sample): number {
  const { streams, latency_ms: latency = 0 } = sample.settings;
  if (!sample.timedKind?.isBroadcast || streams === 'reliable' || !hasLoss(sample)) return 0;
  const roundTripMicros = 2000 * Number(latency);
  if (hasWindow(streams)) return CONGESTION_CONTROLS[streams].timeout(roundTripMicros) / 1000;
  return retransmissionTimeout(roundTripMicros) / 1000;
}

/**
 * Returns the nodes that no run of an epidemic has reached, but a rare outbreak may. Each would add at least one to a
 * count of messages or exchanges. Returns 0 for other simulations and outcomes.
 */
export function countUnreached(samples: readonly Sample[], statistic: Statistic): number {
  const isTotal = isInteger(statistic) && hasTrait(statistic, 'cumulative');
  if (!isTotal || statistic.dimension === 'rounds') return 0;
  const counts = samples
    .filter(isEpidemicRow)
    .filter(hasChance)
    .map(({ conditions, runs }) => {
      const largest = runs.reduce((most, run) => Math.max(most, run.final_size ?? 0), 0);
      return (conditions.nodes ?? largest) - largest;
    });
  return Math.max(0, ...counts);
}

/**
 * Checks whether a further run may differ from these. In a timed simulation, most draws, such as those of jitter or of
 * partners, show in some outcome of any few runs. Those of faults and of a membership protocol's timers may show only
 * rarely.
 */
export function hasChance(sample: Sample): boolean {
  const { runs, timedKind, settings } = sample;
  if (timedKind?.views || hasLoss(sample) || readFaults(sample).some(isDrawn)) return true;
  if (timedKind)
    return SIGNS_OF_CHANCE.some(({ name }) => runs.some((run) => run[name] !== runs[0][name]));
  if (!isEpidemicRow(sample)) return true;
  const { beta, gamma, source, redraw } = settings;
  if (source === 'random' && redraw === 'run') return true;
  return [beta, gamma ?? 0].some((probability) => probability !== 0 && probability !== 1);
}
