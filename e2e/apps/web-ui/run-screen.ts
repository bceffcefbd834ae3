/** Texts and numbers in the view of a run. */
import type { Page } from 'playwright-core';

export interface Said {
  /** Current moment, such as "round 3 of 4: 30 of 34 nodes hold 2". */
  readonly moment: string;
  /** Current exchange, such as "12 asked 33: 7 and 2 → 2"; empty: none. */
  readonly exchange: string;
  /** Values in the table, by node; empty while it is closed. */
  readonly values: number[];
  /** Texts below the curve, by label. */
  readonly legend: Readonly<Record<string, string>>;
}

/** Opens the table of values with all rows of a small graph. */
export async function openValues(page: Page): Promise<void> {
  await page.getByText('Node values', { exact: true }).click();
  await scrollToValues(page);
}

/** Scrolls to the last rows of the open table of values, since rows outside the view are not drawn. */
export async function scrollToValues(page: Page): Promise<void> {
  const rows = page.locator('details.values tbody');
  await rows.last().scrollIntoViewIfNeeded();
  await rows.last().locator('td.number').first().waitFor();
}

/** Finds a node by its name with the keyboard, and waits until its details are complete. */
export async function findNode(page: Page, name: number): Promise<void> {
  await page.keyboard.press('/');
  await page.keyboard.type(`${name}`);
  await page.keyboard.press('Enter');
  await nodeSeen(page);
}

/** Waits until all details of the selected node are shown. */
export async function nodeSeen(page: Page): Promise<void> {
  await page.getByRole('heading', { name: 'Neighbors', exact: true }).waitFor();
}

/** Returns the current texts. */
export function said(page: Page): Promise<Said> {
  return page.evaluate(() => {
    const text = (selector: string) => document.querySelector(selector)?.textContent?.trim() ?? '';
    const cells = [...document.querySelectorAll('details.values tbody td.number')];
    const lines = [...document.querySelectorAll('.curve .legend li')].map((line) => {
      const value = line.querySelector('b')?.textContent ?? '';
      const label = (line.textContent ?? '').replace(`: ${value}`, '').trim();
      return [label, value] as const;
    });
    return {
      moment: text('.moment b'),
      exchange: text('.moment .exchange'),
      values: cells.map((cell) => Number(cell.textContent)),
      legend: Object.fromEntries(lines),
    };
  });
}

/** Waits until the text of the current moment starts like this, and returns the texts. */
export async function saidAt(page: Page, beginning: string): Promise<Said> {
  try {
    await page.waitForFunction(
      (text) => document.querySelector('.moment b')?.textContent?.startsWith(text),
      beginning,
    );
  } catch {
    throw new Error(`it is not at "${beginning}" but at "${(await said(page)).moment}"`);
  }
  return said(page);
}

export function runLink(folder: string, graph: string, run = 1, more = ''): string {
  return `#/run?simulation=${folder}&graph=${graph}&execution=1&run=${run}${more}`;
}
