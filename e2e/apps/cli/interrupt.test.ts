import { spawnSync } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import {
  commandLine,
  filesBelow,
  gossip,
  inFolder,
  KARATE,
  startGossip,
} from '../../../src/apps/cli/command.fixture.ts';

/** Counts the runs that are stored in a folder, separately or in blocks. */
const finished = (folder: string) =>
  Object.entries(filesBelow(folder))
    .map(([path, text]) =>
      path.endsWith('.jsonl') ? text.split('\n').length - 1 : Number(path.endsWith('_run.json')),
    )
    .reduce((sum, runs) => sum + runs, 0);

/**
 * A rumor needs half as many rounds as there are nodes to go around a ring. 40 of these runs take longer than the test
 * waits.
 */
function ring(nodes: number): string {
  return Array.from({ length: nodes }, (_, node) => `${node} ${(node + 1) % nodes}\n`).join('');
}

for (const [jobs, history] of [
  ['1', 'summaries'],
  ['2', 'none'],
]) {
  test(`Ctrl-C keeps the finished runs, and a second run with the same seed continues (--jobs ${jobs} --history ${history})`, () =>
    inFolder({ 'ring.txt': ring(10_000) }, async (folder) => {
      const results = join(folder, 'results');
      const args = [
        'run',
        join(folder, 'ring.txt'),
        '--start',
        'source',
        '--schedule',
        'synchronous',
      ];
      const more = [
        '--results',
        results,
        '--max-rounds',
        '700',
        '--history',
        history,
        '--repetitions',
        '400',
      ];
      const { child, ended } = startGossip(...args, ...more, '--jobs', jobs);
      let over = false;
      ended.then(() => {
        over = true;
      });
      while (finished(results) === 0 && !over) await setTimeout(20);
      child.kill('SIGINT');
      // npx and timeout send signals like this.
      await setTimeout(5);
      child.kill('SIGINT');
      const { code, stdout, stderr } = await ended;
      assert.is(code, 130, stderr);
      assert.is(stdout, '');
      const [, count, seed] =
        /interrupted; (\d+) of 400 runs are finished.*--seed (\d+)\./.exec(stderr) ?? [];
      const kept = finished(results);
      assert.ok(Number(count) >= 1 && kept >= Number(count), stderr);
      assert.not.ok(Object.keys(filesBelow(results)).some((path) => /runs\.csv|\.tmp$/.test(path)));

      const again = startGossip(...args, ...more, '--seed', seed, '--jobs', jobs);
      // `finished` returns 0 if a temporary file vanishes while it reads, so wait for more runs, not for any change.
      while (finished(results) <= kept && again.child.exitCode === null) await setTimeout(20);
      again.child.kill('SIGINT');
      const second = await again.ended;
      assert.is(second.code, 130, second.stderr);
      const [, sum] = /interrupted; (\d+) of 400 runs/.exec(second.stderr) ?? [];
      assert.ok(Number(sum) >= kept, second.stderr);
    }));
}

test('a reader that stops early, such as head, causes no error', () =>
  inFolder({}, async (folder) => {
    // These are more rows than fit into a pipe.
    const runs = ['--repetitions', '1500', '--history', 'none', '--format', 'csv'];
    const { child, ended } = startGossip('run', KARATE, ...runs, '--results', folder);
    child.stdout?.destroy();
    const { code, stderr } = await ended;
    assert.is(code, 0, stderr);
    assert.not.match(stderr, 'EPIPE');
  }));

test('a closed standard error does not change the exit code', () =>
  inFolder({ 'two-parts.txt': 'a b\nc d\n' }, async (folder) => {
    // Each of these prints a warning before it runs, or an error.
    const run = ['run', join(folder, 'two-parts.txt'), '--results', join(folder, 'results')];
    const commands: [number, string[]][] = [
      [0, [...run, '--max-rounds', '5', '--algorithm', 'default,weighted_factor']],
      [2, [...run, '--no-such-flag']],
      [2, ['results', join(folder, 'nothing')]],
    ];
    for (const [expected, args] of commands) {
      const { child, ended } = startGossip(...args);
      child.stderr?.destroy();
      assert.is((await ended).code, expected, args.join(' '));
    }
  }));

test('output that cannot be written gives an error message', () => {
  const full = openSync('/dev/full', 'w');
  try {
    const { status, stderr } = spawnSync(...commandLine('strategies'), {
      stdio: ['ignore', full, 'pipe'],
      encoding: 'utf8',
    });
    assert.is(status, 1);
    assert.match(stderr, /no space left on device/i);
    // Deno's console prints where the error happened.
    if (!('Deno' in globalThis))
      assert.match(stderr, /^gossip: cannot write to standard output: .*\n$/);
  } finally {
    closeSync(full);
  }
});

test('a process has the exit code of its command, and separates results from messages', () =>
  inFolder({}, async (folder) => {
    const args = ['run', KARATE, '--seed', '3', '--repetitions', '2', '--format', 'csv'];
    const [good, bad] = await Promise.all([
      startGossip(...args, '--results', join(folder, 'good')).ended,
      startGossip('run', KARATE, '--factor', '0', '--results', join(folder, 'bad')).ended,
    ]);
    const here = await gossip(...args, '--results', join(folder, 'here'));
    assert.equal([good.code, good.stdout], [0, here.stdout]);
    assert.match(good.stderr, /^.*: Graph resource; .*\nResults: /);
    assert.equal([bad.code, bad.stdout], [2, '']);
    assert.match(bad.stderr, /^gossip: --factor/m);
  }));

test.run();
