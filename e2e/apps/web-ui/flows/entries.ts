/** Lists and puts entries in the view Nodes, and watches members come and go. */
import type { Locator } from 'playwright-core';
import { serveNodes } from '../../../../src/node/index.ts';
import { freePort } from '../../../../src/server/free-port.fixture.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { startCluster } from '../cluster.ts';
import { actOnNode, says, selectNode, showsMoment } from '../nodes-screen.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';
import { enterToken } from '../token.ts';

const KEY = '<b>色</b>';
const VALUE = '<img src=x onerror=alert(1)>\n  two';

async function put(details: Locator, key: string, value: string): Promise<void> {
  await details.getByLabel('Key', { exact: true }).fill(key);
  await details.getByRole('textbox', { name: 'Value' }).fill(value);
  await details.getByRole('button', { name: 'Put' }).click();
}

export async function putEntry(stage: Stage): Promise<string[]> {
  const flags = '--period 200ms --nodes-per-host 5'.split(' ');
  const cluster = await startCluster('examples/networks/kite.txt', ...flags);
  return inTab(stage, cluster.url, async (tab) => {
    const { page } = tab;
    await actOnNode(page, 'Ed', 'Stop');
    const diane = await selectNode(page, 'Diane', 'Entries: 0');
    await put(diane, 'k'.repeat(1025), '');
    await says(page, 'Put failed: key has 1,025 bytes: shorten it to 1,024 bytes.');
    await put(diane, KEY, VALUE);
    await says(page, /write of “<b>色<\/b>” reached 9 of 10 nodes in [\d.]+ s .*; 1 was down\.$/);
    const sentence = await page.locator('.news-line p').innerText();
    const wrong = [...(await auditPage(tab, 'entries-put')), ...(await findClipped(tab))];

    await page.reload();
    await says(page, sentence);
    await showsMoment(page, `9 of 9 nodes have the write of “${KEY}”, 1 down`);
    await actOnNode(page, 'Ed', 'Restart');
    await says(page, /Node Ed caught up [\d.]+ s after it started\. Now 10 have it\./);
    await showsMoment(page, '10 of 10 nodes have the write');
    const table = (await selectNode(page, 'Ed')).getByRole('region', { name: 'Table of entries' });
    await table.waitFor();
    const cells = await table.locator('tbody :is(th, td)').allTextContents();
    if (JSON.stringify(cells) !== JSON.stringify([KEY, VALUE])) wrong.push(`Ed lists ${cells}`);

    // Neither the number of entries nor their size shows this write.
    await put(await selectNode(page, 'Ed'), KEY, VALUE.replace('two', 'six'));
    await table.getByText('six').waitFor();
    await says(page, /reached 10 of 10 nodes in [\d.]+ s \(.*\)\.$/);
    wrong.push(...(await auditPage(tab, 'entries-caught-up')));
    await put(await selectNode(page, 'Ed'), 'long', 'v'.repeat(65_536));
    await table.getByText('and 65,336 more characters').waitFor();
    return wrong;
  }).finally(cluster.stop);
}

export async function members(stage: Stage): Promise<string[]> {
  const seed = await freePort();
  const shared = { join: [`127.0.0.1:${seed}`], period: '100ms', port: 0, log() {} };
  const join = (name: string, peerPort = 0) =>
    serveNodes([{ ...shared, name, peerPort }], '127.0.0.1');
  const nodes = [await join('ann', seed), await join('bob')];
  const env = { GOSSIP_TOKEN: 'the-token-for-visitors' };
  const hosts = nodes.map(({ nodes: [{ port }] }) => `127.0.0.1:${port}`).join();
  const served = await serve(['--results', stage.results, '--hosts', hosts, '--allow-put'], {
    env,
  });
  return inTab(stage, `${served.url}#/hosts`, async (tab) => {
    const { page } = tab;
    const row = (name: string) =>
      page.getByRole('region', { name: 'Node values' }).getByRole('button', { name });
    await enterToken(tab, env.GOSSIP_TOKEN);
    await showsMoment(page, '2 of 2 nodes hold');
    nodes.push(await join('cy'));
    await showsMoment(page, '1 more member not watched');
    await selectNode(page, 'cy', 'To watch it, add the address');
    const wrong = await auditPage(tab, 'members-joined');
    await put(await selectNode(page, 'ann'), 'color', 'blue');
    await says(page, 'The write of “color” reached 2 of 2 watched nodes');
    // Its index is the last, and so gone from the next picture.
    await selectNode(page, 'cy');
    for (const name of ['cy', 'bob']) {
      await nodes.pop()!.stop();
      await row(name).waitFor({ state: 'detached' });
    }
    await showsMoment(page, '1 of 1 nodes have the write');
    return [...wrong, ...(await auditPage(tab, 'members-left'))];
  }).finally(() => Promise.all([served.stop(), ...nodes.map((node) => node.stop())]));
}
