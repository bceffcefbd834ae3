/** The form starts with the graph and the question, and then shows what that question needs. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { auditPage } from '../audit-page.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';
import { drop } from './dropped.ts';

const LAPTOP = { width: 1280, height: 800 };
const FRIENDS =
  'ann bob\nann cy\nbob cy\ncy dora\ndora emil\nemil fay\nfay gus\ngus hana\nhana ivan';

/** For each question, the labels of some controls that it shows. It shows none of the other questions' labels. */
const SHOWN = {
  'How does a rumor spread?': ['push-sum', 'Informed node'],
  'How fast do nodes agree?': ['push-sum', 'Tolerance'],
  'What if messages are lost?': ['push-sum', 'Share of lost messages'],
  'Which broadcast is best?': ['Share of lost messages', 'Latency', 'Item size'],
  'When is a crash noticed?': ['Share of lost messages', 'Latency', 'Time of the crash'],
  'Compare chosen algorithms': ['All algorithms'],
  'Which strategy is fastest?': ['Running cluster', 'Share of lost messages', 'Informed node'],
};

/** Chooses each question on a dropped graph. */
export function formQuestions(stage: Stage): Promise<string[]> {
  return inTab(stage, `${stage.url}#/start`, async (tab) => {
    const { page } = tab;
    const wrong: string[] = [];
    await page.setViewportSize(LAPTOP);
    await drop(page, 'friends.txt', FRIENDS);
    await page.getByRole('img', { name: 'The graph friends' }).waitFor();
    for (const control of [
      page.getByLabel('Graph', { exact: true }),
      page.getByRole('radio', { name: 'Which strategy is fastest?', checked: true }),
      page.getByLabel('Share of nodes that are down'),
      page.getByRole('button', { name: 'Start', exact: true }),
    ]) {
      const { y, height } = (await control.boundingBox())!;
      if (y + height > LAPTOP.height) wrong.push(`${control} is below the first screen`);
    }
    for (const [index, [question, shown]] of Object.entries(SHOWN).entries()) {
      await page.getByRole('radio', { name: question }).check();
      for (const label of new Set(Object.values(SHOWN).flat())) {
        const isShown = await page.getByLabel(label, { exact: true }).isVisible();
        if (isShown !== shown.includes(label))
          wrong.push(`${question} ${isShown ? 'shows' : 'lacks'} ${label}`);
      }
      await accepted(page);
      wrong.push(...(await auditPage(tab, `form-question-${index + 1}`)));
    }
    return wrong;
  });
}

/** Selects all algorithms, removes one, and starts all. */
export async function allAlgorithms(stage: Stage): Promise<string[]> {
  const served = await serve(['--results', join(stage.folder, 'results-all')]);
  try {
    return await inTab(stage, `${served.url}#/start`, async (tab) => {
      const { page } = tab;
      await page.getByText('Compare chosen algorithms').click();
      const all = page.getByLabel('All algorithms');
      await page.getByLabel('Repetitions').fill('2');
      await all.check();
      await page.getByLabel('weighted factor, memory', { exact: true }).uncheck();
      await page.getByText('27 simulations with 54 runs').waitFor();
      const wrong = (await all.isChecked()) ? ['27 algorithms count as all'] : [];
      await all.check();
      await page.getByText('28 simulations with 56 runs').waitFor();
      await page.getByText(/^gossip run .* --algorithm all$/).waitFor();
      wrong.push(...(await auditPage(tab, 'form-all')));
      await page.getByRole('button', { name: 'Start', exact: true }).click();
      await page.getByRole('link', { name: 'Compare these 28' }).waitFor();
      return wrong;
    });
  } finally {
    await served.stop();
  }
}

/** Opens a link with a pair, and changes each layer, also to custom protocols. */
export async function protocolPairs(stage: Stage): Promise<string[]> {
  const served = await serve(['--results', stage.results, '--protocols', 'examples/protocols']);
  const link = '#/start?protocol=plumtree%2Bhyparview,gossipsub&nodes=20';
  try {
    const wrong = await inTab(stage, served.url + link, async (tab) => {
      const { page } = tab;
      const row = (number: number) => page.getByRole('group', { name: `Protocol ${number}` });
      const choose = (number: number, name: string, value: string) =>
        row(number).getByRole('combobox', { name }).selectOption(value);
      const starts = async (protocols: string) => {
        await page.getByText(`--protocol ${protocols} `).waitFor();
        await accepted(page);
      };
      await starts('plumtree+hyparview,gossipsub');
      await choose(2, 'Membership', 'swim');
      await choose(1, 'Broadcast', 'tell-few');
      await page.getByRole('button', { name: 'Add a protocol' }).click();
      await starts('tell-few+hyparview,gossipsub+swim,flood');
      const seen = await auditPage(tab, 'form-pairs');
      await choose(1, 'Membership', 'heartbeat');
      await page.locator('.protocols .wrong', { hasText: 'joins two custom protocols' }).waitFor();
      await row(1).getByRole('button', { name: 'Remove' }).click();
      await choose(1, 'Broadcast', '');
      await choose(2, 'Broadcast', 'push');
      await starts('swim,push');
      return seen;
    });
    // The browser prints this for a rejected request.
    return wrong.filter((text) => !/the server responded with a status of 400/.test(text));
  } finally {
    await served.stop();
  }
}

/** Opens a link with settings that its question does not need, and with values that no control offers. */
export function formLinks(stage: Stage): Promise<string[]> {
  const settings =
    'algorithm=WeightedFactor&algorithm=default_memory&protocol=push&start=source,random&latency=5ms' +
    '&faults.crash.count=2&faults.crash.at=1s&parameter.priorPartnerFactor=0.25';
  return inTab(stage, `${stage.url}#/start?graph=example/karate&${settings}`, async ({ page }) => {
    await page.getByText('4 simulations with 120 runs').waitFor();
    await page.getByRole('checkbox', { name: 'WeightedFactor', checked: true }).waitFor();
    const said = [
      await page.getByLabel('Start values', { exact: true }).inputValue(),
      ...(await page.locator('.filled > .folded > summary').allInnerTexts()),
    ].join('\n');
    return ['source,random', 'Protocols push', 'Latency: 5ms', 'crash: 2', 'factor: 0.25']
      .filter((text) => !said.includes(text))
      .map((text) => `"${text}" is hidden in: ${said}`);
  });
}

/** Waits until the server has accepted the current form. */
function accepted(page: Page): Promise<void> {
  return page.locator('.outcome[aria-busy=false] .jobs-to-be').waitFor({ state: 'attached' });
}
