import type { Tab } from './tab.ts';

/** Answers the web UI's prompt for the token. */
export async function enterToken({ page }: Tab, token: string): Promise<void> {
  await page.getByLabel('Token', { exact: true }).fill(token);
  await page.getByRole('button', { name: 'Continue' }).click();
}
