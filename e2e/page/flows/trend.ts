/**
 * Opens a study of protocols, fan-outs and loss. One click must lead to its answer, figure and table, which are those of
 * `gossip compare` for each choice, on a server and in an exported page.
 */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseHTML } from 'linkedom';
import type { Page } from 'playwright-core';
import { gist } from '../gist.ts';
import { lookAt } from '../look.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';

/** 27 simulations on 2 graphs: more than a ranking can have. */
const STUDY = `
graphs:
  - generate: {family: barabasi-albert, nodeCount: 100, newEdges: 3, seed: 1, name: ba}
  - generate: {family: watts-strogatz, nodeCount: 100, neighbors: 6, probability: 0.1, seed: 1, name: ws}
protocol: [push, pull, push-pull]
fanOut: 1..3
faults: {loss: [0, 0.1, 0.3]}
start: source
schedule: synchronous
repetitions: 10
`;

export async function trend(stage: Stage): Promise<string[]> {
  const [results, study, exported] = ['results-trend', 'loss.yaml', 'loss.html'].map((name) =>
    join(stage.folder, name),
  );
  await writeFile(study, STUDY);
  await gossip('study', study, '--results', results);
  await gossip('page', 'export', results, '--output', exported);
  const served = await serve(['--results', results]);
  try {
    return [
      ...(await inTab(stage, served.url, async (tab) => {
        const { page } = tab;
        await page.getByText(/The estimate of its mean rounds/).waitFor();
        const wrong = await lookAt(tab, 'sweep');
        wrong.push(...(await opens(page, results)));
        await page.getByRole('img', { name: 'Mean rounds by loss' }).waitFor();
        wrong.push(...(await lookAt(tab, 'trend')), ...(await chooses(page, results)));
        await page.reload();
        await page.getByRole('img', { name: 'Median messages by fan-out' }).waitFor();
        wrong.push(...(await reports(page, results)));
        await page.goBack();
        await page.getByRole('img', { name: 'Median messages by loss' }).waitFor();
        return wrong;
      })),
      ...(await inTab(stage, pathToFileURL(exported).href, async ({ page }) => {
        const wrong = [...(await opens(page, results)), ...(await chooses(page, results))];
        const idle = page.getByLabel('Panels').or(page.getByText('Download report'));
        return (await idle.count()) === 0 ? wrong : [...wrong, 'the export has idle controls'];
      })),
    ];
  } finally {
    await served.stop();
  }
}

async function opens(page: Page, results: string): Promise<string[]> {
  await page.getByRole('link', { name: 'Outcome by setting' }).click();
  return saysTheSame(page, 'Mean rounds by loss', await gossip('compare', results, '--explain'));
}

const CHOSEN = ['--outcome', 'messages:median', '--by', 'fan_out'];

async function chooses(page: Page, results: string): Promise<string[]> {
  await page.getByRole('combobox', { name: 'Outcome' }).selectOption('messages');
  await page.getByRole('combobox', { name: 'Over runs' }).selectOption('median');
  await page.getByRole('combobox', { name: 'Against' }).selectOption('fan-out');
  const printed = await gossip('compare', results, ...CHOSEN, '--explain');
  return saysTheSame(page, 'Median messages by fan-out', printed);
}

/** Checks that the answer and the table are those that `gossip compare` has printed. */
async function saysTheSame(page: Page, title: string, printed: string): Promise<string[]> {
  await page.getByRole('heading', { name: title }).waitFor();
  const lines = printed.split('\n').map(gist);
  const answer = await page.getByRole('region', { name: 'Answer' }).locator('p').allInnerTexts();
  const table = page.getByRole('region', { name: 'Table of the outcome' });
  const rows = await table.locator('tr').allInnerTexts();
  const wrong = [...answer, ...rows]
    .filter((text) => !lines.includes(gist(text)))
    .map((text) => `gossip compare does not print ${text}`);
  if (answer.length === 0 || rows.length !== 19)
    wrong.push(`${answer.length} paragraphs and ${rows.length} rows`);
  return wrong;
}

/** Checks that the report has the chosen trend, and a command that prints it. */
async function reports(page: Page, results: string): Promise<string[]> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download report', exact: true }).click(),
  ]);
  const { document } = parseHTML(await readFile(await download.path(), 'utf8'));
  const command = document.querySelector('pre')!.textContent!;
  if (!command.endsWith(`${CHOSEN.join(' ')} --report report.html`))
    return [`the command of the report is ${command}`];
  const args = command.replaceAll('RESULTS', results).split(' ').slice(1, -2);
  const printed = await gossip(...args, '--explain');
  const [answer] = printed.split('\n');
  const wrong = await saysTheSame(page, 'Median messages by fan-out', printed);
  const text = gist(document.querySelector('.answer')!.textContent!);
  return text.includes(gist(answer.split('. ')[0])) ? wrong : [...wrong, `the report says ${text}`];
}
