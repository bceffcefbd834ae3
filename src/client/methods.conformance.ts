/** What a program may expect of an embedded node and of a client alike. It needs only web APIs, so it also runs in a browser. */
import * as assert from 'uvu/assert';

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

async function until(isDone: () => unknown): Promise<void> {
  while (!(await isDone())) await sleep(10);
}

async function rejects(act: () => unknown, problem: string): Promise<void> {
  const error = await (async () => act())().then(
    () => assert.unreachable(`no error for: ${problem}`),
    (error) => error,
  );
  assert.equal([error.name, error.code], ['GossipError', 'input']);
  assert.match(error.message, problem);
}

function readNext(changes: AsyncIterable<unknown>) {
  const iterator = changes[Symbol.asyncIterator]();
  return async () => (await iterator.next()).value;
}

/** Each gets the methods of a ready member named a, and uses keys of its own. */
export const CASES: Record<string, (cluster) => Promise<void>> = {
  async 'puts, gets and deletes'(cluster) {
    await cluster.ready();
    for (const value of ['', 'é\n"😀\0', '\u0001'.repeat(65_536)]) {
      await cluster.put('plain', value);
      assert.ok((await cluster.get('plain')) === value);
    }
    await cluster.delete('plain');
    assert.is(await cluster.get('plain'), undefined);
  },

  async 'lists more than a page, in order, and deletes it by its prefix'(cluster) {
    const keys = Array.from({ length: 2100 }, (_, index) => `many/${1000 + index}`);
    await cluster.write({ puts: keys.toReversed().map((key) => ({ key, value: key })) });
    await cluster.write({ deletes: [{ key: keys.pop() }] });
    assert.equal(
      [...(await cluster.entries('many/'))],
      keys.map((key) => [key, key]),
    );
    await cluster.delete({ prefix: 'many/' });
    assert.is((await cluster.entries('many/')).size, 0);
  },

  async 'lists what ends an entry'(cluster) {
    await cluster.put('ends/1', 'x', { ttl: '1h' });
    await cluster.put('ends/2', 'y', { ephemeral: true });
    const [timed, owned] = await cluster.listEntries('ends/');
    assert.match(timed.ttl, /^3[56]\d\d(\.\d+)?s$/);
    assert.equal(owned, { key: 'ends/2', value: 'y', ttl: '', owner: 'a' });
  },

  async 'refuses mistakes, and writes nothing'(cluster) {
    await rejects(() => cluster.put('bad/1'), 'value is missing');
    await rejects(() => cluster.put('bad/1', '\ud800'), 'lone surrogate');
    await rejects(() => cluster.put('bad/1', '', { tll: '1s' }), 'unknown field "tll"');
    await rejects(() => cluster.put('bad/1', '', { ttl: 5 }), 'ttl is no string');
    await rejects(() => cluster.get(''), 'key is missing');
    await rejects(() => cluster.delete({ prefix: '' }), 'set all to true');
    await rejects(() => cluster.delete({ prefix: undefined }), 'key is missing');
    const puts = [{ key: 'bad/1', value: '' }, { key: 'bad/2' }];
    await rejects(() => cluster.write({ puts }), 'puts[1].value is missing');
    await rejects(() => cluster.setTags(new Map([['role', 'web']])), 'object');
    await rejects(() => cluster.register('bad/1', '', {}), 'ttl is missing');
    await rejects(() => cluster.mirror({ prefix: 'bad/' }), 'prefix');
    assert.is((await cluster.entries('bad/')).size, 0);
  },

  async 'watches only real changes of a prefix, until its signal aborts'(cluster) {
    await cluster.put('watch/1', 'old');
    const stop = new AbortController();
    const next = readNext(cluster.watch('watch/', { signal: stop.signal }));
    assert.equal(await next(), { key: 'watch/1', value: 'old' });
    await cluster.put('watch/1', 'old');
    await cluster.put('unwatched', '');
    await cluster.delete('watch/absent');
    await cluster.put('watch/2', '');
    assert.equal(await next(), { key: 'watch/2', value: '' });
    await cluster.delete('watch/1');
    assert.equal(await next(), { key: 'watch/1', value: undefined });
    const last = next();
    stop.abort();
    assert.is(await last, undefined);
  },

  async 'mirrors a prefix, until it is closed'(cluster) {
    await cluster.put('mirror/1', 'old');
    const mirror = await cluster.mirror('mirror/');
    assert.equal([...mirror], [['mirror/1', 'old']]);
    await cluster.write({
      deletes: [{ key: 'mirror/1' }],
      puts: [{ key: 'mirror/2', value: 'v' }],
    });
    await until(() => `${[...mirror]}` === 'mirror/2,v');
    await mirror[Symbol.asyncDispose]();
    await cluster.delete('mirror/2');
    await sleep(50);
    assert.is(mirror.get('mirror/2'), 'v');
  },

  async 'renews a registered entry, and deletes it at the end'(cluster) {
    const registration = await cluster.register('registered', 'here', { ttl: '300ms' });
    await cluster.delete('registered');
    await until(async () => (await cluster.get('registered')) === 'here');
    await registration.close();
    assert.is(await cluster.get('registered'), undefined);
    await sleep(150);
    assert.is(await cluster.get('registered'), undefined);
  },

  async 'lists and watches members'(cluster) {
    await cluster.setTags({});
    assert.equal(await cluster.members(), ['a']);
    const [listed] = await cluster.listMembers();
    assert.equal(Object.keys(listed).sort(), [
      'address',
      'name',
      'sinceMs',
      'status',
      'tags',
      'zone',
    ]);
    assert.equal([listed.status, listed.zone, listed.tags], ['alive', '', {}]);
    const seen = [];
    for await (const member of cluster.watchMembers()) {
      if (seen.push(member) === 2) break;
      await cluster.setTags({ role: 'web' });
    }
    assert.equal(seen, [listed, { ...listed, tags: { role: 'web' } }]);
  },
};
