import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { inFolder, type Said, startGossip } from '../../src/apps/cli/command.fixture.ts';
import { childrenOf, gone, isAlive } from '../../src/hosts/executor/processes.fixture.ts';
import { timedTest } from '../../src/server/within.fixture.ts';
import { rowsOf } from '../simulator/real-libraries/simulate.ts';

/**
 * Floods. Once the first run is stored, the host of node 0 stops itself in the first half of a run. So the tests act in
 * mid run, however slow the machine is. It also lists the runs that it executes to their end, each by its first draw.
 */
const PROTOCOL = `import { appendFileSync, existsSync, globSync, writeFileSync } from 'node:fs';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

const cwd = fileURLToPath(new URL('..', import.meta.url));
const isFirst = (node) => node.id === 0 && process.argv.includes('--with-parent');
const spread = (node, item) => node.neighbors().forEach((peer) => node.send(peer, item, 9));
export default {
  summary: 'floods, and stops its host once',
  start(node) {
    if (isFirst(node)) node.setTimer(20, null);
    return node.random();
  },
  timeout(node) {
    if (node.now > 1000 || existsSync(cwd + 'stopped')) return;
    node.setTimer(20, null);
    if (globSync('results/**/runs-1-*.jsonl', { cwd }).length === 0) return;
    writeFileSync(cwd + 'stopped', '');
    process.kill(process.pid, 'SIGSTOP');
  },
  end: (node) => isFirst(node) && appendFileSync(cwd + 'played', node.state + ' '),
  publish: spread,
  receive: (node, from, item) => node.deliver(item, from) && spread(node, item),
};`;
const RUNS = 3;
const LIVE = `--nodes 10 --protocol stopping --items 1 --duration 2s --repetitions ${RUNS} --live --on processes --processes 2`;

/** A command of which one host is stopped. */
interface Stopped {
  readonly runner: number;
  readonly hosts: readonly number[];
  readonly stopped: number;
  readonly ended: Promise<Said>;
  /** Returns the number of runs that have been executed to their end since the last call. */
  played(): number;
  /** Returns the number of stored files that match. */
  stored(pattern: string): number;
  /** Runs the same command with --resume. */
  resume(): Promise<Said>;
}

/**
 * Has a test disturb a run and end the simulation. Checks that earlier traces stay, that each run is stored once, that
 * the results verify, and that no host is left. Returns the rows of the runs.
 */
function disturbed(disturb: (command: Stopped) => Promise<void>) {
  return inFolder({ 'own/stopping.js': PROTOCOL, played: '' }, async (folder) => {
    const results = join(folder, 'results');
    const code = ['--protocols', join(folder, 'own')];
    const args = ['run', ...LIVE.split(' '), ...code, '--results', results];
    const read = (pattern: string) =>
      globSync(pattern, { cwd: results })
        .sort()
        .map((path) => readFileSync(join(results, path)));
    const traces = () => read('**/*_trace.csv.gz').map((bytes) => bytes.toString('base64'));
    const { child, ended } = startGossip(...args);
    let hosts: number[] = [];
    let counted = 0;
    try {
      while (!hosts.some(isStopped)) {
        if (child.exitCode !== null) assert.unreachable(`no host stopped: ${(await ended).stderr}`);
        await sleep(20);
        hosts = childrenOf(child.pid!);
      }
      const earlier = traces();
      assert.ok(earlier.length > 0 && earlier.length < RUNS, `${earlier.length} traces`);
      await disturb({
        runner: child.pid!,
        hosts,
        stopped: hosts.find(isStopped)!,
        ended,
        played() {
          // All rehearsals have the same draws, and the first comes before any run.
          const draws = readFileSync(join(folder, 'played'), 'utf8').trim().split(' ');
          const before = counted;
          counted = draws.filter((draw) => draw !== draws[0]).length;
          return counted - before;
        },
        stored: (pattern) => read(pattern).length,
        resume: () => startGossip(...args, '--resume').ended,
      });
      await gone(hosts);
      assert.equal(traces().slice(0, earlier.length), earlier);
      assert.is(traces().length, RUNS);
      const verified = await startGossip('verify', results, ...code).ended;
      assert.is(verified.code, 0, verified.stdout + verified.stderr);
      const runs = read('*/runs.csv').flatMap((bytes) => rowsOf(String(bytes)));
      assert.equal(
        runs.map(({ run }) => run),
        ['1', '2', '3'],
      );
      return runs;
    } finally {
      child.kill('SIGKILL');
      for (const pid of hosts.filter(isAlive)) process.kill(pid, 'SIGKILL');
      await ended;
    }
  });
}

function isStopped(pid: number): boolean {
  try {
    return /^State:\s+T/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  } catch {
    return false;
  }
}

timedTest(
  'a host that is killed in a live run fails only that run, which is played again',
  async () => {
    await disturbed(async ({ stopped, ended, played }) => {
      process.kill(stopped, 'SIGKILL');
      const { code, stderr } = await ended;
      assert.is(code, 0, stderr);
      assert.is(played(), RUNS);
      assert.is(stderr.match(/retrying the run/g)?.length, 1, stderr);
      assert.match(
        stderr,
        /run [23]: in the live run: the host of nodes 0 to 4 at \S+ was killed by/,
      );
    });
  },
);

timedTest('a host that is stopped for a second marks its run as late', async () => {
  const runs = await disturbed(async ({ stopped, ended }) => {
    await sleep(1000);
    process.kill(stopped, 'SIGCONT');
    const { code, stdout, stderr } = await ended;
    assert.is(code, 0, stderr);
    assert.match(stdout, /^stopping: \d late runs?$/m);
  });
  const isHit = (run) => run.is_late === '1' && Number(run.lateness_max_ms) > 900;
  assert.ok(runs.slice(1).some(isHit), JSON.stringify(runs));
});

timedTest(
  'a runner that is killed leaves no host, and --resume plays the missing runs',
  async () => {
    await disturbed(async ({ runner, hosts, stopped, ended, played, stored, resume }) => {
      process.kill(runner, 'SIGKILL');
      process.kill(stopped, 'SIGCONT');
      await ended;
      await gone(hosts);
      played();
      const finished = stored('**/runs-*.jsonl');
      const { code, stderr } = await resume();
      assert.is(code, 0, stderr);
      const count = played();
      assert.ok(count > 0 && count <= RUNS - finished, `${count} played, ${finished} finished`);
    });
  },
);

test.run();
