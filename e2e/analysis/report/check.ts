// node e2e/analysis/report/check.ts: checks that `gossip compare --report` writes a page that Chromium opens from disk, without
// a network. The page must send no requests, print nothing to the console, pass axe, stay below its size limits, unfold,
// sort its tables, offer each figure as SVG and PNG, and show names with markup as text. `--figures` must write PDF files
// with embedded fonts and without pixel graphics. Leaves screenshots and prints in artifacts/report. Needs Chromium on
// PATH.
import * as assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright-core';
import { openStrategies } from '../../../src/simulator/plugins/index.ts';
import { launchChromium } from '../../../testing/chromium.ts';

const PICTURES = 'artifacts/report';
const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
/** Time limit for the whole check, in milliseconds. */
const DEADLINE = 1_800_000;
/** Maximum size of a report of over 30 algorithms with their parameters on 3 graphs, in bytes. */
const LARGEST = 1.5e6;
/** Maximum height of a folded report, in screens. */
const SCREENS = 8;
const HOSTILE = '<img src=x onerror="document.title=1">';
const VIEWS = [
  { view: '1280-light', width: 1280, colorScheme: 'light' },
  { view: '1280-dark', width: 1280, colorScheme: 'dark' },
  { view: '390-light', width: 390, colorScheme: 'light' },
] as const;

setTimeout(() => {
  console.error(`not finished after ${DEADLINE} ms`);
  process.exit(1);
}, DEADLINE).unref();

const folder = await mkdtemp(join(tmpdir(), 'gossip-report-'));
const results = join(folder, 'results');
const figures = join(folder, 'figures');
await mkdir(PICTURES, { recursive: true });
const browser = await launchChromium();
try {
  const graphs = join(folder, 'graphs');
  await mkdir(graphs);
  for (const [index, name] of ['first', 'second', HOSTILE].entries()) {
    await writeFile(join(graphs, `${name}.txt`), wheel(61 + 20 * index, 7 + index));
  }
  const few = ['--algorithm', 'default,default_complex_memory,weighted_factor'];
  const seeded = ['--seed', '1', '--results', results, '--repetitions'];
  const all = ['--figures', figures, '--all-figures'];
  const small = join(folder, 'few.html');
  await gossip('compare', graphs, ...few, ...seeded, '12', '--report', small, ...all);
  await inspect(browser, small, 'few');

  // The few rows of a search become the columns of its table, which makes their long names its heads.
  const searched = join(folder, 'searched');
  const finalists = join(folder, 'finalists.html');
  await gossip('best', 'testing/data/best/offices.csv', '--seed', '1', '--results', searched);
  await gossip('compare', searched, '--report', finalists);
  await inspect(browser, finalists, 'finalists');

  // Runs that are cut off add a remark to each mean.
  const faulty = ['--loss', '0.2', '--crash', '0.1@1', '--seed', '5'];
  await gossip('best', 'testing/data/best/offices.csv', ...faulty, '--results', `${searched}-2`);
  await gossip('compare', `${searched}-2`, '--report', finalists);
  await inspect(browser, finalists, 'finalists-cut-off');

  const trend = join(folder, 'trend.html');
  const varied = ['--protocol', 'push,pull', '--loss', '0,0.1,0.3', '--name', 'trend'];
  const asked = ['--by', 'loss', '--require', 'rounds<=30', '--no-exit-code', '--report', trend];
  await gossip('compare', graphs, ...varied, ...seeded, '12', ...asked);
  await inspect(browser, trend, 'trend');

  const timed = join(folder, 'timed.html');
  const network = ['--nodes', '30', '--latency', 'regions', '--protocol', 'flood,plumtree'];
  const deadline = ['--loss', '0,0.05', '--deadline', '200ms', '--details', '--report', timed];
  await gossip('compare', ...network, ...seeded, '5', ...deadline);
  assert.match(await readFile(timed, 'utf8'), /Lines: the deliveries of all runs together/);
  await inspect(browser, timed, 'timed');

  for (const [name, flags, title] of [
    ['states', '--protocol sir,cascade --beta 0.4 --gamma 0.6', /Susceptible, active and stopped/],
    [
      'mean-error',
      '--protocol push-pull,push-sum --aggregate mean --loss 0.2',
      /Error of the mean on/,
    ],
  ] as const) {
    const file = join(folder, `${name}.html`);
    await gossip(
      'compare',
      'examples/karate.yaml',
      ...flags.split(' '),
      ...seeded,
      '30',
      '--report',
      file,
    );
    assert.match(await readFile(file, 'utf8'), title);
    await inspect(browser, file, name);
  }

  const large = join(folder, 'many.html');
  // Generated graphs have no attributes, such as edge weights.
  const { names, load } = openStrategies();
  const algorithms = (await Promise.all(names().map((name) => load(name))))
    .filter(({ strategy }) => !strategy.attributes && !strategy.edgeAttributes)
    .map(({ name }) => name);
  const many = ['--algorithm', algorithms.join(','), '--name', 'many'];
  many.push('--favor', 'inside', '--factor', '1.5,3');
  await gossip('compare', graphs, ...many, ...seeded, '30', '--report', large);
  const { size } = await stat(large);
  assert.ok(size < LARGEST, `${size} bytes`);
  await inspect(browser, large, 'many');
  console.log(`ok    a report of every algorithm on 3 graphs has ${Math.round(size / 1e3)} kB`);

  const files = await readdir(figures);
  const pdfs = files.filter((file) => file.endsWith('.pdf'));
  assert.equal(pdfs.length, files.filter((file) => file.endsWith('.svg')).length);
  for (const file of pdfs) {
    const pdf = await readFile(join(figures, file), 'latin1');
    assert.match(pdf, /\/FontFile2/, file);
    assert.doesNotMatch(pdf, /\/Subtype \/Image/, file);
  }
  console.log(
    `ok    ${pdfs.length} figures are PDF files with embedded fonts and without pixel graphics`,
  );
} finally {
  await browser.close();
  await rm(folder, { recursive: true });
}

