/** Compares the bars of an answer in time with what its commands print. */
import type { Page } from 'playwright-core';
import { TIMED_OUTCOME_LIST } from '../../src/simulation/record/outcomes.ts';

/**
 * Runs the commands that a page shows, and returns the numbers of the page that they do not print.
 *
 * @param gossip returns the output for some arguments
 */
export async function unprinted(
  page: Page,
  gossip: (...args: string[]) => Promise<string>,
): Promise<string[]> {
  const rows: Record<string, string>[] = [];
  for (const command of await page.locator('pre.command').allTextContents()) {
    rows.push(...tableOf(await gossip(...command.split(' ').slice(1))));
  }
  const wrong: string[] = [];
  let compared = 0;
  for (const { name: outcome, heading: head } of TIMED_OUTCOME_LIST) {
    const cells = await page.locator(`.bars [data-outcome=${outcome}] .number`).all();
    for (const [side, cell] of cells.entries()) {
      const shown = await cell.locator('b').innerText();
      const { [head]: printed = '', delivered = '100 %' } = rows[side] ?? {};
      // The terminal leaves out narrow intervals.
      if (printed !== shown && printed !== shown.replace(/ ±\S+| \(.*\)/, ''))
        wrong.push(`${outcome} of row ${side + 1}: the page has ${shown}, the terminal ${printed}`);
      if (delivered !== '100 %' && !(await cell.innerText()).includes(`${delivered} delivered`))
        wrong.push(
          `${outcome} of row ${side + 1}: it does not say that ${delivered} were delivered`,
        );
      compared++;
    }
  }
  return compared === 0 ? ['the page has no numbers'] : wrong;
}

/** Returns the cells of each row by their heads, without the remarks that the page has below them. */
function tableOf(output: string): Record<string, string>[] {
  const lines = output.split('\n');
  const rule = lines.findIndex((line) => line.startsWith('─'));
  const columns = [...lines[rule].matchAll(/─+/g)];
  const cellsOf = (line: string) =>
    columns.map(({ index, 0: { length } }) => line.slice(index, index + length).trim());
  const heads = cellsOf(lines[rule - 1]);
  const amountIn = (cell: string) =>
    cell.replace(/ \((all alike|\d+ of \d+ runs)\)$|, \d+ of \d+ runs/, '');
  return lines
    .slice(rule + 1, lines.indexOf('', rule))
    .map((line) =>
      Object.fromEntries(cellsOf(line).map((cell, at) => [heads[at], amountIn(cell)])),
    );
}
