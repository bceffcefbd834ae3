import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import type { Said } from './page.ts';

export interface Tab {
  /** Output of the page so far. */
  readonly said: readonly Said[];
  /** Errors and warnings of the browser. */
  readonly errors: readonly string[];
  /** Resolves when the page has printed enough. If that takes too long, throws with its output. */
  until(enough: (said: readonly Said[]) => boolean): Promise<void>;
}

/** Interval between checks of the output, in milliseconds. */
const POLL_MS = 20;
/** Time limit for the output, in milliseconds. */
const PATIENCE = 120_000;

/** Opens the page of an origin in a new tab, whose user has granted these permissions. */
export async function openPage(
  browser: Browser,
  origin: string,
  asked: Readonly<Record<string, string | number>>,
  permissions: string[] = [],
): Promise<Tab> {
  const said: Said[] = [];
  const errors: string[] = [];
  const context = await browser.newContext({ permissions });
  const tab = await context.newPage();
  tab.on('console', (message) => {
    if (message.type() === 'log') said.push(JSON.parse(message.text()));
    else errors.push(message.text());
  });
  tab.on('pageerror', (error) => errors.push(String(error)));
  const query = new URLSearchParams(
    Object.entries(asked).map(([name, value]) => [name, `${value}`]),
  );
  await tab.goto(`${origin}/?${query}`);
  return {
    said,
    errors,
    async until(enough) {
      const end = performance.now() + PATIENCE;
      while (!enough(said)) {
        if (performance.now() > end)
          throw new Error(`${tab.url()} ${JSON.stringify({ said, errors })}`);
        await sleep(POLL_MS);
      }
    },
  };
}
