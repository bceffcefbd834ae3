/** Opens a run with simulated faults. The page must show which nodes they affect, and which messages they lose. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { auditPage } from '../audit-page.ts';
import { findNode, runLink, saidAt } from '../run-screen.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import { folderOf, momentOf, storedRun } from '../stored.ts';

/** Node 0 is the only neighbor of node 11. */
const FAULTS = {
  pause: { nodes: [0, 33], from: 2, until: 4 },
  partition: { nodes: [23, 24, 25, 27, 31], from: 1, until: 3 },
};
/** What the page must add to the description of each round. */
const ENDINGS = ['', ', 5 cut off', ', 2 down, 5 cut off', ', 2 down', ''];

export async function faults(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-faults');
  const file = join(stage.folder, 'faults.yaml');
  const spec = {
    seed: 1,
    repetitions: 2,
    algorithm: 'default',
    until: { fixed: 5 },
    faults: FAULTS,
    graphSelector: { matchLabels: { series: 'examples' } },
  };
  await writeFile(
    file,
    stringify({
      apiVersion: 'gossip.io/v1',
      kind: 'Simulation',
      metadata: { name: 'faults' },
      spec,
    }),
  );
  await gossip('run', 'examples/karate.yaml', file, '--results', results);
  const run = await storedRun(results, 'faults', 'karate');
  const crash = '--algorithm untold --running-for 5 --crash 0.5@1 --seed 1 --repetitions 1'.split(
    ' ',
  );
  await gossip('run', 'examples/karate.yaml', ...crash, '--results', results);
  const crashed = await folderOf(results, 'karate-untold');
  const served = await serve(['--results', results]);
  const linkTo = (more: string) => served.url + runLink(run.folder, run.graph, 1, more);
  try {
    return await inTab(stage, linkTo(''), async (tab) => {
      const { page } = tab;
      const wrong: string[] = [];
      for (const [round, ending] of ENDINGS.entries()) {
        await page.goto(linkTo(`&round=${round}`));
        const { moment } = await saidAt(page, `round ${round} of 5:`);
        const expected = momentOf(run, round) + ending;
        if (moment !== expected) wrong.push(`${moment}, not ${expected}`);
      }
      await page.goto(linkTo('&round=2&exchange=11&node=11'));
      await page
        .locator('.moment')
        .getByText(/^11 asked 0: .*, request lost$/)
        .waitFor();
      await page.getByText('In round 2, exchange 11, this node asked').waitFor();
      await page.getByText('up to round 2, exchange 11.').waitFor();
      await findNode(page, 33);
      await page.getByText('This node is down.').waitFor();
      wrong.push(...(await auditPage(tab, 'faults')));

      await page.goto(served.url + runLink(crashed, 'karate'));
      await page.locator('.moment b', { hasText: /^round 0 of .*, 17 down$/ }).waitFor();
      await page.goto(served.url + runLink(crashed, 'karate', 1, '&round=99'));
      await page.locator('.moment').getByText('The run was cut off').waitFor();
      return [...wrong, ...(await auditPage(tab, 'faults-cut-off'))];
    });
  } finally {
    await served.stop();
  }
}
