import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Command } from 'commander';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { protocolYaml } from '../../../simulator/programs/process-program.fixture.ts';
import { floodModule } from '../../../simulator/programs/programs.fixture.ts';
import { gossip, gossipWith, inFolder, wordsOf } from '../command.fixture.ts';
import { codeArguments } from './code-folders.ts';
import { programOptions } from './program-paths.ts';

const SMALL = '--nodes 5 --items 2 --repetitions 2 --seed 1'.split(' ');
const FLOOD = await floodModule();

/** Runs a test in a folder with a flooding module at each of these paths. `at` resolves a path in the folder. */
function withModules(paths: string[], use: (at: (path: string) => string) => Promise<void>) {
  return inFolder({}, async (folder) => {
    const at = (path: string) => join(folder, path);
    for (const path of paths) {
      mkdirSync(dirname(at(path)), { recursive: true });
      writeFileSync(at(path), FLOOD);
    }
    await use(at);
  });
}

function readProtocols(results: string): string[] {
  return readdirSync(results, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => JSON.parse(readFileSync(join(results, name, 'manifest.json'), 'utf8')))
    .map(({ spec }) => spec.protocol)
    .sort();
}

needs(test, 'Node 24')(
  'a module that is named by its path is the same simulation as one from --protocols',
  () =>
    withModules(['c++/mine.wasm'], async (at) => {
      const path = at('c++/mine.wasm');
      const flags = [...SMALL, '--results', at('results'), '--format', 'json'];
      const named = ['--protocol', `flood,${path}`, '--baseline', path];
      const first = await gossip('run', ...flags, ...named, '--jobs', '2');
      assert.is(first.code, 0, first.stderr);
      assert.is(JSON.parse(first.stdout).baseline, 'mine');
      assert.not.match(first.stdout, '.wasm');
      assert.equal(readProtocols(at('results')), ['flood', 'mine']);
      const found = ['--protocols', at('c++'), '--protocol', 'flood,mine', '--baseline', 'mine'];
      for (const more of [found, [...named, '--resume'], [...named, '--protocols', at('c++')]]) {
        const again = await gossip('run', ...flags, ...more);
        assert.match(again.stderr, 'skipped 4 of 4 runs');
        assert.is(again.stdout, first.stdout);
      }
      const explain = async (protocol: string) => {
        const stored = [...SMALL, '--results', at('results'), '--explain'];
        return (await gossip('compare', ...stored, '--protocol', protocol)).stdout;
      };
      assert.match(await explain(`flood,${path}`), /Fixed: .*item size 200B/);
      assert.match(
        await explain(path),
        /Fixed: protocol mine; latency 50ms; stream timeout 10s; seed/,
      );
      assert.is((await gossip('compare', ...flags, ...named)).code, 0);
      assert.is((await gossip('plan', ...SMALL, ...named)).code, 0);
    }),
);

needs(test, 'Node 24')('a path may be one part of a joined protocol', () =>
  inFolder({}, async (folder) => {
    const path = join(folder, 'members.wasm');
    writeFileSync(path, await floodModule('', { membership: { views: 'full' } }));
    const results = join(folder, 'results');
    const run = await gossip('run', ...SMALL, '--protocol', `flood+${path}`, '--results', results);
    assert.is(run.code, 0, run.stderr);
    assert.equal(readProtocols(results), ['flood+members']);
  }),
);

test('a missing file and an unusable name are explained', () =>
  withModules(['a/mine.wasm', 'b/mine.wasm', 'flood.wasm', 'My.wasm', 'bare'], async (at) => {
    const mine = at('a/mine.wasm');
    for (const [flags, expected] of [
      [[at('none.wasm')], /none.wasm: there is no such file/],
      [[at('a')], /is not a file/],
      [[at('My.wasm')], /"My" is not a valid name: rename the file/],
      [[at('bare')], /rename it to bare.wasm/],
      [[at('flood.wasm')], /flood is a built-in protocol/],
      [[`${mine},${at('b/mine.wasm')}`], /have the same name, "mine"/],
      [[mine, '--protocols', at('b')], /have the same base name, "mine"/],
    ] as const) {
      const { code, stderr } = await gossip('plan', ...SMALL, '--protocol', ...flags);
      assert.is(code, 2);
      assert.match(stderr, expected, stderr);
    }
  }));

test('two folders may hold modules of one name, unless that name is used', () =>
  withModules(['a/mine.wasm', 'b/mine.wasm'], async (at) => {
    const flags = ['plan', ...SMALL, '--protocols', at('a'), '--protocol'];
    const plan = (name: string) => gossipWith({ PROTOCOL_DIR: at('b') }, ...flags, name);
    assert.match((await plan('mine')).stderr, 'have the same base name, "mine"');
    assert.is((await plan('flood')).code, 0);
  }));

test('--programs accepts a path with a comma, and passes it on whole', () =>
  withModules(['a,b/mine.wasm', 'x.wasm', 'y.wasm'], async (at) => {
    const paths = ['a,b/mine.wasm', 'x.wasm', 'y.wasm'].map(at);
    const parse = (flags: string[]) =>
      programOptions(new Command()).parse(flags, { from: 'user' }).opts();
    const given = parse(['--programs', paths[0], '--programs', paths.slice(1).join()]);
    assert.equal(given.programs, paths);
    assert.equal(parse(codeArguments(given)).programs, paths);
  }));

needs(test, 'Node 24')(
  'a study names a module by a path relative to its file, but manifests and resources do not',
  () =>
    withModules(['build/mine.wasm'], async (at) => {
      const study = (path: string) =>
        `nodes: 5\nitems: 2\nrepetitions: 2\nprotocol:\n  - flood\n  - ${path}\nbaseline: ${path}\n`;
      const flags = ['--results', at('results')];
      writeFileSync(at('study.yaml'), study('build/mine.wasm'));
      const run = await gossip('study', at('study.yaml'), ...flags);
      assert.is(run.code, 0, run.stderr);
      assert.equal(readProtocols(at('results')), ['flood', 'mine']);

      const folder = readdirSync(at('results')).find((name) => name.includes('mine'))!;
      const repeat = ['run', '--from', at(`results/${folder}/manifest.json`), ...flags];
      const { stderr } = await gossip(...repeat);
      const [, advice] = /only with your permission.* add --protocols (.+)/s.exec(stderr)!;
      const [suggested] = wordsOf(advice);
      assert.is((await gossip(...repeat, '--protocols', suggested)).code, 0);

      writeFileSync(at('simulation.yaml'), protocolYaml(at('build/mine.wasm')));
      assert.match((await gossip('plan', at('simulation.yaml'))).stderr, 'unknown protocol');
      writeFileSync(at('study.yaml'), study('mine.wasm'));
      const missing = await gossip('study', at('study.yaml'), ...flags);
      assert.match(missing.stderr, /study.yaml, line 6.*there is no such file/);
    }),
);

test.run();
