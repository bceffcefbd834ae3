// node e2e/package/browser.ts PROJECT GRAPH ROWS: compares the package that a project has installed, bundled for a headless
// Chromium, with a table that `gossip run` has printed. Needs Chromium on PATH.
import { readFileSync } from 'node:fs';
import { build } from 'esbuild';
import { launchChromium } from '../../testing/chromium.ts';

const [project, ...files] = process.argv.slice(2);
// For the platform of browsers, esbuild refuses every module of Node.
const { outputFiles } = await build({
  absWorkingDir: project,
  entryPoints: ['e2e/package/simulate.ts'],
  bundle: true,
  format: 'iife',
  globalName: 'page',
  platform: 'browser',
  write: false,
});
const browser = await launchChromium();
try {
  const page = await browser.newPage();
  await page.addScriptTag({ content: outputFiles[0].text });
  const [yaml, csv] = files.map((file) => readFileSync(file, 'utf8'));
  console.log(
    await page.evaluate(`page.compareRows(${JSON.stringify(yaml)}, ${JSON.stringify(csv)})`),
  );
} finally {
  await browser.close();
}
