/** Sends news to nodes that take their own turns, and stops and restarts one, from the view Nodes. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { serveNodes } from '../../../../src/node/index.ts';
import { createMemoryTransport } from '../../../../src/transport/memory.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { startCluster } from '../cluster.ts';
import { actOnNode, says, selectNode, showsMoment } from '../nodes-screen.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';
import { enterToken } from '../token.ts';

/** In the kite, Heather connects Ike and Jane to the rest. Jane gets a label that is no host name. */
export async function disturbCluster(stage: Stage): Promise<string[]> {
  const flags = '--period 200ms --nodes-per-host 5'.split(' ');
  const kite = await readFile('examples/networks/kite.txt', 'utf8');
  const file = join(stage.folder, 'labeled-kite.txt');
  await writeFile(file, kite.replaceAll('Jane', '東京'));
  const cluster = await startCluster(file, ...flags);
  return inTab(stage, cluster.url, async (tab) => {
    const { page } = tab;
    await showsMoment(page, /^10 of 10 nodes hold/);
    await says(page, 'Select one to send it news');
    const wrong = (
      await page.getByRole('button', { name: /round|play|reset/i }).allInnerTexts()
    ).map((name) => `nodes on clocks have the button "${name}"`);
    const minimum = Number(/hold (\d+)/.exec(await page.locator('.moment').innerText())![1]);

    await (await selectNode(page, 'Diane'))
      .getByRole('button', { name: 'Send news' })
      .dblclick({ delay: 100 });
    await says(
      page,
      new RegExp(`news ${minimum - 1} reached 10 of 10 nodes in [\\d.]+ s \\([\\d.]+ period`),
    );
    await page.getByRole('img', { name: /news -?\d+ over time: 10 of 10/ }).waitFor();
    await page.locator('.sigma-picks:not(.empty)').waitFor();
    wrong.push(...(await auditPage(tab, 'cluster-news')), ...(await findClipped(tab)));

    await actOnNode(page, 'Heather', 'Stop');
    await says(page, 'Node Heather is down. Nodes Ike and 東京 are cut off.');
    await page.getByRole('rowheader', { name: 'Ike cut off' }).waitFor();
    await actOnNode(page, 'Diane', 'Send news');
    await says(page, /reached 7 of 10 nodes .* 1 was down and 2 were cut off/);
    await says(page, 'The nodes cannot all agree, because node Heather is down.');
    const sentence = await page.locator('.news-line p').innerText();
    await page.reload();
    await says(page, sentence);
    await page.getByRole('img', { name: /over time: 7 of 9/ }).waitFor();
    if (/127\.0\.0\.1|ECONN/.test(await page.locator('.below').innerText()))
      wrong.push('an address or an error code is outside the details');
    if (await page.locator('.sigma-picks:not(.empty)').isVisible())
      wrong.push('the picks of the selected node fade the nodes that lack the news');
    const ike = await selectNode(page, 'Ike');
    await ike.getByRole('button', { name: 'Heather' }).waitFor({ state: 'detached' });
    await actOnNode(page, 'Ike', 'Stop');
    await page.getByLabel('Find node').fill('東京');
    await page.getByLabel('Find node').press('Enter');
    await page
      .getByRole('region', { name: 'Node 東京' })
      .getByText('It has no neighbors now.')
      .waitFor();
    wrong.push(...(await auditPage(tab, 'cluster-stopped')));

    await actOnNode(page, 'Ike', 'Restart');
    await says(page, 'because node Heather is down.');
    const heather = await selectNode(page, 'Heather');
    await heather.getByRole('button', { name: 'Restart' }).click();
    await heather.getByRole('button', { name: 'Restarting…', disabled: true }).waitFor();
    await showsMoment(page, `10 of 10 nodes hold ${minimum - 2}`);
    await says(page, /Node Heather caught up [\d.]+ s after it started/);
    await page.locator('.problems p').first().waitFor({ state: 'detached' });
    return [...wrong, ...(await auditPage(tab, 'cluster-restarted'))];
  }).finally(cluster.stop);
}

export async function allowNews(stage: Stage): Promise<string[]> {
  const shared = { transport: createMemoryTransport(), period: '100ms', port: 0, log() {} };
  const pair = await serveNodes(
    [
      { ...shared, name: 'ann', neighbors: ['bob'], value: 7 },
      { ...shared, name: 'bob', neighbors: ['ann'], value: 9 },
    ],
    '127.0.0.1',
  );
  const hosts = pair.nodes.map(({ port }) => `127.0.0.1:${port}`).join();
  const flags = ['--results', stage.results, '--hosts', hosts];
  const env = { GOSSIP_TOKEN: 'the-token-for-visitors' };
  const [stepping, allowing] = await Promise.all([
    serve([...flags, '--allow-step']),
    serve([...flags, '--allow-news'], { env }),
  ]);
  try {
    const wrong = await inTab(stage, `${stepping.url}#/hosts`, async ({ page }) => {
      await says(page, 'News is off: to send news, run gossip serve with --allow-news');
      const details = await selectNode(page, 'ann');
      const isEnabled = await details.getByRole('button', { name: 'Send news' }).isEnabled();
      return isEnabled ? ['--allow-step offers news'] : [];
    });
    for (const method of [
      'SendNews',
      'StopNode',
      'RestartNode',
      'ListEntries',
      'GetEntry',
      'PutEntry',
      'DeleteEntry',
    ]) {
      const request = {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: '{"node":"ann"}',
      };
      const { status } = await fetch(`${stepping.url}gossip.v1.ClusterService/${method}`, request);
      if (status !== 403) wrong.push(`with --allow-step, ${method} has the status ${status}`);
    }
    return await inTab(stage, `${allowing.url}#/hosts`, async (tab) => {
      const { page } = tab;
      await enterToken(tab, env.GOSSIP_TOKEN);
      await showsMoment(page, '2 of 2 nodes hold 7');
      wrong.push(...(await auditPage(tab, 'cluster-token')));
      await actOnNode(page, 'ann', 'Send news');
      await says(page, 'The news 6 reached 2 of 2 nodes');
      if (await page.getByRole('button', { name: 'Stop' }).isVisible())
        wrong.push('gossip serve offers Stop');
      await page.getByRole('link', { name: '0 entries' }).click();
      await page
        .getByText('Read-only: to put entries, run gossip serve with --allow-put.')
        .waitFor();
      return wrong;
    });
  } finally {
    await Promise.all([stepping.stop(), allowing.stop(), pair.stop()]);
  }
}
