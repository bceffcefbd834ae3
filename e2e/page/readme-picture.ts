// node e2e/page/readme-picture.ts [nodes.gif|time.gif|web-ui.png]: takes the pictures of the web UI in docs/images.
// Needs Chromium.
import { readdirSync, writeFileSync } from 'node:fs';
import type { Browser } from 'playwright-core';
import { launchChromium } from '../../testing/chromium.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { encodeGif, type Frame, toFrame } from './film.ts';
import { keep } from './kept.ts';
import { clickStep, selectNode, showsMoment } from './nodes-screen.ts';
import { serve } from './served.ts';
import { gossip } from './stage.ts';
import { openTab } from './tab.ts';

/** The time between two frames of a round, in milliseconds. */
const FRAME_MS = 80;

/** Steps ten node services, each a process, from their start values to agreement, and shows whom one of them picks. */
async function filmNodes(browser: Browser): Promise<Uint8Array> {
  const flags = '--algorithm default_memory --repetitions 5'.split(' ');
  const kept = await keep('examples/networks/kite.txt', ...flags, '--results', temporaryFolder());
  try {
    const { page } = await openTab(browser, kept.url, { width: 1120, height: 700 });
    await page.clock.install();
    await showsMoment(page, '10 of 10 nodes hold');
    const says = async (text: RegExp) => text.test(await page.locator('.moment').innerText());
    await page.locator('.storage').evaluate((folder) => folder.remove());
    const shots: [png: Uint8Array, delay: number][] = [];
    const shoot = async (delay: number) => shots.push([await page.screenshot(), delay]);
    await clickStep(page, 'Reset nodes');
    await showsMoment(page, 'round 0:');
    await shoot(1500);
    // Screenshots are slower than the messages, so the film sets the page's clock.
    await page.clock.pauseAt(Date.now() + 1000);
    for (let round = 1; !(await says(/round \d+: 10 of 10/)); round++) {
      await clickStep(page, 'One round');
      while (!(await says(new RegExp(`round ${round}:`)))) {
        await page.clock.runFor(FRAME_MS);
        if (await says(/exchange/)) await shoot(FRAME_MS);
      }
      await shoot(900);
    }
    await page.clock.resume();
    await selectNode(page, 'Diane');
    await page.locator('.sigma-picks:not(.empty)').waitFor();
    await page.evaluate(() => (document.activeElement as HTMLElement).blur());
    await shoot(4000);
    const frames: Frame[] = [];
    for (const shot of shots) frames.push(await toFrame(page, ...shot));
    return encodeGif(frames, 127);
  } finally {
    await kept.stop();
  }
}

/** Runs a command, and serves its results. */
async function serveRun(command: string) {
  const results = temporaryFolder();
  await gossip(...command.split(' '), '--seed', '1', '--results', results);
  return { ...(await serve(['--results', results])), folders: readdirSync(results).sort() };
}

/** Films two timed runs side by side. */
async function filmTime(browser: Browser): Promise<Uint8Array> {
  const { url, stop, folders } = await serveRun(
    'run --nodes 80 --peers 12 --latency 20ms..80ms --protocol flood,gossipsub --items 1 --repetitions 1',
  );
  try {
    const link = `${url}#/time?simulation=${folders[0]}&beside=${folders[1]}:1&time=0`;
    const { page } = await openTab(browser, link, { width: 900, height: 800 });
    await page.getByRole('heading', { name: /^Gossipsub/ }).waitFor();
    await page.evaluate(() => {
      for (const part of document.querySelectorAll<HTMLElement>(
        'header, .timed-panel, .graph-zoom',
      ))
        part.style.display = 'none';
    });
    const slider = page.getByLabel('Time', { exact: true });
    const length = Number(await slider.getAttribute('max'));
    const frames: Frame[] = [];
    for (let frame = 0, last = 47; frame <= last; frame++) {
      await slider.evaluate(
        (input: HTMLInputElement, time) => {
          input.value = `${time}`;
          input.dispatchEvent(new InputEvent('input', { bubbles: true }));
        },
        (0.75 * length * frame) / last,
      );
      const png = await page.locator('.timed-screen').screenshot();
      frames.push(await toFrame(page, png, frame === last ? 2000 : 120));
    }
    return encodeGif(frames, 63);
  } finally {
    await stop();
  }
}

/** Shows the replay of a rumor, with a selected node. */
async function shootReplay(browser: Browser): Promise<Uint8Array> {
  const { url, stop, folders } = await serveRun(
    'run examples/karate.yaml --algorithm default_complex_memory --start source',
  );
  try {
    const link = `${url}#/run?simulation=${folders[0]}&round=3&node=33`;
    const { page } = await openTab(browser, link, { width: 1280, height: 800 });
    await page.getByRole('region', { name: 'Last selected partner' }).waitFor();
    await page.locator('.sigma-names:not(.empty)').waitFor();
    await page.locator('.storage').evaluate((folder) => folder.remove());
    return await page.screenshot();
  } finally {
    await stop();
  }
}

const PICTURES = { 'nodes.gif': filmNodes, 'time.gif': filmTime, 'web-ui.png': shootReplay };
const wanted = process.argv.slice(2);
const browser = await launchChromium();
try {
  for (const [name, take] of Object.entries(PICTURES)) {
    if (wanted.length === 0 || wanted.includes(name))
      writeFileSync(`docs/images/${name}`, await take(browser));
  }
} finally {
  await browser.close();
}
