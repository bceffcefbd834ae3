/**
 * Compares two simulations of the list. The numbers must be the same as those of `gossip compare`, and the runs must
 * advance together.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseHTML } from 'linkedom';
import type { Page } from 'playwright-core';
import { gist } from '../gist.ts';
import { lookAt } from '../look.ts';
import { ALGORITHMS, CLUBS, gossip, inTab, type Stage } from '../stage.ts';
import { distinctOf, folderOf, holdingOf, leastOf, type StoredRun, storedRun } from '../stored.ts';
import { reportFile } from './form.ts';

/** A row of `gossip run --format json`, with the field that `gossip compare` has no column for. */
interface Row {
  readonly algorithm: string;
  readonly runs: number;
}

/** Columns of `gossip compare` that the page also has, in the order of the page. */
const SHARED = [0, 1, 2, 9, 5, 6, 10, 3, 4];

const TITLES = { default: 'default', default_complex_memory: 'default with complex memory' };

export function compare(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async (tab) => {
    const { page } = tab;
    const runs: StoredRun[] = [];
    for (const name of CLUBS) {
      await page.getByLabel(`Compare ${await folderOf(stage.results, name)}`).check();
      runs.push(await storedRun(stage.results, name, 'karate'));
    }
    const wrong = await lookAt(tab, 'simulations');
    await page.getByRole('link', { name: `Compare these ${CLUBS.length}` }).click();
    const [baseline, other] = ALGORITHMS;
    wrong.push(...(await saysTheSame(stage, page, baseline)));
    const last = Math.max(...runs.map(({ values }) => values.length - 1));
    for (let round = 0; round <= last; round++) {
      if (round > 0) await page.keyboard.press('ArrowRight');
      await page.getByText(`Round ${round} of ${last}`, { exact: true }).waitFor();
      for (const [index, run] of runs.entries()) {
        const picture = page.locator('.contestant .says').nth(index);
        const expected = standingOf(run, round);
        await picture
          .filter({ hasText: expected })
          .waitFor()
          .catch(async () => wrong.push(`${await picture.innerText()}, not ${expected}`));
      }
    }
    await drawsCurves(page);
    wrong.push(...(await lookAt(tab, 'compare')));
    wrong.push(...(await reports(page)));
    await page.getByRole('button', { name: `Make baseline: ${TITLES[other]}` }).click();
    return [...wrong, ...(await saysTheSame(stage, page, other))];
  });
}

/** Waits for the curves of all runs, which the server draws. */
async function drawsCurves(page: Page): Promise<void> {
  await page
    .getByRole('img', { name: /on karate$/ })
    .first()
    .waitFor();
}

/** Checks that the downloaded report starts with the answer of the page. */
async function reports(page: Page): Promise<string[]> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download report', exact: true }).click(),
  ]);
  const html = await readFile(await download.path(), 'utf8');
  const answer = await page
    .getByRole('region', { name: 'Answer' })
    .locator('p')
    .first()
    .innerText();
  // Parsed outside the page, whose Content-Security-Policy would reject the style of the report.
  const { document } = parseHTML(html);
  const figures = document.querySelectorAll('svg').length;
  const text = document.querySelector('.answer')?.textContent ?? '';
  const [sentence] = answer.replaceAll(/\s+/g, ' ').split('. ');
  if (figures > 2 && gist(text).includes(gist(sentence))) return [];
  return [`the report has ${figures} figures and says ${text}, not ${sentence}`];
}

/** Checks that the answer and the table are the same as in the output of `gossip compare` for these simulations. */
async function saysTheSame(
  stage: Stage,
  page: Page,
  baseline: keyof typeof TITLES,
): Promise<string[]> {
  const folders = await Promise.all(CLUBS.map((name) => folderOf(stage.results, name)));
  const paths = folders.map((folder) => join(stage.results, folder));
  const printed = (await gossip('compare', ...paths, '--baseline', baseline, '--explain')).split(
    '\n',
  );
  const { rows }: { rows: Row[] } = JSON.parse(await readFile(reportFile(stage), 'utf8'));
  const table = page.getByRole('region', { name: 'Comparison table' });
  await table.getByRole('columnheader', { name: `Speed-up over ${TITLES[baseline]} (` }).waitFor();
  const answer = await page.getByRole('region', { name: 'Answer' }).locator('p').allInnerTexts();
  const wrong = answer
    .map((text) => text.replaceAll(/\s+/g, ' '))
    .filter((text, line) => gist(text) !== gist(printed[line]))
    .map((text) => `the page answers ${text}, gossip compare ${printed[0]}`);
  if (answer.length < 2) wrong.push(`the page answers only ${answer}`);
  const lines = printed.map((line) => line.trim().split(/ {2,}/));
  const expected = lines.flatMap((cells) => {
    const row = rows.find(({ algorithm }) => cells[1]?.split(' ')[0] === algorithm);
    if (row === undefined) return [];
    return [SHARED.map((column) => cells[column]).toSpliced(2, 0, `${row.runs}`)];
  });
  for (const [index, cells] of expected.entries()) {
    const row = table.locator('tbody tr').nth(index).locator('th, td.number, td.knows');
    const said = (await row.allInnerTexts()).map((text) => text.trim().split('\n')[0]);
    if (gist(said.join(' | ')) !== gist(cells.join(' | ')))
      wrong.push(`the table says ${said}, gossip compare ${cells}`);
  }
  if (expected.length !== rows.length) wrong.push(`gossip compare prints ${printed.join('\n')}`);
  return wrong;
}

/** Returns the expected text below the picture of a run after a round. */
function standingOf(run: StoredRun, round: number): string {
  const last = run.values.length - 1;
  const at = Math.min(round, last);
  const distinct = distinctOf(run, at);
  const where = round < last ? `round ${round}` : `converged after ${last} rounds`;
  return `${where} ${holdingOf(run, at)} of ${run.values[0].length} nodes with the final value ${leastOf(run)}, ${distinct} distinct value${distinct === 1 ? '' : 's'}`;
}
