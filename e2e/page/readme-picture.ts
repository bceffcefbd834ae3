// node e2e/page/readme-picture.ts: films two runs in time on the page, and writes docs/images/time.gif. Needs Chromium.
/// <reference path="../../src/simulation/pictures/gifenc.d.ts" />
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import gifenc from 'gifenc';
import type { Page } from 'playwright-core';
import { launchChromium } from '../../testing/chromium.ts';
import { serve } from './served.ts';
import { gossip } from './stage.ts';
import { openTab } from './tab.ts';

const RUN =
  'run --nodes 80 --peers 12 --latency 20ms..80ms --protocol flood,gossipsub --items 1 --repetitions 1 --seed 1';
const VIEWPORT = { width: 900, height: 800 };
/** The number of frames, and the index that means "as in the frame before". */
const [FRAMES, SAME] = [48, 63];

const results = mkdtempSync(join(tmpdir(), 'gossip-'));
await gossip(...RUN.split(' '), '--results', results);
const [browser, served] = await Promise.all([launchChromium(), serve(['--results', results])]);
try {
  const [flood, gossipsub] = readdirSync(results).sort();
  const link = `${served.url}#/time?simulation=${flood}&beside=${gossipsub}:1&time=0`;
  const { page } = await openTab(browser, link, VIEWPORT);
  await page.getByRole('heading', { name: /^Gossipsub/ }).waitFor();
  await page.evaluate(() => {
    for (const one of document.querySelectorAll<HTMLElement>('header, .timed-panel, .graph-zoom'))
      one.style.display = 'none';
  });
  const length = Number(await page.getByLabel('Time', { exact: true }).getAttribute('max'));
  const frames: Frame[] = [];
  for (let frame = 0; frame < FRAMES; frame++)
    frames.push(await frameAt(page, (0.75 * length * frame) / (FRAMES - 1)));
  writeFileSync('docs/images/time.gif', encode(frames));
} finally {
  await browser.close();
  await served.stop();
  rmSync(results, { recursive: true });
}

interface Frame {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint8Array;
}

async function frameAt(page: Page, time: number): Promise<Frame> {
  await page.getByLabel('Time', { exact: true }).evaluate((slider: HTMLInputElement, time) => {
    slider.value = `${time}`;
    slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
  }, time);
  const png = await page.locator('.timed-screen').screenshot();
  // The browser decodes the PNG.
  const { pixels, ...size } = await page.evaluate(async (png) => {
    const image = await createImageBitmap(new Blob([new Uint8Array(png)]));
    const { width, height } = image;
    const context = new OffscreenCanvas(width, height).getContext('2d')!;
    context.drawImage(image, 0, 0);
    return { width, height, pixels: context.getImageData(0, 0, width, height).data };
  }, new Uint8Array(png));
  return { ...size, pixels: new Uint8Array(pixels) };
}

function encode(frames: readonly Frame[]): Uint8Array {
  const encoder = gifenc.GIFEncoder();
  const colors = gifenc.quantize(frames[FRAMES >> 1].pixels, SAME);
  const indexes = frames.map(({ pixels }) => gifenc.applyPalette(pixels, colors));
  for (const [at, index] of indexes.entries()) {
    const changed = index.map((color, pixel) =>
      color === indexes[at - 1]?.[pixel] ? SAME : color,
    );
    encoder.writeFrame(changed, frames[0].width, frames[0].height, {
      ...(at === 0 && { palette: [...colors, [0, 0, 0]] }),
      delay: at === FRAMES - 1 ? 2000 : 120,
      dispose: 1,
      transparent: at > 0,
      transparentIndex: SAME,
    });
  }
  encoder.finish();
  return encoder.bytes();
}
