/** Opens the playground from the web UI, and returns. Its scripts and workers must run under the server's policy. */
import { inTab, type Stage } from '../stage.ts';

export function servedPlayground(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async ({ page }) => {
    const response = page.waitForResponse(/playground\.html$/);
    await page.getByRole('link', { name: 'Playground' }).click();
    const policy = (await response).headers()['content-security-policy'] ?? '';
    await page.locator('.result:not([aria-busy="true"])', { hasText: / rounds/ }).waitFor();
    await page.locator('.graph-canvas .sigma-nodes').first().waitFor();
    await page.getByRole('link', { name: 'Back to the web UI' }).click();
    await page.getByRole('link', { name: 'New simulation' }).first().waitFor();
    const isStrict = policy.includes("default-src 'none'") && !policy.includes('unsafe-');
    return isStrict ? [] : [`its Content-Security-Policy: ${policy}`];
  });
}
