/** Measures the data that a page transfers. */
import type { Page } from 'playwright-core';

/** Counts the bytes of all finished requests, including headers and with compression. */
export interface Wire {
  /** Bytes of the requests so far, by the last part of the URL; null while a request is not finished. */
  readonly taken: ReadonlyMap<string, number | null>;
}

/** Resets the counters. */
export async function countBytes(page: Page): Promise<Wire> {
  const cdp = await page.context().newCDPSession(page);
  const names = new Map<string, string>();
  const taken = new Map<string, number | null>();
  cdp.on('Network.requestWillBeSent', ({ requestId, request }) => {
    const name = new URL(request.url).pathname.split('/').at(-1) || 'index.html';
    names.set(requestId, name);
    taken.set(name, null);
  });
  cdp.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    taken.set(names.get(requestId)!, encodedDataLength);
  });
  await cdp.send('Network.enable');
  return { taken };
}
