import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { floodModule } from '../../../simulator/programs/programs.fixture.ts';
import { gossip, gossipWithThreads, inFolder, startGossip } from '../command.fixture.ts';

const PROTOCOLS = [
  '--protocols',
  fileURLToPath(new URL('../../../../testing/protocols', import.meta.url)),
];
const ONCE = '--duration 2min --repetitions 1 --seed 1 --jobs 1';

/** Runs a command whose results and diagram go into a folder. */
function inside(folder, command, flags, ...more) {
  const results = command === 'run' ? ['--results', join(folder, 'results')] : [];
  const diagram =
    command === 'fuzz' || `${flags}${more}`.includes('--check')
      ? ['--diagram', join(folder, 'v.svg')]
      : [];
  return gossip(command, ...flags.split(' ').filter(Boolean), ...more, ...results, ...diagram);
}

test('a check names the node and the item of each known bug, and passes the correct protocol', () =>
  inFolder({}, async (folder) => {
    for (const [protocol, flags, expected] of [
      [
        'keeps-acked',
        '--nodes 2 --items 2 --source 1 --restart name=0@1s-2s',
        'node 0 never got item 1',
      ],
      [
        'trusts-sender',
        '--nodes 3 --items 1 --source 0 --partition name=2@0s-1s --crash name=0@600ms',
        'node 2 never got item 0',
      ],
      [
        'stale-ack',
        '--nodes 2 --items 2 --item-interval 1s --source 0,1 --restart name=1@100ms-120ms --partition name=1@1s-2s',
        'node 0 never got item 1',
      ],
    ]) {
      const check = (name) =>
        inside(folder, 'run', `${flags} ${ONCE} --check delivery --protocol ${name}`, ...PROTOCOLS);
      const broken = await check(protocol);
      const correct = await check('reliable');
      assert.equal([broken.code, correct.code], [1, 0], broken.stderr);
      assert.match(broken.stdout, expected);
      assert.match(correct.stdout, '"delivery" holds in this run');
      assert.not.match(broken.stdout + correct.stdout, 'to fix this');
    }
    assert.is(readdirSync(join(folder, 'results')).length, 6);
    assert.match(readFileSync(join(folder, 'v.svg'), 'utf8'), /^<svg .*node 1 crashes/s);
  }));

slow(test)('any number of threads finds the same case, whose command fails in the same way', () =>
  inFolder({}, async (folder) => {
    const flags = '--protocol trusts-sender --faults partition,crash,loss --seed 1 --format json';
    const search = ['fuzz', ...flags.split(' '), ...PROTOCOLS, '--diagram', join(folder, 'v.svg')];
    const one = await gossipWithThreads(...search, '--jobs', '1');
    const three = await gossipWithThreads(...search, '--jobs', '3');
    assert.equal([one.code, three.code, three.stdout], [1, 1, one.stdout]);
    const { args, violations, explanation } = JSON.parse(one.stdout);
    const again = await inside(folder, 'run', '--format json', ...args);
    const { check } = JSON.parse(again.stdout);
    assert.equal([again.code, check.violations, check.explanation], [1, violations, explanation]);
  }),
);

test('without a violation, fuzz says what it tried', () =>
  inFolder({}, async (folder) => {
    const { code, stdout } = await inside(
      folder,
      'fuzz',
      '--protocol flood --runs 20 --seed 1 --jobs 1',
    );
    assert.is(code, 0);
    assert.match(
      stdout,
      /^No violation of "recovery" in 20 runs of flood with --seed 1\..*This is not a proof/s,
    );
    assert.not.ok(existsSync(join(folder, 'v.svg')));
  }));

needs(test, 'Node 24')(
  'a program that forgets its items in a restart still delivers 100 %, but run says so',
  () =>
    inFolder({}, async (folder) => {
      const module = ['--protocol', join(folder, 'mine.wasm')];
      writeFileSync(module[1], await floodModule());
      const flags = `--nodes 4 --items 1 --source 0 --restart name=1@1s-2s ${ONCE}`;
      for (const reads of ['', '--read-interval 1s']) {
        const { stdout } = await inside(folder, 'run', `${flags} ${reads}`, ...module);
        assert.match(stdout, /surviving nodes hold only 75 %.*\nmine +75 % .*100 %/s);
        assert.not.match(stdout, 'no longer hold');
      }
      const untimed = await inside(
        folder,
        'run',
        `--nodes 4 ${ONCE} --read-interval end`,
        ...module,
      );
      assert.match(untimed.stdout, /read too rarely.*delivers 100 % by the end of the run/s);
      assert.not.match(untimed.stdout, /\d ms/);
      const checked = await inside(folder, 'run', `${flags} --check delivery`, ...module);
      assert.match(checked.stdout, 'node 1 did not get item 0 again after it lost its state');
      const found = await inside(folder, 'fuzz', '--faults restart --seed 1 --jobs 1', ...module);
      assert.equal([checked.code, found.code], [1, 1]);
      for (const printed of [found.stderr, found.stdout]) {
        const [, violation, args] = /^ {2}(node .*?)$.*gossip run .*? (--nodes .*?)$/ms.exec(
          printed,
        );
        assert.match(args, '--read-interval');
        assert.match((await inside(folder, 'run', args, ...module)).stdout, violation);
      }
    }),
);

slow(needs(test, 'Node 24'))('a module that writes a file gets one warning', () =>
  inFolder({}, async (folder) => {
    const module = ['--protocol', join(folder, 'mine.wasm')];
    writeFileSync(module[1], await floodModule('write(4, item)'));
    for (const [command, flags] of [
      ['run', '--nodes 3 --repetitions 3'],
      ['fuzz', '--faults pause --runs 12'],
    ]) {
      const { stderr } = await inside(folder, command, `${flags} --seed 1 --jobs 2`, ...module);
      assert.is(stderr.match(/writes to a file/g).length, 1, stderr);
    }
  }),
);

