// node e2e/apps/web-ui/speed.ts [part…] [--beside CHECKOUT]: measures the speed of the page in a headless Chromium, which draws
// WebGL without a GPU, and the transferred bytes. Prints figures without checking them, since they depend on the machine,
// which should be idle. Parts (default: all): first, picture, thousand, large, messages, time, exchanges, wire, followers. With
// --beside, picture takes turns with another checkout whose page is built. Needs Chromium on PATH; followers needs Linux.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright-core';
import { median } from '../../../src/base/statistics/index.ts';
import { launchChromium } from '../../../testing/chromium.ts';
import { PICTURES } from './audit-page.ts';
import { serve } from './served.ts';
import { type Opening, openAnew } from './speed/first-picture.ts';
import { runFollowed, type Took } from './speed/followed.ts';
import { type Frames, framesDuring, framesText, scrub, scrubWithin } from './speed/frames.ts';
import { processesOf, processorTimes } from './speed/processes.ts';
import { describeLoading, timeTasks } from './speed/script.ts';
import { type RunName, storeRun } from './speed/stored.ts';
import { stepBack } from './speed/threads.ts';
import { timeFrames } from './speed/timed.ts';
import { countBytes } from './speed/wire.ts';
import { openTab, type Tab, WIDE } from './tab.ts';

/** Duration of a measurement of frames, in milliseconds. */
const WHILE = 5000;
/** Number of pages that follow a simulation. */
const FOLLOWERS = 30;
const MUCH_LONGER = 120_000;
/** Number of plays without followers, and with them, alternately. */
const TIMES = 3;
/** Number of runs with 500 to 1,000 rounds on 1,000 nodes, which take some seconds. */
const REPETITIONS = 20;

const PARTS = { first, picture, thousand, large, messages, time, exchanges, wire, followers };

const { values, positionals } = parseArgs({
  options: { beside: { type: 'string' } },
  allowPositionals: true,
});
const named = positionals as (keyof typeof PARTS)[];
const results = mkdtempSync(join(tmpdir(), 'gossip-'));
const served = await serve(['--results', results]);
const browser = await launchChromium();
try {
  for (const part of named.length === 0 ? (Object.keys(PARTS) as typeof named) : named) {
    await PARTS[part]();
  }
} finally {
  await browser.close();
  await served.stop();
  rmSync(results, { recursive: true });
}

/** Measures the first view without stored results. */
async function first(): Promise<void> {
  const page = await (await browser.newContext({ viewport: WIDE })).newPage();
  const { taken } = await countBytes(page);
  await page.goto(served.url);
  await page.getByRole('heading', { level: 1 }).waitFor();
  await page.waitForTimeout(500);
  const bytes = [...taken.values()].reduce((sum: number, each) => sum + (each ?? 0), 0);
  say('first view', `${kB(bytes)} of ${taken.size} requests`);
  say('first view', await describeLoading(page));
  await page.context().close();
}

/** Measures the first picture of 5,000 and 50,000 nodes. */
async function picture(): Promise<void> {
  const checkouts = ['.', ...(values.beside === undefined ? [] : [values.beside])];
  for (const [name, times] of [
    ['medium', 7],
    ['largest', 3],
  ] as const) {
    const link = storeRun(results, name);
    const took = checkouts.map((): Opening[] => []);
    for (let time = 0; time < times; time++) {
      for (const [index, checkout] of checkouts.entries())
        took[index].push(await openAnew(checkout, results, link));
    }
    for (const what of ['picture', 'movable'] as const) {
      const [own, other] = took.map((each) => each.map((one) => Math.round(one[what])));
      say(`${name}, ${what}`, `after ${median(own)} ms (${own.join(' ')})`);
      if (other === undefined) continue;
      const ratio = median(own.map((one, time) => one / other[time])).toFixed(2);
      say(
        `${name}, ${what}`,
        `${ratio} times the ${median(other)} ms beside it (${other.join(' ')})`,
      );
    }
  }
}

