import { readFileSync } from 'node:fs';
import { Code, createClient } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MemberService } from '../../base/gen/gossip/v1/members_pb.ts';
import { startMember, startMembers, statusOf } from '../../member/membership/cluster.fixture.ts';
import { withNetwork } from '../../member/network.fixture.ts';
import { callJson, createStorage, errorOf, testCluster } from '../cluster.fixture.ts';
import { readNodeOptions } from '../environment.ts';

const OWNER = { 'gossip-token': 'secret' };
const JOINING = { HOSTNAME: 'a', JOIN: '127.0.0.1:1' };
const call = (node, method, message?, headers?) =>
  callJson(node, `v1.MemberService/${method}`, message, headers);

test('members have an address, a zone, tags and a time, which outlast their failure', () =>
  withNetwork(async (network) => {
    const profile = { advertise: 'n1:7000', zone: 'eu-1a', tags: { role: 'web' } };
    const [seed, node] = await startMembers(network, 2, (index) => (index === 1 ? profile : {}));
    const before = seed.listMembers()[1];
    const described = { name: 'n1', address: 'n1:7000', zone: 'eu-1a', tags: { role: 'web' } };
    assert.equal({ ...before, sinceMs: 0 }, { ...described, status: 'alive', sinceMs: 0 });
    const tags = { port: '80', note: 'a, b = {c} 🙂' };
    await node.setTags(tags);
    await network.pass(15);
    assert.equal(seed.listMembers()[1], { ...before, tags });

    network.kill(node);
    await network.pass(30_000);
    const failed = seed.listMembers()[1];
    assert.equal({ ...failed, sinceMs: 0 }, { ...described, tags, status: 'failed', sinceMs: 0 });
    assert.ok(failed.sinceMs > before.sinceMs + 5000);
    const joiner = await startMember(network, 'n2');
    await network.pass(1000);
    assert.equal(joiner.listMembers()[1], failed);
  }));

test('in a graph, the members are the node and its neighbors', () =>
  withNetwork(async (network) => {
    const start = (name, neighbors, more?) =>
      network.start(name, { neighbors, wasReady: true, ...more });
    const a = await start('a', ['b', 'c']);
    const b = await start('b', ['a', 'd'], { zone: 'west', tags: { role: 'db' } });
    const c = await start('c', ['a']);
    await start('d', ['b']);
    await network.pass(10_000);
    assert.equal(
      a.listMembers().map(({ name, zone, tags }) => [name, zone, tags]),
      [
        ['a', '', {}],
        ['b', 'west', { role: 'db' }],
        ['c', '', {}],
      ],
    );
    b.isDead = true;
    void c.close();
    await network.pass(1500);
    assert.equal(
      [statusOf(a, 'b'), statusOf(a, 'c'), a.members()],
      ['suspect', 'left', ['a', 'b']],
    );
    await network.pass(4000);
    assert.equal([statusOf(a, 'b'), a.members()], ['failed', ['a']]);
    await start('b', ['a']);
    await start('c', ['a']);
    await network.pass(5000);
    assert.equal([a.members(), a.listMembers()[1].tags], [['a', 'b', 'c'], {}]);
  }));

testCluster(
  'List, Watch and SetTags need the token, and show the same members',
  async ({ serve }) => {
    const a = await serve('a', { token: 'secret', zone: 'west' });
    for (const method of ['List', 'SetTags'])
      assert.is((await call(a, method)).code, 'unauthenticated');
    const client = createClient(
      MemberService,
      createGrpcTransport({ baseUrl: `http://127.0.0.1:${a.port}` }),
    );
    const watch = (headers?) => client.watch({}, { headers })[Symbol.asyncIterator]();
    assert.is((await errorOf(watch().next())).code, Code.Unauthenticated);
    const changes = watch(OWNER);
    const next = async () => (await changes.next()).value;
    const { members } = await client.list({}, { headers: OWNER });
    assert.equal(
      [(await next()).member, (await next()).member, (await next()).synced],
      [...members, true],
    );
    assert.equal(
      members.map(({ name, zone, status }) => `${name} ${zone} ${status}`),
      ['a west alive', 'b  alive'],
    );

    assert.equal(await call(a, 'SetTags', { tags: { role: 'web' } }, OWNER), {});
    assert.equal((await next()).member.tags, { role: 'web' });
    for (const message of [{ tag: {} }, { tags: { 'a b': '' } }])
      assert.is((await call(a, 'SetTags', message, OWNER)).code, 'invalid_argument');
    const metrics = await (await fetch(`http://127.0.0.1:${a.port}/metrics`)).text();
    assert.match(
      metrics,
      /gossip_members_by_status\{node="a",status="alive"\} 2|status="alive",node="a"\} 2/,
    );
    await a.stop(0);
    while (await next().catch(({ code }) => assert.is(code, Code.Unavailable)));
  },
);

