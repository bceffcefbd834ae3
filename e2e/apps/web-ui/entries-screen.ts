/** Uses the view Entries as a visitor does. */
import type { Locator, Page } from 'playwright-core';

export function findPanel(page: Page): Locator {
  return page.getByRole('region', { name: 'Selected entry' });
}

export function click(within: Page | Locator, name: string): Promise<void> {
  return within.getByRole('button', { name, exact: true }).click();
}

/** Goes from the view Nodes or Entries to the form for a new entry, and saves one on a node. */
export async function addEntry(
  page: Page,
  node: string,
  key: string,
  value: string,
): Promise<void> {
  await page.getByRole('navigation').getByRole('link', { name: 'Entries' }).click();
  await page.getByLabel('As on node').selectOption({ label: node });
  await page.getByRole('link', { name: 'New entry' }).click();
  await page.getByLabel('Key', { exact: true }).fill(key);
  await page.getByRole('textbox', { name: 'Value' }).fill(value);
  await click(page, 'Save');
}

export function goToNodes(page: Page): Promise<void> {
  return page.getByRole('navigation').getByRole('link', { name: 'Nodes' }).click();
}