needs(test, 'POSIX')('an executable is refused', async () => {
  const chain = join(PROTOCOLS[1], '../data/results/inputs/programs/chain');
  const { code, stderr } = await gossip('fuzz', '--protocol', chain);
  assert.equal([code, /is an executable.*\.wasm module/.test(stderr)], [2, true], stderr);
});

needs(test, 'POSIX')('the seed comes first, and a signal gets a summary', async () => {
  const { child, ended } = startGossip('fuzz', '--protocol=flood', '--runs=1000000', '--jobs=1');
  child.stderr.once('data', () => child.kill('SIGTERM'));
  const { code, stdout, stderr } = await ended;
  const [seed] = /--seed \d+/.exec(stderr);
  assert.is(code, 143);
  assert.match(stdout, `with ${seed}: the search was interrupted`);
});

test('views and recovery are checked in every run', () =>
  inFolder({}, async (folder) => {
    const views =
      '--nodes 4 --protocol swim --items 0 --crash name=3@1s --seed 1 --repetitions 3 --check views';
    const early = await inside(folder, 'run', `${views} --duration 2s`);
    assert.match(early.stdout, 'node 1 still lists node 3');
    assert.match((await inside(folder, 'run', views)).stdout, '"views" holds in all 3 runs');

    const flood = `--nodes 3 --protocol flood --source 0 --crash name=2@0s-40s ${ONCE} --items`;
    const codes = [];
    for (const more of ['20 --check delivery', '20 --check recovery', '5 --check recovery'])
      codes.push((await inside(folder, 'run', `${flood} ${more}`)).code);
    assert.equal([early.code, ...codes], [1, 1, 0, 3]);
  }));

test("a diagram never replaces another kind of file, and users' names stay text in it", () =>
  inFolder({ 'g.txt': '<b> a&b\na&b c\n', 'v.svg': '<svg/>' }, async (folder) => {
    const flags = `--protocol flood --items 1 --source c --partition name=c@0s-50s ${ONCE} --check delivery`;
    const refused = await inside(folder, 'run', flags, join(folder, 'g.txt'));
    assert.equal([refused.code, readFileSync(join(folder, 'v.svg'), 'utf8')], [2, '<svg/>']);
    assert.match(refused.stderr, '--diagram');
    writeFileSync(join(folder, 'v.svg'), '');
    await inside(folder, 'run', flags, join(folder, 'g.txt'));
    assert.match(readFileSync(join(folder, 'v.svg'), 'utf8'), 'node &lt;b&gt; never got item 0');
  }));

test('a trace says why each message was dropped, and has other events only on request', () =>
  inFolder({}, async (folder) => {
    const trace = async (flags) => {
      const file = join(folder, 'trace.jsonl');
      const { stderr } = await inside(
        folder,
        'run',
        `--nodes 2 --items 1 --source 0 ${ONCE} ${flags}`,
        ...PROTOCOLS,
        '--trace',
        file,
      );
      assert.match(stderr, 'contains the');
      return readFileSync(file, 'utf8')
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line));
    };
    for (const [flags, expected] of [
      ['reliable --partition name=1@0s-1s', 'partition'],
      ['reliable --loss 1.0@0s-1s', 'loss'],
      ['reliable --crash name=1@10ms-1s', 'receiver-down'],
      ['reliable --slow name=1:1s --crash name=1@500ms-600ms', 'receiver-down'],
      ['flood --partition name=1@0s-50s', 'timeout'],
      ['flood --partition name=1@0s-50s --streams retransmitted', 'timeout'],
      ['flood --partition name=1@0s-5s --crash name=0@1s', 'sender-down'],
      ['flood --partition name=1@0s-5s --crash name=0@1s --streams retransmitted', 'sender-down'],
      ['flood --partition name=1@0s-200s --stream-timeout 5min', 'run-ended'],
    ]) {
      const messages = (await trace(`--trace-all --protocol ${flags}`)).filter(
        ({ event }) => event === 'message',
      );
      assert.is(messages[0].dropped, expected, flags);
    }
    const flags = '--protocol flood --pause name=1@0s-1s';
    assert.equal(
      (await trace(flags)).map(({ event, sent_ms }) => [event, sent_ms]),
      [[undefined, 0]],
    );
    assert.equal(
      (await trace(`${flags} --trace-all`)).filter(({ event }) => event !== 'message'),
      [
        { event: 'fault', kind: 'pause', from_ms: 0, until_ms: 1000, nodes: [1] },
        { event: 'publish', time_ms: 0, node: 0, item: 0 },
        { event: 'deliver', time_ms: 1000, node: 1, item: 0, from: 0 },
      ],
    );
  }));

test('bad input exits with 2', async () => {
  for (const [line, expected] of [
    ['fuzz', '--protocol is missing'],
    ['fuzz --protocol nothing', 'nothing'],
    ['fuzz --protocol flood --faults meteor', 'may list only partition'],
    ['fuzz --protocol flood,swim', 'one value of each setting'],
    ['fuzz --protocol flood --budget 5', 'must be a duration'],
    ['fuzz --protocol push-pull', 'needs a broadcast or membership protocol'],
    ['run --nodes 3 --protocol flood --check views', 'flood has no views'],
    ['run --nodes 3 --protocol flood --diagram a.svg', 'add --check'],
    ['run --nodes 3 --protocol flood --check delivery --live --on processes', 'remove --live'],
  ]) {
    const { code, stderr } = await gossip(...line.split(' '));
    assert.equal([code, stderr.includes(expected)], [2, true], `${line}: ${stderr}`);
  }
});

test.run();
