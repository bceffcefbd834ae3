import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { LARGEST, testCluster } from '../../../node/cluster.fixture.ts';
import { freePort } from '../../../server/free-port.fixture.ts';
import { until } from '../../../server/within.fixture.ts';
import { gossip, gossipAtTerminal, gossipWith, inFolder, startGossip } from '../command.fixture.ts';

const FIXTURE = 'testing/data/backups/version-1.json';
const STORED = {
  'app/config': '{\n  "retries": 3\n}\n',
  'app/empty': '',
  'app/flags/dark': 'on',
  'app/größe': ' 1,5 😀\u001b[0m ',
};
const HOSTILE = 'a\u001b[2J\u009b\r\nb';

/** Registers a test with a node, a function that runs `gossip kv` on it, and one that returns its values. */
function testKv(title: string, body, options = {}): void {
  testCluster(title, async ({ serve }) => {
    const peerPort = await freePort();
    const own = { join: [`127.0.0.1:${peerPort}`], neighbors: undefined, peerPort, period: '20ms' };
    const { port, controller } = await serve('a', { ...own, isNew: true, ...options });
    controller.start();
    await controller.waitToRead();
    const { entries } = controller;
    const node = `--node=127.0.0.1:${port}`;
    const kv = (...args: string[]) => gossip('kv', ...args, node);
    const values = () => Object.fromEntries(entries.list('').map(({ key, value }) => [key, value]));
    await body({ kv, node, entries, values });
  });
}

testKv('put, get and delete', async ({ kv, values }) => {
  assert.equal(await kv('put', 'k', '-1'), { code: 0, stdout: '', stderr: '' });
  assert.equal(await kv('get', 'k'), { code: 0, stdout: '-1\n', stderr: '' });
  await kv('put', 'p/empty', '', '--ttl=1h');
  assert.is((await kv('get', 'p/empty')).stdout, '\n');
  assert.match((await kv('list', 'p/')).stdout, /^key +value +ttl\n.*\np\/empty +3\d+(\.\d+)?s\n$/);
  for (const words of [[], ['--prefix='], ['k', '--all'], ['k', '--prefix=p/']])
    assert.is((await kv('delete', ...words)).code, 2, words.join());
  await kv('delete', '--prefix=p/');
  assert.equal(values(), { k: '-1' });
  await kv('delete', '--prefix', '', '--all');
  assert.equal(await kv('get', 'k'), {
    code: 1,
    stdout: '',
    stderr: 'gossip: there is no entry "k"\n',
  });
  assert.is((await gossip('kv', 'get', 'k', '--node=127.0.0.1:1')).code, 3);
});

testKv('put reads standard input without its last line break', async ({ node, values }) => {
  async function put(key, input) {
    const { child, ended } = startGossip('kv', 'put', key, '-', node);
    child.stdin!.on('error', () => {}).end(input);
    return (await ended).code;
  }
  const inputs = {
    a: '\ufeffon\r\n',
    b: 'two\nlines\n\n',
    c: `${LARGEST}\n`,
    d: LARGEST + LARGEST,
  };
  const codes = await Promise.all(Object.entries(inputs).map((pair) => put(...pair)));
  assert.equal(codes, [0, 0, 0, 2]);
  assert.equal(values(), { a: 'on', b: 'two\nlines\n', c: LARGEST });
});

testKv(
  'no key or value controls a terminal, and a pipe gets it whole',
  async ({ kv, node, entries }) => {
    entries.put(HOSTILE, HOSTILE);
    assert.is((await kv('get', HOSTILE)).stdout, `${HOSTILE}\n`);
    for (const words of [['get', HOSTILE], ['list'], ['list', '--format=json'], ['export']]) {
      const { stdout } = await gossipAtTerminal('kv', ...words, node);
      assert.match(stdout, '\\u001b[2J\\u009b');
      assert.not.match(stdout.replaceAll('\n', ''), /\p{Cc}/u);
    }
    assert.equal(JSON.parse((await kv('list', '--format=json')).stdout), [
      { key: HOSTILE, value: HOSTILE, ttl: '', owner: '' },
    ]);
  },
);

testKv('watch prints a line for each change', async ({ node, entries }) => {
  entries.put('p/1', HOSTILE);
  for (const [format, expected] of [
    ['table', 'put p/1 a\\u001b[2J\\u009b\\u000d\\nb\ndelete p/1\n'],
    ['json', '{"key":"p/1","value":"a\\u001b[2J\\u009b\\r\\nb"}\n{"key":"p/1","value":null}\n'],
  ]) {
    const { child, ended } = startGossip('kv', 'watch', 'p/', `--format=${format}`, node);
    let stdout = '';
    child.stdout!.on('data', (chunk) => (stdout += chunk));
    try {
      await until(() => stdout !== '');
      await entries.delete('p/1');
      await until(() => stdout.split('\n').length === 3);
    } finally {
      child.kill('SIGKILL');
      await ended.catch(() => {});
    }
    assert.is(stdout, expected);
    entries.put('p/1', HOSTILE);
  }
});

