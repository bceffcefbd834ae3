/** The question "Which strategy is fastest?" must give the answer of `gossip best`. */
import { mkdtemp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { humanizeText } from '../../../src/apps/web-ui/web/simulation-titles.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import type { Tab } from '../tab.ts';
import { drop } from './dropped.ts';

const OFFICES = 'testing/data/best/offices.csv';

/** Searches on a dropped graph, from a cold start and then in a running cluster with nodes that are down. */
export function bestAnswer(stage: Stage): Promise<string[]> {
  return onOwnServer(stage, '#/start', async (tab) => {
    const { page } = tab;
    await drop(page, 'offices.csv', await readFile(OFFICES, 'utf8'));
    await page.getByLabel('Seed', { exact: true }).fill('1');
    await page.getByRole('radio', { name: 'Cold start' }).check();
    await page.getByText(/^gossip best offices.csv .*--schedule ascending/).waitFor();
    await page.waitForURL(/schedule=ascending/);
    const wrong = await auditPage(tab, 'best-form');
    await search(page);
    wrong.push(...(await differences(stage, page, '--schedule ascending --seed 1')));
    wrong.push(...(await auditPage(tab, 'best-answer')), ...(await findClipped(tab)));

    await page.goBack();
    await page.getByRole('radio', { name: 'Running cluster' }).check();
    await page.getByLabel('Share of nodes that are down').fill('0.1');
    await page.getByText(/^gossip best .*--crash 0.1@1/).waitFor();
    await search(page);
    wrong.push(...(await differences(stage, page, '--crash 0.1@1 --seed 1')));
    await page.getByText(/^gossip cluster offices.csv .* --down 0.1 --news 20$/).waitFor();
    wrong.push(...(await auditPage(tab, 'best-running-cluster')));
    const winner = await page.locator('.answer-text').innerText();
    await page.getByRole('link', { name: 'Open the comparison' }).click();
    await page.getByText('Ask another question').waitFor();
    await page.locator('.answer-text', { hasText: winner }).waitFor();
    return wrong;
  });
}

/** Leaves a search with loss, finds it in the overview, and cancels it. */
export function bestCanceled(stage: Stage): Promise<string[]> {
  const form = '#/start?graph=example/gnutella&question=best&faults.loss=0.2&seed=1';
  return onOwnServer(stage, form, async (tab) => {
    const { page } = tab;
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    await page.getByText(/racing candidates/).waitFor();
    await page.getByRole('link', { name: 'Overview' }).click();
    await page.getByRole('region', { name: 'Searches' }).getByText('Cancel').click();
    await page.getByText('canceled', { exact: true }).waitFor();
    const wrong = await auditPage(tab, 'best-overview');
    await page.getByRole('link', { name: 'Fastest strategy on gnutella' }).click();
    await page.getByText(/^gossip best examples\/gnutella.yaml .*--loss 0.2/).waitFor();
    return wrong;
  });
}

async function onOwnServer(
  stage: Stage,
  link: string,
  flow: (tab: Tab) => Promise<string[]>,
): Promise<string[]> {
  const served = await serve(['--results', await mkdtemp(join(stage.folder, 'best-'))]);
  try {
    return await inTab(stage, served.url + link, flow);
  } finally {
    await served.stop();
  }
}

async function search(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByRole('heading', { name: 'Finalists' }).waitFor();
}

/** Returns what the command answers with these flags, and the page does not show. */
async function differences(stage: Stage, page: Page, flags: string): Promise<string[]> {
  const output = ['--results', join(stage.folder, 'best-command'), '--format', 'json'];
  const { headline, tables, notes } = JSON.parse(
    await gossip('best', OFFICES, ...flags.split(' '), ...output),
  );
  // Sentences that name a setting have its label in the place of its flag.
  const sentences = [...headline, ...notes.map(({ text }) => text)].map(
    (sentence) => humanizeText(sentence).split(' --')[0],
  );
  const shown = (await page.locator('main').textContent())!;
  const wrong = sentences.filter((text) => !shown.includes(text)).map((text) => `lacks: ${text}`);
  for (const [index, [name, ...numbers]] of tables[0].rows.entries()) {
    const row = page.locator('.answer-tables tbody tr').nth(index);
    const [shownName, ...shownNumbers] = await row.locator('td').allTextContents();
    const expected = numbers.map(({ text }) => text);
    if (!shownName.startsWith(humanizeText(name.lines[0])) || `${shownNumbers}` !== `${expected}`)
      wrong.push(`${shownName}: ${shownNumbers} instead of ${name.text}: ${expected}`);
  }
  return wrong;
}
