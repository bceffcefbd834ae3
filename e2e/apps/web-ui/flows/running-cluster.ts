/** A running cluster starts from the form, is described and replayed as it ran, and can be canceled in its earlier rounds. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { runLink, saidAt } from '../run-screen.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import type { Tab } from '../tab.ts';

const FORM = '#/start?graph=example/karate&algorithm=untold&aggregate=mean&seed=1';

/** Starts a mean in a running cluster, and replays it from the server and from an exported page. */
export async function runningCluster(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'running-cluster');
  const served = await serve(['--results', results]);
  try {
    const wrong = await inTab(stage, served.url + FORM, async (tab) => {
      await start(tab, 40);
      await tab.page.locator('.progress a.main').waitFor();
      return [];
    });
    const [folder] = (await readdir(results)).filter((name) => name.startsWith('karate'));
    const [row] = JSON.parse(await gossip('results', results, '--format', 'json'));
    const file = join(stage.folder, 'running-cluster.html');
    await gossip('page', 'export', results, '--output', file);
    for (const url of [served.url, pathToFileURL(file).href]) {
      const link = url + runLink(folder, 'karate', 1, `&round=${row.num_rounds}`);
      wrong.push(...(await inTab(stage, link, (tab) => read(tab, row.num_rounds))));
    }
    return [...wrong, ...(await inTab(stage, served.url + FORM, cancel))];
  } finally {
    await served.stop();
  }
}

async function start({ page }: Tab, rounds: number): Promise<void> {
  const field = page.getByLabel('Rounds before the news', { exact: true });
  await field.waitFor({ state: 'attached' });
  if (!(await field.isVisible())) await page.getByText('More settings').first().click();
  await field.fill(`${rounds}`);
  await page.getByText(`--running-for ${rounds}`).waitFor({ state: 'attached' });
  await page.getByRole('button', { name: 'Start', exact: true }).click();
}

async function read({ page }: Tab, rounds: number): Promise<string[]> {
  await saidAt(page, `round ${rounds} of ${rounds}`);
  await page.getByText('shuffled once per run · running for 40 rounds').first().waitFor();
  await page.locator('.facts').getByText('shuffled once per run').waitFor({ state: 'attached' });
  return [];
}

async function cancel(tab: Tab): Promise<string[]> {
  await start(tab, 1_000_000);
  await tab.page.getByRole('button', { name: 'Cancel' }).click();
  await tab.page
    .getByText(/cancell?ed/i)
    .first()
    .waitFor();
  return [];
}
