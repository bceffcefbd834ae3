/** Opens runs in time by keyboard. What the page says must be what runs.csv has, which is read without the code under test. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import type { Tab } from '../tab.ts';

const NODES = 90;
const ITEMS = 3;

/** Returns the first row of the simulation whose folder has a word in its name. */
async function rowOf(results: string, word: string): Promise<Record<string, number>> {
  const folder = (await readdir(results)).find((name) => name.includes(word))!;
  const [head, first] = (await readFile(join(results, folder, 'runs.csv'), 'utf8')).split(/\r?\n/);
  // The outcomes come before the first quoted field.
  const cells = first.split(',');
  return Object.fromEntries(head.split(',').map((name, at) => [name, Number(cells[at])]));
}

/** Returns a time as the page writes it, in milliseconds, and half of its last digit. */
function timeIn(text: string): [number, number] {
  const [, whole, decimals = '', unit] = /([\d,]+)(?:\.(\d+))? (ms|s)\b/.exec(text)!;
  const scale = unit === 's' ? 1000 : 1;
  return [
    Number(`${whole.replaceAll(',', '')}.${decimals}`) * scale,
    (scale * 0.5) / 10 ** decimals.length,
  ];
}

function differs(what: string, [shown, error]: [number, number], stored: number): string[] {
  return Math.abs(shown - stored) <= error + 1e-4 ? [] : [`${what} is ${shown}, not ${stored}`];
}

