/** Measures the work of a page's main thread. */
import type { Page } from 'playwright-core';

/** Returns the CPU time of scripts and of all tasks during an action, in milliseconds. */
export async function timeTasks(page: Page, act: () => Promise<void>) {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await act();
  const { metrics } = await session.send('Performance.getMetrics');
  await session.detach();
  const read = (metric: string) => 1000 * metrics.find(({ name }) => name === metric)!.value;
  return { scripts: read('ScriptDuration'), all: read('TaskDuration') };
}

/** Describes the first contentful paint, the blocking time (https://web.dev/articles/tbt) and the WebGL renderer. */
export function describeLoading(page: Page): Promise<string> {
  return page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: 'longtask', buffered: true });
    const blocking = observer.takeRecords().reduce((sum, { duration }) => sum + duration - 50, 0);
    const [paint] = performance.getEntriesByName('first-contentful-paint');
    const gl = document.createElement('canvas').getContext('webgl')!;
    const renderer = gl.getParameter(
      gl.getExtension('WEBGL_debug_renderer_info')!.UNMASKED_RENDERER_WEBGL,
    );
    return `first contentful paint after ${paint.startTime.toFixed(0)} ms, blocking time ${blocking} ms; ${renderer}`;
  });
}
