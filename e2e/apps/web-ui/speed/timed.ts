/** Measures the frames of a run in time. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { PICTURES } from '../audit-page.ts';
import { gossip } from '../stage.ts';
import { openTab } from '../tab.ts';
import { timeTasks } from './script.ts';

const FRAMES = 100;
const MIN_FLYING = 5000;

/** Plays a protocol on 1,000 nodes, and describes its frames with just over 5,000 messages in flight, and with more. */
export async function timeFrames(
  browser: Browser,
  url: string,
  results: string,
  protocol: string,
): Promise<string> {
  const flags = `--nodes 1000 --protocol ${protocol} --name timed-${protocol} --latency 10ms..150ms --items 1 --repetitions 1 --seed 1`;
  await gossip('run', ...flags.split(' '), '--results', results);
  const folder = readdirSync(results).find((name) => name.startsWith(`timed-${protocol}`));
  const { page, close } = await openTab(browser, `${url}#/time?simulation=${folder}&time=0`);
  const length = Number(await page.locator('.timeline [type=range]').getAttribute('max'));
  const spread = (from: number, until: number) =>
    Array.from({ length: FRAMES }, (_, frame) => from + ((until - from) * frame) / FRAMES);
  const all = spread(0, length);
  const counts = await show(page, all);
  const texts: string[] = [];
  for (const most of [1.4 * MIN_FLYING, Infinity]) {
    const first = counts.findIndex((count) => count >= MIN_FLYING);
    const end = counts.findIndex((count, at) => at > first && (count > most || count < MIN_FLYING));
    let flying: number[] = [];
    const { scripts, all: tasks } = await timeTasks(page, async () => {
      flying = await show(page, spread(all[first], all.at(end)!));
    });
    texts.push(
      `a frame with ${Math.min(...flying)} to ${Math.max(...flying)} messages takes ${(tasks / FRAMES).toFixed(1)} ms of the main thread, ${(scripts / FRAMES).toFixed(1)} ms in scripts`,
    );
  }
  await page.screenshot({ path: join(PICTURES, `timed-${protocol}.png`) });
  await close();
  return texts.join('; ');
}

/** Shows each time for one frame, and returns the numbers of messages in flight. */
function show(page: Page, times: readonly number[]): Promise<number[]> {
  return page.evaluate(async (times) => {
    const slider = document.querySelector<HTMLInputElement>('.timeline [type=range]')!;
    const counts: number[] = [];
    for (const time of times) {
      slider.value = `${time}`;
      slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
      await new Promise(requestAnimationFrame);
      const [, count] = /([\d,]+) in flight/.exec(document.querySelector('.moment')!.textContent!)!;
      counts.push(Number(count.replaceAll(',', '')));
    }
    return counts;
  }, times);
}
