/** Steps real node services from the view Nodes. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { childrenOf } from '../../../../src/hosts/executor/processes.fixture.ts';
import { findFreePorts } from '../../../../src/server/free-port.fixture.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { readHistory } from '../grpcurl.ts';
import { keep } from '../kept.ts';
import {
  clickStep,
  compareHistories,
  resetAndPlay,
  selectNode,
  showsMoment,
} from '../nodes-screen.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';
import { enterToken } from '../token.ts';

/** Nine nodes, in the order of their turns. Without Elif, they fall into two groups. */
const NAMES = 'Amara Bashir Chloe Dmitri Elif Farid Greta Hiroshi Ines'.split(' ');
const EDGES = '01 02 12 23 13 34 45 46 56 67 78 58'.split(' ');

export async function stepKept(stage: Stage): Promise<string[]> {
  const graph = join(stage.folder, 'friends.txt');
  await writeFile(graph, EDGES.map(([a, b]) => `${NAMES[+a]} ${NAMES[+b]}\n`).join(''));
  const flags = '--strategies examples/strategies --algorithm low_degree_memory --repetitions 5';
  const kept = await keep(graph, ...flags.split(' '), '--results', join(stage.folder, 'kept'));
  const readHistories = async (names = NAMES) => {
    const read = (name) => readHistory(kept.addresses[NAMES.indexOf(name)], kept.token);
    return Object.fromEntries(
      await Promise.all(names.map(async (name) => [name, await read(name)])),
    );
  };
  try {
    const before = JSON.stringify(await readHistories());
    const wrong = await visitWithoutToken(stage, kept.url, kept.token);
    if (JSON.stringify(await readHistories()) !== before) wrong.push('a stranger changed a node');
    return await inTab(stage, kept.url, async (tab) => {
      const { page } = tab;
      await showsMoment(page, /run 5, round \d+: 9 of 9 nodes hold/);
      if (page.url().includes('token')) wrong.push('the token stays in the address bar');
      await clickStep(page, 'Reset nodes');
      await showsMoment(page, 'run 6, round 0: 1 of 9 nodes hold');
      await selectNode(page, 'Dmitri', 'after 0 exchanges in run 6');
      await clickStep(page, 'Gossip');
      await showsMoment(page, /Dmitri asked (Bashir|Chloe|Elif)/);
      await clickStep(page, 'One round');
      await showsMoment(page, /run 6, round 1, exchange \d of 9:/);
      await showsMoment(page, 'run 6, round 1:');
      wrong.push(...(await auditPage(tab, 'nodes-9')), ...(await findClipped(tab)));
      await resetAndPlay(page);
      await showsMoment(page, /run 7, round \d+: 9 of 9 nodes hold/);
      wrong.push(...(await compareHistories(page, await readHistories())));

      // The processes were started in the order of their nodes.
      process.kill(childrenOf(kept.pid).sort((a, b) => a - b)[NAMES.indexOf('Elif')], 'SIGKILL');
      await showsMoment(page, '8 of 8 nodes hold');
      await page.getByRole('status').getByText('node Elif is down').waitFor();
      await resetAndPlay(page);
      await page.getByText('the nodes cannot all agree').waitFor();
      await showsMoment(page, /run 8, round \d+: 4 of 8 nodes hold \d+, 1 down/);
      const survivors = NAMES.filter((name) => name !== 'Elif');
      wrong.push(...(await compareHistories(page, await readHistories(survivors))));
      wrong.push(...(await auditPage(tab, 'nodes-9-killed')));

      // A replay of this strategy needs the command's results and its code.
      await page.getByRole('link', { name: 'Overview' }).click();
      await page.getByRole('link', { name: 'friends-low-degree-memory' }).click();
      await selectReplayedNode(page);
      return wrong;
    });
  } finally {
    await kept.stop();
  }
}

async function selectReplayedNode(page) {
  await page.getByLabel('Find node').fill('Dmitri');
  await page.keyboard.press('Enter');
  await page.getByRole('region', { name: 'Table of neighbors' }).waitFor();
}

