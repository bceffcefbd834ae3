/** The Nodes view follows three node services in a path. */
import { serveNode } from '../../../src/cluster/node-service/index.ts';
import { createMemoryTransport } from '../../../src/cluster/node-service/transport.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { selectNode } from '../nodes-screen.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';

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
      const details = page.getByRole('region', { name: 'Selected node' });
      const showsBob = (value: string) => showsRow(`bob 1 ${value}`);
      await page.getByRole('heading', { name: 'Nodes' }).waitFor();
      await selectNode(page, 'bob', 'default_memory priorPartnerFactor=0.5', 'History of run 1');
      await showsBob('30');
      await showsRow('ann 1 50.0 %');
      const canvas = await page.locator('.graph canvas').first().elementHandle();
      await cid.controller.gossip();
      await showsBob('10');
      await details.getByText('30, 10').waitFor();
      await showsRow('ann 1 66.7 %');
      await showsRow(`${LONG_NAME} 0.5 33.3 %`);
      const wrong = [...(await auditPage(tab, 'node-services')), ...(await findClipped(tab))];

      await bob.stop();
      await showsBob('down');
      if (!(await canvas!.evaluate((element) => element.isConnected)))
        wrong.push('a new value or a stop has reset the graph, and with it the zoom');
      await ann.controller.gossip();
      await page.getByText('ann got no answer from bob').waitFor();
      await page.getByRole('status').getByText(`127.0.0.1:${bob.port}`).waitFor();

      await page.reload();
      await showsBob('down');
      await details.getByText('This node is down').waitFor();
      await details.getByText('30, 10').waitFor();
      await selectNode(page, LONG_NAME);
      await showsRow('bob down 0.5 100.0 %');
      wrong.push(...(await auditPage(tab, 'node-services-stopped')), ...(await findClipped(tab)));

      nodes.push(await serveNode({ ...PATH[1], ...shared, port: bob.port }, '127.0.0.1'));
      await showsBob('30');
      await page.getByText('3 up, 0 down').waitFor();
      return wrong;
    });
  } finally {
    await served.stop();
    await Promise.all(nodes.map((node) => node.stop()));
  }
}
