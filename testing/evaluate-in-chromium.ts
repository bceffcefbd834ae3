import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { launchChromium } from './chromium.ts';

/**
 * Bundles a module, and returns the result of a call such as `count(3)` to one of its exports in a headless Chromium.
 *
 * @throws Error if Chromium is not on PATH, or if the call throws
 */
export async function evaluateInChromium<T>(module: URL, call: string): Promise<T> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(module)],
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
    return await page.evaluate<T>(`page.${call}`);
  } finally {
    await browser.close();
  }
}