/** Measures scrubbing with 1,000 nodes. */
async function thousand(): Promise<void> {
  for (const name of ['thousand', 'thousand-mean'] as const) {
    const { tab } = await openRun(name);
    await sayFrames(`${name}, scrubbing`, () => scrub(tab.page, WHILE));
    await sayFrames(`${name}, moving it`, () => framesDuring(tab.page, () => moveAbout(tab.page)));
    await tab.close();
  }
}

/** Measures the frames of runs in time with 1,000 nodes, while at least 5,000 messages are in flight. */
async function time(): Promise<void> {
  for (const protocol of ['flood', 'plumtree']) {
    say(protocol, await timeFrames(browser, served.url, results, protocol));
  }
}

/** Measures 10,000 nodes and 60,000 edges. */
async function large(): Promise<void> {
  const { tab, opened } = await openRun('large');
  say('large, opened', `picture after ${opened.toFixed(0)} ms, with its layout`);
  await sayFrames('large, scrubbing', () => scrub(tab.page, WHILE));
  await sayFrames('large, moving it', () => framesDuring(tab.page, () => moveAbout(tab.page)));
  await tab.page.reload();
  say('large, opened again', `picture after ${(await firstPicture(tab.page)).toFixed(0)} ms`);
  await tab.close();
}

/** Measures the first picture, and scrubbing with moving messages, on 1,000, 5,000 and 50,000 nodes. */
async function messages(): Promise<void> {
  const frames = 100;
  for (const name of ['thousand', 'medium', 'largest'] as const) {
    const { tab, opened } = await openRun(name);
    const { page } = tab;
    while (page.workers().length > 0) await page.waitForTimeout(100);
    await page.keyboard.press('Shift+ArrowRight');
    await page.locator('.moment .exchange').waitFor();
    await scrubWithin(page, frames / 2);
    const { scripts, all } = await timeTasks(page, () => scrubWithin(page, frames));
    say(
      name,
      `picture after ${opened.toFixed(0)} ms; a frame with messages takes ${(all / frames).toFixed(1)} ms of the main thread, ${(scripts / frames).toFixed(1)} ms in scripts`,
    );
    await page.screenshot({ path: join(PICTURES, `${name}.png`) });
    await tab.close();
  }
}

/** Measures the exchanges of the karate club. */
async function exchanges(): Promise<void> {
  const { tab } = await openRun('karate');
  await tab.page.getByLabel('Speed').selectOption('60');
  await tab.page.getByRole('button', { name: 'Play', exact: true }).click();
  await sayFrames('karate, 60 exchanges a second', () =>
    framesDuring(tab.page, () => tab.page.waitForTimeout(1500)),
  );
  await tab.close();
}

/** Measures the size of histories: 500 rounds, 10,000 nodes. */
async function wire(): Promise<void> {
  for (const name of ['far-minimum', 'far-mean'] as const) {
    const link = storeRun(results, name);
    const page = await (await browser.newContext({ viewport: WIDE })).newPage();
    const { taken } = await countBytes(page);
    await page.goto(served.url + link);
    for (const [method, what] of [
      ['ReadHistory', "the run's history"],
      ['GetGraph', 'its graph'],
    ] as const) {
      while (typeof taken.get(method) !== 'number') await page.waitForTimeout(50);
      say(`${name}, ${what}`, kB(taken.get(method)!));
    }
    await page.context().close();
  }
}

/**
 * Compares a simulation without followers with one that 30 pages follow. In the first case, the same pages are busy
 * with something else, because all share the processors and caches of this machine.
 */