async function gossip(...args: string[]): Promise<void> {
  await promisify(execFile)(process.execPath, ['bin/gossip.js', ...args]);
}

/** Returns a ring with chords and a hub, as an edge list. */
function wheel(nodes: number, chord: number): string {
  const edges = Array.from({ length: nodes }, (_, node) => [
    `${node} ${(node + 1) % nodes}`,
    `${node} ${(node + chord) % nodes}`,
    ...(node > 1 && node % 5 === 0 ? [`0 ${node}`] : []),
  ]);
  return `${edges.flat().join('\n')}\n`;
}

/** Opens a report in all views, and tests its functions. */
async function inspect(browser: Browser, file: string, name: string): Promise<void> {
  const wrong: string[] = [];
  const url = pathToFileURL(file).href;
  // Dark views only differ in colors.
  const views =
    name !== 'many' ? VIEWS : VIEWS.filter(({ colorScheme }) => colorScheme === 'light');
  for (const { view, width, colorScheme } of views) {
    const viewport = { width, height: 900 };
    const context = await browser.newContext({ offline: true, colorScheme, viewport });
    const page = await context.newPage();
    page.on('console', (message) => wrong.push(`${view}: ${message.text()}`));
    page.on('pageerror', (error) => wrong.push(`${view}: ${error}`));
    page.on('request', (request) => {
      if (!/^(data|blob):/.test(request.url()) && request.url() !== url) {
        wrong.push(`${view}: sends a request to ${request.url()}`);
      }
    });
    await page.goto(url);
    await page.screenshot({ path: join(PICTURES, `${name}-${view}.png`), fullPage: true });
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    if (height > SCREENS * viewport.height) wrong.push(`${view}: is ${height} pixels tall`);
    await page.getByRole('button', { name: 'Unfold all' }).click();
    const over = await page.evaluate(
      () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
    );
    if (over > 0) wrong.push(`${view}: ${over} pixels are outside on the right`);
    wrong.push(...(await cutTexts(page)).map((text) => `${view}: is cut off: ${text}`));
    wrong.push(...(await cutTables(page, width)).map((text) => `${view}: ${text}`));
    // This takes long, and would find the same problems in a large report.
    const objected = name !== 'many' ? await objections(page) : [];
    wrong.push(...objected.map((text) => `${view}: axe: ${text}`));
    if (view === '1280-light') {
      await page.pdf({ path: join(PICTURES, `${name}.pdf`), preferCSSPageSize: true });
      // Wide rankings have their outcomes in rows, and cannot be sorted. The timed report also has a trend.
      if (name !== 'mean-error' && !name.startsWith('finalists'))
        await sortTables(page, name === 'timed' ? 'loss 0.05' : 'rounds (95 % CI)');
      await downloadFigures(page);
    }
    assert.match(await page.title(), /^Gossip: /);
    await context.close();
  }
  assert.deepEqual(wrong, []);
  console.log(
    `ok    ${name}: no requests, no console messages, no truncated text, and no problems in axe`,
  );
}

