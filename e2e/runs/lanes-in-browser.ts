// node e2e/runs/lanes-in-browser.ts [COUNT]: checks that repetitions in lanes are the same in a headless Chromium as on
// Node, and the same as one by one. Needs Chromium on PATH.
import * as assert from 'node:assert/strict';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { launchChromium } from '../../testing/chromium.ts';
import { roundsInLanes } from './rounds-in-lanes.ts';

const count = Number(process.argv[2] ?? 30);
const { outputFiles } = await build({
  entryPoints: [fileURLToPath(new URL('rounds-in-lanes.ts', import.meta.url))],
  bundle: true,
  format: 'iife',
  globalName: 'page',
  target: 'es2022',
  write: false,
});
const browser = await launchChromium();
try {
  const page = await browser.newPage();
  await page.addScriptTag({ content: outputFiles[0].text });
  const theirs = await page.evaluate<number[]>(`page.roundsInLanes(${count})`);
  assert.deepEqual(theirs, await roundsInLanes(count));
  console.log(`${theirs.length} simulations in ${browser.browserType().name()} are as on Node`);
} finally {
  await browser.close();
}
