import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Code, ConnectError } from '@connectrpc/connect';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  memoryStorage,
  ownObjects,
  publishedObjects,
} from '../../../../analysis/results/storage.fixture.ts';
import { GossipError } from '../../../../base/errors/errors.ts';
import { needs } from '../../../../base/needs.fixture.ts';
import { manifestKey } from '../../../../simulator/results/index.ts';
import type { Storage } from '../../../../storage/index.ts';
import { inResults, reader, refused, runInto } from './reading.fixture.ts';

const SECRET = 'a secret that is elsewhere';

/** Invalid names of folders and graphs. */
const HOSTILE = [
  '',
  '.',
  '..',
  '/',
  '//',
  '../',
  '../secret',
  '..\\secret',
  'a/../../secret',
  '/etc/passwd',
  'C:\\',
  'a\0b',
  '\0',
  'a/b',
  'a//b',
  './a',
  '\\\\server\\share',
  '%2e%2e%2fsecret',
  '~',
  '<script>alert(1)</script>',
  '"><img src=x onerror=alert(1)>',
  '\u001b[2J',
  '\u009b2J',
  '\u202egpj',
  'a'.repeat(256),
  'ä'.repeat(255),
  'x'.repeat(60_000),
  '__proto__',
  'constructor',
  'con',
];

/** Returns all calls with a folder and a graph. */
function calls(storage: Storage, folder: string, graph: string) {
  const client = reader(storage);
  const place = { folder, graph, execution: 1, run: 1 };
  return {
    getSimulation: () => client.getSimulation({ folder }),
    listRuns: () => client.listRuns({ folder, graph }),
    compareSimulations: () => client.compareSimulations({ contestants: [{ folder, graph }] }),
    getGraph: () => client.getGraph({ folder, graph }),
    getMeasure: () => client.getMeasure({ folder, graph, measure: 'degree' }),
    measureGraph: () => client.measureGraph({ folder, graph }),
    getValues: () => client.getValues({ place }),
    getNode: () => client.getNode({ place }),
    getExchanges: () => client.getExchanges({ place, round: 1 }),
  };
}

/** Checks that all calls fail with a short message that reveals no path or secret. */
async function allRefused(
  made: Readonly<Record<string, () => Promise<unknown>>>,
  path: string,
  may: readonly Code[] = [Code.InvalidArgument, Code.NotFound],
): Promise<void> {
  for (const [name, call] of Object.entries(made)) {
    const error = await call().then(
      () => null,
      (reason) => ConnectError.from(reason),
    );
    if (error === null) throw new Error(`${name} must be refused`);
    const { code, rawMessage } = error;
    assert.ok(may.includes(code), `${name}: ${Code[code]}: ${rawMessage}`);
    assert.not(rawMessage.includes(path), rawMessage);
    assert.not(rawMessage.includes(SECRET), rawMessage);
    assert.ok(rawMessage.length < 1000, rawMessage);
    assert.not(/[\p{Cc}\p{Cf}]/u.test(rawMessage), rawMessage);
  }
}

test('rejects invalid folders', () =>
  inResults(async (storage, path) => {
    await runInto(storage, 'default', { spec: { repetitions: 1 } });
    mkdirSync(join(path, 'secret'));
    writeFileSync(join(path, 'secret', 'manifest.json'), SECRET);
    for (const folder of HOSTILE) {
      await allRefused(calls(storage, folder, 'karate'), path);
    }
  }));

test('rejects invalid graphs', () =>
  inResults(async (storage, path) => {
    const { plan } = await runInto(storage, 'default', { spec: { repetitions: 1 } });
    const { folder } = plan;
    // An empty graph is valid for listRuns, and getSimulation has no graph.
    for (const graph of HOSTILE.filter((name) => name !== '')) {
      const { getSimulation: _, ...others } = calls(storage, folder, graph);
      await allRefused(others, path);
    }
    const { getSimulation: _, listRuns: __, ...others } = calls(storage, folder, '');
    await allRefused(others, path);
  }));

needs(test, 'POSIX')('does not follow symbolic links', () =>
  inResults(async (storage, path) => {
    const { plan } = await runInto(storage, 'default', { spec: { repetitions: 1 } });
    mkdirSync(join(path, 'elsewhere'));
    symlinkSync(join(path, 'results', plan.folder), join(path, 'results', 'link'));
    symlinkSync(join(path, 'elsewhere'), join(path, 'results', 'away'));
    for (const folder of ['link', 'away']) {
      await allRefused(calls(storage, folder, 'karate'), path, [Code.NotFound]);
    }
  }),
);

