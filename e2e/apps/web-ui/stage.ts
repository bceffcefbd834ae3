/** The environment of the flows: a browser, a temporary folder, and a server for the simulations in it. */
import { execFile } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Browser } from 'playwright-core';
import { PICTURES } from './audit-page.ts';
import { openTab, type Tab } from './tab.ts';

export interface Stage {
  readonly browser: Browser;
  /** Temporary folder of this check, which contains `results`. */
  readonly folder: string;
  readonly results: string;
  /** URL of the server with a trailing slash. */
  readonly url: string;
}

/** The first part of the names of simulations from the form, and the algorithms, which are the second part. */
export const CLUB = 'club';
export const ALGORITHMS = ['default', 'default_complex_memory'] as const;
/** Their folder names start like this and end in an id. */
export const CLUBS = ALGORITHMS.map((algorithm) => `${CLUB}-${algorithm.replaceAll('_', '-')}`);

/**
 * Opens a link of the page in a new tab and context, and runs an action. Returns its problems and the errors of the
 * tab. If the action throws, the error has the URL and the text of the page, since a log may be all that is left of
 * the check, and a screenshot shows the page.
 */
export async function inTab(
  { browser }: Pick<Stage, 'browser'>,
  url: string,
  flow: (tab: Tab) => Promise<readonly string[]>,
): Promise<string[]> {
  const tab = await openTab(browser, url);
  try {
    return [...(await flow(tab)), ...tab.complaints];
  } catch (error) {
    await mkdir(PICTURES, { recursive: true });
    await tab.page.screenshot({ path: join(PICTURES, `failed-${++failed}.png`), fullPage: true });
    const text = (await tab.page.locator('body').innerText()).replace(/\s+/g, ' ').slice(0, 1000);
    const said = [...tab.complaints, `at ${tab.page.url()}: ${text}`].join('\n');
    throw new Error(`${(error as Error).message}\n${said} (failed-${failed}.png)`);
  } finally {
    await tab.close();
  }
}

let failed = 0;

/** Returns the output of `gossip`. */
export async function gossip(...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, ['bin/gossip.js', ...args]);
  return stdout;
}
