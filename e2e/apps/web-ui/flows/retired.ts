/** A member leaves while it is selected, and while its graph is being drawn. */
import { serveNodes } from '../../../../src/node/index.ts';
import { freePort } from '../../../../src/server/free-port.fixture.ts';
import { selectNode, showsMoment } from '../nodes-screen.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';

export async function retiredMember(stage: Stage): Promise<string[]> {
  const seed = await freePort();
  const shared = { join: [`127.0.0.1:${seed}`], period: '100ms', port: 0, log() {} };
  const join = (name: string, peerPort = 0) =>
    serveNodes([{ ...shared, name, peerPort }], '127.0.0.1');
  const nodes = [await join('ann', seed)];
  const hosts = `127.0.0.1:${nodes[0].nodes[0].port}`;
  const served = await serve(['--results', stage.results, '--hosts', hosts]);
  nodes.push(await join('bob'));
  return inTab(stage, `${served.url}#/hosts`, async ({ page }) => {
    await showsMoment(page, '1 more member not watched');
    await selectNode(page, 'bob');
    await page.locator('.graph-canvas .sigma-nodes').waitFor();
    // The old drawing outlasts the new report by a frame, and a resize makes it draw in that one.
    await page.evaluate(function resize() {
      dispatchEvent(new Event('resize'));
      requestAnimationFrame(resize);
    });
    await nodes.pop()!.stop();
    await page.locator('.moment', { hasText: 'not watched' }).waitFor({ state: 'detached' });
    await selectNode(page, 'ann', 'It has no neighbors now.');
    return [];
  }).finally(() => Promise.all([served.stop(), ...nodes.map((node) => node.stop())]));
}
