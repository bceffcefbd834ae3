/** An epidemic starts from the form, and its replay has the peak and the final size of its row. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { auditPage } from '../audit-page.ts';
import { findNode, runLink, saidAt } from '../run-screen.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import type { Tab } from '../tab.ts';

const FORM = '#/start?graph=example/karate&question=rumor&fanOut=2&source=0&seed=1';

/** Starts SIR, and reads its results from the server and from an exported page. */
export async function epidemic(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'epidemic');
  const served = await serve(['--results', results]);
  try {
    const wrong = await inTab(stage, served.url + FORM, start);
    const [folder] = (await readdir(results)).filter((name) => name.startsWith('karate'));
    const file = join(stage.folder, 'epidemic.html');
    await gossip('page', 'export', results, '--output', file);
    for (const url of [served.url, pathToFileURL(file).href])
      wrong.push(...(await inTab(stage, url, (tab) => read(tab, url, folder))));
    return wrong;
  } finally {
    await served.stop();
  }
}

async function start(tab: Tab): Promise<string[]> {
  const { page } = tab;
  await page.getByLabel('SIR', { exact: true }).check();
  await page.getByLabel('push-pull', { exact: true }).uncheck();
  await page.getByLabel('Beta', { exact: true }).fill('0.25');
  await page.getByText('--protocol sir --beta 0.25 --gamma 0.4').waitFor({ state: 'attached' });
  const wrong = await auditPage(tab, 'epidemic-form');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.locator('.progress a.main').waitFor();
  return wrong;
}

async function read(tab: Tab, url: string, folder: string): Promise<string[]> {
  const { page } = tab;
  const isServed = url.startsWith('http');
  const wrong: string[] = [];
  await page.goto(`${url}#/simulations?simulation=${folder}&graph=karate&execution=1`);
  await page.getByText(/peaks at .* active nodes and lasts/).waitFor();
  const table = page.getByLabel('Table of runs');
  await table.scrollIntoViewIfNeeded();
  const row = table.locator('[aria-rowindex="2"] td');
  await row.first().waitFor();
  const cells = await row.allInnerTexts();
  const heads = await table.locator('th').allInnerTexts();
  const stored = (head: string) => Number(cells[heads.indexOf(head)]);
  if (isServed) {
    await page.locator('.course .wide').getByText('susceptible').first().waitFor();
    wrong.push(...(await auditPage(tab, 'epidemic-answer')));
  }

  const show = async (round: number) => {
    await page.goto(url + runLink(folder, 'karate', 1, `&round=${round}`));
    return (await saidAt(page, `round ${round} of`)).moment;
  };
  const moments: string[] = [];
  for (let round = 0; round <= stored('Rounds'); round++) moments.push(await show(round));
  const peak = Math.max(...moments.map((moment) => Number(/(\d+) active/.exec(moment)?.[1])));
  if (
    peak !== stored('Peak') ||
    !moments.at(-1)?.endsWith(` 0 active, ${stored('Final size')} stopped`)
  )
    wrong.push(`the row is ${cells}, but the replay says ${moments.join('; ')}`);
  await show(3);
  await findNode(page, 0);
  await page.getByText('each neighbor independently, with a chance of 25 %').waitFor();
  return isServed ? [...wrong, ...(await auditPage(tab, 'epidemic-replay'))] : wrong;
}
