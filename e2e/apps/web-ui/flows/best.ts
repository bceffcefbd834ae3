/** The question "Which strategy is fastest?" must give the answer of `gossip best`. */

import { exec } from 'node:child_process';
import { mkdtemp, readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { humanizeText } from '../../../../src/apps/web-ui/web/simulation-titles.ts';
import { shellWord } from '../../../../src/base/text/index.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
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
    await page.getByText(/^gossip cluster offices.yaml .* --down 0.1 --news 20$/).waitFor();
    wrong.push(...(await auditPage(tab, 'best-running-cluster')));
    const winner = await page.locator('.answer-text').innerText();
    await page.getByRole('link', { name: 'Open the comparison' }).click();
    await page.getByText('Ask another question').waitFor();
    await page.locator('.answer-text', { hasText: winner }).waitFor();
    return wrong;
  });
}

/** Leaves a search with loss, finds it in the overview, cancels it, and runs it again. */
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
    await page.getByText(/^gossip best gnutella.yaml .*--loss 0.2/).waitFor();
    wrong.push(...(await auditPage(tab, 'best-canceled')));
    await page.getByRole('button', { name: 'Run again' }).click();
    await page.getByRole('button', { name: 'Cancel', disabled: false }).waitFor();
    await page.getByRole('heading', { name: 'Finalists' }).waitFor();
    return wrong;
  });
}

/** Finds the searches of `gossip best` in the overview of a server that has never run them, and of an export. */
export async function bestStored(stage: Stage): Promise<string[]> {
  const results = await mkdtemp(join(stage.folder, 'best-'));
  const best = (...flags: string[]) =>
    gossip('best', OFFICES, '--seed', '1', '--results', results, ...flags);
  await best('--loss', '0.2');
  await best('--schedule', 'ascending');
  const flow = async (tab: Tab) => {
    const { page } = tab;
    const searches = page.getByRole('region', { name: 'Searches' }).getByRole('listitem');
    await searches
      .filter({ hasText: /20 % loss.*\d+ nodes, \d+ edges · seed 1.*On offices, .* fastest/ })
      .waitFor();
    await page
      .getByRole('link', { name: /^finalist of a search/ })
      .first()
      .waitFor();
    const wrong = await auditPage(tab, 'best-stored');
    for (const [filter, count] of [
      ['running', 1],
      ['best', 2],
    ] as const) {
      await page.getByLabel('Filter').fill(filter);
      await page.waitForURL(new RegExp(`filter=${filter}`));
      await page.getByText(/^[1-9] of \d simulations$/).waitFor();
      if ((await searches.count()) !== count) wrong.push(`"${filter}" does not find ${count}`);
    }
    await searches.filter({ hasText: '20 % loss' }).getByRole('link').click();
    await page.getByRole('heading', { name: 'Finalists' }).waitFor();
    return [...wrong, ...(await differences(stage, page, '--loss 0.2 --seed 1'))];
  };
  const file = join(stage.folder, 'searches.html');
  await gossip('page', 'export', results, '--output', file);
  return [
    ...(await onOwnServer(stage, '#/simulations', flow, results)),
    ...(await inTab(stage, pathToFileURL(file).href, flow)),
  ];
}

/** Searches on each kind of graph, and runs the commands of its page with only the file that the page offers. */
export async function bestCommands(stage: Stage): Promise<string[]> {
  const results = await mkdtemp(join(stage.folder, 'best-'));
  await gossip('run', 'testing/data/results/inputs/friends.txt', '--results', results);
  const stored = `stored/${await folderOf(results, 'friends-default')}/friends`;
  const flow = async ({ page }: Tab) => {
    const wrong: string[] = [];
    for (const graph of [
      'generated/grid/rows=3,columns=3',
      'example/karate',
      stored,
      'file/calls',
    ]) {
      await page.goto(new URL(`#/start?question=best&seed=1&graph=${graph}`, page.url()).href);
      // Only the larger of its two components is simulated.
      if (graph === 'file/calls')
        await drop(page, 'calls.csv', 'from,to\na,b\nb,c\nc,d\nb,d\nx,y\n');
      await page.getByText(/^gossip best /).waitFor();
      await search(page);
      wrong.push(...(await runCommands(stage, page)).map((text) => `${graph}: ${text}`));
    }
    return wrong;
  };
  return onOwnServer(stage, '#/simulations', flow, results);
}

/** Runs the commands of a search's page in a shell, in an empty folder. Returns what they do not print. */
async function runCommands(stage: Stage, page: Page): Promise<string[]> {
  const cwd = await mkdtemp(join(stage.folder, 'commands-'));
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: /^Download .*yaml$/ }).click(),
  ]);
  await download.saveAs(join(cwd, download.suggestedFilename()));
  const [rounds] = /[\d.]+(?=\srounds)/.exec(await page.locator('main').innerText())!;
  const expected: Record<string, string> = {
    run: rounds,
    cluster: 'periods',
    best: `${rounds} rounds`,
  };
  const program = [process.execPath, resolve('bin/gossip.js')].map(shellWord).join(' ');
  const commands = await page.locator('.equivalent pre').allTextContents();
  const wrong = commands.length === 3 ? [] : [`it has only ${commands}`];
  for (const command of commands) {
    const verb = command.split(' ')[1];
    // As printed, real nodes need minutes for each graph.
    const faster = command.replace(/--news \d+/, '--news 2 --period 50ms');
    const line = faster.replace('gossip', () => program);
    const { stdout } = await promisify(exec)(line, { cwd, timeout: 300_000 });
    const text = expected[verb];
    if (!stdout.includes(text)) wrong.push(`${command} does not print "${text}": ${stdout}`);
  }
  return wrong;
}

async function onOwnServer(
  stage: Stage,
  link: string,
  flow: (tab: Tab) => Promise<string[]>,
  results?: string,
): Promise<string[]> {
  const served = await serve([
    '--results',
    results ?? (await mkdtemp(join(stage.folder, 'best-'))),
  ]);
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
