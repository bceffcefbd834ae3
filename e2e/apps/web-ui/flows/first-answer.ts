/**
 * The first minutes of a new user: from an empty folder to a ranked answer on an edge list in 3 actions, and from there to
 * the same run with each strategy in 1. Then the question about lost messages must lead to their effect.
 */
import { join } from 'node:path';
import { auditPage, PICTURES } from '../audit-page.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';
import { drop } from './dropped.ts';

/** A ring of 12 nodes with two chords. */
const EDGES = [...Array(12).keys()].map((node) => `${node} ${(node + 1) % 12}`);

export async function firstAnswer(stage: Stage): Promise<string[]> {
  const served = await serve(['--results', join(stage.folder, 'results-first')]);
  try {
    return await inTab(stage, served.url, async (tab) => {
      const { page } = tab;
      await page.getByText('No simulations in').waitFor();
      await drop(page, 'mine.txt', [...EDGES, '0 6', '3 9'].join('\n'));
      await page.getByRole('img', { name: 'The graph mine' }).waitFor();
      await page.getByText('Compare chosen algorithms').click();
      await page.locator('.jobs-to-be li').nth(3).waitFor();
      const wrong = await auditPage(tab, 'own-graph');
      await page.getByRole('button', { name: 'Start', exact: true }).click();
      const answer = page.getByRole('region', { name: 'Algorithms on mine' });
      await answer.getByRole('row', { name: /baseline/ }).waitFor();
      await answer.getByRole('link', { name: /round 0/ }).waitFor();
      wrong.push(...(await auditPage(tab, 'overview')));
      await answer.getByRole('link', { name: 'Open the comparison' }).click();
      await page.locator('.contestant .says').nth(1).waitFor();
      await page.getByRole('link', { name: 'New simulation' }).click();
      await page.getByText('What if messages are lost?').click();
      await page.locator('.jobs-to-be li').nth(1).waitFor();
      await page.getByRole('button', { name: 'Start', exact: true }).click();
      await page.getByText(/rounds rises from .* without loss to .* with loss 0.2/).waitFor();
      await page.screenshot({ path: join(PICTURES, 'loss.png') });
      return wrong;
    });
  } finally {
    await served.stop();
  }
}
