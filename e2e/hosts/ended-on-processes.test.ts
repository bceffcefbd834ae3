import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { filesBelow, inFolder, startGossip } from '../../src/apps/cli/command.fixture.ts';
import { childrenOf, closed, gone, portsOf } from '../../src/hosts/executor/processes.fixture.ts';

/**
 * Two hosts share a ring. A rumor needs more than a hundred rounds around it. The first runs finish soon, and there are
 * enough runs to disturb one.
 */
const RING = Array.from({ length: 300 }, (_, node) => `${node} ${(node + 1) % 300}\n`).join('');
const LONG = [
  '--start',
  'source',
  '--schedule',
  'synchronous',
  '--history',
  'summaries',
  '--repetitions',
  '5000',
  '--on',
  'processes',
  '--nodes-per-host',
  '150',
];

const finished = (folder: string) =>
  Object.keys(filesBelow(folder)).filter((path) => path.endsWith('_run.json'));

/** Starts a long simulation on processes, and passes it to a test after its first run. */
async function inMidRun(
  more: readonly string[],
  use: (running: {
    child: ChildProcess;
    ended: ReturnType<typeof startGossip>['ended'];
    hosts: number[];
    ports: string[];
    results: string;
  }) => Promise<void>,
): Promise<void> {
  await inFolder({ 'ring.txt': RING }, async (folder) => {
    const results = join(folder, 'results');
    const args = ['run', join(folder, 'ring.txt'), ...LONG, '--seed', '3', '--results', results];
    const { child, ended } = startGossip(...args, ...more);
    const hosts: number[] = [];
    try {
      while (finished(results).length === 0 && child.exitCode === null) await sleep(10);
      hosts.push(...childrenOf(child.pid!));
      assert.is(hosts.length, 2, child.exitCode === null ? '' : (await ended).stderr);
      const ports = hosts.flatMap(portsOf);
      assert.is(ports.length, 4);
      await use({ child, ended, hosts, ports, results });
      await gone(hosts);
      // A process whose threads are still stopping keeps its ports a little longer.
      await closed(ports);
    } finally {
      child.kill('SIGKILL');
      await ended;
    }
  });
}

test('without retries, a killed host fails the command with exit code 1 and names the host and the rounds', () =>
  inMidRun(['--retries', '0'], async ({ ended, hosts, results }) => {
    process.kill(hosts[0], 'SIGKILL');
    const { code, stdout, stderr } = await ended;
    assert.is(code, 1, stderr);
    assert.is(stdout, '');
    assert.match(stderr, /rounds \d+ to \d+: the host of nodes \d+ to \d+ at 127\.0\.0\.1:\d+ was/);
    assert.not.match(stderr, /^ +at /m);
    const [, count] = /(\d+) of 5000 runs are finished and stored/.exec(stderr) ?? [];
    const kept = Object.keys(filesBelow(results));
    // The failed run must have no objects.
    assert.is(kept.filter((path) => path.endsWith('_run.json')).length, Number(count));
    assert.is(kept.filter((path) => path.endsWith('_summary.json')).length, Number(count));
    assert.not.ok(kept.some((path) => path.endsWith('/runs.csv')));
    const timings = kept.filter((path) => path.endsWith('/timings.csv'));
    assert.is(filesBelow(results)[timings[0]].trim().split('\n').length, Number(count) + 1);
  }));

test('Ctrl-C, which the hosts also receive, stops all processes and keeps finished runs', () =>
  inMidRun([], async ({ child, ended, hosts, results }) => {
    for (const pid of [...hosts, child.pid!]) process.kill(pid, 'SIGINT');
    const { code, stdout, stderr } = await ended;
    assert.is(code, 130, stderr);
    assert.is(stdout, '');
    assert.match(
      stderr,
      /interrupted; \d+ of 5000 runs are finished and stored .*same command again\./,
    );
    // This is not an error, so nothing may be retried.
    assert.not.match(stderr, /retrying the run/);
    assert.not.ok(Object.keys(filesBelow(results)).some((path) => /runs\.csv|\.tmp$/.test(path)));
  }));

test('SIGTERM to the runner stops all processes', () =>
  inMidRun([], async ({ child, ended }) => {
    child.kill('SIGTERM');
    const { code, stderr } = await ended;
    assert.is(code, 143, stderr);
  }));

test('hosts exit when their runner is killed', () =>
  inMidRun([], async ({ child, ended }) => {
    child.kill('SIGKILL');
    await ended;
  }));

test.run();
