import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { fingerprint } from '../../../base/plugins/hashes.ts';
import { codeFromFiles, openCode, openProtocols } from '../../../simulator/plugins/index.ts';
import { codeObjects } from '../../../simulator/results/index.ts';
import { filesBelow, gossip, inFolder, wordsOf } from '../command.fixture.ts';

const FILES = {
  'code/protocols/few.ts': `import { K } from '../lib/k.ts';
const forward = (node, item) => {
  for (const peer of node.sample(node.neighbors(), K)) node.send(peer, item, node.itemBytes);
};
export default {
  summary: 'forwards to ' + K,
  publish: forward,
  receive(node, from, item) { if (node.deliver(item, from)) forward(node, item); },
};`,
  'code/lib/k.ts':
    "import k from '../protocols/k.json' with { type: 'json' };\nexport const K: number = k;",
  'code/protocols/k.json': '1',
};

/** Runs a command that must succeed, and returns its standard error. */
async function succeed(...args: string[]): Promise<string> {
  const { code, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stderr;
}

function runFew(folder: string, code = 'code', jobs = 1): Promise<string> {
  const flags = `--protocol few --nodes 20 --items 2 --repetitions 2 --seed 1 --jobs ${jobs}`.split(
    ' ',
  );
  return succeed(
    'run',
    ...flags,
    '--protocols',
    join(folder, code, 'protocols'),
    '--results',
    join(folder, 'results'),
  );
}

test('the id follows the content of imports, but not their location', () =>
  inFolder(FILES, async (folder) => {
    // With several jobs, a worker thread loads the imports too.
    await runFew(folder, 'code', 2);
    renameSync(join(folder, 'code'), join(folder, 'moved'));
    assert.match(await runFew(folder, 'moved'), 'skipped 2 of 2');
    writeFileSync(join(folder, 'moved/protocols/k.json'), '8');
    assert.not.match(await runFew(folder, 'moved'), 'skipped');
  }));

test('a long-lived process loads the current version of an import', () =>
  inFolder(FILES, async (folder) => {
    const protocols = openProtocols([join(folder, 'code/protocols')]);
    for (const k of ['1', '8', '1']) {
      writeFileSync(join(folder, 'code/protocols/k.json'), k);
      assert.is((await protocols.load('few')).protocol.summary, `forwards to ${k}`);
    }
  }));

test('threads and hosts refuse another version of an import', () =>
  inFolder(FILES, async (folder) => {
    const protocols = [join(folder, 'code/protocols')];
    const loaded = await openProtocols(protocols).load('few');
    const origin = { name: 'few', file: loaded.file, sha256: fingerprint(loaded) };
    const loaders = [codeFromFiles, openCode({ strategies: [], protocols })];
    for (const loader of loaders) await loader.loadProtocol(origin);
    writeFileSync(join(folder, 'code/protocols/k.json'), '8');
    for (const loader of loaders) {
      assert.match(await loader.loadProtocol(origin).catch(String), /was not run.*k\.json/);
    }
  }));

test('verify and --from name a changed import', () =>
  inFolder(FILES, async (folder) => {
    await runFew(folder);
    const results = join(folder, 'results');
    const manifest = join(results, readdirSync(results)[0], 'manifest.json');
    writeFileSync(join(folder, 'code/lib/k.ts'), 'export const K = 8;');
    for (const command of [
      ['verify', results],
      ['run', '--from', manifest, '--results', results],
    ]) {
      const { code, stdout, stderr } = await gossip(
        ...command,
        '--protocols',
        join(folder, 'code/protocols'),
      );
      assert.is.not(code, 0);
      assert.match(stdout + stderr, 'its import ../lib/k.ts has changed');
    }
  }));

const IN_ONE_FOLDER = {
  'code/protocols/few.ts': FILES['code/protocols/few.ts'].replace('../lib', './lib'),
  'code/protocols/lib/k.ts': 'export const K = 1;',
};

test('an archive alone repeats the simulation, and one with a changed import is refused', () =>
  inFolder(IN_ONE_FOLDER, async (folder) => {
    await runFew(folder);
    rmSync(join(folder, 'code'), { recursive: true });
    const [results, archive, again] = ['results', 'a.tar.gz', 'again'].map((name) =>
      join(folder, name),
    );
    assert.not.match(
      await succeed('results', 'export', results, '--output', archive),
      'not contain',
    );
    const advice = await succeed('results', 'import', archive, '--results', join(folder, 'copy'));
    await succeed(...wordsOf(/^ +gossip (run .*)$/m.exec(advice)[1]), '--results', again);
    assert.equal(filesBelow(again), filesBelow(results));

    const stored = join(results, readdirSync(results)[0], '_gossip/_protocols/lib/k.ts');
    writeFileSync(stored, `${readFileSync(stored)}\n`);
    rmSync(archive);
    await succeed('results', 'export', results, '--output', archive);
    const { stderr } = await gossip('results', 'import', archive, '--results', join(folder, 'bad'));
    assert.match(
      stderr,
      'k.ts does not match the hash that the manifest records for this protocol',
    );
  }));

test('no path in a manifest leads out of the folder of stored code', () => {
  const paths = [
    '../../../manifest.json',
    'a/../../../b',
    '/a',
    '..\\a',
    '..',
    '',
    `${'../'.repeat(99)}a`,
  ];
  const imports = Object.fromEntries(paths.map((path) => [path, 'hash']));
  const objects = codeObjects('s', { kind: 'protocol', file: '/../few.ts', sha256: '', imports });
  assert.equal(
    [...objects.keys()],
    ['s/_gossip/_protocols/manifest.json', 's/_gossip/_protocols/_/_/_/few.ts'],
  );
});

test.run();