async function followers(): Promise<void> {
  const elsewhere = `${served.url}#/start`;
  const tabs: Tab[] = [];
  for (let tab = 0; tab < FOLLOWERS; tab++) tabs.push(await openTab(browser, elsewhere));
  const pages = tabs.map(({ page }) => page);
  // Users have their browsers on other machines, so the browser only gets the remaining CPU time here.
  for (const { id } of await processesOf(browser)) stepBack(id);
  const stored = served.url + storeRun(results, 'thousand-mean');
  const took: Record<'alone' | 'followed' | 'beside', Took[]> = {
    alone: [],
    followed: [],
    beside: [],
  };
  const leave = () => Promise.all(pages.map((page) => page.goto(elsewhere)));
  for (let time = 0; time < TIMES; time++) {
    took.alone.push(await runFollowed(served, [], REPETITIONS));
    took.followed.push(await runFollowed(served, pages, REPETITIONS));
    await leave();
    await Promise.all(pages.map((page) => page.goto(stored).then(() => firstPicture(page))));
    // Waits until the pages have disconnected.
    for (const page of pages) scrub(page, MUCH_LONGER).catch(() => {});
    took.beside.push(await runFollowed(served, [], REPETITIONS));
    await leave();
  }
  const others = {
    [`a simulation that ${FOLLOWERS} pages follow`]: took.followed,
    [`a simulation beside ${FOLLOWERS} pages that scrub a stored run`]: took.beside,
  };
  for (const [name, other] of Object.entries(others)) {
    for (const what of ['processor', 'clock'] as const) {
      const [alone, not] = [took.alone, other].map((each) => each.map((one) => one[what]));
      const ratio = median(not) / median(alone);
      const all = (seconds: number[]) => seconds.map((each) => each.toFixed(2)).join(' ');
      say(
        name,
        `${ratio.toFixed(3)} times what it takes alone, ${what}: ${all(not)} s, ${all(alone)} s alone`,
      );
    }
  }
  await Promise.all(tabs.map((tab) => tab.close()));
}

/** Prints the frames and their CPU time, which does not depend on the load of other programs. */
async function sayFrames(what: string, inspect: () => Promise<Frames>): Promise<void> {
  const before = await processorTimes(browser);
  const frames = await inspect();
  const after = await processorTimes(browser);
  const each = (type: string) =>
    ((1000 * ((after.get(type) ?? 0) - (before.get(type) ?? 0))) / frames.length).toFixed(1);
  say(
    what,
    `${framesText(frames)}; a frame takes ${each('renderer')} ms of the processor for the page, ${each('GPU')} ms for drawing it`,
  );
}

/** Stores a run and opens its page; `opened` is the time until its picture was visible, in milliseconds. */
async function openRun(name: RunName): Promise<{ tab: Tab; opened: number }> {
  const tab = await openTab(browser, served.url + storeRun(results, name));
  const opened = await firstPicture(tab.page);
  // Waits until the history is loaded and nothing else happens.
  await tab.page.waitForTimeout(2000);
  return { tab, opened };
}

/** Returns the time of the first drawing of the graph, in milliseconds since the request for the page. */
async function firstPicture(page: Page): Promise<number> {
  await page.locator('.graph-canvas canvas').first().waitFor({ state: 'attached' });
  return page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        requestAnimationFrame(() => requestAnimationFrame((now) => resolve(now)));
      }),
  );
}

/** Drags and zooms the picture. */
async function moveAbout(page: Page): Promise<void> {
  const { x, y, width, height } = (await page.locator('.graph-canvas').boundingBox())!;
  const left = x + width / 2;
  const top = y + height / 2;
  await page.mouse.move(left, top);
  await page.mouse.down();
  for (let step = 1; step <= 100; step++) {
    await page.mouse.move(left + 100 * Math.sin(step / 8), top + 50 * Math.sin(step / 5));
  }
  await page.mouse.up();
  for (let step = 0; step < 6; step++) {
    await page.mouse.wheel(0, step < 3 ? -200 : 200);
    await page.waitForTimeout(150);
  }
}

function say(what: string, figures: string): void {
  console.log(`${what}: ${figures}`);
}

function kB(bytes: number): string {
  return `${(bytes / 1000).toFixed(1)} kB`;
}
