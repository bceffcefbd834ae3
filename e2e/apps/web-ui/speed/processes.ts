/** CPU time of a browser's processes. Scripts and drawing run in different processes. */
import type { Browser } from 'playwright-core';

export interface BrowserProcess {
  readonly id: number;
  /** Type of the process in Chromium, such as "renderer", or "GPU" for the one that draws, even without a GPU. */
  readonly type: string;
  /** CPU time since the start, in seconds. */
  readonly cpuTime: number;
}

export async function processesOf(browser: Browser): Promise<readonly BrowserProcess[]> {
  const cdp = await browser.newBrowserCDPSession();
  const { processInfo } = await cdp.send('SystemInfo.getProcessInfo');
  await cdp.detach();
  return processInfo;
}

/** Returns the CPU time of all processes by type, in seconds. */
export async function processorTimes(browser: Browser): Promise<ReadonlyMap<string, number>> {
  const times = new Map<string, number>();
  for (const { type, cpuTime } of await processesOf(browser)) {
    times.set(type, (times.get(type) ?? 0) + cpuTime);
  }
  return times;
}