test('rejects paths in names of a manifest', async () => {
  for (const evil of ['../secret', 'a\0b', '/etc', '..', '<b>']) {
    const { folder, objects } = ownObjects('own', ['a'], 1);
    const manifest = JSON.parse(objects[manifestKey(folder)]);
    manifest.graphs[0].name = evil;
    manifest.graphs[0].file = '/etc/passwd';
    objects[manifestKey(folder)] = JSON.stringify(manifest);
    objects['secret/own_summary.json'] = SECRET;
    const { storage, read } = memoryStorage(objects);
    const { getSimulation: _, ...others } = calls(storage, folder, evil);
    await allRefused(others, '/etc/passwd');
    manifest.graphs[0].name = 'a';
    manifest.simulation = `../${evil}`;
    objects[manifestKey(folder)] = JSON.stringify(manifest);
    const renamed = memoryStorage(objects);
    const { getValues, getNode, getExchanges } = calls(renamed.storage, folder, 'a');
    await allRefused({ getValues, getNode, getExchanges }, '/etc/passwd', [
      Code.InvalidArgument,
      Code.NotFound,
      Code.FailedPrecondition,
    ]);
    for (const key of [...read, ...renamed.read]) assert.not(key.startsWith('secret'), key);
  }
});

test('rejects invalid tokens and page sizes', async () => {
  const { folder, objects } = ownObjects('own', ['a'], 5);
  const client = reader(memoryStorage(objects).storage);
  const json = (value: unknown) => Buffer.from(JSON.stringify(value)).toString('base64url');
  const { nextPageToken } = await client.listRuns({ folder, pageSize: 2 });
  for (const pageToken of [
    'x',
    '../..',
    '<script>',
    '\0',
    'A'.repeat(100_000),
    json(null),
    json({}),
    json([]),
    json(['a', 'b']),
    json([1]),
    json(['a', 1]),
    json(['a', -1, 1e99]),
    json([['a']]),
    Buffer.from('[').toString('base64url'),
    Buffer.from([255, 254]).toString('base64url'),
  ]) {
    assert.match(
      await refused(client.listRuns({ folder, pageToken }), Code.InvalidArgument),
      /^page_token: invalid token/,
    );
    assert.match(
      await refused(client.listSimulations({ pageToken }), Code.InvalidArgument),
      /^page_token: invalid token/,
    );
  }
  const mixed = client.listSimulations({ pageToken: nextPageToken });
  await refused(mixed, Code.InvalidArgument);
  // A valid token for a missing place returns the items after it.
  assert.equal((await client.listSimulations({ pageToken: json(['zzz/../..']) })).simulations, []);
  const unknown = await client.listRuns({ folder, pageToken: json(['nowhere', 1, 4]) });
  assert.is(unknown.runs.length, 5);
  for (const pageSize of [10_001, 2 ** 32 - 1]) {
    await refused(client.listRuns({ folder, pageSize }), Code.InvalidArgument);
    await refused(client.listSimulations({ pageSize }), Code.InvalidArgument);
  }
});

test('hides errors of the storage from callers', async () => {
  const fail = (): never => {
    const cause = Object.assign(new Error(`EACCES /home/me ${SECRET}`), { code: 'EACCES' });
    throw new GossipError('input', `cannot read /home/me ${SECRET}`, { cause });
  };
  const { storage } = memoryStorage(ownObjects('own', ['a'], 1).objects);
  const failing = { [Symbol.asyncIterator]: fail };
  const broken: Storage[] = [
    { ...storage, get: async () => fail() },
    { ...storage, list: () => failing },
    { ...storage, folders: () => failing },
  ];
  const { folder } = ownObjects('own', ['a'], 1);
  for (const each of broken) {
    await allRefused(calls(each, folder, 'a'), '/home/me', [Code.Internal]);
    const listSimulations = () => reader(each).listSimulations({});
    await allRefused({ listSimulations }, '/home/me', [Code.Internal]);
  }
});

test('returns markup in stored names as text', async () => {
  const folder = '<img src=x onerror=alert(1)>-1';
  const objects = publishedObjects(folder, 1);
  const client = reader(memoryStorage(objects).storage);
  const [simulation] = (await client.listSimulations({})).simulations;
  assert.is(simulation.folder, folder);
  assert.equal((await client.getSimulation({ folder })).simulation, simulation);
});

test.run();