testKv(
  'members takes the node and its token from the environment',
  async ({ node }) => {
    const GOSSIP_NODE = `127.0.0.1:1, ${node.split('=')[1]}`;
    const refused = await gossipWith({ GOSSIP_NODE }, 'members');
    assert.equal([refused.code, refused.stderr.includes('set GOSSIP_TOKEN')], [2, true]);
    const variables = { GOSSIP_NODE, GOSSIP_TOKEN: 'secret' };
    assert.match(
      (await gossipWith(variables, 'members')).stdout,
      /\na +alive +20\S+Z +\S+ +west +role=web\n/,
    );
    const [{ tags }] = JSON.parse((await gossipWith(variables, 'members', '--format=json')).stdout);
    assert.equal(tags, { role: 'web' });
    assert.match(
      (await gossipWith(variables, 'members', '--node=node.test:1')).stderr,
      'unencrypted',
    );
    assert.match(
      (await gossipWith({ GOSSIP_NODE: 'a' }, 'members')).stderr,
      'GOSSIP_NODE: "a" is not',
    );
  },
  { token: 'secret', zone: 'west', tags: { role: 'web' } },
);

testKv('the backup of version 1 opens whole, and is written again', async ({ kv, values }) => {
  assert.is(
    (await kv('import', FIXTURE)).stderr,
    'gossip: put 4 entries, 4 of them new or different\n',
  );
  assert.equal(values(), STORED);
  const { stdout } = await kv('export', '--prefix=app/');
  assert.is(stdout, readFileSync(FIXTURE, 'utf8').replaceAll('\r', ''));
});

testKv(
  '--prune rolls back only the lasting entries of the prefix',
  async ({ kv, entries, values }) => {
    for (const key of ['app/flags/dark', 'app/flags/new', 'app/new', 'other'])
      entries.put(key, 'new');
    entries.put('app/lease', 'new', { ttl: '1h' });
    assert.is((await kv('import', FIXTURE, '--prefix=other')).code, 2);
    await kv('import', FIXTURE, '--prune', '--prefix=app/flags/');
    const kept = { 'app/lease': 'new', other: 'new' };
    assert.equal(values(), { ...kept, 'app/flags/dark': 'on', 'app/new': 'new' });
    const { stderr } = await kv('import', FIXTURE, '--prune', '--prefix=a');
    assert.is(stderr, 'gossip: put 4 entries, 3 of them new or different, and deleted 1\n');
    assert.equal(values(), { ...kept, ...STORED });
  },
);

testKv(
  'a full store is rolled back, and its backup is private and kept',
  ({ kv, entries, values }) =>
    inFolder({}, async (folder) => {
      const file = join(folder, 'backup.json.gz');
      const fill = (large, small) => {
        for (let index = 0; index < 255; index++) {
          entries.put(`${small}${index}`, '');
          entries.put(`${large}${index}`, LARGEST.slice(100));
        }
      };
      fill('a', 'b');
      const before = values();
      entries.put('lease', '', { ttl: '1h' });
      assert.match(
        (await kv('export', '--output', file)).stderr,
        '510 entries, and skipped 1 with',
      );
      if (process.platform !== 'win32') assert.is(statSync(file).mode & 0o777, 0o600);
      fill('b', 'a');
      assert.match((await kv('export', '--output', file)).stderr, 'add --force');
      assert.is((await kv('import', file)).code, 0);
      await entries.delete('lease');
      assert.ok(JSON.stringify(values()) === JSON.stringify(before));
    }),
);

testKv('export needs only the methods of 0.2.0, for the upgrade', async ({ node, entries }) => {
  entries.put('k', 'v');
  const proxy = createServer((incoming, response) => {
    const { url, method, headers } = incoming;
    if (!/EntryService\/(Get|List)$|Health\/Check$/.test(url)) return response.writeHead(404).end();
    const target = node.replace('--node=', 'http://') + url;
    incoming.pipe(
      request(target, { method, headers }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
      ),
    );
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const { stdout } = await gossip('kv', 'export', `--node=127.0.0.1:${proxy.address().port}`);
  proxy.close();
  assert.equal(JSON.parse(stdout).entries, [{ key: 'k', value: 'v' }]);
});

testKv('a damaged backup changes nothing', async ({ kv, entries, values }) => {
  entries.put('app/kept', 'v');
  const text = readFileSync(FIXTURE, 'utf8');
  for (const [damaged, problem] of [
    ['', 'is cut short'],
    [text.slice(0, text.lastIndexOf(',')), 'is cut short'],
    ['[{"key":"k","value":"dg=="}]', 'lacks "format"'],
    [text.replace('"version":1', '"version":2'), 'version is not 1'],
    [text.replace('"prefix":"app/",', ''), 'prefix is no string'],
    [text.replace('"on"', 'true'), 'entries[2].value is no string'],
    [text.replace('"on"', '"on","ttl":"1s"'), 'entries[2] has the unknown field "ttl"'],
    [text.replace('app/empty', 'app/config'), 'entries[1] repeats the key'],
    [text.replace('app/empty', 'empty'), "lacks the file's prefix"],
  ])
    await inFolder({ 'backup.json': damaged }, async (folder) => {
      const { code, stderr } = await kv('import', join(folder, 'backup.json'), '--prune');
      assert.is(code, 2);
      assert.match(stderr, problem);
    });
  assert.equal(values(), { 'app/kept': 'v' });
});

test.run();
