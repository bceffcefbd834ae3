import assert from 'node:assert/strict';
import type { Run } from '../answer.ts';
import { drawCluster, drawExchange, REPETITIONS } from '../endings.ts';
import { findLastChange } from '../faults.ts';
import { type Request, withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

/** Limits that nearly any runs meet, and none of which accepts a bad end. */
const LIMITS = {
  rounds: ['num_rounds<=5000', 'messages<=10000000', 'max_load<=1000'],
  exchanges: ['duration_ms<=600000', 'bytes_per_s<=10000000', 'messages_per_item<=100000'],
  partialViews: ['bytes_per_s<=10000000', 'busiest_bytes_per_s<=10000000'],
  fullViews: ['bytes_per_s<=10000000', 'false_deaths<=10000', 'wrong_views<=0.95'],
};
const MAX_BAD_SHARE = 0.05;
/** Twice the default tolerance, so that no error is borderline. */
const MAX_MEAN_ERROR = 0.002;
/** After this time without faults, views that have not agreed have more wrong with them than a suspicion. */
const CALM_MS = 60_000;

/** No limit is met if the stored columns show that the runs end split or on a wrong value. */
export const badEnd: Relation = {
  claim: 'no limit is met if over 5 % of the runs end split or on a wrong value',
  async test(client, random) {
    const isCluster = random.chance(0.5);
    const kinds = random.chance(0.7) ? (['partition'] as const) : undefined;
    const drawn = isCluster
      ? drawCluster(random, { hasItems: random.chance(0.3), kinds })
      : drawExchange(random);
    // Other faults can leave views wrong without a split.
    const isClear = drawn.faults.every(({ until, value }) => until && !value.includes('address'));
    if (isCluster && !isClear) return false;

    const request = withFlags(drawn, { repetitions: REPETITIONS });
    const { runs } = await client.listRuns(request);
    const bad = runs.filter((run) => (isCluster ? isSplit(run, request) : isWrong(run)));
    if (bad.length <= MAX_BAD_SHARE * runs.length) return false;
    const require = random.pick(listLimits(runs[0]));
    const { verdict } = await client.compare(withFlags(request, { require }));
    assert(
      verdict !== 'meets',
      `${require} is met, but ${bad.length} of ${runs.length} runs end ${isCluster ? 'split' : 'on a wrong value'}`,
    );
    return true;
  },
};

function listLimits(run: Run): string[] {
  if ('num_rounds' in run) return LIMITS.rounds;
  if ('value' in run) return LIMITS.exchanges;
  return 'largest_part' in run ? LIMITS.partialViews : LIMITS.fullViews;
}

function isSplit(run: Run, { faults }: Request): boolean {
  const calm = run.duration_ms - findLastChange(faults);
  if (calm <= 0 || run.converged) return false;
  if ('largest_part' in run) return (run.largest_part ?? 1) < 1;
  // With items, a run may also fail to converge because it lost one.
  return run.agreed_ms === null && (run.items === 0 || calm >= CALM_MS);
}

function isWrong(run: Run): boolean {
  // Without faults, `reached` is empty, but no node is down either.
  if ('num_rounds' in run) return Boolean(run.converged) && (run.reached ?? run.t50 ?? 0) === 0;
  if (run.value === null) return false;
  return 'mean_error' in run ? (run.mean_error ?? 0) > MAX_MEAN_ERROR : run.delivered === 0;
}
