// node e2e/runner/node-services.ts: checks `gossip run --deployment node-services` with real processes, on Linux.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  commandLine,
  filesBelow,
  gossip,
  gossipWith,
  KARATE,
  startGossip,
  timeless,
} from '../../src/apps/cli/command.fixture.ts';
import { childrenOf, gone } from '../../src/hosts/executor/processes.fixture.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { keep } from '../apps/web-ui/kept.ts';

/** Six nodes in two communities, whose labels have spaces, commas, quotes and dollar signs. */
const LABELS = 'testing/data/deployments/labels.csv';
const PATH = join(temporaryFolder(), 'path.txt');
writeFileSync(PATH, 'a b\nb c\n');
const SWEEP = `${PATH} --algorithm default_memory --prior-partner-factor 0.1,0.9 --repetitions 40`;

/** Starts the command on node services. `finish` waits for it, and compares its output and files with memory's. */
function start(line, more = [], results = temporaryFolder()) {
  const args = ['run', ...line.split(' '), '--seed', '1', '--results'];
  const { child, ended } = startGossip(...args, results, '--deployment', 'node-services', ...more);
  let printed = '';
  child.stderr.on('data', (text) => (printed += text));
  return {
    child,
    ended,
    results,
    async until(holds) {
      for (; !holds(printed); await sleep(20)) assert.equal(child.exitCode, null, printed);
      return printed;
    },
    hasRun: () => Object.keys(filesBelow(results)).some((path) => path.endsWith('_run.json')),
    async finish() {
      const { code, stdout, stderr } = await ended;
      assert.equal(code, 0, stderr);
      const inMemory = temporaryFolder();
      assert.equal(stdout, (await gossip(...args, inMemory)).stdout);
      assert.deepEqual(timeless(filesBelow(results)), timeless(filesBelow(inMemory)));
      assert.equal(
        (await gossip('verify', results, '--strategies', 'examples/strategies')).code,
        0,
      );
      return stderr;
    },
  };
}

async function checkSame(what, line) {
  await check(`the files of memory: ${what}`, async () => {
    const run = start(line);
    await run.until(() => childrenOf(run.child.pid).length > 0);
    return /retrying/.test(await run.finish()) ? ['a run was retried'] : [];
  });
}

await checkSame(
  'all algorithms, with new start values in each run',
  `${LABELS} --algorithm all --favor outside --factor 3 --repetitions 3`,
);
await checkSame(
  'a sweep of a custom strategy on two graphs, with pictures',
  `${LABELS} ${PATH} --strategies examples/strategies --algorithm low_degree_memory --parameter power=1,4 --repetitions 2 --visualize`,
);
await checkSame(
  'strategies that learn, built in and custom',
  `${LABELS} --strategies examples/strategies --algorithm overdue,overdue_betweenness,timetable,untold,untold_betweenness,least_recently_met_memory --start source --repetitions 5`,
);
await checkSame(
  '13 nodes, which are packed without a flag',
  '--nodes 13 --algorithm default,betweenness_weighted_complex_memory,overdue_reach --repetitions 3',
);

/** Runs the command on node services, with a hard limit on open files. */
function runWithFileLimit(limit, line) {
  const flags = ['--deployment', 'node-services', '--results', temporaryFolder()];
  const command = commandLine('run', ...line.split(' '), ...flags).flat();
  return spawnSync('sh', ['-c', `ulimit -n ${limit} && exec "$@"`, 'sh', ...command], {
    encoding: 'utf8',
  });
}

await check('the limit on open files decides the number of processes', async () => {
  const karate = `${KARATE} --algorithm betweenness_weighted --repetitions 5`;
  for (const [limit, line, code, message] of [
    [256, `${karate} --nodes-per-host 1`, 0, /^Ran 5 runs on 34 node services in 34 processes/m],
    [150, karate, 0, /^Ran 5 runs on 34 node services in [2-9] processes/m],
    [1024, '--nodes 150 --repetitions 20', 0, /^Ran 20 runs on 150 node services in 4 processes/m],
    [
      256,
      '--nodes 300',
      2,
      /do not fit on this machine.*the runner would need up to 327 open files/,
    ],
  ]) {
    const { status, stderr } = runWithFileLimit(limit, line);
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /retrying/);
    assert.equal(status, code);
  }
  return [];
});

for (const nodesPerHost of ['1', '2']) {
  await check(`a killed process with up to ${nodesPerHost} nodes changes no result`, async () => {
    const run = start(SWEEP, ['--nodes-per-host', nodesPerHost]);
    await run.until(run.hasRun);
    process.kill(childrenOf(run.child.pid)[0], 'SIGKILL');
    assert.match(await run.finish(), /retrying the run/);
    return [];
  });
}

for (const signal of ['SIGINT', 'SIGKILL']) {
  await check(
    `${signal} leaves no node, while they start or run, and --resume finishes`,
    async () => {
      const results = temporaryFolder();
      for (const isStarting of [true, false]) {
        const run = start(SWEEP, [], results);
        await run.until(isStarting ? () => childrenOf(run.child.pid).length === 3 : run.hasRun);
        const pids = childrenOf(run.child.pid);
        assert.equal(pids.length, 3);
        run.child.kill(signal);
        await run.ended;
        await gone(pids);
      }
      assert.match(
        await start(SWEEP, ['--resume'], results).finish(),
        /skipped (?!80)\d+ of 80 runs/,
      );
      return [];
    },
  );
}

