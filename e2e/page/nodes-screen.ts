import type { Page } from 'playwright-core';

/** Selects a node service in the Nodes view by keyboard, and waits until its details have each of the texts. */
export async function selectNode(page: Page, name: string, ...texts: string[]): Promise<void> {
  await page.getByRole('button', { name, exact: true }).press('Enter');
  const details = page.getByRole('region', { name: 'Selected node' });
  await details.getByRole('heading', { name, exact: true }).waitFor();
  for (const text of texts) await details.getByText(text).waitFor();
}
