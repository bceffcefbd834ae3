/** Checks that messages move between two exchanges, unless the user prefers reduced motion. */
import { runLink, saidAt } from '../run-screen.ts';
import { CLUBS, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';

export async function motion(stage: Stage): Promise<string[]> {
  const folder = await folderOf(stage.results, CLUBS[0]);
  const link = runLink(folder, 'karate', 1, '&round=1&exchange=1');
  return inTab(stage, stage.url + link, async ({ page }) => {
    await page.locator('.moment .exchange').waitFor();
    const wrong: string[] = [];
    for (const [reducedMotion, time, exchange] of [
      ['no-preference', '0.25', 8],
      ['reduce', '0.75', 25],
    ] as const) {
      await page.emulateMedia({ reducedMotion });
      await page.getByRole('slider', { name: 'Round', exact: true }).fill(time);
      await page.locator('.moment').getByText(`exchange ${exchange} of 34`).waitFor();
      // The last exchange is highlighted exactly if no messages move.
      const isStill = (await saidAt(page, 'round 1 of ')).exchange !== '';
      if (isStill !== (reducedMotion === 'reduce'))
        wrong.push(`${reducedMotion}: messages ${isStill ? 'stand still' : 'move'}`);
    }
    return wrong;
  });
}
