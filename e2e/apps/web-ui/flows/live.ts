/** Watches a simulation while it is played, and cancels it. Finished runs must be kept. */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
import { inContext } from '../tab.ts';

/** Fills in the form for a simulation that takes minutes. */
export const LONG =
  '#/start?graph=example/holme-kim&name=live&aggregate=mean&repetitions=1000&seed=1';
/** Number of moments to wait for. */
const MOMENTS = 5;

export function live(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url + LONG, async (tab) => {
    const { page } = tab;
    await page.getByRole('button', { name: 'Start', exact: true }).click();
    const progress = page.getByRole('progressbar', { name: 'Runs' });
    await progress.waitFor();
    await moves(page);
    const wrong = await auditPage(tab, 'live');
    await moves(page);
    await page.waitForFunction(() => (document.querySelector('progress')?.value ?? 0) >= 1);

    const list = await inContext(tab.context, stage.url);
    await list.page.getByRole('heading', { name: 'Running' }).waitFor();
    await list.page.getByRole('button', { name: 'Cancel live-default' }).waitFor();
    wrong.push(...(await auditPage(list, 'simulations-playing')));

    await page.getByRole('button', { name: 'Cancel' }).click();
    const text = await page
      .getByText(/^canceled after [\d,]+ of 1,000 runs$/)
      .first()
      .innerText();
    const finished = Number(/after ([\d,]+)/.exec(text)?.[1].replaceAll(',', ''));
    const folder = await folderOf(stage.results, 'live-default');
    const stored = await readdir(join(stage.results, folder, '_gossip', 'holme-kim'));
    const kept = stored.filter((name) => name.startsWith('run-'));
    if (finished < 1 || kept.length !== finished)
      wrong.push(`${finished} runs are finished, ${kept.length} are stored`);
    const row = list.page.getByRole('row', { name: folder });
    await row.getByText(`${finished} of 1,000`).waitFor();
    await page.getByRole('link', { name: 'View runs' }).click();
    await page
      .getByText(/^round 0 of \d+: /)
      .first()
      .waitFor();
    return [...wrong, ...list.complaints];
  });
}

/** Waits until this number of moments of the run was shown. */
async function moves(page: Page): Promise<void> {
  const seen = new Set<string>();
  const moment = page.locator('.moment b');
  const late = Date.now() + 180_000;
  while (seen.size < MOMENTS) {
    if (Date.now() > late) throw new Error(`it does not move: ${[...seen].join('; ')}`);
    const text = await moment.innerText();
    if (!/^run [\d,]+, round [\d,]+.*: [\d,]+ of 1,000 nodes/.test(text))
      throw new Error(`a moment of it: ${text}`);
    seen.add(text);
    await page.waitForTimeout(50);
  }
}
