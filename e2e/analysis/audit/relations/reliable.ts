import assert from 'node:assert/strict';
import { findLastChange } from '../faults.ts';
import { drawRequest, estimateItems, intervalOf, type Request, withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

const RELIABLE = { protocols: 'testing/protocols', protocol: 'reliable' };
const QUIET_MS = 120_000;
/** Enough to resend one item to a restarted node, at the highest latency that is drawn. */
const CATCH_UP_MS = 2000;

export const reliable: Relation = {
  claim: 'a reliable protocol never fails a fair case',
  async test(client, random) {
    const request = makeFair(drawRequest(random, RELIABLE));
    const check = random.pick(['delivery', 'delivery', 'recovery']);
    const checked = await client.check(withFlags(request, { ...RELIABLE, check, repetitions: 2 }));
    assert(checked.verdict !== 'fails', `it fails the check: ${checked.violations[0]?.text}`);

    const seed = random.pick([...Array(1000).keys()]);
    const searched = await client.fuzz({ flags: { ...RELIABLE, seed, runs: 3 }, faults: [] });
    assert(searched.verdict !== 'fails', `it fails the search: ${searched.violations[0]?.text}`);
    return checked.verdict === 'meets';
  },
};

/** Keeps the survivors connected and their uplinks free, and gives them time after the last restart. */
function makeFair(request: Request): Request {
  const faults = request.faults.filter(({ kind }) => kind !== 'churn');
  const items = estimateItems(request);
  const busy = Math.max(findLastChange(faults), items * intervalOf(request));
  const duration = `${busy + items * CATCH_UP_MS + QUIET_MS}ms`;
  const network = { peers: undefined, upload: undefined, uplink: undefined };
  return withFlags({ ...request, faults }, { ...network, duration });
}
