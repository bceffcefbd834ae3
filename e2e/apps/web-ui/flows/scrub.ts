/** Scrubs through a stored run with keyboard and slider. The page must show the stored values. */
import { isDeepStrictEqual } from 'node:util';
import type { Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { openValues, runLink, type Said, saidAt, scrollToValues } from '../run-screen.ts';
import { CLUBS, inTab, type Stage } from '../stage.ts';
import { distinctOf, momentOf, type StoredRun, storedRun } from '../stored.ts';

const NODE = 33;

export async function scrub(stage: Stage): Promise<string[]> {
  const run = await storedRun(stage.results, CLUBS[0], 'karate');
  const last = run.values.length - 1;
  return inTab(stage, stage.url + runLink(run.folder, run.graph), async (tab) => {
    const { page } = tab;
    await openValues(page);
    const wrong: string[] = [];
    const at = async (round: number, how: string) => {
      await scrollToValues(page);
      const now = await saidAt(page, `round ${round} of ${last}:`);
      wrong.push(...misses(run, round, now).map((text) => `${how}, round ${round}: ${text}`));
    };
    await at(0, 'at first');
    for (let round = 1; round <= last; round++) {
      await page.keyboard.press('ArrowRight');
      await at(round, 'by →');
    }
    wrong.push(...(await measures(page)));
    wrong.push(...(await auditPage(tab, 'run')));
    for (let round = last - 1; round >= 0; round--) {
      await page.keyboard.press('ArrowLeft');
      await at(round, 'by ←');
    }
    await page.keyboard.press('End');
    await at(last, 'by End');
    const slider = page.getByRole('slider', { name: 'Round', exact: true });
    for (let round = 0; round <= last; round++) {
      await slider.fill(`${round}`);
      await at(round, 'by the slider');
    }
    await slider.press('ArrowLeft');
    await at(last - 1, 'by ← in the slider');
    await slider.blur();
    await page.keyboard.press('Home');
    await at(0, 'by Home');
    await page.getByLabel('Speed').selectOption('60');
    await page.getByLabel('Speed').blur();
    await page.keyboard.press(' ');
    await at(last, 'played');
    return wrong;
  });
}

/** Checks the measures of the karate club above the run. Their explanations must open with the keyboard. */
async function measures(page: Page): Promise<string[]> {
  const block = page.getByRole('region', { name: 'Measures of karate' });
  await block.getByText('All measures', { exact: true }).press('Enter');
  const all = block.getByRole('region', { name: 'All measures' });
  await all.getByText('longest distance between two nodes', { exact: true }).waitFor();
  const said = (await block.locator('.telling > div').allInnerTexts()).join(' ');
  const wrong = ['nodes', '34', 'density', '0.139', 'diameter', '5'].filter(
    (text) => !said.includes(text),
  );
  await block.getByText('All measures', { exact: true }).press('Enter');
  await all.waitFor({ state: 'detached' });
  return wrong.map((text) => `the graph's measures lack ${text}: ${said}`);
}

/** Checks that each exchange within a round leads to the next values. */
export async function scrubExchanges(stage: Stage): Promise<string[]> {
  const run = await storedRun(stage.results, CLUBS[1], 'karate', 2);
  const last = run.values.length - 1;
  return inTab(stage, stage.url + runLink(run.folder, run.graph, 2), async (tab) => {
    const { page } = tab;
    await openValues(page);
    const wrong: string[] = [];
    for (let round = 1; round <= last; round++) {
      const values = [...run.values[round - 1]];
      let exchanges = Number.POSITIVE_INFINITY;
      for (let exchange = 1; exchange <= exchanges; exchange++) {
        await page.keyboard.press('Shift+ArrowRight');
        const now = await saidAt(page, `round ${round} of ${last}, exchange ${exchange} of `);
        exchanges = Number(/ exchange \d+ of (\d+)/.exec(now.moment)?.[1]);
        wrong.push(
          ...applied(values, now).map((text) => `round ${round}, exchange ${exchange}: ${text}`),
        );
      }
      if (!isDeepStrictEqual(values, run.values[round]))
        wrong.push(`the exchanges of round ${round} do not lead to its end`);
    }
    await page.keyboard.press('Shift+ArrowLeft');
    wrong.push(...(await auditPage(tab, 'exchange')));
    return wrong;
  });
}

/** Finds a node by its name, and checks its history. */
export async function node(stage: Stage): Promise<string[]> {
  const run = await storedRun(stage.results, CLUBS[0], 'karate');
  return inTab(stage, stage.url + runLink(run.folder, run.graph, 1, '&round=1'), async (tab) => {
    const { page } = tab;
    await saidAt(page, 'round 1 of ');
    await page.keyboard.press('/');
    await page.keyboard.type(`${NODE}`);
    await page.keyboard.press('Enter');
    const panel = page.getByRole('region', { name: `Node ${NODE}` });
    await panel.getByText(`Value: ${run.values[1][NODE]}.`).waitFor();
    await panel.getByText(/\d+ exchanges? up to round 1\./).waitFor();
    await panel.getByRole('heading', { name: 'Last selected partner' }).waitFor();
    const wrong = await auditPage(tab, 'node');
    await page.keyboard.press('Escape');
    await panel.waitFor({ state: 'detached' });
    return wrong;
  });
}

/** Returns the differences between the page and the stored values after a round. */
function misses(run: StoredRun, round: number, { moment, values, legend }: Said): string[] {
  const wrong: string[] = [];
  if (moment !== momentOf(run, round)) wrong.push(`${moment}, not ${momentOf(run, round)}`);
  if (!isDeepStrictEqual(values, run.values[round])) wrong.push(`the table has ${values}`);
  const distinct = `${distinctOf(run, round)}`;
  if (legend['distinct values'] !== distinct)
    wrong.push(`${JSON.stringify(legend)}, where ${distinct} values are distinct`);
  return wrong;
}

/**
 * Changes the values by an exchange, and returns differences from the values that the page shows before and after it.
 */
function applied(values: number[], { exchange, values: table }: Said): string[] {
  const parts = /^(\d+) asked (\d+): (\d+) and (\d+) → (\d+)$/.exec(exchange)?.slice(1);
  if (parts === undefined) return [`"${exchange}"`];
  const [initiator, partner, mine, theirs, after] = parts.map(Number);
  const before = [values[initiator], values[partner]];
  values[initiator] = after;
  values[partner] = after;
  if (!isDeepStrictEqual(before, [mine, theirs])) return [`${exchange}: they held ${before}`];
  return isDeepStrictEqual(table, values) ? [] : [`${exchange}: the table has ${table}`];
}
