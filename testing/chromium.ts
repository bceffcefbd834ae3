import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Browser, chromium } from 'playwright-core';

/** Names of the program on different systems. */
const NAMES = ['chromium', 'chromium-browser', 'google-chrome', 'chrome'];
/** Maximum time to start, in milliseconds. The first start reads the program from disk. */
const START_DEADLINE = 300_000;
/** Time limit of each step on a page, in milliseconds. A busy machine reaches the 30 s of Playwright. */
const STEP_DEADLINE = 180_000;
/** Now and then, Playwright closes a context but never says so. After this many milliseconds, it counts as closed. */
const CLOSE_DEADLINE = 10_000;

/**
 * Starts the Chromium of this machine, headless. It stops when it is closed, or with this process.
 *
 * @param flags further flags of Chromium
 * @throws Error if Chromium is not on PATH, with the command to install it
 */
export async function launchChromium(flags: readonly string[] = []): Promise<Browser> {
  const executablePath = findChromium();
  if (executablePath === null) {
    throw new Error(
      'Chromium is needed and is not on PATH: install it, on Debian by apt-get install chromium',
    );
  }
  // The sandbox does not run as root.
  const args = process.getuid?.() === 0 ? ['--no-sandbox', ...flags] : [...flags];
  const browser = await chromium.launch({
    executablePath,
    args,
    headless: true,
    timeout: START_DEADLINE,
  });
  // Playwright has no time limit for a whole browser. `newPage` calls this too.
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    context.setDefaultTimeout(STEP_DEADLINE);
    const close = context.close.bind(context);
    context.close = () => Promise.race([close(), sleep(CLOSE_DEADLINE, undefined, { ref: false })]);
    return context;
  };
  return browser;
}

/** Returns the path of the program, or null. */
function findChromium(path = process.env.PATH ?? ''): string | null {
  const programs = path
    .split(delimiter)
    .flatMap((folder) => NAMES.map((name) => join(folder, name)));
  return programs.find(isProgram) ?? null;
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
