import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { gossip, inFolder } from '../command.fixture.ts';
import { FAULT_FLAGS } from './fault-flags.ts';

const parse = (name: string, text: string) =>
  FAULT_FLAGS.find(([flag]) => flag.startsWith(`--${name} `))![2](text);

const run = (folder: string, flags: string) =>
  gossip(...`run --nodes 12 --repetitions 1 --seed 1 ${flags}`.split(' '), '--results', folder);

test('each form of each flag gives the fields of its fault', () => {
  const span = { from: '10s', until: '1min' };
  for (const [name, text, fields] of [
    ['crash', '3@30s', { count: 3, at: '30s' }],
    ['partition', '0.5@0-4s', { share: 0.5, from: '0s', until: '4s' }],
    ['partition', '1:one-way@10s-1min', { count: 1, ...span, oneWay: true }],
    ['pause', '3@5-25', { count: 3, from: 5, until: 25 }],
    ['pause', '3:2s/30s', { count: 3, length: '2s', every: '30s' }],
    ['pause', '3:2s/30s@0', { count: 3, length: '2s', every: '30s', from: '0s' }],
    ['pause', '3:0.5s/30s@10s-1min', { count: 3, length: '0.5s', every: '30s', ...span }],
    ['churn', '1.0:5/50', { share: 1, session: { mean: 50 }, pause: { mean: 5 }, amnesia: true }],
    ['restart', '1@10s-1min', { count: 1, ...span }],
    ['slow', '4:2s', { count: 4, delay: '2s' }],
    ['slow', '0.1:2s@10s-1min', { share: 0.1, delay: '2s', ...span }],
    ['crash', '1@10s-1min', { count: 1, at: '10s', until: '1min' }],
    ['leave', 'name=a@10s', { where: 'name=a', at: '10s' }],
    ['leave', '3@0-1min:grace=2s', { count: 3, at: '0s', until: '1min', grace: '2s' }],
    ['rolling-restart', 'all@10s', { at: '10s' }],
    [
      'rolling-restart',
      '0.5@10s:batch=2:down=5s:wait=30s:leave=true',
      { share: 0.5, at: '10s', batch: 2, down: '5s', wait: '30s', leave: true },
    ],
    ['join', '10@30s', { count: 10, at: '30s' }],
    ['join', '10@10s-1min', { count: 10, at: '10s', over: '50s' }],
  ]) {
    assert.equal(parse(name, text), fields, text);
    assert.equal(parse(name, '0'), { count: 0 });
    assert.throws(() => parse(name, `${text}@`), /It must be nodes/);
  }
  for (const text of ['1@9s-8s', '1@5-8s'])
    assert.throws(
      () => parse('join', text),
      /Both times need a unit, and the second must not be earlier/,
    );
});

test('the fixes that rounds suggest for faults of time work', () =>
  inFolder({}, async (folder) => {
    for (const flag of ['--slow 2:1s', '--pause 2:1s/5s', '--join 2@1s', '--restart 1@0s-1s']) {
      const { code, stderr } = await run(folder, flag);
      assert.is(code, 2, flag);
      assert.match(
        stderr,
        'has no meaning in a round-based simulation: make the simulation timed by adding --latency',
      );
      assert.is((await run(folder, `${flag} --latency 50ms`)).code, 0, flag);
    }
  }));

test('with membership, shares and counts of a fault are one column, unless they are the same nodes', () =>
  inFolder({}, async (folder) => {
    const { stdout } = await run(folder, '--protocol swim --crash 0,1@1s,0.5@1s');
    assert.match(stdout, /^ *crash(?! +crash)[^─]*─.*\n +0 .*\n(?: .*\n)? +1 .*\n(?: .*\n)? +6 /m);
    assert.not.match(stdout, 'crash share');
    const released = await run(folder, '--protocol flood --crash 0,1@1s,0.5@1s');
    assert.match(released.stdout, /^crash +no +yes +yes\n.*\ncrash count .*\ncrash share /m);
    assert.match((await run(folder, '--protocol swim --crash 6@1s,0.5@1s')).stdout, 'share');
  }));

test('many faults at once give names that fit', () =>
  inFolder({}, async (folder) => {
    const long = '0.25:250ms/30s@1s-400s --churn 0.25:20s/1min --partition 0.25:one-way@1s-40s';
    const flags = `--protocol flood --slow 0,0.25:2.5s@1s-400s --pause ${long}`;
    const { code, stderr } = await run(folder, flags);
    assert.is(code, 0, stderr);
    assert.is(readdirSync(folder).length, 2);
  }));

test('a study sweeps the times of faults, and says what has no effect', () =>
  inFolder({}, async (folder) => {
    const file = join(folder, 'late.yaml');
    const faults = `{slow: {count: 2, delay: [1s, 2s]}, join: {count: 2, at: 1s, over: 1min, contact: 0}}`;
    writeFileSync(
      file,
      `nodes: 12\nprotocol: flood\nitems: 1\nrepetitions: 2\nfaults: ${faults}\n`,
    );
    const { code, stdout, stderr } = await gossip('study', file, '--results', join(folder, 'out'));
    assert.is(code, 0, stderr);
    assert.match(stdout, 'slow delay');
    assert.match(stderr, ' lasts until 61s, but runs end at 13s');
    assert.match(stderr, /faults.join.contact.* has no effect/);
  }));

test.run();
