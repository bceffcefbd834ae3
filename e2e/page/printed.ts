/** Compares the bars of an answer in time with what its commands print. */
import type { Page } from 'playwright-core';

/** The heads of the columns of `gossip run`, by outcome. */
const HEADS: Readonly<Record<string, string>> = {
  ...{ p99_ms: '99 %', bytes_per_item: 'bytes/item', bytes_per_s: 'bytes/s' },
  ...{ first_suspect_ms: 'suspected', first_dead_ms: 'first dead', all_dead_ms: 'all dead' },
  ...{ false_suspicions: 'false suspicions', false_deaths: 'false deaths' },
};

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
  for (const [outcome, head] of Object.entries(HEADS)) {
    const cells = await page.locator(`.bars [data-outcome=${outcome}] .number`).all();
    for (const [side, cell] of cells.entries()) {
      const shown = await cell.locator('b').innerText();
      const { [head]: printed = '', delivered = '100 %' } = rows[side] ?? {};
      // The terminal leaves out narrow intervals.
      if (printed !== shown && printed !== shown.replace(/ ±\S+/, ''))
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

/** Returns the cells of each row by their heads. A wide table wraps both, and a row then begins where its first cell does. */
function tableOf(output: string): Record<string, string>[] {
  const lines = output.split('\n');
  const rule = lines.findIndex((line) => line.startsWith('─'));
  const columns = [...lines[rule].matchAll(/─+/g)];
  const cellsOf = (wrapped: readonly string[]) =>
    columns.map(({ index, 0: { length } }) =>
      wrapped
        .map((line) => line.slice(index, index + length).trim())
        .join(' ')
        .trim(),
    );
  const heads = cellsOf(lines.slice(lines.lastIndexOf('', rule) + 1, rule));
  const rows: string[][] = [];
  for (const line of lines.slice(rule + 1, lines.indexOf('', rule))) {
    if (cellsOf([line])[0] === '') rows.at(-1)!.push(line);
    else rows.push([line]);
  }
  return rows.map((row) =>
    Object.fromEntries(cellsOf(row).map((cell, at) => [heads[at], amountIn(cell)])),
  );
}

/** Returns the amount of a cell as the page writes it: "12.2 s ±4.6 s (19 of 20)" becomes "12.2 ±4.6 s". */
function amountIn(cell: string): string {
  return cell.replace(/ \(\d+ of \d+\)$/, '').replace(/ (\S+)( ±\S+ \1)$/, '$2');
}
