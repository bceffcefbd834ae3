/** What the view Nodes draws of real node services: the value that spreads, and whom a selected node picks. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { keep } from '../kept.ts';
import { clickStep, selectNode, showsMoment } from '../nodes-screen.ts';
import { inTab, type Stage } from '../stage.ts';

export async function oneClick(stage: Stage): Promise<string[]> {
  const flags = ['--repetitions', '1', '--results', join(stage.folder, 'one-click')];
  const kept = await keep('examples/networks/kite.txt', ...flags);
  return inTab(stage, kept.url, async ({ page }) => {
    await page.getByRole('heading', { name: '10 real servers' }).waitFor();
    await showsMoment(page, '10 of 10 nodes hold');
    const moments = await page.locator('.moment b').evaluateHandle((line) => {
      const texts: string[] = [];
      const everything = { characterData: true, childList: true, subtree: true };
      new MutationObserver(() => texts.push(line.textContent)).observe(line, everything);
      return texts;
    });
    await page.getByRole('button', { name: 'Reset and play' }).click();
    await showsMoment(page, /run 2, round \d+: 10 of 10/);
    const texts = await moments.jsonValue();
    const holders = texts.map((text) => Number(/(\d+) of 10 nodes/.exec(text)![1]));
    const isSpreading = holders[0] === 1 && `${holders}` === `${holders.toSorted((a, b) => a - b)}`;
    const isInTurn = texts.some((text) => /exchange \d+ of 10/.test(text));
    return isSpreading && isInTurn ? [] : [`one click shows ${texts.join('; ')}`];
  }).finally(kept.stop);
}

/** Memory halves the weight of the partner, so the weights of the pick differ from those after it. */
export async function lastPick(stage: Stage): Promise<string[]> {
  const flags = ['--algorithm', 'default_memory', '--repetitions', '1'];
  const kept = await keep(
    'examples/networks/kite.txt',
    ...flags,
    '--results',
    join(stage.folder, 'last-pick'),
  );
  return inTab(stage, kept.url, async (tab) => {
    const { page } = tab;
    await clickStep(page, 'Reset nodes');
    await showsMoment(page, 'run 2, round 0:');
    const ike = await selectNode(page, 'Ike');
    await clickStep(page, 'Gossip');
    await ike.getByText(/^In round 1, this node asked (Heather|Jane)\.$/).waitFor();
    await ike.getByText('had weight 1, a chance of 50 % in one draw').waitFor();
    await ike.getByRole('cell', { name: '33.3 %' }).waitFor();
    await clickStep(page, 'One round');
    await selectNode(page, 'Jane', 'In round 1, this node asked Ike.', 'a chance of 100 %');
    return auditPage(tab, 'last-pick');
  }).finally(kept.stop);
}

export async function edgeWidths(stage: Stage): Promise<string[]> {
  const wrong: string[] = [];
  for (const algorithm of ['community_probabilities', 'overdue_reach', 'untold_betweenness']) {
    const flags = ['--algorithm', algorithm, '--repetitions', '1'];
    const results = join(stage.folder, `widths-${algorithm}`);
    const kept = await keep('examples/karate.yaml', ...flags, '--results', results);
    const problems = await inTab(stage, kept.url, async (tab) => {
      const { page } = tab;
      await page.evaluate(recordDrawing);
      await clickStep(page, 'Reset nodes');
      await clickStep(page, 'One round');
      await showsMoment(page, 'run 2, round 1:');
      await selectNode(page, '2');
      await page.locator('.sigma-picks:not(.empty)').waitFor();
      return [...(await compareWidths(page)), ...(await auditPage(tab, `widths-${algorithm}`))];
    }).finally(kept.stop);
    wrong.push(...problems.map((problem) => `${algorithm}: ${problem}`));
  }
  return wrong;
}

/** Runs in the page. Keeps the lines and texts of the latest drawing on each canvas. */
function recordDrawing(): void {
  const { prototype } = CanvasRenderingContext2D;
  const { clearRect, lineTo, fillText } = prototype;
  prototype.clearRect = function (...area) {
    Object.assign(this.canvas, { lines: [], texts: [] });
    clearRect.apply(this, area);
  };
  prototype.lineTo = function (x, y) {
    this.canvas.lines?.push({ x, y, width: this.lineWidth });
    lineTo.call(this, x, y);
  };
  prototype.fillText = function (text, x, y) {
    this.canvas.texts?.push({ x, y, text, isValue: this.font.startsWith('600') });
    fillText.call(this, text, x, y);
  };
}

/** Compares the first number in each row of the table with the width of the line that ends nearest to this neighbor's name. */
async function compareWidths(page: Page): Promise<string[]> {
  const table = page.getByRole('region', { name: 'Table of neighbors' });
  const names = await table.getByRole('rowheader').allInnerTexts();
  const sizes = (await table.locator('.weight').allInnerTexts()).map(Number.parseFloat);
  const lines = await page.locator('.sigma-picks').evaluate((canvas) => canvas.lines);
  const texts = await page.locator('.sigma-names').evaluate((canvas) => canvas.texts);
  if (lines.length !== names.length || new Set(sizes).size < 2)
    return [`${lines.length} lines for the neighbors ${names} with ${sizes}`];
  const scale = Math.max(...lines.map(({ width }) => width)) / Math.max(...sizes);
  return names.flatMap((name, row) => {
    const at = texts.find(({ text, isValue }) => text === name && !isValue);
    const distanceOf = ({ x, y }) => Math.hypot(x - at.x, y - at.y);
    const [line] = lines.toSorted((a, b) => distanceOf(a) - distanceOf(b));
    // No line is thinner than a pixel, and the table rounds.
    const isRight = Math.abs(line.width - Math.max(1, scale * sizes[row])) < 0.1;
    return isRight ? [] : [`${name} has ${sizes[row]} of ${sizes}, but a width of ${line.width}`];
  });
}
