/** Checks files of `gossip configure` on real containers, outside the checkout. The arguments are the command of Compose. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { filesBelow, gossip } from '../../src/apps/cli/command.fixture.ts';
import { launchChromium } from '../../testing/chromium.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { readHistory } from '../apps/web-ui/grpcurl.ts';
import {
  compareHistories,
  resetAndPlay,
  selectNode,
  showsMoment,
} from '../apps/web-ui/nodes-screen.ts';
import { openTab } from '../apps/web-ui/tab.ts';

const DEADLINE = 600_000;
const [program, ...leading] = process.argv.slice(2);
const env = {
  ...process.env,
  COMPOSE_FILE: 'compose.yaml',
  GOSSIP_IMAGE: 'localhost/gossip:compose',
};

/** Returns runs.csv and the table of labels, by their paths, which have the simulation's id. */
const readTables = (results) =>
  Object.entries(filesBelow(results)).filter(([path]) => path.endsWith('.csv'));

/** Asks the web UI to reset the nodes, as another website would. Returns the HTTP status. */
async function tryReset(headers) {
  const call = request('http://127.0.0.1:8080/gossip.v1.SimulationService/StepNodes', {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
  });
  const [response] = await once(call.end('{"reset":true}'), 'response');
  return response.resume().statusCode;
}

async function checkGenerated(algorithm, more) {
  const cwd = temporaryFolder();
  const inMemory = temporaryFolder();
  const flags =
    `testing/data/deployments/labels.csv --algorithm ${algorithm} ${more} --repetitions 5 --seed 1`.split(
      ' ',
    );
  const compose = (...args) =>
    execFileSync(program, [...leading, ...args], {
      cwd,
      env,
      encoding: 'utf8',
      stdio: 'pipe',
      timeout: DEADLINE,
    });
  const inspect = (service) => JSON.parse(compose('ps', '--all', '--format', 'json', service));
  assert.equal(
    (await gossip('configure', ...flags, '--output', join(cwd, 'compose.yaml'))).code,
    0,
  );
  assert.equal((await gossip('run', ...flags, '--results', inMemory)).code, 0);
  const browser = await launchChromium();
  try {
    compose('up', '--detach');
    for (const end = Date.now() + DEADLINE; inspect('runner').State !== 'exited'; await sleep(500))
      assert(Date.now() < end, 'the runner does not end');
    assert.equal(inspect('runner').ExitCode, 0, compose('logs', 'runner'));
    assert.match(inspect('node-2').Labels, /io\.gossip\.label=\$HOME \$\{x\}/);
    compose('cp', 'web:/home/node/results', '.');
    assert.deepEqual(readTables(join(cwd, 'results')), readTables(inMemory));
    const { page, complaints } = await openTab(browser, 'http://localhost:8080/');
    await page.getByRole('row', { name: readdirSync(inMemory)[0] }).waitFor();
    await page.getByRole('link', { name: 'Nodes', exact: true }).click();
    await selectNode(page, 'Jean-Valjean-n0', algorithm);
    await resetAndPlay(page);
    await showsMoment(page, /run 6, round \d+: 6 of 6 nodes hold/);
    const history = await readHistory('127.0.0.1:50051');
    for (const headers of [{ origin: 'http://other.example' }, { host: 'other.example:8080' }])
      assert.equal(await tryReset(headers), 403);
    assert.deepEqual(await readHistory('127.0.0.1:50051'), history);
    return [...(await compareHistories(page, { 'Jean-Valjean-n0': history })), ...complaints];
  } finally {
    await browser.close();
    compose('down', '--volumes');
  }
}

await check(
  'a generated file with a community algorithm stores the runs of memory, and its nodes can be stepped',
  () => checkGenerated('weighted_factor_memory', '--favor outside --factor 1,4'),
);
await check('the same with a custom strategy', () =>
  checkGenerated('low_degree', '--strategies examples/strategies --parameter power=3'),
);
await check('the same with a strategy that learns', () =>
  checkGenerated('timetable', '--redraw graph'),
);
process.exitCode = exitCode();
