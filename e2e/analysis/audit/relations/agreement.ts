import assert from 'node:assert/strict';
import { isMembership } from '../../../../src/simulator/model/protocols/timed-protocol.ts';
import { TIMED_PROTOCOLS } from '../../../../src/simulator/model/protocols/timed-protocols.ts';
import type { Check, Row } from '../answer.ts';
import { drawRequest, withFlags } from '../request.ts';
import { type Pair, readPairs } from '../trace.ts';
import type { Relation } from './relation.ts';

/** Stored shares are rounded. */
const TOLERANCE = 1e-6;

export const agreement: Relation = {
  claim: 'the check, the outcomes and the trace agree on what was delivered',
  async test(client, random) {
    const drawn = drawRequest(random);
    const protocol = TIMED_PROTOCOLS[`${drawn.flags.protocol}`];
    const supersedes = isMembership(protocol) && protocol.membership.supersedes === true;
    // Such a protocol has no items by default, and only items in quick succession supersede each other.
    const updates = supersedes && { items: 12, itemInterval: random.pick(['20ms', '2s']) };
    const request = withFlags(drawn, { ...updates, check: 'delivery', repetitions: 1 });
    const { row, trace, ...check } = await client.check(request, { isTraced: true });
    const pairs = readPairs(trace, row.nodes, row.settings!.max_duration_ms, supersedes);
    const owed = pairs.filter(({ isOwed }) => isOwed);
    assertCheck(check, owed);
    assertOutcomes(row, pairs, supersedes);
    return owed.length > 0;
  },
};

function assertCheck({ verdict, violations, evidence }: Check, owed: readonly Pair[]): void {
  const lacking = owed.filter(({ isCurrent }) => !isCurrent);
  const missing = violations.find(({ kind }) => kind === 'missing');
  assert(!missing || lacking.length > 0, `the trace lacks nothing, but "${missing?.text}"`);
  const lost = lacking.find(({ mayHaveVanished }) => !mayHaveVanished);
  if (verdict !== 'meets') return;
  assert(lost === undefined, `the check passes, but the trace lacks item ${lost?.item}`);
  const delivered = owed.length - lacking.length;
  assert(delivered > 0, 'the check passes, but the trace has no owed delivery');
  if (evidence === undefined) return;
  const { deliveries, excused } = evidence;
  assert(
    deliveries + excused === owed.length && deliveries <= delivered,
    `${deliveries} deliveries are checked and ${excused} excused, but the trace has ${delivered} of ${owed.length}`,
  );
}

function assertOutcomes(
  { outcomes = {}, settings }: Row,
  pairs: readonly Pair[],
  supersedes: boolean,
): void {
  function assertShare(outcome: string, among: keyof Pair, counted: keyof Pair): void {
    const all = pairs.filter((pair) => pair[among]);
    const count = all.filter((pair) => pair[counted]).length;
    const share = outcomes[outcome]?.mean ?? NaN;
    assert(
      all.length === 0 || Math.abs(share - count / all.length) <= TOLERANCE,
      `${outcome} is ${share}, but the trace has ${count} of ${all.length} deliveries (${among})`,
    );
  }
  if (outcomes.delivered_to_survivors) assertShare('delivered_to_survivors', 'isOwed', 'isCurrent');
  // `delivered` also expects the items whose source was down, which the trace does not have.
  if (new Set(pairs.map(({ item }) => item)).size !== settings?.items) return;
  assertShare('delivered', 'isExpected', 'isDelivered');
  // If the answer gives only one share, that must be the whole truth.
  if (!outcomes.delivered_to_survivors && !supersedes)
    assertShare('delivered', 'isOwed', 'isCurrent');
}
