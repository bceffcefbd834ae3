/** Reads the page as a person does: titles, rumors, the axis of a ranking, the selection, and the form. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { openValues, runLink, saidAt } from '../run-screen.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
import { NARROW, type Tab, WIDE } from '../tab.ts';

const SEED = '4821937465019283';
const SIMULATIONS = {
  plain: ['--seed', SEED, '--algorithm', 'default,default_complex_memory'],
  lossy: ['--seed', SEED, '--loss', '0.1'],
  other: ['--seed', '7', '--algorithm', 'default,default_complex_memory'],
};
/** What people should not have to read: snake_case, long seeds, and fields as in commands. */
const FOR_MACHINES = /\w_\w|\d{7}|\w=\w/;

export async function words(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-words');
  for (const [name, flags] of Object.entries(SIMULATIONS)) {
    const common = [
      '--start',
      'source',
      '--redraw',
      'graph',
      '--repetitions',
      '10',
      '--results',
      results,
    ];
    await gossip('run', 'examples/karate.yaml', '--name', name, ...common, ...flags);
  }
  const [plain, lossy] = await Promise.all(
    ['plain-default', 'lossy-default'].map((name) => folderOf(results, name)),
  );
  const served = await serve(['--results', results]);
  const run = runLink(lossy, 'karate', 1, `&beside=${plain}&round=2&exchange=5&node=4`);
  try {
    return [
      ...(await inTab(stage, served.url + run, rumor)),
      ...(await inTab(stage, `${served.url}#/?with=${plain}&with=${lossy}`, overview)),
      ...(await inTab(stage, `${served.url}#/start?graph=example/karate`, form)),
    ];
  } finally {
    await served.stop();
  }
}

async function rumor(tab: Tab): Promise<string[]> {
  const { page } = tab;
  await page.getByRole('heading', { name: 'Default strategy · seed 4821…' }).waitFor();
  await page.getByText('4 asked 10: neither knows').first().waitFor();
  await page.getByText('This node does not know the rumor.').waitFor();
  await page.getByText(/The graph preview and other seeds may find more or fewer/).waitFor();
  await openValues(page);
  const values = await page.locator('details.values td.number').allTextContents();
  const menu = await page.locator('.beside option').allTextContents();
  const said = [
    await page.title(),
    await page.locator('h1').textContent(),
    (await saidAt(page, 'round 2')).moment,
    ...new Set(values.sort()),
    ...menu.sort(),
  ];
  const expected = [
    'Default strategy on karate, run 1 · 10 % loss · Gossip',
    'Default strategy on karate · 10 % loss',
    'round 2 of 6, exchange 5 of 34: 1 of 34 nodes know the rumor',
    'does not know',
    'knows',
    ...['Default strategy', 'Default with complex memory'].flatMap((subject) => [
      `${subject} · seed 4821…`,
      `${subject} · seed 7`,
    ]),
    'nothing',
  ];
  const wrong = `${said}` === `${expected}` ? [] : [`the run says ${said.join('\n')}`];
  return [...wrong, ...(await auditPage(tab, 'rumor'))];
}

async function overview(tab: Tab): Promise<string[]> {
  const { page } = tab;
  await page.getByText('Default strategy on karate · 10 % loss').waitFor();
  await page.locator('.ranking').first().waitFor();
  const wrong = await forMachines(page, '.answer-text, .about, .ranking th, option, .chosen li');
  for (const viewport of [NARROW, WIDE]) {
    await page.setViewportSize(viewport);
    const problems = await page.evaluate(measure);
    wrong.push(...problems.map((problem) => `${viewport.width} pixels: ${problem}`));
  }
  return [...wrong, ...(await auditPage(tab, 'selection'))];
}

/** Runs in the page. The axis must give the mean of a dot, and the selection must not cover the list. */
function measure(): string[] {
  const box = (selector: string) => document.querySelector(selector)!.getBoundingClientRect();
  const [first, second] = [1, 2].map((mark) => `.ranking tfoot text:nth-of-type(${mark})`);
  const middle = (selector: string) => box(selector).left + box(selector).width / 2;
  const number = (selector: string) => Number(document.querySelector(selector)!.textContent);
  const perPixel = (number(second) - number(first)) / (middle(second) - middle(first));
  const read = number(first) + perPixel * (middle('.ranking circle') - middle(first));
  const isRight = Math.abs(read - number('.ranking .number b')) < 2 * perPixel;
  document.querySelector('.stored')!.scrollIntoView();
  const list = box('.stored');
  const chosen = box('.chosen');
  return [
    ...(isRight ? [] : [`the first dot of the ranking is at ${read}`]),
    ...(chosen.left >= list.right || chosen.top >= list.bottom
      ? []
      : ['the selection covers the list']),
  ];
}

async function form(tab: Tab): Promise<string[]> {
  const { page } = tab;
  await page.getByText(/Each simulation uses its own seed/).waitFor();
  const wrong = await forMachines(page, 'form :is(label, legend, summary)');
  const fields = await page
    .locator('.filled .field')
    .evaluateAll((all) =>
      all.map((field) =>
        ['label', '.quiet'].map((part) => field.querySelector(part)!.textContent!),
      ),
    );
  for (const [label, hint] of fields) {
    const isPath = /^(Faults|Until|Interest|Clock) /.test(label);
    const isSentence =
      /^[A-Z0-9](\S* ){3}.*\.$/.test(hint) && !/[a-z][A-Z]|\w_\w|in time|`/.test(hint);
    if (isPath || !isSentence) wrong.push(`the form says ${label}: ${hint}`);
  }
  // Churn needs both lengths.
  await page.locator('summary').getByText('Faults', { exact: true }).click();
  await page.locator('summary').getByText('Churn', { exact: true }).click();
  await page.getByLabel('Mean time up').fill('20');
  await page.getByLabel('Mean time down').fill('2');
  await page.getByLabel('Also run without faults').check();
  await page.locator('.jobs-to-be li').nth(1).waitFor();
  return [...wrong, ...(await auditPage(tab, 'settings'))];
}

async function forMachines(page: Page, selector: string): Promise<string[]> {
  const texts = await page.locator(selector).allTextContents();
  return texts.filter((text) => FOR_MACHINES.test(text)).map((text) => `it says ${text}`);
}