await check(
  '--keep shows the last run to whoever has the token, even if it was stored before',
  async () => {
    const results = temporaryFolder();
    await gossip('run', PATH, '--seed', '1', '--results', results);
    const run = start(PATH, ['--keep', '10min'], results);
    const printed = await run.until((text) => text.includes('gossip serve'));
    const [, file, address] = /cat (\S+)\).* (127\S+) gossip.Gossip/s.exec(printed);
    const pids = childrenOf(run.child.pid);
    try {
      const token = readFileSync(file, 'utf8');
      assert.equal(statSync(file).mode & 0o777, 0o600);
      assert(!printed.includes(token));
      assert.match((await gossip('inspect', address)).stderr, /requires a token/);
      assert.match(
        (await gossipWith({ GOSSIP_TOKEN: token }, 'inspect', address)).stdout,
        /repetition 30; value \d+ after [1-9]/,
      );
    } finally {
      run.child.kill('SIGHUP');
    }
    await run.ended;
    await gone(pids);
    return existsSync(file) ? ['the token file is left'] : [];
  },
);

/** Calls StepNodes of the web UI at a printed URL. */
function step(url, request) {
  const [origin, token] = url.split('#/hosts?token=');
  const headers = { 'content-type': 'application/json', 'gossip-token': token };
  const body = JSON.stringify(request);
  return fetch(`${origin}gossip.v1.SimulationService/StepNodes`, { method: 'POST', headers, body });
}

await check('the web UI of --keep refuses steps until the runs are done', async () => {
  const run = start(`${PATH} --algorithm default,default_memory --repetitions 300`, [
    '--keep',
    '3s',
  ]);
  const [, url] = /watch the nodes at (\S+)\n/.exec(
    await run.until((text) => /watch.*\n/.test(text)),
  );
  const refused = await step(url, { reset: true });
  assert.match((await refused.json()).message, /once its runs are done/);
  const printed = await run.until((text) => text.includes(`step the nodes at ${url}`));
  assert(printed.includes(`--results ${run.results}\n`), printed);
  assert((await step(url, { reset: true })).ok);
  return /retrying/.test(await run.finish()) ? ['a run was retried'] : [];
});

await check(
  'a runner repeats the runs that clicks disturb, and stores those of memory',
  async () => {
    const simulation = [
      PATH,
      '--algorithm',
      'default_memory',
      '--repetitions',
      '400',
      '--seed',
      '1',
    ];
    const kept = await keep(...simulation.slice(0, -2), '--results', temporaryFolder());
    const results = temporaryFolder();
    const inMemory = temporaryFolder();
    const where = ['--deployment', 'node-services', '--hosts', kept.addresses.join()];
    const countFiles = () => readdirSync(results, { recursive: true }).length;
    try {
      let isOver = false;
      const args = ['runner', ...simulation, ...where, '--results', results];
      const runner = gossipWith({ GOSSIP_TOKEN: kept.token }, ...args).finally(
        () => (isOver = true),
      );
      const clicks = [{ gossip: kept.addresses[1] }, { round: true }, { reset: true }];
      // A click between two runs disturbs neither, so a few clicks can all miss.
      for (let click = 0; click < 15; click++) {
        for (const goal = countFiles() + 10; !isOver && countFiles() < goal; ) await sleep(5);
        assert((await step(kept.url, clicks[click % clicks.length])).ok);
      }
      const { code, stderr } = await runner;
      assert.equal(code, 0, stderr);
      assert.match(stderr, /retrying the run/);
      await gossip('run', ...simulation, '--results', inMemory);
      assert.deepEqual(timeless(filesBelow(results)), timeless(filesBelow(inMemory)));
      return [];
    } finally {
      await kept.stop();
    }
  },
);

await check('StopApplication stops one node, and a process ends with its last', async () => {
  const run = start(PATH, ['--keep', '10min', '--nodes-per-host', '3']);
  const printed = await run.until((text) => /--hosts .*\n/.test(text));
  const [, file, addresses] = /cat (\S+)\).*cat (\S+)\)/s.exec(printed);
  const pids = childrenOf(run.child.pid);
  const headers = {
    'content-type': 'application/json',
    'gossip-token': readFileSync(file, 'utf8'),
  };
  try {
    assert.equal(pids.length, 1);
    for (const address of readFileSync(addresses, 'utf8').split(',')) {
      await sleep(500);
      const url = `http://${address}/gossip.Gossip/StopApplication`;
      assert((await fetch(url, { method: 'POST', headers, body: '{}' })).ok);
    }
    await gone(pids);
    await run.until((text) => text.match(/is down: it was stopped/g)?.length === 3);
  } finally {
    run.child.kill('SIGHUP');
  }
  await run.ended;
  return [];
});

await check('--keep says when a node dies, and nothing of the nodes that it stops', async () => {
  const run = start(PATH, ['--keep', '10min']);
  try {
    await run.until((text) => text.includes('step the nodes at'));
    process.kill(childrenOf(run.child.pid)[0], 'SIGKILL');
    await run.until((text) => /node ".*" is down: its process was killed by SIGKILL/.test(text));
  } finally {
    run.child.kill('SIGTERM');
  }
  const { stderr } = await run.ended;
  return stderr.match(/ down: /g).length === 1 ? [] : [stderr];
});
process.exitCode = exitCode();