/** Presses Tab until an element has the focus. */
async function tabTo(page: Page, wanted: Locator): Promise<void> {
  await wanted.waitFor();
  for (let presses = 0; presses < 200; presses++) {
    if (await wanted.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not reach ${wanted}`);
}

async function press(page: Page, wanted: Locator, key = 'Enter'): Promise<void> {
  await tabTo(page, wanted);
  await page.keyboard.press(key);
}

async function served(stage: Stage, results: string, flow: (tab: Tab) => Promise<string[]>) {
  const server = await serve(['--results', results]);
  try {
    return await inTab(stage, server.url, flow);
  } finally {
    await server.stop();
  }
}

const outcome = (page: Page, name: string, side = 0) =>
  page.getByRole('row', { name }).getByRole('cell').nth(side).innerText();

export async function timedItems(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-time');
  await gossip(
    ...`run --nodes ${NODES} --protocol gossipsub,plumtree --latency regions:east-us,west-europe,japan-east --loss 0.05`.split(
      ' ',
    ),
    ...`--upload 20Mbit --item-size 10kB --items ${ITEMS} --repetitions 2 --seed 1 --results`.split(
      ' ',
    ),
    results,
  );
  const row = await rowOf(results, 'gossipsub');
  const other = await rowOf(results, 'plumtree');
  return served(stage, results, async (tab) => {
    const { page } = tab;
    const link = page.getByRole('link', { name: `${NODES}-nodes-gossipsub`, exact: true });
    await link.waitFor();
    await page.locator('.answered .ranking circle').nth(1).waitFor();
    await page.locator('.spark').nth(1).waitFor();
    const wrong = await auditPage(tab, 'time-overview');
    await press(page, link);
    let lasts = 0;
    let explained = 0;
    for (let item = 1; item <= ITEMS; item++) {
      if (item > 1) await press(page, page.getByLabel('Show'), 'ArrowDown');
      await page.getByText(`Item ${item - 1} reached all ${NODES - 1} receivers`).waitFor();
      await press(page, page.getByRole('button', { name: /^Why was node .* last/ }));
      const [total] = timeIn(await page.locator('.path .total').innerText());
      for (const parts of ['.hops .spent b', '.path > .spent b']) {
        const times = (await page.locator(parts).allInnerTexts()).map((text) => timeIn(text)[0]);
        wrong.push(
          ...differs(`the sum of ${parts}`, [times.reduce((sum, one) => sum + one), 0], total),
        );
      }
      lasts += total;
      explained += await page.getByText('Without loss, it receives the item after').count();
    }
    if (explained === 0) wrong.push('no path says what the loss has cost');
    wrong.push(
      ...differs('the mean time of the last nodes', [lasts / ITEMS, 0.05], row.max_ms),
      ...differs('half', timeIn(await outcome(page, 'p50 delivery time')), row.delivery_p50_ms),
      ...differs('duplicates', [Number(await outcome(page, 'Duplicates')), 0.005], row.duplicates),
    );
    await press(page, page.locator('.hops p button').last());
    await page.getByText(`${NODES - 1} of ${NODES - 1} receivers`).waitFor();
    await press(page, page.getByLabel('Time', { exact: true }), 'Shift+ArrowLeft');
    wrong.push(...(await auditPage(tab, 'time-path')));

    const picture = () =>
      page
        .locator('.timed-stage canvas')
        .nth(1)
        .evaluate((one: HTMLCanvasElement) => one.toDataURL());
    for (const name of ['message', 'duplicate', 'tree of first copies']) {
      const before = await picture();
      await press(page, page.getByRole('checkbox', { name, exact: true }), 'Space');
      if ((await picture()) === before) wrong.push(`the switch ${name} changes nothing`);
      await page.keyboard.press('Space');
    }
    await press(page, page.getByRole('button', { name: 'Back' }));
    await press(page, page.getByLabel('Beside it'), 'ArrowDown');
    await page.getByRole('heading', { name: /^Plumtree/ }).waitFor();
    wrong.push(
      ...differs(
        'last beside it',
        timeIn(await outcome(page, 'Max delivery time', 1)),
        other.delivery_max_ms,
      ),
    );
    await press(page, page.getByLabel('Arrange nodes'), 'ArrowDown');
    await press(page, page.getByLabel('Time', { exact: true }), 'Home');
    for (let step = 0; step < 3; step++) await page.keyboard.press('Shift+ArrowRight');
    await page.waitForURL(/time=[1-9]/);
    wrong.push(...(await auditPage(tab, 'time-beside')));
    const said = await page.locator('.moment').allInnerTexts();
    await page.reload();
    for (const text of said) await page.getByText(text.replace(/^.*?%\s*/s, '')).waitFor();
    return wrong;
  });
}

export async function timedMiss(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-miss');
  const flags =
    '--nodes 4 --protocol flood --items 2 --source 0 --partition name=2@0s-40s --duration 1min --repetitions 1 --seed 1';
  await gossip('run', ...flags.split(' '), '--results', results);
  return served(stage, results, async (tab) => {
    const { page } = tab;
    await press(page, page.getByRole('link', { name: /^4-nodes/ }).first());
    await page.getByText('Item 0 reached 2 of 3 receivers').waitFor();
    await press(page, page.getByRole('button', { name: 'Show a node that missed it' }));
    const wrong = await auditPage(tab, 'time-miss');
    await press(page, page.getByRole('button', { name: /Enlarge the diagram/ }));
    const image = page.getByRole('dialog', { name: 'Sequence diagram' }).getByRole('img');
    const svg = decodeURIComponent((await image.getAttribute('src'))!);
    if (!svg.includes('node 2 never got item 0'))
      wrong.push('the diagram is of another node or item');
    if ((await image.evaluate((shown: HTMLImageElement) => shown.naturalWidth)) === 0)
      wrong.push('the diagram is not a valid image');
    return [...wrong, ...(await auditPage(tab, 'time-diagram'))];
  });
}

export async function timedBeliefs(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-beliefs');
  const flags = `--nodes ${NODES} --protocol swim --crash 1@5s --loss 0.05 --duration 20s --repetitions 1 --seed 1`;
  await gossip('run', ...flags.split(' '), '--results', results);
  const row = await rowOf(results, 'nodes');
  return served(stage, results, async (tab) => {
    const { page } = tab;
    await press(page, page.getByRole('row', { name: /SWIM/ }).getByRole('link'));
    const wrong: string[] = [];
    const stages = {
      'first suspected': 'first_suspect_ms',
      'first declared dead': 'first_dead_ms',
      'considered dead by all nodes': 'all_dead_ms',
    };
    const entry = (words: string) =>
      page.locator('.entries li', { hasText: new RegExp(`${words}.*after the crash`) });
    for (const [words, column] of Object.entries(stages)) {
      wrong.push(
        ...differs(words, timeIn(await entry(words).locator('span').innerText()), row[column]),
      );
    }
    await page.getByLabel('Arrange nodes').selectOption('disc');
    await press(page, entry('considered dead by all nodes').getByRole('button'));
    await page
      .getByText(new RegExp(`${NODES - 1} consider node \\d+ dead, 0 suspect it`))
      .waitFor();
    await page.keyboard.press('ArrowLeft');
    return [...wrong, ...(await auditPage(tab, 'time-beliefs'))];
  });
}

export async function timedMembership(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-membership');
  const flags =
    '--nodes 24 --protocol swim --crash 1@5s --partition 3@10s-30s --duration 60s --repetitions 1 --seed 1';
  await gossip('run', ...flags.split(' '), '--results', results);
  const row = await rowOf(results, 'nodes');
  const stored = Math.round(row.false_deaths * row.node_hours);
  return served(stage, results, async (tab) => {
    const { page } = tab;
    async function checkMarks(where: string): Promise<string[]> {
      await page.getByText(`${stored} false deaths in this run`, { exact: true }).waitFor();
      const marked = await page.locator('.members .false-death').count();
      return marked === stored ? [] : [`${where} marks ${marked} false deaths, not ${stored}`];
    }
    await press(page, page.getByRole('row', { name: /SWIM/ }).getByRole('link'));
    const wrong = await checkMarks('the web UI');
    await press(page, page.locator('.members button').last());
    await page.getByRole('heading', { name: 'Node 23' }).waitFor();
    wrong.push(...(await auditPage(tab, 'time-membership')));

    const file = join(stage.folder, 'membership.html');
    await gossip('page', 'export', results, '--output', file);
    await page.goto(pathToFileURL(file).href + new URL(page.url()).hash);
    return [...wrong, ...(await checkMarks('the export'))];
  });
}

export async function timedLive(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-live');
  const flags =
    '--nodes 30 --peers 6 --protocol flood --latency 40ms..120ms --items 30 --item-interval 1s --duration 30s --leave 1@2s-6s';
  return served(stage, results, async (tab) => {
    const { page } = tab;
    const running = gossip(
      'run',
      ...`${flags} --live --on processes --processes 2 --repetitions 1 --seed 1 --results`.split(
        ' ',
      ),
      results,
    );
    try {
      await press(page, page.getByRole('link', { name: 'Watch it' }));
      await page.getByText('This run is in progress.').waitFor();
      await page.getByText(/ [1-9][\d,]* messages so far/).waitFor();
      await page.getByRole('img', { name: /^leave. From 2.00 s/ }).waitFor();
      const wrong = await auditPage(tab, 'time-live');
      await page.getByRole('heading', { name: 'Its prediction' }).waitFor();
      await running;
      const row = await rowOf(results, 'nodes');
      wrong.push(
        ...differs('last', timeIn(await outcome(page, 'Max delivery time')), row.delivery_max_ms),
      );
      await press(page, page.getByRole('button', { name: /^Why was node .* last/ }).first());
      await page.getByLabel('Time', { exact: true }).press('End');
      if ((await readdir(results)).length > 1) wrong.push('the feed is left behind');
      return [...wrong, ...(await auditPage(tab, 'time-prediction'))];
    } finally {
      await running;
    }
  });
}

/** Builds a schedule in the form, starts it, and finds each fault on the timeline. */
export async function timedFaults(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-schedule');
  return served(stage, results, async (tab) => {
    const { page } = tab;
    const form = 'graph=none&nodes=40&protocol=swim&duration=60s&repetitions=1&seed=1';
    await page.goto(`${page.url().split('#')[0]}#/start?${form}`);
    await page.locator('summary').getByText('Faults', { exact: true }).click();
    await page.locator('summary', { hasText: 'Schedule of faults' }).click();
    await press(page, page.getByRole('button', { name: 'leave' }));
    const schedule = page.getByRole('textbox', { name: 'Schedule of faults' });
    const lines = [
      await schedule.inputValue(),
      '- partition: {count: 6, from: 25s, until: 35s, oneWay: true}',
      '- partition: {count: 2, peers: name=1+2+3, from: 30s, until: 40s}',
      '- loss: {probability: 0.3, from: 28s, until: 45s}',
      '- rollingRestart: {count: 5, at: 30s, down: 2s, wait: 3s}',
    ].join('\n');
    await schedule.fill(lines.replace('35s', '5s'));
    await page.getByText(/"partition.until" in .*count: 6/).waitFor();
    const wrong = await auditPage(tab, 'schedule-form');
    await schedule.fill(lines);
    await page.getByText(/^gossip run .*--partition 6.*@25s-35s/).waitFor();
    await page.getByRole('button', { name: /^Start/ }).click();
    await page.getByText('left for all').waitFor();
    await page
      .getByRole('row', { name: /schedule of 5 faults/ })
      .getByRole('link')
      .click();

    await page
      .getByRole('img', { name: /^rolling restart. From 3[01]\.\d s, node \d+ is away/ })
      .waitFor();
    const lanes = await page.locator('.lane > span').allInnerTexts();
    if (`${lanes}` !== 'partition,burst of loss,rolling restart,leave')
      wrong.push(`the lanes are ${lanes}`);
    const entry = (words: string) => page.locator('.entries li', { hasText: words }).first();
    await page
      .locator('.members')
      .getByRole('button', { name: /leaving/ })
      .click();
    await page.getByLabel('Arrange nodes').selectOption('disc');
    // A long list starts collapsed.
    await page
      .locator('details', { hasText: 'What happens to it' })
      .last()
      .evaluate((list) => list.setAttribute('open', ''));
    await press(page, entry('removed from all views').getByRole('button'));
    await page.getByText(/39 believe that node \d+ has left, 0 consider it dead/).waitFor();
    wrong.push(...(await auditPage(tab, 'time-leave')));
    await page.getByLabel('Time', { exact: true }).fill('31000');
    await page
      .locator('.active-faults')
      .getByText('6 nodes cannot send messages to the other 34')
      .waitFor();
    wrong.push(...(await auditPage(tab, 'time-partitions')));

    const file = join(stage.folder, 'schedule.html');
    await gossip('page', 'export', results, '--output', file);
    const readBands = () =>
      page.locator('.band').evaluateAll((bands) => bands.map((band) => band.outerHTML).join());
    const bands = await readBands();
    await page.goto(pathToFileURL(file).href + new URL(page.url()).hash);
    await page.getByRole('row', { name: 'Time until all know of a leave' }).waitFor();
    if ((await readBands()) !== bands) wrong.push('the export has other bands');
    return wrong;
  });
}
