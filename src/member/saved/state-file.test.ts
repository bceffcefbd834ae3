import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  callJson,
  createStorage,
  errorOf,
  LARGEST,
  testCluster,
} from '../../node/cluster.fixture.ts';
import { createService, WEB_PLATFORM } from '../../node/service.ts';
import { createMemoryTransport } from '../../transport/memory.ts';
import { withNetwork } from '../network.fixture.ts';
import { openStateFile } from './state-file.ts';

const VERSION_3 = 'testing/data/saved-nodes/version-3.jsonl';
const VERSION_4 = 'testing/data/saved-nodes/version-4.jsonl';
const VERSION_5 = 'testing/data/saved-nodes/version-5.jsonl';

/** `restart` opens the file as after a crash. */
function testFile(title, body) {
  testCluster(title, async (cluster) => {
    const folder = mkdtempSync(join(tmpdir(), 'gossip-state-'));
    const stateFile = join(folder, 'a.state');
    const restart = (options) =>
      cluster.embed('a', { stateFile, transport: createMemoryTransport(), ...options });
    try {
      await body({ ...cluster, folder, stateFile, restart });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
}

const listEntries = (node) => Object.fromEntries(node.entries());

testFile('a node continues with each acknowledged write', async ({ restart, stateFile }) => {
  const a = await restart();
  await a.put('kept', 'line\nbreak');
  await a.put('gone', 'v');
  await a.offer(3);
  await a.delete('gone');
  const again = await restart();
  assert.equal([again.value(), listEntries(again)], [3, { kept: 'line\nbreak' }]);
  if (process.platform !== 'win32') assert.is(statSync(stateFile).mode & 0o777, 0o600);
});

testFile('a write adds a line, and the file stays small', async ({ restart, stateFile }) => {
  const a = await restart();
  const before = readFileSync(stateFile, 'utf8');
  await a.put('k', 'v');
  assert.match(
    readFileSync(stateFile, 'utf8').replace(before, ''),
    /^\{"writes":\[\["k","v",[\d,]+\]\],"ranMs":\d+,"sum":"\w+"\}\n$/,
  );
  for (let count = 0; count < 20; count++) {
    await a.put('k', `${count}${LARGEST}`.slice(0, 30_000));
    assert.ok(statSync(stateFile).size < 100_000);
  }
  assert.is((await restart()).get('k'), a.get('k'));
});

testFile('a crash may leave any part of the last line', async ({ restart, stateFile, logOf }) => {
  const a = await restart();
  await a.put('first', 'v');
  const acknowledged = readFileSync(stateFile);
  await a.put('second', 'é🙂');
  const line = readFileSync(stateFile).subarray(acknowledged.length);
  const cut = fc.integer({ min: 0, max: line.length - 2 });
  const property = fc.asyncProperty(cut, fc.boolean(), async (length, hasHole) => {
    // After a power cut, blocks that were not written read as zeros.
    const rest = hasHole ? Buffer.alloc(length + 1) : line.subarray(0, length);
    writeFileSync(stateFile, Buffer.concat([acknowledged, rest]));
    await (await restart()).put('third', 'v');
    assert.equal(listEntries(await restart()), { first: 'v', third: 'v' });
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
  assert.match(logOf('a'), 'is incomplete');
});

for (const file of [VERSION_3, VERSION_4]) {
  testFile(`${file} opens, also as an editor saves it`, async ({ restart, stateFile }) => {
    const text = readFileSync(file, 'utf8');
    for (const variant of [text, `\ufeff${text.replaceAll('\n', '\r\n')}\r\n`, text.trimEnd()]) {
      writeFileSync(stateFile, variant);
      const a = await restart();
      assert.equal([a.value(), listEntries(a)], [3, { color: 'green 🙂', lines: 'one\ntwo' }]);
    }
  });
}

testFile('version 4 opens with its members and its cluster', async ({ restart, stateFile }) => {
  copyFileSync(VERSION_4, stateFile);
  const a = await restart({ join: ['a'] });
  await a.ready();
  const { node } = await callJson(a, 'v1.NodeService/InspectNode');
  assert.is(node.neighbors[0].name, 'b');
  const identities = /"identities":\[\d+\]/;
  assert.match(
    readFileSync(stateFile, 'utf8'),
    identities.exec(readFileSync(VERSION_4, 'utf8'))[0],
  );
});

test('version 5 opens with its lifetimes, its gaps and its floor', () =>
  withNetwork(async (network) => {
    const text = readFileSync(VERSION_5, 'utf8');
    const start = (name, state, skew) =>
      network.start(name, { join: ['b'], storage: createStorage(state), skew });
    const a = await start('a', text, 3 * 3_600_000);
    assert.equal(listEntries(a), { color: 'green 🙂', week: 'v' });
    // It is from before the deletes, and a clock far ahead has made one of them.
    const b = await start('b', readFileSync(VERSION_5.replace('5', '5-backup'), 'utf8'));
    assert.is(b.get('gone'), 'v');
    await a.put('ahead', 'again');
    await network.pass(5000);
    for (const node of [a, b])
      assert.equal(listEntries(node), { ahead: 'again', color: 'green 🙂', week: 'v' });
  }));

testFile('any changed bit stops the start, and names its line', async ({ restart, stateFile }) => {
  const bytes = readFileSync(VERSION_4);
  // Without its last line break, the last line counts as torn.
  const place = fc.integer({ min: 0, max: bytes.length - 2 });
  const property = fc.asyncProperty(place, fc.integer({ min: 0, max: 7 }), async (at, bit) => {
    const damaged = bytes.with(at, bytes[at] ^ (1 << bit));
    writeFileSync(stateFile, damaged);
    const line = bytes.subarray(0, at).filter((byte) => byte === 10).length + 1;
    const { message } = await errorOf(restart({ isNew: true }));
    assert.match(message, new RegExp(`^line ${line} of stateFile .* is damaged: |update Gossip`));
    assert.ok(readFileSync(stateFile).equals(damaged));
  });
  await fc.assert(property, { seed: 1, numRuns: 300 });
});

testFile('so does a line or a write that is missing', async ({ restart, stateFile }) => {
  const text = readFileSync(VERSION_4, 'utf8');
  const lines = text.split('\n');
  for (const [damaged, line] of [
    [lines.toSpliced(2, 1).join('\n'), 3],
    [text.replace(/\["lines",[^\]]*\]/, ''), lines.length - 1],
    [`${text.slice(0, -20)}\n`, lines.length - 1],
  ]) {
    writeFileSync(stateFile, damaged);
    assert.match((await errorOf(restart())).message, `line ${line} of stateFile`);
    writeFileSync(stateFile, `${lines.slice(0, line - 1).join('\n')}\n`);
    await restart();
  }
});

testFile('a temporary file neither stays nor passes its mode on', async (context) => {
  const { restart, folder, stateFile } = context;
  writeFileSync(`${stateFile}.a.tmp`, 'left by a crash');
  chmodSync(`${stateFile}.a.tmp`, 0o660);
  await restart();
  assert.equal(readdirSync(folder), ['a.state']);
  if (process.platform !== 'win32') assert.is(statSync(stateFile).mode & 0o777, 0o600);
});

testFile('an append first removes a torn line', async ({ stateFile }) => {
  writeFileSync(stateFile, 'first\ntor');
  const file = openStateFile({ name: 'a', stateFile });
  await file.load();
  await file.append('second\n');
  assert.is(readFileSync(stateFile, 'utf8'), 'first\nsecond\n');
});

testFile('the text of any storage opens as a file', async ({ restart, stateFile }) => {
  copyFileSync('testing/data/saved-nodes/version-2.json', stateFile);
  assert.is((await restart({ join: ['b:1'] })).get('color'), 'blue 🙂');
});

testFile('a node leaves alone a file that is not its state', async ({ restart, stateFile }) => {
  const [state, ...lines] = readFileSync(VERSION_3, 'utf8').split('\n');
  for (const [text, message] of [
    ['a b\n', 'does not hold'],
    [[state, 'damaged', ...lines].join('\n'), 'is damaged'],
    [`${state}\n[["k"]]\n`, 'is damaged'],
    [state.replace('"name":"a"', '"name":"z"'), 'holds the state of the node "z"'],
  ]) {
    writeFileSync(stateFile, text);
    assert.match((await errorOf(restart())).message, `stateFile ${stateFile} ${message}`);
    assert.is(readFileSync(stateFile, 'utf8'), text);
  }
  writeFileSync(stateFile, '');
  assert.is((await restart()).entries().size, 0);
});

testFile('a node does not start without a file that it can write', async (context) => {
  const { restart, serve, folder, stateFile } = context;
  for (const path of [folder, join(folder, 'absent', 'a.state'), join(folder, 'absent/')])
    assert.match(
      (await errorOf(restart({ stateFile: path, isNew: true }))).message,
      'cannot be used',
    );
  await restart();
  mkdirSync(`${stateFile}.a.tmp`);
  for (const starting of [restart, () => serve('a', { stateFile })])
    assert.match((await errorOf(starting())).message, 'cannot be written');
  assert.match(
    (await errorOf(restart({ storage: createStorage(), isNew: true }))).message,
    'remove one',
  );
  const options = { name: 'a', neighbors: ['b=http://b'], stateFile };
  assert.match((await errorOf(createService(options, WEB_PLATFORM))).message, 'this runtime');
});

testFile('a second start of a running node leaves its file', async ({ serve, stateFile }) => {
  const a = await serve('a', { stateFile });
  await callJson(a, 'v1.EntryService/Put', { key: 'k', value: 'v' });
  const text = readFileSync(stateFile, 'utf8');
  assert.match((await errorOf(serve('a', { stateFile, port: a.port }))).message, 'in use');
  assert.is(readFileSync(stateFile, 'utf8'), text);
});

testFile('of two nodes with one file, only one acknowledges writes', async ({ restart }) => {
  const first = await restart();
  await first.put('early', 'v');
  const second = await restart();
  await second.put('second', 'v');
  for (const key of ['refused', 'also refused']) await errorOf(first.put(key, LARGEST));
  await second.put('late', LARGEST);
  assert.equal([...(await restart()).entries().keys()], ['early', 'late', 'second']);
});

testFile('a link is followed, also before its target exists', async (context) => {
  if (process.platform === 'win32') return;
  const { restart, folder, stateFile } = context;
  mkdirSync(join(folder, 'volume'));
  symlinkSync(join('volume', 'state'), stateFile);
  await (await restart()).put('k', 'v');
  assert.is((await restart({ stateFile: join(folder, 'volume', 'state') })).get('k'), 'v');
});

testFile('a file that is deleted is written again', async ({ restart, stateFile }) => {
  const a = await restart();
  await a.put('first', 'v');
  rmSync(stateFile);
  await a.put('second', 'v');
  assert.ok(existsSync(stateFile));
  assert.equal(listEntries(await restart()), { first: 'v', second: 'v' });
});

testFile('with a period, only another value alone replaces the value', async ({ restart }) => {
  await (await restart({ value: 500 })).offer(400);
  for (const [options, value] of [
    [{ value: undefined }, 400],
    [{ value: undefined, neighbors: ['b', 'c'] }, 400],
    [{ value: undefined, algorithm: 'untold' }, 400],
    [{ value: 600, join: ['b'] }, 400],
    [{ value: 300 }, 300],
    [{ value: 700 }, 700],
    [{ value: 800, period: undefined, neighbors: ['c'] }, 800],
  ])
    assert.is((await restart(options)).value(), value, JSON.stringify(options));
});

test.run();
