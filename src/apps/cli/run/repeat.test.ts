/** The log of a run, and the command that repeats a failed run. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../base/needs.fixture.ts';
import { slow } from '../../../base/slow.fixture.ts';
import { floodModule } from '../../../simulator/programs/programs.fixture.ts';
import { filesBelow, gossip, gossipFromShell, inFolder, timeless } from '../command.fixture.ts';

const withBash = needs(test, 'bash');

/** Floods. With the parameter `risk`, the source fails in some runs. It leaves a file if a worker thread loads it. */
const SHAKY = `import { writeFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
if (!isMainThread) writeFileSync('threads', '');
const forward = (node, item) => node.neighbors().forEach((peer) => node.send(peer, item, 8));
export default {
  summary: 'floods, and sometimes fails',
  parameters: { risk: { type: 'number', description: 'risk', default: RISK, minimum: 0, maximum: 1 } },
  publish(node, item) {
    const draw = node.random();
    node.log('drew ' + draw);
    if (item === 0 && draw < node.parameters.risk) throw new Error('drew ' + draw);
    forward(node, item);
  },
  receive(node, from, item) {
    if (!node.deliver(item, from)) return;
    node.log('\\x1b[2Jgot\\r' + item + '\\r\\n\\tfrom ' + from + '\\n');
    forward(node, item);
  },
};`;
const FILES = {
  'my code/shaky.js': SHAKY.replace('RISK', '0.3'),
  'my code/steady.js': SHAKY.replace('RISK', '0'),
  'pair.txt': 'ann bob\n',
  'ring.txt': 'ann bob\nbob cid\ncid ann\n',
};
const CODE = ['--protocols', 'my code'];
const SMALL = [...CODE, '--items', '1', '--latency', '50ms', '--repetitions', '3'];
const STEADY = [
  'run',
  'pair.txt',
  ...SMALL,
  '--protocol',
  'steady',
  '--source',
  'ann',
  '--seed',
  '1',
];

function within(action: () => Promise<void>): Promise<void> {
  return inFolder(FILES, (folder) => {
    const before = process.cwd();
    process.chdir(folder);
    return action().finally(() => process.chdir(before));
  });
}

/** Runs the command that an error prints, and checks that it fails in the same way and stores nothing. */
async function repeat(stderr: string): Promise<{ failure: string; command: string; log: string }> {
  const [, failure, command] = /(node \d+ failed .*)\n +To repeat [^\n]*\n +(.*)\n$/s.exec(stderr)!;
  const before = filesBelow('results');
  const repeated = await gossipFromShell(command);
  assert.is(repeated.code, 2, repeated.stderr);
  assert.ok(repeated.stderr.endsWith(`${failure}\n`), repeated.stderr);
  assert.equal(filesBelow('results'), before);
  return { failure, command, log: readFileSync(command.split(' ').at(-1)!, 'utf8') };
}

const storedRuns = () => Object.keys(filesBelow('results')).filter((path) => /runs-\d/.test(path));

