/** Restarts the server while pages are open. They must report the outage and continue afterwards. */

import { auditPage } from '../audit-page.ts';
import { findNode, runLink, saidAt } from '../run-screen.ts';
import { serve } from '../served.ts';
import { CLUBS, gossip, inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
import { inContext } from '../tab.ts';

/** Browser messages for an unreachable server. */
const AWAY =
  /net::ERR_(CONNECTION_(REFUSED|RESET|CLOSED)|SOCKET_NOT_CONNECTED|INCOMPLETE_CHUNKED_ENCODING|EMPTY_RESPONSE)/;

export async function restart(stage: Stage): Promise<string[]> {
  const folder = await folderOf(stage.results, CLUBS[0]);
  const flags = ['--results', stage.results];
  let served = await serve(flags);
  try {
    const said = await inTab(stage, served.url + runLink(folder, 'karate'), async (tab) => {
      const { page } = tab;
      await saidAt(page, 'round 0 of ');
      const list = await inContext(tab.context, served.url);
      await list.page.getByLabel(`Compare ${folder}`).waitFor();
      await served.stop();
      const away = 'The server is unreachable.';
      for (const one of [page, list.page]) await one.getByText(away).waitFor();
      const wrong = await auditPage(tab, 'away');
      // Data that is already loaded can still be used.
      await page.keyboard.press('ArrowRight');
      await saidAt(page, 'round 1 of ');
      await gossip(
        'run',
        'examples/karate.yaml',
        '--algorithm',
        'default',
        '--repetitions',
        '2',
        '--name',
        'meanwhile',
        '--results',
        stage.results,
      );
      // The banner lasts only a few seconds, so watch both tabs from before the server is back.
      const tabs = [page, list.page];
      const banners = tabs.map((tab) => tab.getByText('Reconnected.').waitFor());
      void Promise.allSettled(banners);
      served = await serve(flags, { port: served.port });
      for (const [index, tab] of tabs.entries()) {
        await tab.bringToFront();
        await banners[index];
        await tab.getByText(away).waitFor({ state: 'detached' });
      }
      // Changes since then must appear automatically, and requests must work again.
      await list.page.getByRole('link', { name: 'meanwhile-default' }).waitFor();
      await page.bringToFront();
      // A page that becomes visible first looks for changes.
      await page.waitForTimeout(2000);
      await findNode(page, 33);
      return [...wrong, ...list.complaints];
    });
    return said.filter((text) => !AWAY.test(text));
  } finally {
    await served.stop();
  }
}
