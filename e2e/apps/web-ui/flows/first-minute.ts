/** Checks that an empty page offers an example that starts with one click. */
import { auditPage } from '../audit-page.ts';
import { inTab, type Stage } from '../stage.ts';

export function firstMinute(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async (tab) => {
    const { page } = tab;
    await page.getByText('No simulations in').waitFor();
    const wrong = await auditPage(tab, 'first-minute');
    const karate = page.getByRole('region', { name: "Zachary's karate club" });
    await page.getByRole('region', { name: 'Gnutella' }).getByRole('button').first().waitFor();
    await karate.getByRole('button', { name: /^Run / }).first().click();
    await page.getByRole('link', { name: 'View runs' }).click();
    await page
      .getByText(/^round 0 of \d+: 1 of 34 nodes (hold|know)/)
      .first()
      .waitFor();
    return wrong;
  });
}