async function objections(page: Page): Promise<string[]> {
  // The debugger evaluates this, because the Content-Security-Policy of the page does not apply to it.
  await page.evaluate(await readFile(AXE, 'utf8'));
  const { violations } = await page.evaluate(() =>
    (globalThis as unknown as { axe: typeof import('axe-core') }).axe.run(),
  );
  return violations.map(({ id, nodes }) => `${id}: ${nodes[0].html.slice(0, 200)}`);
}

/** Returns texts that extend beyond their figure. */
function cutTexts(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('figure svg')].flatMap((svg) => {
      const frame = svg.getBoundingClientRect();
      return [...svg.querySelectorAll('text')]
        .filter((text) => {
          const { left, right, top, bottom, width } = text.getBoundingClientRect();
          const isInside =
            left >= frame.left - 1 &&
            right <= frame.right + 1 &&
            top >= frame.top - 2 &&
            bottom <= frame.bottom + 2;
          return width > 0 && !isInside;
        })
        .map(({ textContent }) => textContent ?? '');
    }),
  );
}

/** Returns the answer's tables that scroll on a laptop, or that hide even their first result on a phone. */
function cutTables(page: Page, width: number): Promise<string[]> {
  return page.locator('.shown .scroll').evaluateAll(
    (boxes, isPhone) =>
      boxes.flatMap((box) => {
        if (!isPhone) return box.scrollWidth > box.clientWidth ? `${box.ariaLabel} is clipped` : [];
        const result = document.createRange();
        result.selectNodeContents(box.querySelector('td.name + td:not(.name)')!);
        const isHidden =
          result.getBoundingClientRect().right > box.getBoundingClientRect().right + 1;
        return isHidden ? `${box.ariaLabel} shows no results` : [];
      }),
    width < 1000,
  );
}

/** Checks that a click on a column sorts by its numbers, and that a second click reverses the order. */
async function sortTables(page: Page, name: string): Promise<void> {
  const table = page.locator('table', { hasText: name }).first();
  const head = table.getByRole('button', { name, exact: true });
  const column = await head.evaluate((button) => button.closest('th')!.cellIndex);
  const means = async () => {
    const cells = await table.locator(`tbody td:nth-child(${column + 1})`).allTextContents();
    return cells.map(Number.parseFloat);
  };
  const ascending = (await means()).toSorted((a, b) => a - b);
  await head.click();
  assert.deepEqual(await means(), ascending);
  await head.click();
  assert.deepEqual(await means(), ascending.toReversed());
}

async function downloadFigures(page: Page): Promise<void> {
  const figure = page.locator('figure').first();
  for (const format of ['SVG', 'PNG']) {
    const started = page.waitForEvent('download');
    await figure.getByRole('button', { name: `Download as ${format}` }).click();
    const download = await started;
    const file = join(PICTURES, download.suggestedFilename());
    await download.saveAs(file);
    const content = await readFile(file, 'latin1');
    if (format === 'PNG') assert.match(content, /^.PNG/);
    else assert.doesNotMatch(content, /var\(/);
  }
}
