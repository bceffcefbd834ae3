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

/** The URL holds the choices of the Sandbox and of a lesson. */
export function playgroundChoices(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}playground.html#/play`, async ({ page }) => {
    const commands = page.locator('pre', { hasText: /generate grid .*--seed 7/ });
    await page.getByRole('combobox', { name: 'Network' }).selectOption('grid');
    await page.getByRole('textbox').fill('7');
    await page.getByRole('link', { name: 'Hubs' }).dispatchEvent('click');
    await page.getByRole('radio').last().check();
    await page.reload();
    const isKept = await page.getByRole('radio').last().isChecked();
    await page.goBack();
    await commands.waitFor({ state: 'attached' });
    await page.getByRole('textbox').fill('-1');
    await page.getByText('Seed: enter a whole number').waitFor();
    await commands.waitFor({ state: 'detached' });
    return isKept ? [] : ['a reload forgets the choice of a lesson'];
  });
}
