import assert from 'node:assert/strict';
import type { Row } from '../answer.ts';
import type { Client } from '../client.ts';
import { drawRareEvent } from '../rare-events.ts';
import { drawRequest, estimateItems, type Request, withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

const REFERENCE_RUNS = 400;
const TRIALS = 20;
/** At an error rate of 5 %, more wrong verdicts than this have a probability of 3 in 100,000. */
const MAX_WRONG = 6;
const MAX_ITEMS = 60;
const SHARES = ['delivered', 'delivered_to_survivors', 'delivered_in_time'];
const COSTS = ['mean_ms', 'load_bytes_per_s', 'longest_exclusion_ms', 'final_size', 'peak'];

export const confidence: Relation = {
  claim: 'many more runs contradict "meets" no more often than its confidence allows',
  async test(client, random) {
    const drawn = drawRequest(random, { minFaults: 1, lateShare: 0 });
    // A verdict is about one network, so the seed must not change the graph or its latencies.
    const request = withFlags(drawn, { peers: undefined, latency: undefined });
    if (estimateItems(request) <= MAX_ITEMS && (await testLimits(client, request))) return true;
    return testLimits(client, drawRareEvent(random));
  },
};

/** Returns whether some seed was judged on a limit that the request just misses. Throws if too many meet one. */
async function testLimits(client: Client, request: Request): Promise<boolean> {
  const { rows } = await client.run(withFlags(request, { seed: 0, repetitions: REFERENCE_RUNS }));
  const limits = listMissedLimits(rows[0]);
  if (limits.length === 0) return false;

  const wrong = limits.map(() => 0);
  let isJudged = false;
  for (let seed = 1; seed <= TRIALS; seed++) {
    const trial = withFlags(request, { seed, repetitions: 10, require: limits.join() });
    const { checks } = await client.compare(trial);
    for (const [index, { verdict, objection }] of checks.entries()) {
      isJudged ||= !objection;
      if (verdict === 'meets') wrong[index]++;
      assert(
        wrong[index] <= MAX_WRONG,
        `${wrong[index]} of ${seed} seeds meet ${limits[index]}, which ${REFERENCE_RUNS} runs refute`,
      );
    }
  }
  return isJudged;
}

/** Lists limits that a row just misses: they lie at the favorable end of its confidence intervals. */
function listMissedLimits({ outcomes = {} }: Row): string[] {
  return [...SHARES, ...COSTS].flatMap((name) => {
    const { low = 0, high = 0 } = outcomes[name]?.interval ?? {};
    if (low <= 0 || high - low < 1e-9) return [];
    if (COSTS.includes(name)) return `${name}<=${low}`;
    return high < 1 ? `${name}>=${high}` : [];
  });
}
