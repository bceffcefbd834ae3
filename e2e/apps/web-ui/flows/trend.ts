/**
 * Opens a study of protocols, fan-outs and loss. One click must lead to its answer, figure and table, which are those of
 * `gossip compare` for each choice, on a server and in an exported page.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { answerDiffers, downloadReport, openFold } from '../answer.ts';
import { auditPage } from '../audit-page.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import { hasPictures } from './downloads.ts';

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
        await page.getByText(/push-pull \(fan-out 3\) is fastest/).waitFor();
        const wrong = await auditPage(tab, 'sweep');
        wrong.push(...(await opens(page, results)));
        await page.getByRole('img', { name: 'Mean rounds by loss' }).waitFor();
        wrong.push(...(await hasPictures(page, 'Mean rounds by loss', 0)));
        wrong.push(...(await auditPage(tab, 'trend')), ...(await chooses(page, results)));
        await page.reload();
        await page.getByRole('img', { name: 'Median messages by fan-out' }).waitFor();
        wrong.push(...(await reports(page, results)));
        await page.goBack();
        await page.getByRole('img', { name: 'Median messages by loss' }).waitFor();
        return wrong;
      })),
      ...(await inTab(stage, pathToFileURL(exported).href, async ({ page }) => {
        const wrong = [...(await opens(page, results)), ...(await chooses(page, results))];
        const idle = page
          .getByRole('combobox', { name: 'Panels' })
          .or(page.getByText('Download report'));
        return (await idle.count()) === 0 ? wrong : [...wrong, 'the export has idle controls'];
      })),
    ];
  } finally {
    await served.stop();
  }
}

/** Waits for a table, which may be folded. An export lacks the server's figures. */
function hasTable(page: Page, hasText: string): Promise<void> {
  return page.locator('.answer-tables h2', { hasText }).waitFor({ state: 'attached' });
}

async function opens(page: Page, results: string): Promise<string[]> {
  await page.getByRole('link', { name: 'Open the comparison' }).click();
  await hasTable(page, 'Mean rounds by loss');
  return answerDiffers(page, results);
}

const CHOSEN = ['--outcome', 'messages:median', '--by', 'fan_out'];

async function chooses(page: Page, results: string): Promise<string[]> {
  await openFold(page.getByText('Ask another question'));
  await page.getByRole('combobox', { name: 'Outcome' }).selectOption('messages');
  await page.getByRole('combobox', { name: 'Over runs' }).selectOption('median');
  await page.getByRole('combobox', { name: 'Against' }).selectOption('fan-out');
  await hasTable(page, 'Median messages by fan-out');
  return answerDiffers(page, results, ...CHOSEN);
}

/** Checks that the report has the chosen trend, and a command that prints it. */
async function reports(page: Page, results: string): Promise<string[]> {
  const { command, wrong } = await downloadReport(page);
  if (!command.endsWith(`${CHOSEN.join(' ')} --report report.html`))
    return [`the command of the report is ${command}`];
  const args = command.replaceAll('RESULTS', results).split(' ').slice(2, -2);
  return [...wrong, ...(await answerDiffers(page, ...args))];
}
