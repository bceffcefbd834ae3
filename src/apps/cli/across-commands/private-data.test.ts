import { cpSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import {
  filesBelow,
  gossip,
  graphYaml,
  inFolder,
  simulationYaml,
  startGossip,
} from '../command.fixture.ts';

const EARLIER = fileURLToPath(
  new URL('../../../../testing/data/results/format-2/own-strategy', import.meta.url),
);
const SECRET = 'export const password = "FAKE-SECRET";';
const strategy = (imports: string) => `${imports}
export default { summary: 's', parameters: {}, measures: [], weigh(view, _, out) { out.fill(1); } };`;
const FILES = {
  'ring.txt': 'a b\nb c\nc a\n',
  'config.json': '{"dbPassword":"FAKE-SECRET-123"}',
  'outside.js': SECRET,
  'mine/data.json': '"FAKE-SECRET"',
  'mine/lib/shared.js': 'export const one = 1;',
  'mine/popular.js': strategy(`import config from '../config.json' with { type: 'json' };
import data from './data.json' with { type: 'json' };
import '../outside.js';
import './lib/shared.js';`),
};

async function succeed(...args: string[]): Promise<string> {
  const { code, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stderr;
}

/** Runs a strategy of the folder `mine`, and returns the folder of the results. */
async function runStrategy(folder: string, algorithm: string): Promise<string> {
  const results = join(folder, 'results');
  const code = ['--strategies', join(folder, 'mine'), '--algorithm', algorithm];
  await succeed(
    'run',
    join(folder, 'ring.txt'),
    ...code,
    '--repetitions',
    '2',
    '--seed',
    '1',
    '--results',
    results,
  );
  return results;
}

function listCopies(results: string): string[] {
  return Object.keys(filesBelow(results))
    .flatMap((key) => key.split('/_strategies/')[1] ?? [])
    .sort();
}

test('results copy only the modules in the named folder, and a repeat names what it lacks', () =>
  inFolder(FILES, async (folder) => {
    const results = await runStrategy(folder, 'popular');
    assert.equal(listCopies(results), ['_/lib/shared.js', '_/popular.js']);
    assert.not.match(JSON.stringify(filesBelow(results)), 'FAKE-SECRET');
    const lacking = '../config.json, data.json, ../outside.js';
    assert.match(
      (await gossip('verify', results)).stderr,
      `in --strategies, because the results lack ${lacking}\n`,
    );
    await succeed('verify', results, '--strategies', join(folder, 'mine'));

    const archive = join(folder, 'a.tar.gz');
    const copy = join(folder, 'copy');
    assert.match(await succeed('results', 'export', results, '--output', archive), lacking);
    const advice = await succeed('results', 'import', archive, '--results', copy);
    assert.match(advice, `lack ${lacking}; to run it, put the whole code outside the results`);
    const imported = join(copy, readdirSync(copy)[0]);
    cpSync(join(imported, '_gossip/_strategies'), join(folder, 'received'), { recursive: true });
    const code = join(folder, 'received/_');
    const from = ['--from', join(imported, 'manifest.json'), '--strategies', code];
    const repeat = ['run', ...from, '--results', join(folder, 'again')];
    assert.match((await gossip(...repeat)).stderr, 'its import ../config.json is missing');
    for (const path of lacking.split(', ')) cpSync(join(folder, 'mine', path), join(code, path));
    await succeed(...repeat);
    assert.equal(filesBelow(join(folder, 'again')), filesBelow(results));
  }));

needs(test, 'POSIX')('results copy nothing through links that leave the folder', () =>
  inFolder(
    { ...FILES, 'mine/linking.js': strategy("import './Link.js';"), 'far.js': strategy(SECRET) },
    async (folder) => {
      symlinkSync('../outside.js', join(folder, 'mine/Link.js'));
      symlinkSync('../far.js', join(folder, 'mine/linked.js'));
      await runStrategy(folder, 'linking');
      assert.equal(listCopies(await runStrategy(folder, 'linked')), ['linking.js']);
    },
  ),
);

test('a manifest has no folder of a graph, of code or of an import', () =>
  inFolder(FILES, async (folder) => {
    const absolute = pathToFileURL(join(folder, 'outside.js'));
    writeFileSync(join(folder, 'mine/far.js'), strategy(`import '${absolute}';`));
    const results = await runStrategy(folder, 'far');
    const manifest = readFileSync(join(results, readdirSync(results)[0], 'manifest.json'), 'utf8');
    assert.not.match(manifest, basename(folder));
    const verify = ['verify', results, '--strategies', join(folder, 'mine')];
    await succeed(...verify);
    writeFileSync(absolute, '');
    assert.match((await gossip(...verify)).stderr, 'its import /…/1/outside.js has changed');
  }));

test('the command in a report has no absolute paths', () =>
  inFolder(FILES, async (folder) => {
    const report = join(folder, 'report.html');
    const flags = [
      '--repetitions',
      '2',
      `--results=${join(folder, 'results')}`,
      '--report',
      report,
    ];
    await startGossip('compare', join(folder, 'ring.txt'), ...flags).ended;
    assert.match(readFileSync(report, 'utf8'), 'gossip compare ring.txt');
    assert.not.match(readFileSync(report, 'utf8'), basename(folder));
  }));

test('a simulation that failed on its first graph has all its graphs', () =>
  inFolder(
    {
      'in/a.yaml': graphYaml('a', ['0 1', '1']),
      'in/b.yaml': graphYaml('b', ['0 1', '1 2', '2']),
      'in/simulation.yaml': simulationYaml('both', 'algorithm: broken'),
      'mine/broken.js': strategy('').replace('out.fill(1)', 'throw new Error("no")'),
    },
    async (folder) => {
      const results = join(folder, 'results');
      await gossip(
        'run',
        join(folder, 'in'),
        '--strategies',
        join(folder, 'mine'),
        '--results',
        results,
      );
      const graphs = Object.keys(filesBelow(results)).filter((key) => key.endsWith('graph.json'));
      assert.is(graphs.length, 2);
    },
  ));

test('an archive of older results has no paths, and can be imported over them', () =>
  inFolder({}, async (folder) => {
    const results = join(folder, 'results');
    const archive = join(folder, 'a.tar.gz');
    cpSync(EARLIER, results, { recursive: true });
    assert.match(JSON.stringify(filesBelow(results)), 'gossip-study');
    await succeed('results', 'export', results, '--output', archive);
    assert.not.match(gunzipSync(readFileSync(archive)).toString(), 'gossip-study');
    await succeed('results', 'import', archive, '--results', results);
    assert.equal(filesBelow(results), filesBelow(EARLIER));
  }));

test.run();
