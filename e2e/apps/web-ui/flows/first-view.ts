/** Measures what a browser loads for the first view of the page, and whether its parts stay in their place. */
import type { Page } from 'playwright-core';
import type { Stage } from '../stage.ts';

/** Maximum number of transferred bytes, with compression. */
const MAX = 180_000;
/** Maximum cumulative layout shift: half of what https://web.dev/articles/cls calls good. */
const MAX_SHIFT = 0.05;

export async function firstView({ browser, url }: Stage): Promise<string[]> {
  const context = await browser.newContext();
  try {
    const page = await context.newPage();
    const network = await context.newCDPSession(page);
    await network.send('Network.enable');
    const hosts = new Set<string>();
    let bytes = 0;
    let files = 0;
    network.on('Network.loadingFinished', ({ encodedDataLength }) => {
      bytes += encodedDataLength;
      files++;
    });
    network.on('Network.requestWillBeSent', ({ request }) => hosts.add(new URL(request.url).host));
    const scripts: Promise<string>[] = [];
    page.on('response', (one) => {
      if (one.request().resourceType() === 'script') scripts.push(one.text().catch(() => ''));
    });
    const response = await page.goto(url);
    await page.getByRole('heading', { level: 1 }).waitFor();
    await page
      .getByLabel(/^Compare /)
      .first()
      .waitFor();
    console.log(`      the first view loads ${(bytes / 1000).toFixed(0)} kB in ${files} files`);
    const wrong: string[] = [];
    await page.locator('.film a').first().waitFor();
    const shift = await layoutShift(page);
    console.log(`      its layout shift is ${shift.toFixed(3)}`);
    if (shift > MAX_SHIFT) wrong.push(`a layout shift of ${shift}: at most ${MAX_SHIFT}`);
    if (bytes === 0 || bytes > MAX) wrong.push(`${bytes} bytes: at most ${MAX}`);
    if ((await Promise.all(scripts)).some((script) => script.includes('ZodError')))
      wrong.push('it loads zod, 26 kB: a view imports the table of settings, perhaps by an index');
    if (`${[...hosts]}` !== new URL(url).host) wrong.push(`it sends requests to ${[...hosts]}`);
    const policy = response?.headers()['content-security-policy'] ?? '';
    if (!policy.includes("default-src 'none'") || /unsafe-(inline|eval)|\*/.test(policy))
      wrong.push(`its Content-Security-Policy: ${policy}`);
    return wrong;
  } finally {
    await context.close();
  }
}

/** Returns the sum of all layout shifts so far. */
function layoutShift(page: Page): Promise<number> {
  return page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        new PerformanceObserver((list) => {
          const shifts = list.getEntries() as (PerformanceEntry & { value: number })[];
          resolve(shifts.reduce((sum, { value }) => sum + value, 0));
        }).observe({ type: 'layout-shift', buffered: true });
        // Without any shift, the observer is never called.
        setTimeout(() => resolve(0), 1000);
      }),
  );
}
