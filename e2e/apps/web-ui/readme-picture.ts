// node e2e/apps/web-ui/readme-picture.ts [nodes.gif|time.gif|web-ui.png]: takes the pictures of the web UI in docs/images.
// Needs Chromium.
import { readdirSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Browser } from 'playwright-core';
import { launchChromium } from '../../../testing/chromium.ts';
import { temporaryFolder } from '../../../testing/temporary-folder.ts';
import { startCluster } from './cluster.ts';
import { encodeGif, type Frame, toFrame } from './film.ts';
import { selectNode, showsMoment } from './nodes-screen.ts';
import { serve } from './served.ts';
import { gossip } from './stage.ts';
import { openTab } from './tab.ts';

/** The shortest time between two frames of the nodes, in milliseconds. */
const FRAME_MS = 250;

/** Sends news to ten node services, each a process, stops one, sends more, and restarts it. The film runs in real time. */
async function filmNodes(browser: Browser): Promise<Uint8Array> {
  const cluster = await startCluster('examples/networks/kite.txt', '--algorithm', 'untold');
  try {
    const { page } = await openTab(browser, cluster.url, { width: 1120, height: 700 });
    await showsMoment(page, '10 of 10 nodes hold');
    await page.locator('.storage').evaluate((folder) => folder.remove());
    const shots: [png: Uint8Array, delay: number][] = [];
    async function shoot(delay: number): Promise<void> {
      shots.push([await page.screenshot(), delay]);
    }
    /** Clicks a button of a node, and films until the view says a text. */
    async function film(node: string, name: string, text: RegExp): Promise<void> {
      const details = await selectNode(page, node);
      await details.getByRole('button', { name, exact: true }).focus();
      await shoot(1200);
      await page.keyboard.press('Enter');
      await page.waitForResponse(/ClusterService/);
      while (!text.test(await page.locator('.hosts').innerText())) {
        const start = performance.now();
        const [png] = await Promise.all([page.screenshot(), sleep(FRAME_MS)]);
        shots.push([png, performance.now() - start]);
      }
      // Once the nodes agree, a selection fades the rest of the graph.
      await page.keyboard.press('Escape');
      await page.waitForTimeout(FRAME_MS);
      await shoot(2000);
    }
    await shoot(1000);
    await film('Diane', 'Send news', /reached 10 of 10/);
    await film('Heather', 'Stop', /Heather is down/);
    await film('Andre', 'Send news', /cut off/);
    await film('Heather', 'Restart', /10 of 10 nodes hold.*caught up/s);
    const frames: Frame[] = [];
    for (const shot of shots) frames.push(await toFrame(page, ...shot));
    return encodeGif(frames, 127);
  } finally {
    await cluster.stop();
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
