/** Opens the comparison of the rollout guide. Its headline and its whole table must be on the first screen. */
import { join } from 'node:path';
import { answerDiffers } from '../answer.ts';
import { auditPage } from '../audit-page.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';

const ROLLOUT = 'all@10s:batch=2:down=7s:wait=30s';
const COMMAND = `run --nodes 12 --protocol swim --latency 1ms --repetitions 30 --seed 1 --rolling-restart ${ROLLOUT}:leave=true,${ROLLOUT}:leave=false`;
const SCREEN = { width: 1280, height: 800 };

export async function rolloutAnswer(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-rollout-answer');
  await gossip(...COMMAND.split(' '), '--results', results);
  const served = await serve(['--results', results]);
  try {
    return await inTab(stage, served.url, async (tab) => {
      const { page } = tab;
      await page.setViewportSize(SCREEN);
      await page.getByText('With leaves, no running node was declared dead').waitFor();
      const overview = await auditPage(tab, 'rollout-overview');
      await page.setViewportSize(SCREEN);
      await page.getByRole('link', { name: 'Open the comparison' }).click();
      const wrong = await answerDiffers(page, results);
      for (const selector of ['.answer', '.answer-tables table']) {
        const { x, y, width, height } = (await page.locator(selector).boundingBox())!;
        if (y < 0 || x + width > SCREEN.width || y + height > SCREEN.height)
          wrong.push(`${selector} ends at ${x + width}, ${y + height}, outside the first screen`);
      }
      const tooltip = await page.locator('.answer-tables tbody th').first().getAttribute('title');
      if (!tooltip?.includes('false deaths per run'))
        wrong.push(`the first outcome is defined as ${tooltip}`);
      return [...overview, ...wrong, ...(await auditPage(tab, 'rollout-answer'))];
    });
  } finally {
    await served.stop();
  }
}
