/** Compares the charts of an answer in time with what its commands print. */
import type { Page } from 'playwright-core';
import {
  BROADCAST_CHARTS,
  CRASH_CHARTS,
  CRASH_COMPARED,
  withoutSuspicions,
} from '../../../src/apps/web-ui/web/views/ask/outcome-charts.ts';
import { OUTCOME } from '../../../src/simulator/record/outcomes.ts';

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
  const commands = await page.locator('pre.command').allTextContents();
  for (const command of commands) {
    const output = await gossip(...command.split(' ').slice(1));
    // A wide table continues in further ones.
    const parts = output
      .split('\n\n')
      .filter((part) => part.includes('─'))
      .map(tableOf);
    rows.push(...parts[0].map((_, row) => Object.assign({}, ...parts.map((part) => part[row]))));
  }
  const wrong: string[] = [];
  let compared = 0;
  const charts = [...BROADCAST_CHARTS, ...CRASH_CHARTS, ...CRASH_COMPARED];
  const hasScuttlebutt = commands.some((command) => command.includes('scuttlebutt'));
  for (const { title, outcomes } of hasScuttlebutt ? withoutSuspicions(charts) : charts) {
    const lines = await page
      .getByRole('table', { name: title, exact: true })
      .locator('tbody tr')
      .all();
    for (const [at, line] of lines.entries()) {
      const { name: outcome } = outcomes[at % outcomes.length];
      const side = Math.floor(at / outcomes.length);
      const shown = (await line.locator('.number').allInnerTexts()).join('\n');
      const { [OUTCOME[outcome].heading]: printed = '', delivered = '100 %' } = rows[side] ?? {};
      // The terminal leaves out narrow intervals.
      const [margin = ''] = /±\S+|(?<=\().*(?=\))/.exec(printed) ?? [];
      if (printed.replace(/ ±\S+| \(.*\)/, '') !== shown.split('\n')[0] || !shown.includes(margin))
        wrong.push(`${outcome} of row ${side + 1}: the page has ${shown}, the terminal ${printed}`);
      if (delivered !== '100 %' && !shown.includes(`${delivered} delivered`))
        wrong.push(
          `${outcome} of row ${side + 1}: it does not say that ${delivered} were delivered`,
        );
      compared++;
    }
  }
  return compared === 0 ? ['the page has no numbers'] : wrong;
}

/** Returns the cells of each row by their heads, without the remarks that the page has below them. */
function tableOf(table: string): Record<string, string>[] {
  const lines = table.split('\n');
  const rule = lines.findIndex((line) => line.startsWith('─'));
  const columns = [...lines[rule].matchAll(/─+/g)];
  const cellsOf = (line: string) =>
    columns.map(({ index, 0: { length } }) => line.slice(index, index + length).trim());
  const grid = [lines[rule - 1], ...lines.slice(rule + 1)].map(cellsOf);
  const isTransposed = grid.some(
    ([first]) => first === OUTCOME.load_bytes_per_s.heading || first === 'delivered',
  );
  const [heads, ...rows] = isTransposed
    ? columns.map((_, at) => grid.map((cells) => cells[at]))
    : grid;
  const amountIn = (cell: string) =>
    cell.replace(/ \((all alike|\d+ of \d+ runs)\)$|, \d+ of \d+ runs/, '');
  return rows.map((cells) =>
    Object.fromEntries(cells.map((cell, at) => [heads[at], amountIn(cell)])),
  );
}
