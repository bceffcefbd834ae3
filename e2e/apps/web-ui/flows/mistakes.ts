/** Makes common mistakes. Each must get a message that says what to do, and that advice must work. */
import { join } from 'node:path';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
import type { Tab } from '../tab.ts';
import { refused } from './form.ts';

export async function mistakes(stage: Stage): Promise<string[]> {
  const results = join(stage.folder, 'results-mistakes');
  const flags = '--algorithm default,default_memory --name ten --repetitions 10 --seed 1';
  await gossip('run', 'examples/karate.yaml', ...flags.split(' '), '--results', results);
  const folder = await folderOf(results, 'ten-default');
  const other = await folderOf(results, 'ten-default-memory');
  const { url, stop } = await serve(['--results', results]);
  try {
    return [
      ...(await inTab(stage, `${url}#/start`, wrongNumbers)),
      ...(await inTab(stage, `${url}#/start?graph=example/karate&repetitions=1`, startOffline)),
      ...(await inTab(stage, `${url}#/run?simulation=${folder}`, missingRun)),
      ...(await inTab(stage, `${url}#/compare?with=${folder}&with=${other}`, missingRun)),
      ...(await inTab(stage, `${url}#/run?simulation=${folder}&run=50`, linkToMissingRun)),
    ];
  } finally {
    await stop();
  }
}

async function wrongNumbers({ page }: Tab): Promise<string[]> {
  const loss = page.getByLabel('Share of lost messages', { exact: true });
  const down = page.getByLabel('Share of nodes that are down', { exact: true });
  await loss.fill('0,05');
  const wrong = await refused(loss, 'if you mean 0.05, write it with a point');
  await loss.fill('0.05');
  await down.fill('10');
  wrong.push(...(await refused(down, '"Share of nodes that are down": 10 is not valid')));
  wrong.push(...(await refused(down, 'if you mean 10 %, write 0.1')));
  return wrong;
}

async function startOffline({ page, context, complaints }: Tab): Promise<string[]> {
  const start = page.getByRole('button', { name: 'Start', exact: true });
  await page.locator('.jobs-to-be li').waitFor();
  await context.setOffline(true);
  await start.click();
  const said = await page.locator('.outcome .wrong').innerText();
  await context.setOffline(false);
  await start.click();
  await page.getByRole('link', { name: 'View runs' }).waitFor();
  // The browser logs each request that fails.
  complaints.splice(0, Infinity, ...complaints.filter((text) => !text.includes('net::ERR_')));
  return /^cannot reach the server.* try again/i.test(said) ? [] : [`Start, offline: ${said}`];
}

async function missingRun({ page }: Tab): Promise<string[]> {
  const field = page.getByRole('textbox', { name: /^Run/ });
  await field.selectText();
  await page.keyboard.type('50\n', { delay: 100 });
  if (page.url().includes('run=5')) return [`typing run 50 of 10 opens ${page.url()}`];
  const wrong = await refused(field, 'Enter a whole number from 1 to 10.');
  await field.fill('10');
  await field.press('Enter');
  await page.waitForURL(/run=10/);
  await field.press('ArrowDown');
  await page.waitForURL(/run=9/);
  return wrong;
}

async function linkToMissingRun({ page }: Tab): Promise<string[]> {
  await page.locator('.notice .wrong, .notice.wrong').waitFor();
  const links = await page.locator('.notice').getByRole('link').count();
  return links === 1 ? [] : ['a link to run 50 of 10 is a dead end'];
}
