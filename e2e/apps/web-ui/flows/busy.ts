/**
 * Simulates a busy browser, which reports late, and for several moments at once, which rows are visible. The visible
 * rows must still be drawn.
 */
import { findNode, openValues, runLink, saidAt } from '../run-screen.ts';
import { CLUBS, inTab, type Stage } from '../stage.ts';
import { storedRun } from '../stored.ts';

/** Visibility changes within this time are reported together, in milliseconds. */
const LATE = 300;

export async function busy(stage: Stage): Promise<string[]> {
  const run = await storedRun(stage.results, CLUBS[0], 'karate');
  return inTab(stage, stage.url + runLink(run.folder, run.graph), async ({ page }) => {
    await page.addInitScript(saysLate, LATE);
    await page.reload();
    await saidAt(page, 'round 0 of ');
    await openValues(page);
    await page.locator('details.values .scroll').evaluate(async (box) => {
      const drawn = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      const end = box.scrollTop;
      for (const top of [0, end]) {
        box.scrollTop = top;
        await drawn();
        await drawn();
      }
    });
    // The late reports have arrived by now, but their effects may take longer.
    await page.waitForTimeout(2 * LATE);
    const rows = page.locator('details.values tbody td.number');
    const { length } = run.values[0];
    await rows.nth(length - 1).waitFor();
    const drawn = await rows.count();
    // Keys must reach the search field even if no frame is drawn between them.
    await page.evaluate(() => {
      globalThis.requestAnimationFrame = () => 0;
    });
    await findNode(page, 33);
    return drawn === length ? [] : [`${drawn} rows are drawn, of ${length}`];
  });
}

/** Runs on the page before its own scripts, and delays the reports of visibility observers. */
function saysLate(late: number): void {
  globalThis.IntersectionObserver = class extends IntersectionObserver {
    constructor(callback: IntersectionObserverCallback, options?: IntersectionObserverInit) {
      let kept: IntersectionObserverEntry[] = [];
      super((entries, observer) => {
        if (kept.length === 0) {
          setTimeout(() => {
            const all = kept;
            kept = [];
            callback(all, observer);
          }, late);
        }
        kept.push(...entries);
      }, options);
    }
  };
}
