/** Views store their state in the URL after a pause. A user who leaves during that pause must not be taken back. */
import type { Page } from 'playwright-core';
import { inTab, type Stage } from '../stage.ts';

/** Time for which the browser is busy, in milliseconds. It is longer than the pause. */
const BUSY = 1000;

/** For each such view: its link, a field, and a value for it. The overview has a filter once a simulation is stored. */
const VIEWS = [
  ['#/start', 'Seed', '7'],
  ['#/simulations', 'Filter', 'karate'],
] as const;

export async function leaving(stage: Stage): Promise<string[]> {
  const wrong: string[] = [];
  for (const [link, label, text] of VIEWS) {
    const found = await inTab(stage, stage.url + link, async ({ page }) => {
      await typeAndLeave(page, label, text);
      const { hash } = new URL(page.url());
      return hash === '#/hosts' ? [] : [`after leaving ${link}, the web UI is at ${hash}`];
    });
    wrong.push(...found);
  }
  return wrong;
}

/** Runs in the page, so that the pause cannot end between typing and leaving. Resolves after the pause. */
function typeAndLeave(page: Page, label: string, text: string): Promise<void> {
  return page.getByLabel(label).evaluate(
    async (field: HTMLInputElement, { text, busy }) => {
      const drawn = () => new Promise((done) => requestAnimationFrame(() => setTimeout(done)));
      field.value = text;
      field.dispatchEvent(new InputEvent('input', { bubbles: true }));
      await drawn();
      await drawn();
      location.hash = '#/hosts';
      const end = performance.now() + busy;
      while (performance.now() < end);
      await drawn();
      await drawn();
    },
    { text, busy: BUSY },
  );
}
