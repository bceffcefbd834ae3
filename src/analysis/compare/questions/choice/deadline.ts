/** Tests limits on the statistics that pool deliveries. Each such limit allows a certain share of them to be late. */

import { type ShareTest, testLateShare } from '../../../../base/statistics/index.ts';
import { formatCount } from '../../../../base/text/index.ts';
import type { Objection } from '../../data/claim.ts';
import { describeUnwatched } from '../../data/cut-short.ts';
import {
  countLate,
  countMissedDeadline,
  type LateDeliveries,
  outlierShare,
  readDeliveries,
  shareInTime,
} from '../../data/pooled.ts';
import type { Sample } from '../../data/samples.ts';
import type { Statistic } from '../../data/statistic.ts';

/** A limit on the true value of a statistic. */
export interface Limit {
  readonly statistic: Statistic;
  readonly relation: '<=' | '<' | '>=' | '>';
  readonly limit: number;
}

/** The deliveries of runs, judged by a requirement. */
export interface DeadlineCheck {
  /** One entry for each run in which a delivery was expected. */
  readonly counts: readonly LateDeliveries[];
  /** Whether no more deliveries were late or pending than the limit allows. */
  readonly isWithin: boolean;
  /** Set if the answer depends on deliveries that the runs did not watch for long enough. */
  readonly objection: Objection | null;
  /** Tests whether the true share is on the same side of the limit as the observed one. */
  test(): ShareTest;
}

/** Judges the deliveries of samples by a limit on a pooled quantile, on their maximum, or on the share in time. */
export function checkDeadline(
  samples: readonly Sample[],
  { statistic, relation, limit }: Limit,
): DeadlineCheck {
  const runs = readDeliveries(samples, statistic);
  const { probability } = statistic;
  // A quantile is below a limit exactly if it is not at or above it.
  const isStrict = relation === '<' || relation === '>=';
  const counts = runs.map((run) =>
    probability === null ? countMissedDeadline(run) : countLate(run, limit, isStrict),
  );
  const onTime = probability ?? limit;
  const certain = counts.map(({ late, pending, total }) => ({ late: late - pending, total }));
  const isWithin = shareInTime(counts) >= onTime;
  const deadline = probability === null ? runs[0]?.deadline : limit;
  return {
    counts,
    isWithin,
    objection:
      !isWithin && shareInTime(certain) >= onTime
        ? { reason: 'cut-short', ...describeUnwatched(samples[0], counts, deadline) }
        : null,
    test: () =>
      testLateShare(
        isWithin ? counts : certain,
        isWithin ? 'below' : 'above',
        1 - onTime,
        outlierShare(samples),
      ),
  };
}

/** States how many runs exceeded a limit on the maximum: "none of 30 runs exceeded", to be followed by the limit. */
export function describeExceeding(exceeding: number, runs: number): string {
  if (runs === 1) return `the only run ${exceeding === 0 ? 'did not exceed' : 'exceeded'}`;
  return `${exceeding === 0 ? 'none' : exceeding} of ${formatCount(runs, 'run')} exceeded`;
}
