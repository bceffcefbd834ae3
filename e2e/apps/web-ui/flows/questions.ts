/** Asks the questions like a new user, and checks the answers against the commands that the page shows. */
import { join } from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { unprinted } from '../printed.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';

/** Maximum number of bytes of the worker, with compression. */
const MAX_WORKER = 300_000;

const CRASH = /^On average, all nodes know of a crash after/;

/** By keyboard alone. */
export async function crashQuestion(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'none');
  const served = await serve(['--results', results]);
  try {
    return await inTab(stage, served.url, async (tab) => {
      const { page } = tab;
      const wrong: string[] = [];
      await tabTo(page, page.getByRole('link', { name: /notice a crash/ }));
      await page.keyboard.press('Enter');
      const first = await answer(page, CRASH);
      await tabTo(page, page.getByRole('textbox', { name: 'Nodes' }));
      await page.keyboard.type('5000');
      await page.getByText('Nodes: enter a whole number from 5 to 2,000.').waitFor();
      if ((await page.locator('.headline').innerText()).includes(first))
        wrong.push('the answer for 100 nodes stays');
      await page.keyboard.press('Backspace');
      await page.getByText(/^From \d+ of 20 runs so far/).waitFor();
      await answer(page, CRASH);
      // 20 runs of 70 s on 500 nodes.
      await page.getByText(/in 194 node-hours/).waitFor();
      await page.waitForURL(/nodes=500$/);
      wrong.push(...(await differences(stage, page)), ...(await auditPage(tab, 'question-crash')));
      await page.keyboard.press('Shift+Tab');
      await page.keyboard.press('Home');
      await page.getByText(/in 1\.6 node-hours/).waitFor();
      await page.getByRole('link', { name: 'SWIM or Scuttlebutt?' }).click();
      await answer(page, /\d+ times as many bytes with Scuttlebutt .* as with SWIM/);
      wrong.push(
        ...(await differences(stage, page)),
        ...(await auditPage(tab, 'question-detectors')),
      );
      await page.getByRole('link', { name: 'A lower phi threshold' }).click();
      await effect(page, /^With a phi threshold of 4 instead of 8/);
      wrong.push(...(await differences(stage, page)));
      await page.getByRole('button', { name: /^Compare .* Phi threshold/ }).click();
      await page.getByRole('combobox', { name: 'Preset' }).selectOption('Cassandra');
      await page.getByText(/three real nodes/).waitFor();
      await answer(page, CRASH);
      wrong.push(...(await differences(stage, page)));
      await page.goto(`${served.url}#/ask?nodes=20&loss=30&preset=local&suspicionMult=4,1`);
      await effect(page, /^With a suspicion multiplier of 1 instead of 4/);
      wrong.push(...(await differences(stage, page)));
      const [asked] = await page.locator('pre.command').allTextContents();
      await page
        .getByRole('link', { name: /^Refine and store/ })
        .first()
        .click();
      const refined = await page.getByRole('region', { name: 'Command line' }).innerText();
      const flags = (command: string) => `${command.trim().split(' --').sort()}`;
      return flags(refined) === flags(asked)
        ? wrong
        : [...wrong, `the form has ${refined}, not ${asked}`];
    });
  } finally {
    await served.stop();
  }
}

