import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { callJson, PEER_TOKEN, testCluster } from '../../node/cluster.fixture.ts';
import { createMemoryTransport } from '../../transport/memory.ts';
import { createSeal } from '../wire/seal.ts';

testCluster(
  'a repair ends if the pages of a faulty neighbor make no progress',
  async ({ embed }) => {
    const seal = createSeal('b', [PEER_TOKEN]);
    let requests = 0;
    async function exchange(_, request) {
      if (++requests > 100) return { kind: 'lost', reason: 'it never ends' };
      return { kind: 'reply', message: seal.seal({ value: 1, hash: 1, position: 9 }, request) };
    }
    const a = await embed('a', { transport: { ...createMemoryTransport(), exchange } });
    await a.gossip();
    assert.match(
      (await callJson(a, 'v1.NodeService/InspectNode')).node.problem,
      'its page was empty',
    );
  },
);

test.run();
