/**
 * Two whole tasks without a terminal: from a latency table to the cheapest setting, a run, and the report. The numbers
 * must be those of the command that the form shows.
 */
import { exec } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { answerDiffers, downloadReport } from '../answer.ts';
import { auditPage } from '../audit-page.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';

const TABLE = 'from,to,rtt_ms\nberlin,oslo,30\nberlin,tokyo,240\noslo,tokyo,260\n';

interface Task {
  readonly name: string;
  /** Fills in what the task needs besides the table, the loss rates and the size. */
  fill(page: Page): Promise<void>;
  /** The outcome that gets a limit, and that limit. */
  readonly limit: readonly [outcome: string, time: string];
  readonly headline: RegExp;
  /** Opens a run from the comparison, and waits for what the user wants to see. */
  watch(page: Page): Promise<void>;
}

export const broadcastTask = (stage: Stage) =>
  perform(stage, {
    name: 'broadcast',
    async fill(page) {
      await page.getByRole('radio', { name: 'Which broadcast is best?' }).check();
      await page.getByLabel('Items', { exact: true }).fill('4');
      await page.getByLabel('Item size').fill('20 kB');
    },
    limit: ['delivery_max_ms', '5000ms'],
    headline: /gossipsub/i,
    async watch(page) {
      await page.getByRole('link', { name: 'Watch Gossipsub · 5 % loss' }).click();
      const items = page.getByRole('combobox', { name: 'Show' });
      await items.selectOption({
        label: await items.locator('option', { hasText: 'slowest' }).innerText(),
      });
      await page
        .getByRole('status')
        .getByText('Simulating the run again…')
        .waitFor({ state: 'detached' });
      await page.getByRole('button', { name: /^Why was node .* last/ }).click();
      await page.locator('.path .total').waitFor();
    },
  });

export const crashTask = (stage: Stage) =>
  perform(stage, {
    name: 'crash',
    async fill(page) {
      await page.getByRole('radio', { name: 'When is a crash noticed?' }).check();
      await page.getByLabel('Time of the crash', { exact: true }).fill('5s');
    },
    limit: ['all_dead_ms', '20s'],
    headline: /lan/,
    async watch(page) {
      await page.getByRole('link', { name: /^Watch SWIM · lan preset · 5 % loss/ }).click();
      await page.locator('.entries li', { hasText: 'considered dead by all nodes' }).waitFor();
    },
  });

async function perform(
  stage: Stage,
  { name, fill, limit: [outcome, time], headline, watch }: Task,
): Promise<string[]> {
  const folder = join(stage.folder, `results-${name}`);
  const [table, results, exported] = ['sites.csv', 'served', 'page.html'].map((file) =>
    join(folder, file),
  );
  await mkdir(folder);
  await writeFile(table, TABLE);
  const served = await serve(['--results', results]);
  const requirement = ['--require', `${outcome}<=${time}`];
  // The order of the simulations decides the order of the tables.
  const differs = (page: Page, ...flags: string[]) => {
    const selected = new URLSearchParams(page.url().split('?')[1]).getAll('with');
    return answerDiffers(
      page,
      ...selected.map((one) => join(folder, 'printed', one)),
      '--details',
      ...flags,
    );
  };
  let link = '';
  try {
    const problems = await inTab(stage, `${served.url}#/start`, async (tab) => {
      const { page } = tab;
      await fill(page);
      await page.getByLabel('Upload a latency table').setInputFiles(table);
      await page.getByLabel('Nodes', { exact: true }).fill('30');
      await page.getByLabel('Share of lost messages').fill('0, 0.05');
      await page.getByLabel('Repetitions').fill('12');
      await page.getByLabel('Seed', { exact: true }).fill('1');
      await page
        .locator('.outcome[aria-busy=false]')
        .getByText('4 simulations with 48 runs')
        .waitFor();
      await page.getByText(/^sites.csv: .*halved/).waitFor();
      const wrong = await auditPage(tab, `${name}-form`);
      const command = await page.getByRole('region', { name: 'Command line' }).innerText();
      await page.getByRole('button', { name: 'Start', exact: true }).click();
      const program = `'${process.execPath}' '${resolve('bin/gossip.js')}'`;
      await promisify(exec)(`${command.trim().replace(/^gossip/, program)} --results printed`, {
        cwd: folder,
      });
      const compare = page.getByRole('link', { name: 'Compare these 4' });
      await compare.waitFor();
      await page
        .getByRole('button', { name: /^Details of/ })
        .first()
        .click();
      wrong.push(...(await auditPage(tab, `${name}-list`)));
      await compare.click();
      wrong.push(...(await differs(page)), ...(await auditPage(tab, `${name}-compare`)));

      await page.getByText('Ask another question').click();
      await page.getByRole('combobox', { name: 'Find the cheapest setting' }).selectOption(outcome);
      await page.getByRole('textbox', { name: 'at most' }).fill(time);
      await page.keyboard.press('Enter');
      await page
        .locator('.answer-line', { hasText: /cheapest|meets/ })
        .filter({ hasText: headline })
        .waitFor();
      wrong.push(...(await differs(page, ...requirement)), ...(await downloadReport(page)).wrong);
      wrong.push(...(await auditPage(tab, `${name}-cheapest`)));
      link = new URL(page.url()).hash;
      await watch(page);
      return [...wrong, ...(await auditPage(tab, `${name}-run`))];
    });
    await gossip('page', 'export', results, '--output', exported);
    const offline = await inTab(stage, pathToFileURL(exported).href + link, async ({ page }) => {
      const wrong = await differs(page, ...requirement);
      await watch(page);
      return wrong;
    });
    return [...problems, ...offline];
  } finally {
    await served.stop();
  }
}
