/** Measures what a visitor can see: how large graphs are drawn, and whether anything lies on them or on results. */
import type { Locator, Page } from 'playwright-core';

/** The elements in which graphs are drawn. */
export const GRAPHS = '.graph-canvas, .sketch';
/** The texts and curves that report a result. */
const RESULTS = `.stage-head > *, .timed-head > *, .value-legend > span, .news-line > *, .below .wrong,
  .lesson .result, .answer-text, .contestant .says, .progress > .row > span`;

/** A drawn graph, without the empty space of its element. */
export interface Drawing {
  readonly width: number;
  readonly height: number;
  /** The share of its pixels that are behind other elements or outside the window. */
  readonly covered: number;
}

/** Scrolls to a graph, and measures it in a screenshot that shows nothing else. */
export async function measureDrawing(page: Page, graph: Locator): Promise<Drawing> {
  const isolate = (isAlone: boolean) =>
    graph.evaluate((element, isAlone) => {
      element.scrollIntoView({ block: 'center', inline: 'center' });
      document.body.style.visibility = isAlone ? 'hidden' : '';
      element.style.visibility = isAlone ? 'visible' : '';
    }, isAlone);
  await letResultsBeHit(page);
  await isolate(true);
  const png = await page.screenshot({ animations: 'disabled' });
  await isolate(false);
  return graph.evaluate(async (element, base64) => {
    const bytes = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    const image = await createImageBitmap(new Blob([bytes]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
    context.drawImage(image, 0, 0);
    const { data } = context.getImageData(0, 0, image.width, image.height);
    const box = element.getBoundingClientRect();
    const xs: number[] = [];
    const ys: number[] = [];
    for (let y = Math.max(0, Math.ceil(box.top)); y < Math.min(image.height, box.bottom - 1); y++) {
      for (
        let x = Math.max(0, Math.ceil(box.left));
        x < Math.min(image.width, box.right - 1);
        x++
      ) {
        // The first pixel has the color of the background.
        if (Math.abs(data[4 * (y * image.width + x) + 1] - data[1]) < 24) continue;
        xs.push(x);
        ys.push(y);
      }
    }
    const extent = (all: number[]) =>
      all.reduce((a, b) => Math.max(a, b), 0) - all.reduce((a, b) => Math.min(a, b), all[0] ?? 0);
    const samples = [...xs.keys()].filter((at) => at % Math.ceil(xs.length / 300) === 0);
    const hidden = samples.filter(
      (at) => !element.contains(document.elementFromPoint(xs[at], ys[at])),
    );
    return {
      width: extent(xs),
      height: extent(ys),
      covered: hidden.length / (samples.length || 1),
    };
  }, png.toString('base64'));
}

/** Returns the results that are behind another element, or outside the window, even after scrolling to them. */
export async function findCovered(page: Page): Promise<string[]> {
  await letResultsBeHit(page);
  return page.locator(RESULTS).evaluateAll((results) =>
    results.flatMap((result) => {
      result.scrollIntoView({ block: 'center' });
      const { left, top, width, height } = result.getBoundingClientRect();
      if (width * height <= 1) return [];
      const hits = [0.03, 0.25, 0.5, 0.75, 0.97].flatMap((x) =>
        [0.2, 0.5, 0.8].map((y) => document.elementFromPoint(left + x * width, top + y * height)),
      );
      const cover = hits.find((hit) => !result.contains(hit));
      if (cover === undefined) return [];
      const what = cover?.outerHTML.slice(0, 80) ?? 'the edge of the window';
      return [`"${result.textContent?.slice(0, 60)}" is behind ${what}`];
    }),
  );
}

/** Texts that lie on a graph let the pointer through, so `elementFromPoint` would overlook them. */
function letResultsBeHit(page: Page): Promise<void> {
  return page.locator(RESULTS).evaluateAll((results) => {
    for (const result of results) result.style.pointerEvents = 'auto';
  });
}
