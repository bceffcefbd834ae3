import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { floodModule } from '../../../simulator/programs/programs.fixture.ts';
import { csvRecords } from '../../../simulator/results/index.ts';
import { gossip, inFolder } from '../command.fixture.ts';

const withModules = needs(test, 'Node 24');

const SMALL = ['--nodes', '6', '--latency', '10ms', '--seed', '1', '--jobs', '1'];
const FLOOD = await floodModule();

/** Runs a command that must succeed, and returns its output as one line. */
async function output(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await gossip(...args);
  assert.is(code, 0, stderr);
  return stdout.replace(/\s+/g, ' ');
}

/** Passes a folder with mine.wasm to `use`, and the flags that run it there. */
function withModule(bytes: Uint8Array, use: (folder: string, flags: string[]) => Promise<void>) {
  return inFolder({}, (folder) => {
    writeFileSync(join(folder, 'mine.wasm'), bytes);
    return use(folder, [...SMALL, '--protocols', folder, '--results', join(folder, 'results')]);
  });
}

/** Returns the values of a column in the exported runs of a protocol. */
async function column(folder: string, protocol: string, name: string): Promise<string[]> {
  const { stdout } = await gossip('results', join(folder, 'results'), '--format', 'csv');
  const [names, ...rows] = [...csvRecords(stdout)] as string[][];
  const own = rows.filter((row) => row[names.indexOf('protocol')] === protocol);
  return [...new Set(own.map((row) => row[names.indexOf(name)]))];
}

withModules(
  'stored runs of a module are resumed, packed and repeated, but only with permission',
  () =>
    withModule(FLOOD, async (folder, flags) => {
      const run = ['run', ...flags, '--protocol', 'mine', '--items', '2', '--repetitions', '2'];
      await output(...run);
      const [results, imported, archive] = ['results', 'imported', 'a.tar.gz'].map((name) =>
        join(folder, name),
      );
      const [name] = readdirSync(results);
      const table = (place: string) => readFileSync(join(place, name, 'runs.csv'), 'utf8');
      const expected = table(results);
      const blocks = join(results, name, '_gossip', '6-nodes');
      rmSync(join(results, name, 'runs.csv'));
      rmSync(join(blocks, readdirSync(blocks).sort().at(-1)!));
      await output(...run, '--resume');
      assert.is(table(results), expected);

      writeFileSync(join(folder, 'mine.wasm'), await floodModule('log("rebuilt")'));
      const rebuilt = await gossip('verify', results, '--protocols', folder, '--jobs', '1');
      assert.match(rebuilt.stderr, 'mine.wasm was not run: its SHA-256 is');
      await output(...run);
      assert.is(readdirSync(results).length, 2);

      await output('results', 'export', results, name, '--output', archive);
      await output('results', 'import', archive, '--results', imported);
      const again = join(folder, 'again');
      const copy = ['--protocols', join(imported, name, '_gossip', '_protocols')];
      const repeat = ['run', '--from', join(imported, name, 'manifest.json'), '--results', again];
      for (const command of [['verify', imported], repeat]) {
        const { code, stderr } = await gossip(...command);
        assert.is(code, 2);
        assert.match(stderr, 'runs only with your permission');
        await output(...command, ...copy, '--jobs', '1');
      }
      assert.is(table(again), expected);
    }),
);

withModules(
  'duplicates and hops that a program does not report are empty, and decide nothing',
  () =>
    withModule(FLOOD, async (folder, flags) => {
      await output(
        'run',
        ...flags,
        '--protocol',
        'mine,flood',
        '--items',
        '2',
        '--repetitions',
        '10',
      );
      const results = join(folder, 'results');
      for (const name of ['duplicates', 'first_duplicates', 'hops', 'max_hops'])
        assert.equal(await column(folder, 'mine', name), ['']);
      assert.equal(await column(folder, 'flood', 'duplicates'), ['3.3333']);
      for (const question of [
        ['--require', 'duplicates<1', '--no-exit-code'],
        ['--minimize', 'duplicates'],
        ['--outcome', 'duplicates'],
      ]) {
        const text = await output('compare', results, ...question);
        assert.match(text, 'does not report duplicates');
        assert.not.match(text, /mine meets|has the lowest mean/);
      }
      const mine = readdirSync(results).find((name) => name.includes('mine'))!;
      const { stderr } = await gossip('compare', join(results, mine), '--minimize', 'hops');
      assert.match(stderr, '--minimize hops: the protocol does not report the senders of items');
    }),
);

/** Returns a custom protocol that floods, and reports the sender `from` with each copy. */
const flooding = (from: string, reportsDuplicates: boolean) => `export default {
  summary: 'floods',
  reportsDuplicates: ${reportsDuplicates},
  start() {},
  publish(node, item) { for (const peer of node.neighbors()) node.send(peer, item, 100); },
  receive(node, from, item) { if (node.deliver(item, ${from})) this.publish(node, item); },
};`;

test('unknown senders and unknown duplicates do not imply each other', () =>
  inFolder({}, async (folder) => {
    const cases = [
      ['firsts', flooding('from', false), 'hops', 'duplicates', 'duplicates'],
      ['nameless', flooding('null', true), 'duplicates', 'hops', 'the senders of items'],
    ];
    for (const [name, code, known, unknown, unreported] of cases) {
      writeFileSync(join(folder, `${name}.js`), code);
      const flags = [...SMALL, '--protocols', folder, '--results', join(folder, 'results')];
      const ask = ['compare', ...flags, '--protocol', `${name},flood`, '--repetitions', '10'];
      assert.not.match(await output(...ask, '--minimize', known), 'does not report');
      assert.match(await output(...ask, '--minimize', unknown), `does not report ${unreported}`);
    }
  }));

