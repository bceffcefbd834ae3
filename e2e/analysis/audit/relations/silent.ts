import assert from 'node:assert/strict';
import { drawRequest, withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

const SILENT = { protocols: 'testing/protocols', protocol: 'mute' };
const LIMITS = [
  'delivered>=0.01',
  'delivered_to_survivors>=0.01',
  'delivered_in_time>=0.01',
  'delivery_p99_ms<=60000',
  'delivery_max_ms<=60000',
  'mean_ms<=60000',
  'converged>=0.5',
];

export const silent: Relation = {
  claim: 'a protocol that sends nothing never passes',
  async test(client, random) {
    const request = withFlags(drawRequest(random, SILENT), SILENT);
    const check = random.pick(['delivery', 'recovery']);
    const checked = await client.check(withFlags(request, { check, repetitions: 2 }));
    assert(checked.verdict !== 'meets', 'it passes the check');

    const limit = { require: random.pick(LIMITS), deadline: '5s', repetitions: 10 };
    const compared = await client.compare(withFlags(request, limit));
    assert(compared.verdict !== 'meets', 'it meets the limit');

    const seed = random.pick([...Array(1000).keys()]);
    const searched = await client.fuzz({ flags: { ...SILENT, check, seed, runs: 1 }, faults: [] });
    assert(searched.verdict !== 'meets', 'it passes the search');
    return true;
  },
};