test('--log writes each line with its time and node, escapes it, and changes no result', () =>
  within(async () => {
    const logged = await gossip(...STEADY, '--log', 'a.log', '--trace', 'a.jsonl');
    assert.match(logged.stderr, /a\.log contains the 3 log lines of run 1 of pair-/);
    assert.match(logged.stderr, /a\.jsonl contains the 2 messages of run 1 of pair-/);
    assert.match(
      readFileSync('a.log', 'utf8'),
      /^time_ms\tnode\ttext\n0\.000\t0\tdrew [\d.]+\n50\.000\t1\t\\u001b\[2Jgot\\u000d0\n50\.000\t1\t\tfrom 0\n$/,
    );
    await gossip(...STEADY, '--results', 'plain');
    assert.equal(timeless(filesBelow('results')), timeless(filesBelow('plain')));
  }));

test('--only simulates one run and stores nothing, and a log replaces only a log', () =>
  within(async () => {
    const logs = [];
    for (const run of ['2', 'run=2,execution=1,graph=pair', '3']) {
      const { code, stdout, stderr } = await gossip(...STEADY, '--only', run, '--log', 'a.log');
      assert.equal([code, stdout, existsSync('results')], [0, '', false]);
      assert.match(stderr, /run [23] of pair-\S+ on pair ended without an error; its seed is 1/);
      logs.push(readFileSync('a.log', 'utf8'));
    }
    assert.ok(logs[0] === logs[1] && logs[0] !== logs[2]);
    assert.match((await gossip(...STEADY, '--log', 'ring.txt')).stderr, 'mark of a log');
    const silent = await gossip('run', 'pair.txt', '--protocol', 'flood', '--log', 'a.log');
    assert.match(silent.stderr, 'a.log has no entries, because no node wrote to stderr');
  }));

test('a wrong use of --log or --only says what works', () =>
  within(async () => {
    const cases = [
      [[...STEADY, '--only', '4'], 'has 3 runs, so choose a number from 1 to 3'],
      [[...STEADY, '--only', '0'], 'choose a number from 1 to 3'],
      [[...STEADY, '--only', 'run=1,execution=2'], 'has 1 execution, so choose'],
      [[...STEADY, '--only', 'run=1,graph=ring'], 'no such graph; its first graph is pair'],
      [[...STEADY, '--only', 'last'], 'give the number of a run'],
      [[...STEADY, '--only', '1', '--loss', '0,0.1'], 'needs one simulation'],
      [[...STEADY, '--only', '1', '--resume'], 'replace --resume with --seed'],
      [[...STEADY, '--only', '1', '--overlay', 'a.txt'], 'remove --only or --overlay'],
      [[...STEADY, '--log', 'a', '--trace', './a'], 'choose two files'],
      [[...STEADY, '--log', 'no/a'], '--log no/a: there is no folder'],
      [[...STEADY, '--log', 'a', '--live', '--on', 'processes'], '--log cannot be combined'],
      [['run', 'pair.txt', '--log', 'a'], '--log only works for timed simulations'],
    ] as const;
    for (const [args, expected] of cases) {
      const { code, stderr } = await gossip(...args);
      assert.is(code, 2, stderr);
      assert.match(stderr, expected);
    }
  }));

slow(test)(
  'the printed command repeats run 3 of a comparison in threads, and finished runs are kept',
  () =>
    within(async () => {
      const { stderr } = await gossipFromShell(
        `gossip compare --nodes 200 --protocols 'my code' --protocol flood,shaky --repetitions 7 --seed 11 --jobs 2`,
      );
      assert.ok(existsSync('threads'));
      const { failure, log } = await repeat(stderr);
      assert.match(failure, 'in run 3: ');
      assert.ok(log.endsWith(`\t${failure.split(': ')[1]}\n`), log);
      const finished = Number(/(\d+) of 14 runs are finished and stored/.exec(stderr)![1]);
      assert.ok(finished >= 8 && storedRuns().length === finished, stderr);
    }),
);

withBash('the printed command names the execution and the graph', () =>
  within(async () => {
    const flags = ['--protocol', 'shaky', '--parameter', 'risk=0,0.3', '--seed', '3'];
    const { stderr } = await gossip('run', 'pair.txt', 'ring.txt', ...SMALL, ...flags);
    assert.match((await repeat(stderr)).command, /--only run=2,execution=2,graph=ring /);
  }),
);

withBash(
  'a failure in the logged first run also prints the command, which knows the random seed',
  () =>
    within(async () => {
      const flags = ['--protocol', 'shaky', '--parameter', 'risk=1', '--log', 'first.log'];
      const { stderr } = await gossip('run', 'pair.txt', ...SMALL, ...flags);
      assert.match(stderr, /first\.log contains the 1 log line of run 1 .*, up to its failure/);
      assert.is((await repeat(stderr)).log, readFileSync('first.log', 'utf8'));
    }),
);

withBash("a program's failure names no handler, and its stderr is the log", () =>
  within(async () => {
    const exits = 'if (id == "n1") { write(2, "last words"); proc_exit(3); }';
    writeFileSync('my code/mine.wasm', await floodModule(exits));
    const flags = ['--protocol', 'mine', '--source', 'ann', '--seed', '1'];
    const { stderr } = await gossip('run', 'pair.txt', ...SMALL, ...flags);
    assert.match(
      stderr,
      /mine\.wasm: node 1 failed at 50ms in run 1: the program exited with status 3/,
    );
    assert.match(
      (await repeat(stderr)).log,
      /\n0\.000\t0\tgot 0 from c\d+\n50\.000\t1\tgot 0 from n0\n50\.000\t1\tlast words\n$/,
    );
  }),
);

test.run();
