/** With 13 algorithms on three graphs, Overview, Compare and `gossip compare` must give one answer, also in an export. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { answerDiffers } from '../answer.ts';
import { auditPage, findClipped } from '../audit-page.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';

const GRAPHS = ['gnutella', 'holme-kim', 'karate'].map((name) => `examples/${name}.yaml`);
const ALGORITHMS = [
  ...['default', 'weighted_factor', 'community_probabilities', 'betweenness_weighted'].flatMap(
    (name) => [name, `${name}_memory`, `${name}_complex_memory`],
  ),
  'hub_score_community_probabilities_complex_memory',
];
const FLAGS = `--algorithm ${ALGORITHMS} --start source --repetitions 10 --seed 1`.split(' ');
const SCREEN = { width: 1280, height: 800 };
const MAX_BOLD_LINES = 2;
/** The share of the screen's width that the axis of the chart must have. */
const MIN_AXIS_SHARE = 1 / 3;

export async function overviewAnswer(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-overview-answer');
  const exported = join(stage.folder, 'overview-answer.html');
  await gossip('run', ...GRAPHS, ...FLAGS, '--results', results);
  await gossip('page', 'export', results, '--output', exported);
  const served = await serve(['--results', results]);
  try {
    return [
      ...(await inTab(stage, served.url, async (tab) => {
        await tab.page.locator('.film a').first().waitFor();
        return [
          ...(await auditPage(tab, 'graphs-overview')),
          ...(await checkLayout(tab.page)),
          ...(await compareAnswers(tab.page, results)),
          ...(await auditPage(tab, 'graphs-answer')),
          ...(await findClipped(tab)),
          ...(await followsFilter(tab.page)),
        ];
      })),
      ...(await inTab(stage, pathToFileURL(exported).href, async ({ page }) => [
        ...(await compareAnswers(page, results)),
        ...(await followsFilter(page)),
      ])),
    ];
  } finally {
    await served.stop();
  }
}

async function checkLayout(page: Page): Promise<string[]> {
  await page.setViewportSize(SCREEN);
  const lines = await page
    .locator('.answered .answer-text')
    .evaluate((text) => text.clientHeight / Number.parseFloat(getComputedStyle(text).lineHeight));
  const { width, y, height } = (await page.locator('.answered tfoot .track').boundingBox())!;
  return [
    ...(Math.round(lines) > MAX_BOLD_LINES ? [`the headline has ${lines} bold lines`] : []),
    ...(width < MIN_AXIS_SHARE * SCREEN.width ? [`the axis is ${width} pixels wide`] : []),
    ...(y + height > SCREEN.height ? [`the chart ends at ${y + height}, below the screen`] : []),
  ];
}

/** Follows the link of the overview, whose sentences and chart must be the sentences and the first table there. */
async function compareAnswers(page: Page, results: string): Promise<string[]> {
  await page.locator('.answered .ranking').waitFor();
  const sentences = await page.locator('.answered .told p').allTextContents();
  const rows = await readRows(page, '.answered .ranking');
  const overview = [...sentences, ...rows];
  await page.getByRole('link', { name: 'Open the comparison' }).click();
  const wrong = await answerDiffers(page, results);
  const compared = [
    ...(await page.locator('.answer p').allTextContents()),
    ...(await readRows(page, '[aria-label="3 graphs"]')),
  ];
  const isComplete = sentences.length > 0 && rows.length === ALGORITHMS.length;
  return isComplete && `${overview}` === `${compared}`
    ? wrong
    : [...wrong, `Overview has ${overview.join('\n')}\nCompare has ${compared.join('\n')}`];
}

/** With a filter for one graph, the rows must open, select and compare that graph instead of their first. */
async function followsFilter(page: Page): Promise<string[]> {
  await page.goto(`${page.url().split('#')[0]}#/simulations?filter=graph%3Dkarate`);
  const row = page.locator('table.simulations tbody tr:has(a)').first();
  const link = (await row.getByRole('link').getAttribute('href'))!;
  await row.getByRole('checkbox').check();
  const chosen = await page.locator('.chosen li').innerText();
  await page.getByRole('link', { name: 'Compare the outcomes of these' }).click();
  const answer = await page.locator('.compare .answer').innerText();
  return [link, chosen, answer]
    .filter(
      (text) =>
        !text.includes('karate') || /gnutella|3 graphs/.test(text.replace(/simulation=[^&]*/, '')),
    )
    .map((text) => `filtered by karate: ${text}`);
}

/** Returns the name and the first number of each row of a table. */
function readRows(page: Page, table: string): Promise<string[]> {
  return page.locator(`${table} tbody tr`).evaluateAll((rows) =>
    rows.map((row) => {
      const number = Number.parseFloat(row.querySelector('.number')!.textContent);
      return `${row.firstElementChild!.textContent}: ${number}`;
    }),
  );
}
