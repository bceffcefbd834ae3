/** Opens the playground from the web UI, and returns. Its scripts and workers must run under the server's policy. */
import { findProblems } from '../audit-page.ts';
import { inTab, type Stage } from '../stage.ts';
import { NARROW } from '../tab.ts';

export function servedPlayground(stage: Stage): Promise<string[]> {
  return inTab(stage, stage.url, async ({ page }) => {
    const response = page.waitForResponse(/playground\.html$/);
    await page.getByRole('link', { name: 'Playground' }).click();
    const policy = (await response).headers()['content-security-policy'] ?? '';
    await page.locator('.result:not([aria-busy="true"])', { hasText: / rounds/ }).waitFor();
    await page.locator('.graph-canvas .sigma-nodes').first().waitFor();
    await page.getByRole('link', { name: 'Back to the web UI' }).click();
    await page.getByRole('link', { name: 'New simulation' }).first().waitFor();
    const isStrict = policy.includes("default-src 'none'") && !policy.includes('unsafe-');
    return isStrict ? [] : [`its Content-Security-Policy: ${policy}`];
  });
}

/** The URL holds the choices of the Sandbox and of a lesson. */
export function playgroundChoices(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}playground.html#/play`, async ({ page }) => {
    const commands = page.locator('pre', { hasText: /generate grid .*--seed 7/ });
    await page.getByRole('combobox', { name: 'Network' }).selectOption('grid');
    await page.getByRole('textbox').fill('7');
    await page.getByRole('link', { name: 'Hubs' }).dispatchEvent('click');
    await page.getByRole('radio').last().check();
    await page.reload();
    const isKept = await page.getByRole('radio').last().isChecked();
    await page.goBack();
    await commands.waitFor({ state: 'attached' });
    await page.getByRole('textbox').fill('-1');
    await page.getByText('Seed: enter a whole number').waitFor();
    await commands.waitFor({ state: 'detached' });
    return isKept ? [] : ['a reload forgets the choice of a lesson'];
  });
}

/** On a phone, each lesson opens with its text, and its figure comes before the link to the next one. */
export function lessonsOnPhone(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}playground.html#/order`, async ({ page }) => {
    await page.setViewportSize(NARROW);
    const next = page.getByRole('link', { name: /^Next: / });
    const wrong: string[] = [];
    for (const lesson of ['order', 'loss']) {
      await page.locator(`nav [href="#/${lesson}"][aria-current]`).waitFor();
      await page.locator('.result[aria-busy="false"]').waitFor();
      const timeline = page.locator('.timeline');
      await timeline.waitFor();
      const [heading, figure, link] = await Promise.all(
        [page.locator('h1'), page.locator('.figure, .first-run'), next].map(
          async (part) => (await part.boundingBox())!.y,
        ),
      );
      if (heading < 0 || heading > NARROW.height / 2) wrong.push(`${lesson} opens at ${-heading}`);
      if (figure < heading || link < figure) wrong.push(`${lesson}: the figure is out of order`);
      wrong.push(
        ...(await timeline.evaluate(findOverlaps)),
        ...(await findProblems({ page }, true)),
      );
      await next.click();
    }
    return wrong;
  });
}

/** Returns the labels of a timeline that touch a curve, or the next label. */
function findOverlaps(timeline: Element): string[] {
  const labels = [...timeline.querySelectorAll('.ticks span, .end')];
  const parts = [...labels, ...timeline.querySelectorAll('.track > svg')];
  const touch = (a: DOMRect, b: DOMRect) =>
    a.left < b.right + 4 && b.left < a.right + 4 && a.top < b.bottom && b.top < a.bottom;
  return labels
    .filter((label) =>
      parts.some(
        (part) =>
          part !== label && touch(label.getBoundingClientRect(), part.getBoundingClientRect()),
      ),
    )
    .map(({ textContent }) => `the label "${textContent}" touches something`);
}
