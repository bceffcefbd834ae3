/** Watches members come, fail, return and leave in the view Nodes. */
import { auditPage, findClipped } from '../audit-page.ts';
import { addEntry, goToNodes } from '../entries-screen.ts';
import { startMembers, TOKEN } from '../members-setup.ts';
import { says, selectNode, showsMoment } from '../nodes-screen.ts';
import { inTab, type Stage } from '../stage.ts';
import { enterToken } from '../token.ts';

export async function members(stage: Stage): Promise<string[]> {
  const cluster = await startMembers(stage, ['ann', 'bob'], ['cy']);
  return inTab(stage, `${cluster.url}#/hosts`, async (tab) => {
    const { page } = tab;
    const table = page.getByRole('region', { name: 'Members' });
    const row = (name: string, text = '') =>
      table.getByRole('row', { name: new RegExp(`^${name} 127.*${text}`) });
    await enterToken(tab, TOKEN);
    await cluster.start('cy');
    await row('cy', 'alive .* us-east role=<i>cy</i>').waitFor();
    await showsMoment(page, '1 more member not watched');
    await selectNode(page, 'cy', 'To watch it, add the address');
    const wrong = await auditPage(tab, 'members-joined');
    await addEntry(page, 'ann', 'color', 'blue');
    await says(page, 'Saved color.');
    await goToNodes(page);
    const reach = /reached 2 of 2 watched nodes in .*; 1 was not watched\./;
    await says(page, reach);

    await selectNode(page, 'cy');
    await cluster.end('cy', 'SIGTERM');
    await row('cy').waitFor({ state: 'detached' });
    await cluster.end('bob', 'SIGKILL');
    await row('bob', 'failed').waitFor();
    await page.reload();
    await row('bob', 'failed').waitFor();
    await says(page, 'Node bob has failed.');
    await says(page, reach);
    await showsMoment(page, '1 of 1 nodes have the write of “color”, 1 down');
    await page.getByText('of the nodes that answer have the write').waitFor();
    wrong.push(...(await auditPage(tab, 'members-failed')), ...(await findClipped(tab)));

    await cluster.start('bob');
    await row('bob', 'alive').waitFor();
    await page.getByText('Node bob has failed.').waitFor({ state: 'detached' });
    await selectNode(page, 'bob');
    await cluster.end('bob', 'SIGTERM');
    await row('bob').waitFor({ state: 'detached' });
    await showsMoment(page, '1 of 1 nodes have the write of “color”, 1 address without a node');
    return [...wrong, ...(await auditPage(tab, 'members-left'))];
  }).finally(cluster.stop);
}
