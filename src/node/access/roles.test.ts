import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { connect } from '../../client/index.ts';
import { callJson, errorOf, PEER_TOKEN, testCluster } from '../cluster.fixture.ts';

const TOKENS = { token: 'secret', readToken: 'reader' };
const READER = { 'gossip-token': 'reader' };

for (const start of ['serve', 'embed']) {
  testCluster(
    `${start}: the read token reads entries and members, and nothing else`,
    async (cluster) => {
      const node = await cluster[start]('a', TOKENS);
      await callJson(
        node,
        'v1.EntryService/Put',
        { key: 'k', value: 'v' },
        { 'gossip-token': 'secret' },
      );
      const fetch = node.fetch && ((url, init) => node.fetch(new Request(url, init)));
      const client = connect(`127.0.0.1:${node.port ?? 1}`, { token: 'reader', fetch });
      assert.is(await client.get('k'), 'v');
      assert.equal([...(await client.mirror())], [...(await client.entries())]);
      const { value: first } = await client.watchMembers()[Symbol.asyncIterator]().next();
      assert.equal(first, (await client.listMembers())[0]);
      assert.match((await errorOf(client.put('k', ''))).message, 'for Put, send token');
      await client.close();
      for (const method of [
        ...['Delete', 'Write'].map((name) => `v1.EntryService/${name}`),
        ...['Gossip', 'Reset', 'History', 'StopApplication'].map((name) => `Gossip/${name}`),
        ...['InspectNode', 'ConfigureNode'].map((name) => `v1.NodeService/${name}`),
        'v1.MemberService/SetTags',
        'v1.NewsService/OfferValue',
      ])
        assert.is((await callJson(node, method, {}, READER)).code, 'permission_denied', method);
    },
  );
}

testCluster('a read token that would allow more is refused', async ({ embed }) => {
  for (const [options, problem] of [
    [{ readToken: 'reader' }, 'readToken needs token'],
    [{ ...TOKENS, readToken: ' secret\n' }, 'readToken equals token'],
    [{ ...TOKENS, readToken: PEER_TOKEN }, 'readToken equals peerToken'],
  ])
    assert.match((await errorOf(embed('a', options))).message, problem);
});

test.run();
