/**
 * Follows the first lines of a file of `gossip configure --period` on real containers. The arguments are the command of
 * Compose.
 */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseEnv } from 'node:util';
import { gossip, gossipWith } from '../../src/apps/cli/command.fixture.ts';
import { launchChromium } from '../../testing/chromium.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { showsMoment } from '../apps/web-ui/nodes-screen.ts';
import { openTab } from '../apps/web-ui/tab.ts';

const DEADLINE = 300_000;
const cwd = temporaryFolder();
const env = {
  ...process.env,
  COMPOSE_FILE: 'compose.yaml',
  GOSSIP_IMAGE: 'localhost/gossip:compose',
};

// In a ring, the news must go the long way around the killed node b.
writeFileSync(join(cwd, 'ring.txt'), 'a b\nb c\nc d\nd e\ne a\n');
const flags = ['--period', '200ms', '--seed', '1', '--output', join(cwd, 'compose.yaml')];
assert.equal((await gossip('configure', join(cwd, 'ring.txt'), ...flags)).code, 0);
const file = readFileSync(join(cwd, 'compose.yaml'), 'utf8');
const tokens = parseEnv(readFileSync(join(cwd, 'compose.tokens.env'), 'utf8'));
const news = Number(/"value":(-?\d+)/.exec(file)[1]);

/** Returns the command in the file's first lines that contains a text. */
function findCommand(text) {
  const commands = [...file.matchAll(/^# {3}(.+?)(?: {2}.*)?$/gm)].map((match) => match[1]);
  return commands.find((line) => line.includes(text));
}

/** Runs that command with further words, after the one that sets the tokens. Returns its output. */
function follow(text, more = '') {
  const command = findCommand(text).replace('docker compose', process.argv.slice(2).join(' '));
  const options = { cwd, env, encoding: 'utf8', stdio: 'pipe', timeout: DEADLINE };
  return execFileSync('sh', ['-c', `${findCommand('tokens.env')}; ${command} ${more}`], options);
}

async function callEntries(method, body) {
  const response = await fetch(`http://127.0.0.1:50051/gossip.v1.EntryService/${method}`, {
    method: 'POST',
    headers: {
      'content-type': 'application/json',
      'gossip-token': tokens.GOSSIP_TOKEN,
      connection: 'close',
    },
    body: JSON.stringify(body),
  });
  return response.json();
}

async function waitForFirstNode(isReady) {
  for (const end = Date.now() + DEADLINE; ; await sleep(200)) {
    const { stdout } = await gossipWith(tokens, 'inspect', '127.0.0.1:50051');
    if (isReady(stdout)) return;
    assert(Date.now() < end, stdout);
  }
}

const browser = await launchChromium();
try {
  follow(' up ');
  const { page, complaints } = await openTab(browser, /watch them at (\S+)/.exec(file)[1]);
  page.setDefaultTimeout(DEADLINE);
  await check('five nodes with a period agree without a runner', async () => {
    await showsMoment(page, `5 of 5 nodes hold ${news + 1}`);
    return complaints;
  });
  await check('an offered value spreads after docker compose kill of one node', async () => {
    follow(' kill ');
    await waitForFirstNode((state) => state.includes('b does not answer'));
    assert.deepEqual(JSON.parse(follow('curl')), { value: news });
    await showsMoment(page, `4 of 4 nodes hold ${news}, 1 down`);
    return complaints;
  });
  await check('the node catches up after docker compose start', async () => {
    follow(' start ');
    await showsMoment(page, `5 of 5 nodes hold ${news}`);
    await waitForFirstNode((state) => /^Node a /.test(state) && !state.includes('does not answer'));
    assert.match(follow(' inspect '), new RegExp(`^Node b .*\nperiod 200ms; .*\nvalue ${news} `));
    return complaints;
  });
  await check('an entry survives docker compose down and up', async () => {
    const entry = { key: 'dark-mode', value: 'on' };
    assert.deepEqual(await callEntries('Put', entry), {});
    follow(' down');
    follow(' up ');
    assert.deepEqual(await callEntries('Get', { key: entry.key }), entry);
    return [];
  });
} finally {
  await browser.close();
  follow(' down', '--volumes');
}
process.exitCode = exitCode();
