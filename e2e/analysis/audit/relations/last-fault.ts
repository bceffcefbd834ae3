import assert from 'node:assert/strict';
import { drawRequest, intervalOf, withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

const NEVER_MS = 1e12;

export const lastFault: Relation = {
  claim: 'a protocol that breaks only during the last fault never passes',
  async test(client, random) {
    const drawn = drawRequest(random, { protocol: 'brittle', lateShare: 0.1, minFaults: 1 });
    const fixed = drawn.faults.filter(({ from }) => from !== undefined);
    const last = fixed.sort((a, b) => a.from! - b.from!).at(-1);
    if (last === undefined) return false;
    const until = last.isReset ? NEVER_MS : (last.until ?? NEVER_MS);
    const request = withFlags(drawn, {
      protocols: 'e2e/analysis/audit/protocols',
      parameter: [`from=${last.from}`, `until=${until}`, `interval=${intervalOf(drawn)}`],
      // The protocol's clock includes the warm-up.
      warmUp: undefined,
      repetitions: 6,
    });
    const { verdict, row } = await client.check(withFlags(request, { check: 'delivery' }));
    assert(verdict !== 'meets', `it passes the check, with ${row.settings?.items} items`);

    const share = row.outcomes?.delivered_to_survivors ? 'delivered_to_survivors' : 'delivered';
    // If no run broke, none tested the fault, and even a lax limit lacks evidence.
    const require = verdict === 'fails' ? `${share}>=0.99999` : 'converged>=0.5';
    const compared = await client.compare(withFlags(request, { require }));
    assert(compared.verdict !== 'meets', 'it meets the limit');
    return true;
  },
};
