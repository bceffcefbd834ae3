/** Checks the view Compare against the output of `gossip compare`. */
import { readFile } from 'node:fs/promises';
import { parseHTML } from 'linkedom';
import type { Locator, Page } from 'playwright-core';
import { type Answer, headText } from '../../../src/analysis/answer/answer.ts';
import { arrangeTable, sortTables } from '../../../src/analysis/answer/arrange.ts';
import { normalizeText } from './normalize-text.ts';
import { gossip } from './stage.ts';

/** Opens the details that have this summary, unless they are open. */
export async function openFold(summary: Locator): Promise<void> {
  if ((await summary.locator('..').getAttribute('open')) === null) await summary.click();
}

/** Returns how the headline and the tables of the page differ from those of `gossip compare` with these arguments. */
export async function answerDiffers(page: Page, ...args: string[]): Promise<string[]> {
  const { answer }: { answer: Answer } = JSON.parse(
    await gossip('compare', ...args, '--no-exit-code', '--format', 'json'),
  );
  await page.locator('.compare[aria-busy=false] .answer').first().waitFor();
  for (const fold of await page.getByText(/^(Show all columns|More tables)$/).all())
    await openFold(fold);
  const sentences = await page.getByRole('region', { name: 'Answer' }).locator('p').allInnerTexts();
  const rows = await page.locator('.answer-tables tr').allInnerTexts();
  const shown = [...sentences.slice(0, answer.headline.length), ...rows];
  const printed = [
    ...answer.headline,
    ...sortTables(answer)
      .map((table) => arrangeTable(table))
      .flatMap(({ columns, rows }) =>
        [columns.map(headText), ...rows.map((cells) => cells.map(({ text }) => text))].map(
          (texts) => texts.join(' '),
        ),
      ),
  ];
  if (shown.length !== printed.length || rows.length === 0)
    return [`the page has ${shown}, gossip compare ${printed}`];
  return shown.flatMap((text, at) =>
    normalizeText(text) === normalizeText(printed[at])
      ? []
      : `the page has ${text}, gossip compare ${printed[at]}`,
  );
}

/** Downloads the report. Returns its command, and its problems: it must have figures, and the answer of the page. */
export async function downloadReport(page: Page): Promise<{ command: string; wrong: string[] }> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download report', exact: true }).click(),
  ]);
  // Parsed outside the page, whose Content-Security-Policy would reject the style of the report.
  const { document } = parseHTML(await readFile(await download.path(), 'utf8'));
  const figures = document.querySelectorAll('svg').length;
  const text = document.querySelector('.answer')?.textContent ?? '';
  const sentence = await page.locator('.answer-line').innerText();
  const isRight = figures > 2 && normalizeText(text).includes(normalizeText(sentence));
  return {
    command: document.querySelector('pre')!.textContent!,
    wrong: isRight ? [] : [`the report has ${figures} figures and says ${text}, not ${sentence}`],
  };
}
