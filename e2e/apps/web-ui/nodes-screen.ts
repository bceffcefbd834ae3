/** Uses the view Nodes as a visitor does. */
import type { Locator, Page } from 'playwright-core';

/** Selects a node service by keyboard, and waits until its details have each of the texts. Returns these details. */
export async function selectNode(page: Page, name: string, ...texts: string[]): Promise<Locator> {
  const table = page.getByRole('region', { name: 'Node values' });
  await table.getByRole('button', { name, exact: true }).press('Enter');
  const details = page.getByRole('region', { name: `Node ${name}`, exact: true });
  await details.waitFor();
  for (const text of texts) await details.getByText(text).waitFor();
  return details;
}

/** Waits until the line above the graph has a text. */
export function showsMoment(page: Page, text: string | RegExp): Promise<void> {
  return page.locator('.moment', { hasText: text }).waitFor();
}

/** Waits until a status message has a text. */
export function says(page: Page, text: string | RegExp): Promise<void> {
  return page.getByRole('status').getByText(text).waitFor();
}

/** Clicks a button that steps the nodes, and waits for the server's response. */
export async function clickStep(page: Page, name: string): Promise<void> {
  const response = page.waitForResponse(/StepNodes$/);
  // The second click must do nothing.
  await page.getByRole('button', { name, exact: true }).dblclick();
  await (await response).finished();
}

/** Selects a node that takes its own turns, clicks one of its buttons, and waits for the server's response. */
export async function actOnNode(page: Page, node: string, name: string): Promise<void> {
  const details = await selectNode(page, node);
  const response = page.waitForResponse(/ClusterService/);
  await details.getByRole('button', { name, exact: true }).click();
  await (await response).finished();
}

/** Resets the nodes, and plays until the view stops by itself. */
export async function resetAndPlay(page: Page): Promise<void> {
  await clickStep(page, 'Reset nodes');
  await showsMoment(page, 'round 0:');
  await clickStep(page, 'Play until all agree');
  await page.getByRole('button', { name: 'Reset and play' }).waitFor();
}

/**
 * Compares the chart of each node with the history that the node itself returns. Returns the differences.
 *
 * @param histories the response of gossip.Gossip/History as JSON, by the name of the node
 */
export async function compareHistories(
  page: Page,
  histories: Record<string, { valueEntries: { value?: number }[] }>,
): Promise<string[]> {
  const wrong: string[] = [];
  for (const [name, { valueEntries }] of Object.entries(histories)) {
    const details = await selectNode(page, name, `after ${valueEntries.length - 1} exchange`);
    const table = details.getByRole('region', { name: 'Data: Value by exchange' });
    if (!(await table.isVisible())) await details.getByText('Data', { exact: true }).click();
    await table.waitFor();
    const shown = (await table.getByRole('cell').allInnerTexts()).join();
    const actual = valueEntries.map(({ value = 0 }) => value).join();
    if (valueEntries.length < 2) wrong.push(`${name} had no exchange`);
    if (shown !== actual)
      wrong.push(`${name} has the history ${actual}, but the view shows ${shown}`);
  }
  return wrong;
}