function visitWithoutToken(stage: Stage, printedUrl: string, nodeToken: string): Promise<string[]> {
  return inTab(stage, printedUrl.split('?')[0], async (tab) => {
    const { page } = tab;
    await enterToken(tab, nodeToken);
    await page.getByText('the token is invalid').waitFor();
    const wrong = await auditPage(tab, 'nodes-without-token');
    await page.goto(printedUrl);
    await selectNode(page, 'Dmitri');
    return wrong;
  });
}

export async function stepFetchHandlers(stage: Stage): Promise<string[]> {
  const urls = (await findFreePorts(3)).map((port) => `http://127.0.0.1:${port}`);
  const tokens = { GOSSIP_TOKEN: 'for-the-nodes', PEER_TOKEN: 'for-peers', REQUIRE_TOKEN: 'True' };
  const handlers = [[1], [0, 2], [1]].map((neighbors, node) => {
    const flags = ['--allow-env', '--allow-net', '--allow-sys', '--host', '127.0.0.1'];
    const place = ['--port', new URL(urls[node]).port, '--location', urls[node]];
    const NEIGHBORS = neighbors.map((other) => `${NAMES[other]}=${urls[other]}`).join();
    const variables = { HOSTNAME: NAMES[node], NEIGHBORS, NODE_VALUE: `${15 - 5 * node}` };
    return spawn('deno', ['serve', ...flags, ...place, 'examples/edge/deno.ts'], {
      env: { ...process.env, ...tokens, ...variables },
      stdio: 'ignore',
    });
  });
  const ended = handlers.map((child) => once(child, 'exit'));
  const flags = ['--results', stage.results, '--hosts', urls.join(), '--allow-step'];
  const env = { GOSSIP_HOSTS_TOKEN: tokens.GOSSIP_TOKEN, GOSSIP_TOKEN: 'the-token-for-visitors' };
  const [open, guarded] = await Promise.all([
    serve(flags, { env: { ...env, GOSSIP_TOKEN: '' } }),
    serve(flags, { env }),
  ]);
  try {
    const wrong = await inTab(stage, `${open.url}#/hosts`, async ({ page }) => {
      await page.getByText('Read-only: the nodes require a token').waitFor();
      const response = await post(
        `${open.url}gossip.v1.SimulationService/StepNodes`,
        '{"reset":true}',
      );
      return response.status === 403 ? [] : ["the server lends the nodes' token to a visitor"];
    });
    return await inTab(stage, `${guarded.url}#/hosts`, async (tab) => {
      const { page } = tab;
      await enterToken(tab, env.GOSSIP_TOKEN);
      await showsMoment(page, 'of 3 nodes hold 5');
      await resetAndPlay(page);
      await showsMoment(page, '3 of 3 nodes hold 5');
      // A fetch handler has no native gRPC, which grpcurl needs.
      const histories = urls.map(async (url, node) => {
        const response = await post(`${url}/gossip.Gossip/History`, '{}', tokens.GOSSIP_TOKEN);
        return [NAMES[node], await response.json()];
      });
      return [
        ...wrong,
        ...(await compareHistories(page, Object.fromEntries(await Promise.all(histories)))),
      ];
    });
  } finally {
    for (const child of handlers) child.kill();
    await Promise.all([open.stop(), guarded.stop(), ...ended]);
  }
}

function post(url: string, body: string, token = ''): Promise<Response> {
  const headers = { 'content-type': 'application/json', 'gossip-token': token };
  return fetch(url, { method: 'POST', headers, body });
}

export async function stepThousand(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'kept-1000');
  const kept = await keep('examples/gnutella.yaml', '--repetitions', '1', '--results', results);
  try {
    return await inTab(stage, kept.url, async (tab) => {
      const { page } = tab;
      await showsMoment(page, '1,000 of 1,000 nodes hold');
      await clickStep(page, 'Reset nodes');
      for (let round = 0; round < 5; round++) await clickStep(page, 'One round');
      await showsMoment(page, 'run 2, round 5:');
      const wrong = await auditPage(tab, 'nodes-1000');
      const table = page.getByRole('region', { name: 'Node values' });
      const name = await table.getByRole('button').first().innerText();
      const history = await readHistory(kept.addresses[0], kept.token);
      wrong.push(...(await compareHistories(page, { [name]: history })));
      return [
        ...wrong,
        ...(await auditPage(tab, 'nodes-1000-selected')),
        ...(await findClipped(tab)),
      ];
    });
  } finally {
    await kept.stop();
  }
}
