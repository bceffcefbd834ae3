import assert from 'node:assert/strict';
import type { Row, Verdict } from '../answer.ts';
import { ALL_CONVERGE, drawCluster, REPETITIONS } from '../endings.ts';
import { withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

/** A check and the limit on the same property never give opposite verdicts on the same runs. */
export const matching: Relation = {
  claim: 'a check never passes where the matching limit fails, nor the reverse',
  async test(client, random) {
    const hasItems = random.chance(0.5);
    const kinds = random.chance(0.3) ? (['rollingRestart'] as const) : undefined;
    const request = withFlags(drawCluster(random, { hasItems, kinds }), {
      repetitions: REPETITIONS,
    });
    const check = hasItems ? 'delivery' : 'views';
    const { verdict, evidence, row } = await client.check(withFlags(request, { check }));
    if (verdict === 'undecided' || (verdict === 'meets' && evidence?.excused)) return false;

    const require = hasItems ? findDeliveryLimit(row, verdict) : ALL_CONVERGE;
    if (require === null) return false;
    const compared = await client.compare(withFlags(request, { require }));
    assert(
      compared.verdict === verdict || compared.verdict === 'undecided',
      `the verdict of the check is "${verdict}", but that of ${require} is "${compared.verdict}"`,
    );
    return true;
  },
};

/** Returns a limit that must not contradict the verdict of the check `delivery`, or null if there is none. */
function findDeliveryLimit({ outcomes = {} }: Row, verdict: Verdict): string | null {
  if (verdict === 'meets') return 'delivered_to_survivors>=0.99999';
  // The check also fails if a restart takes an item away again, which only `held_at_end` counts.
  const name = outcomes.held_at_end ? 'held_at_end' : 'delivered_to_survivors';
  // A few runs cannot meet a limit near 1, so a lax limit stands in for it if they lack nothing.
  return (outcomes[name] ?? outcomes.delivered)?.mean === 1 ? `${name}>=0.5` : null;
}