testCluster('watchMembers ends with its signal, and when the node closes', async ({ embed }) => {
  const a = await embed('a');
  const abort = new AbortController();
  const ends = [a.watchMembers({ signal: abort.signal }), a.watchMembers()].map((changes) =>
    Array.fromAsync(changes),
  );
  await embed('b');
  abort.abort();
  assert.is((await ends[0]).length, 2);
  await a.close();
  assert.is((await ends[1]).length, 2);
});

testCluster('a node without a period has only the names of its neighbors', async ({ embed }) => {
  const a = await embed('a', { period: undefined, token: 'secret' });
  assert.equal(a.members(), ['a', 'b']);
  assert.throws(a.listMembers, /start a with period/);
  assert.is((await call(a, 'List', {}, OWNER)).code, 'failed_precondition');
  assert.match(
    (await errorOf(embed('b', { period: undefined, zone: 'west' }))).message,
    'zone needs join or period',
  );
});

testCluster('invalid tags are refused, and change nothing', async ({ embed }) => {
  const a = await embed('a', { tags: { k: 'é'.repeat(255) } });
  for (const [tags, message] of [
    [{ k: `${'é'.repeat(255)}x` }, 'tags has 513 bytes'],
    [{ port: 80 }, 'invalid value for "port"'],
    [{ k: '\x1b[2J' }, 'without control characters'],
    [JSON.parse('{"__proto__":"x"}'), 'has the key "__proto__"'],
    [new Map([['k', 'v']]), 'is not an object'],
    ['role=web', 'is not an object'],
  ]) {
    const error = await errorOf(a.setTags(tags));
    assert.equal([error.code, error.message.includes(message)], ['input', true], error.message);
  }
  assert.is(a.listMembers()[0].tags.k.length, 255);
});

test('in a graph, new tags reach a neighbor whose strategy never picks this node', () =>
  withNetwork(async (network) => {
    const start = (name, neighbors) => network.start(name, { neighbors, algorithm: 'overdue' });
    const hub = await start('hub', [...'abc']);
    const leaves = [];
    for (const name of 'abc') leaves.push(await start(name, ['hub']));
    await network.pass(12_000);
    for (const leaf of leaves) await leaf.setTags({ v: '2' });
    await network.pass(1100);
    assert.equal(
      hub.listMembers().map(({ tags }) => tags.v),
      ['2', '2', '2', undefined],
    );
  }));

test('TAGS and ZONE are read as users type them, and only with a period', () => {
  const { tags, zone } = readNodeOptions({
    ...JOINING,
    TAGS: ' role = web, query=a=b,empty=,',
    ZONE: '',
  });
  assert.equal([tags, zone], [{ role: 'web', query: 'a=b', empty: '' }, undefined]);
  for (const TAGS of ['web', 'a=1,a=2', 'a=1 b=2', 'a=1;b=2', 'a="1"'])
    assert.throws(() => readNodeOptions({ ...JOINING, TAGS }), /TAGS .* each key once/);
  assert.throws(() => readNodeOptions({ ...JOINING, ZONE: 'eu west' }), /ZONE is "eu west"/);
  const foreign = { HOSTNAME: 'a', NEIGHBORS: 'b', TAGS: 'v1 latest', ZONE: 'Europe/Paris' };
  assert.is(readNodeOptions(foreign).tags, undefined);
});

test('saved records open with their zones, tags and verdicts', () =>
  withNetwork(async (network) => {
    const text = readFileSync('testing/data/saved-nodes/version-4-members.jsonl', 'utf8');
    const seed = await startMember(network, 'n0', { storage: createStorage(text) });
    await startMember(network, 'n4');
    await network.pass(20_000);
    const [, ...saved] = seed
      .listMembers()
      .map(({ name, address, zone, tags, status }) => [name, address, zone, tags, status]);
    assert.equal(saved.slice(0, 3), [
      ['n1', 'n1:7000', 'west', { role: 'web' }, 'failed'],
      ['n2', 'n2:7000', 'west', { role: 'web' }, 'failed'],
      ['n3', '', '', {}, 'left'],
    ]);
  }));

test.run();
