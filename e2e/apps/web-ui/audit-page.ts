/** Screenshots of a state of the page, and the problems that the accessibility checker axe finds. */
import { readFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { AxeResults } from 'axe-core';
import { NARROW, type Tab, WIDE } from './tab.ts';

/** Folder for the screenshots; git ignores it. */
export const PICTURES = 'artifacts/page';
const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** Axe checks both widths and both color schemes, which are all that can cause problems. */
const AXE_SEES = ['390-dark', '1440-light'];
/** Time for the page to adapt to a width or color scheme, in milliseconds. */
export const REST = 400;

/**
 * Takes screenshots of a state, wide and narrow, light and dark. Returns its problems: serious ones of axe, and a page
 * that is wider than the window. The tab is wide and light again afterwards.
 */
export async function auditPage({ page }: Tab, name: string): Promise<string[]> {
  const wrong: string[] = [];
  await mkdir(PICTURES, { recursive: true });
  for (const [width, viewport] of Object.entries({ '390': NARROW, '1440': WIDE })) {
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.setViewportSize(viewport);
      await page.emulateMedia({ colorScheme });
      await page.waitForTimeout(REST);
      const file = join(PICTURES, `${name}-${width}-${colorScheme}.png`);
      await page.screenshot({ path: file, fullPage: true, animations: 'disabled' });
      const where = `${name}, ${width} pixels, ${colorScheme}`;
      const problems = await findProblems({ page }, AXE_SEES.includes(`${width}-${colorScheme}`));
      wrong.push(...problems.map((problem) => `${where}: ${problem}`));
    }
  }
  return wrong;
}

/** Returns the problems at the current size and color scheme: a page that is too wide, and optionally those of axe. */
export async function findProblems(
  { page }: Pick<Tab, 'page'>,
  withAxe: boolean,
): Promise<string[]> {
  const over = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  const violations = withAxe ? await objections({ page }) : [];
  return [
    ...(over > 0 ? [`${over} pixels are outside on the right`] : []),
    ...violations.map(
      ({ id, impact, nodes }) => `axe: ${impact}: ${id}: ${nodes[0].html.slice(0, 200)}`,
    ),
  ];
}

/** Returns the tables, and their cells, that are cut off at 1280 pixels. The tab is wide again afterwards. */
export async function findClipped({ page }: Tab): Promise<string[]> {
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.waitForTimeout(REST);
  const clipped = await page
    .locator('.scroll, .scroll td')
    .evaluateAll((boxes) =>
      boxes
        .filter((box) => box.scrollWidth > box.clientWidth)
        .map((box) => `clipped at 1280 pixels: ${box.ariaLabel ?? box.textContent}`),
    );
  await page.setViewportSize(WIDE);
  return clipped;
}

async function objections({ page }: Pick<Tab, 'page'>): Promise<AxeResults['violations']> {
  // The debugger evaluates this, because the Content-Security-Policy of the page does not apply to it.
  await page.evaluate(AXE);
  const { violations } = await page.evaluate(() => {
    // A busy browser may still be fading from the colors of the other scheme.
    for (const transition of document.getAnimations()) transition.finish();
    return (globalThis as unknown as { axe: typeof import('axe-core') }).axe.run();
  });
  return violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
}
