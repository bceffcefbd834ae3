import assert from 'node:assert/strict';
import type { Row } from '../answer.ts';
import { drawMode, drawRequest, MEMBERSHIPS, PROTOCOLS, readFlags, withFlags } from '../request.ts';
import type { Relation } from './relation.ts';

export const rows: Relation = {
  claim: 'a row changes another only through a shared workload that the answer names',
  async test(client, random) {
    const isWithoutItems = random.chance(0.2);
    const mode = isWithoutItems ? 'broadcasts' : drawMode(random);
    const protocol = random.pick(isWithoutItems ? MEMBERSHIPS : PROTOCOLS[mode]);
    const others = isWithoutItems ? MEMBERSHIPS : [...PROTOCOLS[mode], ...PROTOCOLS.exchanges];
    const added = random.pick(others.filter((name) => name !== protocol));
    const request = withFlags(drawRequest(random, { mode, protocol }), {
      repetitions: 1,
      ...(isWithoutItems && { items: 0 }),
    });

    const both = await client.run(withFlags(request, { protocol: `${added},${protocol}` }));
    const row = both.rows.find(
      (candidate) => (candidate.settings ?? candidate.behavior)?.protocol === protocol,
    )!;
    // A row without items has no workload to share.
    const shared = row.settings?.items === 0 ? {} : readShared(both.notices, protocol);
    const [alone] = (await client.run(withFlags(request, shared))).rows;
    const beside = readNumbers(row);
    for (const [name, value] of readNumbers(alone))
      assert(
        beside.get(name) === value,
        `${name} is ${value} alone, but ${beside.get(name)} beside ${added}`,
      );
    return true;
  },
};

/** Reads the flags from a notice such as "to match the other rows, swim runs with --items 20". */
function readShared(notices: string, protocol: string) {
  const clause = notices
    .split(/[;\n]/)
    .find((text) => / runs? with /.test(text) && text.split(/[ ,]/).includes(protocol));
  return readFlags(clause ?? '');
}

function readNumbers({ outcomes = {}, meanRounds }: Row) {
  const means = Object.entries(outcomes).map(([name, outcome]) => [name, outcome?.mean] as const);
  return new Map(means).set('rounds', meanRounds);
}
