/** The Nodes view follows three node services in a path, nodes that draw no partners, and a simulation on a host. */
import { join } from 'node:path';
import { VERSION } from '../../../../src/base/runtime/index.ts';
import { withHosts } from '../../../../src/hosts/server/host.fixture.ts';
import { serveNode } from '../../../../src/node/index.ts';
import { createMemoryTransport } from '../../../../src/transport/memory.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { keep } from '../kept.ts';
import { clickStep, selectNode, showsMoment } from '../nodes-screen.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';

const LONG_NAME = 'cid'.padEnd(253, 'd');
const PATH = [
  { name: 'ann', neighbors: ['bob'], value: 70 },
  { name: 'bob', neighbors: ['ann', LONG_NAME], value: 30 },
  { name: LONG_NAME, neighbors: ['bob'], value: 10 },
];

export async function nodeServices(stage: Stage): Promise<string[]> {
  const transport = createMemoryTransport();
  const shared = { algorithm: 'default_memory', transport, port: 0, log() {} };
  const nodes = await Promise.all(
    PATH.map((node) => serveNode({ ...node, ...shared }, '127.0.0.1')),
  );
  const [ann, bob, cid] = nodes;
  const hosts = nodes.map(({ port }) => `127.0.0.1:${port}`).join();
  const served = await serve(['--results', stage.results, '--hosts', hosts]);
  try {
    return await inTab(stage, `${served.url}#/hosts`, async (tab) => {
      const { page } = tab;
      const showsRow = (name: string) => page.getByRole('row', { name, exact: true }).waitFor();
      for (const { name } of PATH) await page.getByRole('rowheader', { name }).waitFor();
      const showsBob = (row: string) => showsRow(`bob ${row}`);
      await page
        .getByRole('heading', { name: 'Nodes · 3 real servers · default_memory' })
        .waitFor();
      await page
        .getByText('Read-only: to step the nodes, run gossip serve with --allow-step')
        .waitFor();
      const details = await selectNode(
        page,
        'bob',
        'default_memory priorPartnerFactor=0.5',
        'in run 1',
      );
      await showsBob('30');
      await showsRow('ann 50 % 1');
      const canvas = await page.locator('.graph canvas').first().elementHandle();
      await cid.controller.gossip();
      await showsBob('10 yes');
      await details.getByText('after 1 exchange').waitFor();
      await showsRow('ann 66.7 % 1');
      await showsRow(`${LONG_NAME} 33.3 % 0.5`);
      const wrong = [...(await auditPage(tab, 'node-services')), ...(await findClipped(tab))];

      await bob.stop();
      await showsBob('down 10');
      if (!(await canvas!.evaluate((element) => element.isConnected)))
        wrong.push('a new value or a stop has reset the graph, and with it the zoom');
      await ann.controller.gossip();
      await page.getByText('The nodes cannot all agree, because node bob is down').waitFor();
      await page.getByText('Details', { exact: true }).click();
      await page.locator('.problems details').getByText('ann got no answer from bob').waitFor();
      await page.locator('.problems details').getByText(`127.0.0.1:${bob.port}`).waitFor();

      await page.reload();
      await showsBob('down 10');
      await details.getByText('This node is down').waitFor();
      await details.getByText('after 1 exchange').waitFor();
      await selectNode(page, LONG_NAME);
      await showsRow('bob down 100 % 0.5');
      wrong.push(...(await auditPage(tab, 'node-services-stopped')), ...(await findClipped(tab)));

      nodes.push(await serveNode({ ...PATH[1], ...shared, port: bob.port }, '127.0.0.1'));
      await showsBob('30');
      await showsMoment(page, /1 of 3 nodes hold 10\s*$/);
      await page.locator('.problems p').first().waitFor({ state: 'detached' });
      return wrong;
    });
  } finally {
    await served.stop();
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

export async function highestPicks(stage: Stage): Promise<string[]> {
  const flags = [
    '--algorithm',
    'timetable',
    '--repetitions',
    '1',
    '--results',
    join(stage.folder, 'highest'),
  ];
  const kept = await keep('examples/networks/kite.txt', ...flags);
  return inTab(stage, kept.url, async (tab) => {
    const { page } = tab;
    const wrong: string[] = [];
    async function checkPanel(picture: string): Promise<string> {
      const table = page.getByRole('region', { name: 'Table of neighbors' });
      const next = await table
        .getByRole('row', { name: /(\d|planned) next/ })
        .getByRole('rowheader')
        .innerText();
      if ((await table.innerHTML()).includes('%')) wrong.push(`${picture} shows a probability`);
      if (!(await table.innerText()).includes('planned')) wrong.push(`${picture} has no plan`);
      wrong.push(...(await auditPage(tab, picture)), ...(await findClipped(tab)));
      return next;
    }

    await showsMoment(page, '10 of 10 nodes hold');
    await clickStep(page, 'Reset nodes');
    await selectNode(page, 'Diane', 'after 0 exchanges', 'if its turn came now');
    const next = await checkPanel('nodes-highest');
    await clickStep(page, 'Gossip');
    await showsMoment(page, `Diane asked ${next}`);

    await page.getByRole('link', { name: 'Overview' }).click();
    await page.getByRole('link', { name: 'kite-timetable' }).click();
    await page.getByLabel('Find node').waitFor();
    await page.goto(`${page.url()}&round=1&node=3`);
    await page.getByText(/No partner was drawn: \w+ had the highest weight/).waitFor();
    await page.getByText('The weights in that turn').click();
    await checkPanel('replay-highest');
    return wrong;
  }).finally(kept.stop);
}

export async function hostNodes(stage: Stage): Promise<string[]> {
  let wrong: string[] = [];
  await withHosts(
    1,
    async ([{ port }]) => {
      const flags = ['--hosts', `127.0.0.1:${port}`, '--results', join(stage.folder, 'on-hosts')];
      const served = await serve(flags);
      wrong = await inTab(stage, `${served.url}#/hosts`, async (tab) => {
        const { page } = tab;
        await page.getByText('is waiting for a runner').waitFor();
        await gossip(
          'runner',
          'examples/networks/kite.txt',
          '--seed',
          '1',
          '--repetitions',
          '200',
          ...flags,
        );
        await showsMoment(page, /run \d+, round \d+.*: \d+ of 10 nodes hold/);
        await selectNode(page, '3', 'Value by round');
        return [...(await auditPage(tab, 'nodes-on-hosts')), ...(await findClipped(tab))];
      }).finally(served.stop);
    },
    { version: VERSION.gossip },
  );
  return wrong;
}
