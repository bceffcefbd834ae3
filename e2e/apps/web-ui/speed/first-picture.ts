/** Measures how soon a link to a run shows its graph, in this checkout or in another one. */
import type { Page } from 'playwright-core';
import { launchChromium } from '../../../../testing/chromium.ts';
import { serve } from '../served.ts';
import { WIDE } from '../tab.ts';

/** Times since the request for the page, in milliseconds. */
export interface Opening {
  /** When the graph is on the screen. */
  readonly picture: number;
  /** When WebGL has drawn it, so that it can be zoomed and clicked. */
  readonly movable: number;
}

/** Time for a new browser to finish its own start, in milliseconds. */
const REST = 2000;

/** Opens a link with a new server and a new browser, so that nothing is cached. */
export async function openAnew(checkout: string, results: string, link: string): Promise<Opening> {
  const served = await serve(['--results', results], { checkout });
  const browser = await launchChromium();
  try {
    const page = await (await browser.newContext({ viewport: WIDE })).newPage();
    await page.waitForTimeout(REST);
    await page.addInitScript(watch);
    await page.goto(served.url + link);
    return await timesOf(page);
  } finally {
    await browser.close();
    await served.stop();
  }
}

async function timesOf(page: Page): Promise<Opening> {
  const found = await page.waitForFunction(
    () => {
      const [picture, movable] = ['picture', 'movable'].map(
        (name) => performance.getEntriesByName(name)[0]?.startTime,
      );
      return picture && movable ? { picture, movable } : null;
    },
    null,
    { polling: 500 },
  );
  return (await found.jsonValue())!;
}

/**
 * Runs in the page. Marks when the first frame with each kind of canvas is on the screen. Browsers report this only for
 * texts and images, so it adds a letter to that frame.
 */
function watch(): void {
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      performance.mark(entry.toJSON().identifier, { startTime: entry.startTime });
    }
  }).observe({ type: 'element' });
  for (const [name, canvas] of [
    ['picture', '.graph canvas'],
    ['movable', '.graph-canvas canvas'],
  ]) {
    const observer = new MutationObserver(() => {
      if (document.querySelector(canvas) === null) return;
      observer.disconnect();
      const letter = Object.assign(document.createElement('p'), { textContent: 'x' });
      letter.setAttribute('elementtiming', name);
      Object.assign(letter.style, { position: 'fixed', top: '0' });
      document.body.append(letter);
    });
    observer.observe(document, { childList: true, subtree: true });
  }
}
