// node e2e/apps/web-ui/playground.ts: checks that `gossip page playground` writes a page that Chromium opens from disk, without
// a network. Each lesson must show a result, without console messages and without serious findings of axe. The commands
// that the page shows must print the numbers that it shows. Needs Chromium on PATH, and the built page or vite.
import * as assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { launchChromium } from '../../../testing/chromium.ts';
import { auditPage } from './audit-page.ts';
import { unprinted } from './printed.ts';
import { NARROW, openTab } from './tab.ts';

const LESSONS = ['gossip', 'hubs', 'communities', 'memory', 'order', 'play'];
const IN_TIME = ['loss', 'broadcast', 'crash'];
const PROGRAM = resolve('bin/gossip.js');

const folder = await mkdtemp(join(tmpdir(), 'gossip-playground-'));
const file = join(folder, 'playground.html');
const browser = await launchChromium();
try {
  await gossip('page', 'playground', '--output', file);
  const tab = await openTab(browser, pathToFileURL(file).href);
  const { page, context, complaints } = tab;
  await context.setOffline(true);
  for (const lesson of LESSONS) {
    await page.goto(`${pathToFileURL(file).href}#/${lesson}`);
    await page.locator('.result:not([aria-busy="true"])', { hasText: / rounds/ }).waitFor();
    await page.locator('.graph-canvas .sigma-nodes').first().waitFor();
    // Moving pictures would differ from one screenshot to the next.
    const pause = page.getByRole('button', { name: 'Pause', exact: true });
    if (await pause.isVisible()) await pause.click();
    assert.deepEqual(await auditPage(tab, `playground-${lesson}`), []);
  }
  assert.equal(await page.getByRole('link', { name: 'Back to the web UI' }).count(), 0);
  assert.deepEqual(complaints, []);
  console.log(`ok    ${LESSONS.length} pages open from disk, without a network`);

  await page.getByText('The same numbers in a terminal').click();
  const commands = (await page.locator('pre').innerText()).split('\n');
  let printed = '';
  for (const command of commands) printed = await gossip(...command.split(' ').slice(1));
  const means = (await page.locator('.drawing text').allTextContents()).flatMap(
    (text) => /(\S+) rounds$/.exec(text)?.[1] ?? [],
  );
  assert.equal(means.length, 2);
  // The mean is the second cell of a row; the speed-up has an interval too.
  const shown = [...printed.matchAll(/^\S+ {2,}(\d+\.\d+) \(/gm)].map(([, mean]) => Number(mean));
  for (const [side, mean] of means.entries()) {
    // The page rounds to one decimal, and the terminal to two.
    assert.ok(Math.abs(Number(mean) - shown[side]) <= 0.0551, `${mean} in ${printed}`);
  }
  console.log('ok    its commands print the same numbers');

  for (const lesson of IN_TIME) {
    await page.goto(`${pathToFileURL(file).href}#/${lesson}`);
    await page.locator(`nav [href="#/${lesson}"][aria-current]`).waitFor();
    await page.getByRole('radio').first().press('ArrowRight');
    await page.locator('.result[aria-busy="false"]').waitFor();
    await page.locator('.timed-stage :is(canvas, .membership)').first().waitFor();
    assert.deepEqual(await unprinted(page, gossip), []);
    assert.deepEqual(await auditPage(tab, `playground-${lesson}`), []);
  }
  assert.deepEqual(complaints, []);
  console.log(`ok    ${IN_TIME.length} lessons in time have the numbers of their commands`);

  await page.setViewportSize(NARROW);
  const links = await page.getByRole('navigation').getByRole('link').all();
  assert.equal(links.length, LESSONS.length + IN_TIME.length);
  for (const link of links) {
    const { x, width } = (await link.boundingBox())!;
    assert.ok(x >= 0 && x + width <= NARROW.width, await link.innerText());
  }
  console.log('ok    a phone shows the links to all of them');
} finally {
  await browser.close();
  await rm(folder, { recursive: true });
}

async function gossip(...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, ...args], {
    cwd: folder,
  });
  return stdout;
}