/** An invalid value stays with its message, whether it is typed or linked, and no other value is answered. */
export function invalidQuestion(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}#/ask?question=crash&nodes=30`, async (tab) => {
    const { page } = tab;
    const nodes = page.getByRole('textbox', { name: 'Nodes' });
    const wrong: string[] = [];
    for (const text of ['5000', '']) {
      await nodes.clear();
      await nodes.pressSequentially(text);
      await nodes.press('Tab');
      await page.waitForURL(text ? /nodes=5000$/ : /nodes=\+$/);
      await page.reload();
      await page.getByText('Nodes: enter a whole number from 5 to 2,000.').waitFor();
      if ((await nodes.inputValue()) !== text) wrong.push(`"${text}" is gone`);
    }
    await page.goto(`${stage.url}#/ask?question=crash&nodes=10&loss=80`);
    await page.getByText('To get an answer, correct "Lost messages".').waitFor();
    if (await page.getByRole('region', { name: 'Runs' }).isVisible()) wrong.push('it has runs');
    wrong.push(...(await auditPage(tab, 'question-invalid')));
    const loss = page.getByRole('textbox', { name: 'Lost messages' });
    await loss.clear();
    await loss.pressSequentially('0,5');
    await page.waitForURL(/loss=0%252C5/);
    await page.reload();
    await page.getByText('if you mean 0.5, write it with a point').waitFor();
    await loss.fill('5');
    await answer(page, CRASH);
    return wrong;
  });
}

/** From New simulation to all protocols, and to two sizes of the mesh. */
export function broadcastQuestion(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}#/start`, async (tab) => {
    const { page, context } = tab;
    const worker = context.waitForEvent('requestfinished', (one) =>
      one.url().includes('ask.worker'),
    );
    await page.getByRole('radio', { name: 'Which broadcast is best?' }).check();
    await page.getByRole('link', { name: /Which broadcast protocol/ }).click();
    await answer(page, /flooding is fastest.* bytes with flooding as with Plumtree/s);
    const wrong = [
      ...(await differences(stage, page)),
      ...(await auditPage(tab, 'question-broadcast')),
    ];
    const sent = await fetch((await worker).url(), {
      method: 'HEAD',
      headers: { 'Accept-Encoding': 'br' },
    });
    const bytes = Number(sent.headers.get('content-length'));
    console.log(`      the worker has ${(bytes / 1000).toFixed(0)} kB`);
    if (bytes === 0 || bytes > MAX_WORKER) wrong.push(`${bytes} bytes: at most ${MAX_WORKER}`);

    await page.getByLabel('Protocol of the second picture').selectOption('Plumtree');
    await page.locator('.timed-stage').getByRole('heading', { name: 'Plumtree' }).waitFor();

    await page.getByRole('textbox', { name: 'Mesh size' }).fill('8');
    await page.getByRole('button', { name: /^Compare .* Mesh size/ }).press('Space');
    await page.getByRole('textbox', { name: 'Compared with' }).fill('4');
    const mesh = /^With a mesh of 4 instead of 8, items take .*up from.* a node sends .*down from/;
    const said = await effect(page, mesh);
    wrong.push(...(await differences(stage, page)), ...(await auditPage(tab, 'question-mesh')));
    await page.waitForURL(/mesh=8%2C4/);
    await page.reload();
    if ((await effect(page, mesh)) !== said) wrong.push('its link shows another answer');

    await page.goto(`${stage.url}#/ask?question=broadcast&nodes=30&size=200&upload=2&loss=5`);
    await answer(page, /^No conclusion for gossipsub, Plumtree and flooding: .* backlog/);
    return [...wrong, ...(await differences(stage, page))];
  });
}

/** Waits for an answer from all runs and for its picture, and returns the answer. */
async function answer(page: Page, hasText: RegExp): Promise<string> {
  const text = await page
    .locator('.headline[aria-busy=false] .answer-text', { hasText })
    .innerText();
  await page.locator('.timed-stage :is(canvas, .membership)').first().waitFor();
  return text;
}

/** Like `answer`, but returns the details, which start with the effect of a setting. */
async function effect(page: Page, hasText: RegExp): Promise<string> {
  await page.locator('p.details', { hasText }).waitFor();
  await answer(page, /./);
  return page.locator('p.details', { hasText }).innerText();
}

function differences({ folder }: Stage, page: Page): Promise<string[]> {
  return unprinted(page, (...args) => gossip(...args, '--results', join(folder, 'asked')));
}

async function tabTo(page: Page, target: Locator): Promise<void> {
  for (let presses = 0; presses < 30; presses++) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  throw new Error(`Tab does not reach ${target}`);
}
