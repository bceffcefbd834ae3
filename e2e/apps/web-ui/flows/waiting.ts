/** Opens simulations with long names on a server that answers late. Each view must say that it is loading, and then fit. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { edgeList } from '../../../../src/apps/cli/command.fixture.ts';
import { readResources } from '../../../../src/simulator/requests/index.ts';
import { auditPage, findClipped, PICTURES } from '../audit-page.ts';
import { runLink, saidAt } from '../run-screen.ts';
import { serve } from '../served.ts';
import { ALGORITHMS, gossip, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';

const GRAPH = 'friendships-of-all-members-of-the-karate-club-before-it-split';
const NAME = 'first-experiment-for-the-second-revision-of-chapter-three';

export async function waiting(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-waiting');
  const file = join(stage.folder, `${GRAPH}.txt`);
  await writeFile(file, edgeList((await readResources(['examples/karate.yaml'])).graphs[0].graph));
  const flags = ['--name', NAME, '--algorithm', `${ALGORITHMS}`, '--seed', '1'];
  await gossip('run', file, ...flags, '--results', results);
  const folder = await folderOf(results, `${NAME}-default`);
  const served = await serve(['--results', results]);
  try {
    return await inTab(stage, `${served.url}#/start`, async (tab) => {
      const { page } = tab;
      const wrong: string[] = [];
      for (const [view, link, shown] of [
        ['overview', '#/', () => page.getByRole('link', { name: /round 0/ }).waitFor()],
        ['run', runLink(folder, GRAPH), () => saidAt(page, 'round 0 of ')],
      ] as const) {
        // Within the page, a link would show what is already loaded.
        await page.goto('about:blank');
        const release = await holdCalls(page);
        await page.goto(served.url + link);
        await page.getByText(/^Loading (simulations|the simulation)…$/).waitFor();
        await page.screenshot({ path: join(PICTURES, `loading-${view}.png`) });
        release();
        await shown();
        wrong.push(...(await auditPage(tab, `long-names-${view}`)));
        if (view === 'overview') wrong.push(...(await findClipped(tab)));
      }
      return wrong;
    });
  } finally {
    await served.stop();
  }
}

/** Holds back the page's calls for simulations. Returns a function that lets them pass. */
async function holdCalls(page: Page): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  await page.route(/\/(ListSimulations|GetSimulation)\b/, async (route) => {
    await promise;
    await route.continue();
  });
  return resolve;
}
