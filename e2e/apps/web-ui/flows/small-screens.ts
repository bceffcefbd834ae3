/** Visits each view that draws a graph on a phone, upright and sideways. Writes the sizes to small-screens.txt. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { findProblems, PICTURES, REST } from '../audit-page.ts';
import { startCluster } from '../cluster.ts';
import { findCovered, GRAPHS, measureDrawing } from '../measure-drawings.ts';
import { actOnNode } from '../nodes-screen.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
import { LONG } from './live.ts';

/** The shorter side of a graph that can be followed, in pixels. */
const MIN_SIDE = 200;
/** The share of a graph that may be behind something, such as a zoom button. */
const MAX_COVERED = 0.02;
const PHONES = [
  { width: 390, height: 720 },
  { width: 844, height: 390 },
];
const LESSONS = 'gossip hubs communities memory order play loss broadcast crash'.split(' ');

interface View {
  readonly name: string;
  readonly url: string;
  /** How many graphs it draws at least. */
  readonly graphs?: number;
  readonly sizes?: typeof PHONES;
  readonly prepare?: (page: Page) => Promise<unknown>;
}

export async function smallScreens(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-small');
  const server = await serve(['--results', results]);
  const measured: string[] = [];
  const wrong: string[] = [];
  await mkdir(PICTURES, { recursive: true });
  try {
    for (const view of await listViews(server.url, results))
      wrong.push(...(await visit(stage, view, measured)));
  } finally {
    await server.stop();
  }
  const cluster = await startCluster(
    'examples/karate.yaml',
    '--period',
    '200ms',
    '--nodes-per-host',
    '17',
  );
  const nodes = {
    name: 'nodes',
    url: cluster.url,
    sizes: [...PHONES, { width: 320, height: 568 }],
  };
  try {
    wrong.push(
      ...(await visit(stage, { ...nodes, name: 'nodes-folded', prepare: fold }, measured)),
    );
    wrong.push(...(await visit(stage, { ...nodes, prepare: sendNews }, measured)));
  } finally {
    await cluster.stop();
  }
  await writeFile(join(PICTURES, 'small-screens.txt'), `${measured.join('\n')}\n`);
  return wrong;
}

/** Stores the simulations that the views need, and returns the views. */
async function listViews(url: string, results: string): Promise<View[]> {
  const run = (flags: string) =>
    gossip('run', ...`${flags} --repetitions 3 --seed 1`.split(' '), '--results', results);
  await run('--nodes 40 --protocol flood --items 1 --name timed');
  await run('examples/karate.yaml --algorithm default,default_memory --name club');
  const [timed, club, other] = await Promise.all(
    ['timed-default', 'club-default', 'club-default-memory'].map((name) => folderOf(results, name)),
  );
  const replay = `${url}#/run?simulation=${club}&round=2`;
  return [
    { name: 'overview', url, graphs: 3 },
    { name: 'form', url: `${url}#/start?graph=example/karate` },
    { name: 'replay', url: replay, prepare: fold },
    { name: 'replay-node', url: `${replay}&exchange=5&node=3` },
    { name: 'side-by-side', url: `${replay}&beside=${other}`, graphs: 2, prepare: fold },
    { name: 'side-by-side-node', url: `${replay}&beside=${other}&node=3`, graphs: 2 },
    {
      name: 'compare',
      url: `${url}#/compare?with=${club}&with=${other}`,
      graphs: 2,
      prepare: scrollToPictures,
    },
    { name: 'timed', url: `${url}#/time?simulation=${timed}` },
    ...['broadcast', 'crash'].map((name) => ({
      name: `question-${name}`,
      url: `${url}#/ask?question=${name}`,
    })),
    ...LESSONS.map((name) => ({
      name: `playground-${name}`,
      url: `${url}playground.html#/${name}`,
    })),
    // This one is last, because its simulation runs until the server stops.
    { name: 'running', url: url + LONG, prepare: start },
  ];
}

const fold = (page: Page) => page.getByRole('button', { name: 'Hide' }).click();
const scrollToPictures = (page: Page) => page.locator('.pictures').scrollIntoViewIfNeeded();

async function start(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.locator('.run.live .graph-canvas').waitFor();
}

async function sendNews(page: Page): Promise<void> {
  await actOnNode(page, '3', 'Send news');
  await page.getByRole('img', { name: /over time: 34 of 34/ }).waitFor();
}

function visit(stage: Stage, view: View, measured: string[]): Promise<string[]> {
  return inTab(stage, view.url, async ({ page }) => {
    await view.prepare?.(page);
    await page
      .locator(`${GRAPHS}, .membership`)
      .nth((view.graphs ?? 1) - 1)
      .waitFor();
    await page.waitForFunction(() => document.querySelector('[aria-busy="true"]') === null);
    const pause = page.getByRole('button', { name: 'Pause', exact: true });
    await pause.evaluateAll((buttons: HTMLElement[]) => buttons[0]?.click());
    const wrong: string[] = [];
    if (/\bon the (left|right)\b/i.test(await page.locator('main').innerText()))
      wrong.push(`${view.name}: the text names a side, but a phone stacks the graphs`);
    for (const size of view.sizes ?? PHONES) {
      const where = `${view.name}-${size.width}x${size.height}`;
      await page.setViewportSize(size);
      const problems = [...(await audit(page, where)), ...(await findCovered(page))];
      for (const graph of await page.locator(GRAPHS).all()) {
        const { width, height, covered } = await measureDrawing(page, graph);
        measured.push(`${where}: ${width} × ${height}`);
        if (Math.min(width, height) < MIN_SIDE) problems.push(`a graph is ${width} × ${height}`);
        if (covered > MAX_COVERED)
          problems.push(`${Math.round(100 * covered)} % of a graph is covered`);
      }
      wrong.push(...problems.map((problem) => `${where}: ${problem}`));
    }
    return wrong;
  });
}

/** Takes a screenshot in each color scheme, and returns the problems. */
async function audit(page: Page, name: string): Promise<string[]> {
  const wrong: string[] = [];
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    await page.evaluate(() => scrollTo(0, 0));
    await page.waitForTimeout(REST);
    const path = join(PICTURES, `small-${name}-${colorScheme}.png`);
    await page.screenshot({ path, fullPage: true, animations: 'disabled' });
    // Axe is slow, so it sees each size in one color scheme.
    const { width, height } = page.viewportSize()!;
    wrong.push(...(await findProblems({ page }, (colorScheme === 'dark') === width < height)));
  }
  return wrong;
}
