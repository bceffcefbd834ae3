/** Finds and reads nodes with the long names of servers, on a laptop and on a phone. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { findClipped, findProblems, PICTURES, REST } from '../audit-page.ts';
import { startCluster } from '../cluster.ts';
import { runLink } from '../run-screen.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
import type { Tab } from '../tab.ts';

const HUB = 'Zürich-7';
const RACKS = ['01', '02'].map((rack) => `Frankfurt-am-Main-datacenter-rack-${rack}`);

export async function serverNames(stage: Stage): Promise<string[]> {
  const file = join(stage.folder, 'servers.csv');
  const results = join(stage.folder, 'results-servers');
  await writeFile(file, ['from,to', ...RACKS.map((rack) => `${HUB},${rack}`), ''].join('\n'));
  await gossip(
    'run',
    file,
    '--start',
    'source',
    '--source',
    HUB,
    '--seed',
    '1',
    '--results',
    results,
  );
  const link = runLink(await folderOf(results, 'servers-default'), 'servers', 1, '&round=1');
  const served = await serve(['--results', results]);
  const wrong = await inTab(stage, served.url + link, onLaptop).finally(served.stop);
  const cluster = await startCluster(file);
  const phone = inTab(stage, cluster.url, onPhone).finally(cluster.stop);
  return [...wrong, ...(await phone)];
}

async function onLaptop(tab: Tab): Promise<string[]> {
  const { page } = tab;
  await page.setViewportSize({ width: 1280, height: 800 });
  const details = await findHub(page);
  await details.getByText(/This node knew the rumor, and Frankfurt.*-0\d learned it\./).waitFor();
  const field = page.getByLabel('Find node');
  await field.fill('nyc-web-frontend-02');
  const cut = await listCut(field.or(details.locator('.name')));
  return [...cut, ...(await audit(page, 'laptop')), ...(await findClipped(tab))];
}

async function onPhone({ page }: Tab): Promise<string[]> {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.reload();
  await page.getByRole('button', { name: 'Details' }).waitFor();
  const wrong = await audit(page, 'phone-folded');
  const news = (await findHub(page)).getByRole('button', { name: 'Send news' });
  wrong.push(...(await audit(page, 'phone')));
  const isBelow = await news.evaluate(
    (button) => button.getBoundingClientRect().bottom > innerHeight,
  );
  return isBelow ? [...wrong, 'Send news is below the fold'] : wrong;
}

async function findHub(page: Page): Promise<Locator> {
  await page.getByLabel('Find node').fill('zurich-7');
  await page.keyboard.press('Enter');
  const details = page.getByRole('region', { name: `Node ${HUB}` });
  await details.getByRole('region', { name: 'Table of neighbors' }).waitFor();
  return details;
}

function listCut(boxes: Locator): Promise<string[]> {
  return boxes.evaluateAll((all) =>
    all.filter((box) => box.scrollWidth > box.clientWidth).map((box) => `cut: ${box.outerHTML}`),
  );
}

async function audit(page: Page, name: string): Promise<string[]> {
  await page.waitForTimeout(REST);
  await page.screenshot({ path: join(PICTURES, `server-names-${name}.png`) });
  return findProblems({ page }, true);
}