slow(withModules)(
  'a plan for Kubernetes adds memory for a module, and only for a module, as the operator does',
  () =>
    withModule(FLOOD, async (folder) => {
      const code = flooding('from', true);
      const cost = 'estimateCost: () => ({ externalBytes: 1 }), start';
      writeFileSync(join(folder, 'plain.js'), code);
      writeFileSync(join(folder, 'external.js'), code.replace('start', cost));
      const requestOf = async (protocol: string) => {
        const flags = [
          '--nodes',
          '6',
          '--protocols',
          folder,
          '--on',
          'kubernetes',
          '--format',
          'json',
        ];
        const text = await output('plan', ...flags, '--protocol', protocol);
        return Number(/"requests": ?{[^}]*"memory": ?"(\d+)Mi"/.exec(text)![1]);
      };
      const plain = await requestOf('plain');
      assert.is(await requestOf('external'), plain);
      assert.ok((await requestOf('mine')) > plain);
    }),
);

withModules(
  'a membership program has no suspicions unless it declares that it reports them',
  async () => {
    const membership = { views: 'full' };
    const declarations = [
      [{ membership }, ''],
      [{ membership, description: { probes: true } }, '0'],
    ] as const;
    for (const [declaration, suspicions] of declarations) {
      await withModule(await floodModule('', declaration), async (folder, flags) => {
        const faults = [
          '--items',
          '0',
          '--crash',
          '1@1s',
          '--duration',
          '30s',
          '--repetitions',
          '2',
        ];
        const report = ['--report', join(folder, 'report.html')];
        await output('compare', ...flags, '--protocol', 'mine,swim', ...faults, ...report);
        assert.equal(await column(folder, 'mine', 'false_suspicions'), [suspicions]);
        assert.equal(await column(folder, 'swim', 'false_suspicions'), ['0']);
        const text = await output(
          'compare',
          join(folder, 'results'),
          '--minimize',
          'first_suspect_ms',
        );
        assert.match(text, 'does not report suspicions');
      });
    }
  },
);

withModules(
  'reads are exact for up to 100 items, and the answer states the resolution of others',
  () =>
    withModule(FLOOD, async (folder, flags) => {
      const run = (...more) => output('run', ...flags, '--repetitions', '1', '--protocol', ...more);
      const intervals = () => column(folder, 'mine', 'read_interval_ms');
      assert.not.match(await run('mine', '--items', '100'), 'resolution');
      await run('mine', '--items', '100', '--read-interval', '0s');
      assert.is(readdirSync(join(folder, 'results')).length, 1);

      assert.match(await run('mine,flood', '--items', '120'), /With mine, .* resolution of 12ms/);
      assert.match(await run('mine', '--items', '120', '--deadline', '100ms'), 'resolution of 5ms');
      assert.match(
        await run('mine,flood', '--items', '2', '--read-interval', '1s'),
        'resolution of 1s',
      );
      assert.not.match(await run('mine', '--items', '120', '--read-interval', '0ms'), 'resolution');
      assert.equal(
        (await intervals()).map(Number).sort((a, b) => a - b),
        [-1, 0, 5, 12, 1000],
      );

      for (const [more, reason] of [
        [['flood'], 'for flood, which reports its deliveries itself'],
        [['mine', '--live'], 'in a live run'],
      ]) {
        const { code, stderr } = await gossip(
          'run',
          ...flags,
          '--read-interval',
          '1s',
          '--protocol',
          ...more,
        );
        assert.is(code, 2);
        assert.match(stderr, `--read-interval has no meaning ${reason}`);
      }
    }),
);

withModules('with sparse reads, a limit has a verdict only if it is beyond their resolution', () =>
  withModule(FLOOD, async (folder, flags) => {
    // Every delivery takes 10 ms.
    const sparse = ['--protocol', 'mine', '--items', '20', '--read-interval', '4ms'];
    await output('run', ...flags, ...sparse, '--repetitions', '30');
    const ask = async (...question) => {
      const { stdout } = await gossip(
        'compare',
        join(folder, 'results'),
        '--format',
        'json',
        ...question,
      );
      const [, verdict] = /"verdict": "(\w+)"/.exec(stdout)!;
      return stdout.includes('"sparse-reads"') ? 'coarse' : verdict;
    };
    for (const outcome of ['delivery_max_ms', 'delivery_p50_ms', 'mean_ms']) {
      const verdicts = [];
      for (const limit of [3, 8, 12, 17])
        verdicts.push(await ask('--require', `${outcome}<=${limit}`));
      assert.equal(verdicts, ['fails', 'coarse', 'coarse', 'meets'], outcome);
    }
    const verdicts = [];
    for (const deadline of ['3ms', '8ms', '12ms', '17ms'])
      verdicts.push(await ask('--deadline', deadline, '--require', 'delivered_in_time>=0.5'));
    assert.equal(verdicts, ['fails', 'coarse', 'coarse', 'meets']);
  }),
);

test.run();
