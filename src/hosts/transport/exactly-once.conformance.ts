import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { within } from '../../server/within.fixture.ts';
import { createDuplicateFilter } from './duplicate-filter.ts';
import { createReliable } from './reliable.ts';
import { request } from './request.fixture.ts';
import { allFaults, createFaulty } from './testing/faulty.ts';
import type { CreateTransport } from './transport.conformance.ts';
import { exchange } from './transport.ts';

const NODES = 40;

/** Checks that faults of a transport change no exchange if the partner has a duplicate filter and the initiator retries. */
export function exactlyOnceConformance(name: string, open: () => CreateTransport): void {
  const exactlyOnce = suite(`exactly once: ${name}`);

  // Total rate of the five faults: 1 % to 30 %, and finally 90 % of all exchanges.
  for (const [percent, rounds] of [
    [1, 60],
    [10, 20],
    [30, 10],
    [90, 3],
  ]) {
    exactlyOnce(`applies each exchange once if ${percent} % fail`, async () => {
      const create = open();
      const host = create();
      const inner = createFaulty(create(), {
        ...allFaults(percent, percent / 500),
        longestDelay: 5,
      });
      const initiator = createReliable(inner, { attempts: 100, pause: 1, maxBackoffMs: 5 });
      const filter = createDuplicateFilter();
      filter.begin(1, NODES);
      const applied = new Map<string, number>();
      const peer = await host.listen((request) =>
        filter.answer(request, ({ initiator, round, value }) => {
          const exchange = `${initiator}/${round}`;
          assert.not.ok(applied.has(exchange), `${exchange} is applied again`);
          applied.set(exchange, value);
          return { value: applied.size };
        }),
      );
      const replies = new Set<number>();
      const nodes = Array.from({ length: NODES }, async (_, node) => {
        for (let round = 1; round <= rounds; round++) {
          const sent = request({ initiator: node, round, value: node * 1000 + round });
          const { value } = await exchange(initiator, peer, sent, { deadline: 60 });
          assert.not.ok(replies.has(value));
          replies.add(value);
          assert.is(applied.get(`${node}/${round}`), sent.value);
        }
      });
      try {
        await within(`${name}: ${percent} %`, Promise.all(nodes));
        assert.is(applied.size, NODES * rounds);
        assert.is(replies.size, NODES * rounds);
        assert.ok(initiator.traffic.retries > 0);
      } finally {
        const closed = Promise.all([initiator.close(100), host.close(100)]);
        await within(`${name}: close`, closed);
      }
    });
  }

  exactlyOnce.run();
}
