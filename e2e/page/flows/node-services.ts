/** The Hosts view follows three node services in a path. */
import { serveNode } from '../../../src/cluster/node-service/index.ts';
import { createMemoryTransport } from '../../../src/cluster/node-service/transport.ts';
import { lookAt } from '../look.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';

const PATH = [
  { name: 'ann', neighbors: ['bob'], value: 70 },
  { name: 'bob', neighbors: ['ann', 'cid'], value: 30 },
  { name: 'cid', neighbors: ['bob'], value: 10 },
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
      await showsRow(
        'bob default_memory priorPartnerFactor=0.5 1 30 30 ann: 1 (50.0 %) cid: 1 (50.0 %)',
      );
      const canvas = await page.locator('.graph canvas').first().elementHandle();
      await cid.host.gossip();
      await showsRow(
        'bob default_memory priorPartnerFactor=0.5 1 10 30, 10 ann: 1 (66.7 %) cid: 0.5 (33.3 %)',
      );
      const wrong = await lookAt(tab, 'node-services');
      if (!(await canvas!.evaluate((element) => element.isConnected)))
        wrong.push('a new value has reset the graph, and with it the zoom');

      await page.getByRole('button', { name: 'cid' }).click();
      await bob.stop();
      await ann.host.gossip();
      await page.getByText('ann got no answer from bob').waitFor();
      await page.getByRole('status').getByText(`127.0.0.1:${bob.port}`).waitFor();
      await page.getByRole('rowheader', { name: 'bob' }).waitFor({ state: 'detached' });
      await page.getByRole('button', { name: 'cid', pressed: true }).waitFor();
      return [...wrong, ...(await lookAt(tab, 'node-services-stopped'))];
    });
  } finally {
    await served.stop();
    await Promise.all(nodes.map((node) => node.stop()));
  }
}
