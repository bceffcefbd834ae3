/**
 * Compares two simulations of the list. The numbers must be the same as those of `gossip compare`, and the runs must
 * advance together.
 */
import { join } from 'node:path';
import { answerDiffers, downloadReport } from '../answer.ts';
import { auditPage } from '../audit-page.ts';
import { ALGORITHMS, CLUBS, inTab, type Stage } from '../stage.ts';
import { distinctOf, folderOf, holdingOf, leastOf, type StoredRun, storedRun } from '../stored.ts';

export function compare(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async (tab) => {
    const { page } = tab;
    const runs: StoredRun[] = [];
    for (const name of CLUBS) {
      await page.getByLabel(`Compare ${await folderOf(stage.results, name)}`).check();
      runs.push(await storedRun(stage.results, name, 'karate'));
    }
    const wrong = await auditPage(tab, 'simulations');
    await page.getByRole('link', { name: `Compare these ${CLUBS.length}` }).click();
    const [baseline, other] = ALGORITHMS;
    const paths = runs.map(({ folder }) => join(stage.results, folder));
    wrong.push(...(await answerDiffers(page, ...paths, '--baseline', baseline)));
    await page.locator('.contestant .says').first().waitFor();
    const last = Math.max(...runs.map(({ values }) => values.length - 1));
    for (let round = 0; round <= last; round++) {
      if (round > 0) await page.keyboard.press('ArrowRight');
      await page.getByText(`Round ${round} of ${last}`, { exact: true }).waitFor();
      for (const [index, run] of runs.entries()) {
        const picture = page.locator('.contestant .says').nth(index);
        const expected = standingOf(run, round);
        await picture
          .filter({ hasText: expected })
          .waitFor()
          .catch(async () => wrong.push(`${await picture.innerText()}, not ${expected}`));
      }
    }
    await page.getByText('Curves of all runs').click();
    await page.locator('.report-figures').getByRole('img').first().waitFor();
    wrong.push(...(await auditPage(tab, 'compare')), ...(await downloadReport(page)).wrong);
    await page.getByRole('button', { name: 'Make baseline: Default with complex memory' }).click();
    await page.getByRole('row', { name: /complex memory.* baseline$/ }).waitFor();
    return [...wrong, ...(await answerDiffers(page, ...paths, '--baseline', other))];
  });
}

/** Returns the expected text below the picture of a run after a round. */
function standingOf(run: StoredRun, round: number): string {
  const last = run.values.length - 1;
  const at = Math.min(round, last);
  const distinct = distinctOf(run, at);
  const where = round < last ? `round ${round}` : `converged after ${last} rounds`;
  return `${where} ${holdingOf(run, at)} of ${run.values[0].length} nodes with the final value ${leastOf(run)}, ${distinct} distinct value${distinct === 1 ? '' : 's'}`;
}
