/** Checks that the page is read-only on addresses other than loopback, unless there is a token. */
import { auditPage } from '../audit-page.ts';
import { serve } from '../served.ts';
import { inTab, type Stage } from '../stage.ts';
import { folderOf } from '../stored.ts';
import type { Tab } from '../tab.ts';
import { enterToken } from '../token.ts';

const EVERYWHERE = ['--host', '0.0.0.0'];
const TOKEN = 'the-token-of-this-check';
const FORM = '#/start?graph=example/karate&name=token&repetitions=2&seed=1';

/** The form must say so, and the service must reject requests to start. */
export async function readingOnly(stage: Stage): Promise<string[]> {
  const served = await serve([...EVERYWHERE, '--results', stage.results]);
  try {
    const empty = await inTab(stage, `${served.url}#/start`, (tab) =>
      checkReadOnlyForm(tab, 'reading-only'),
    );
    const filled = await inTab(stage, served.url + FORM, (tab) =>
      checkReadOnlyForm(tab, 'reading-only-graph'),
    );
    return [...empty, ...filled, ...(await refused(served.url, 'permission_denied'))];
  } finally {
    await served.stop();
  }
}

async function checkReadOnlyForm(tab: Tab, screenshot: string): Promise<string[]> {
  const { page } = tab;
  await page.getByText('This server is read-only.').waitFor();
  // A read-only server draws no example graphs, so the form must not announce a drawing.
  await page.getByText('Drawing the graph…').waitFor({ state: 'hidden' });
  const buttons = await page.getByRole('button', { name: 'Start', exact: true }).count();
  const seen = await auditPage(tab, screenshot);
  return buttons === 0 ? seen : [...seen, 'there is a button that starts'];
}

/** The web UI shows only the prompt until it has the token. Then calls, streams and a reload work. */
export async function token(stage: Stage): Promise<string[]> {
  const flags = [...EVERYWHERE, '--allow-start', '--insecure', '--results', stage.results];
  const served = await serve(flags, { env: { GOSSIP_TOKEN: TOKEN } });
  try {
    const wrong = await inTab(stage, served.url + FORM, async (tab) => {
      const { page } = tab;
      await page.getByRole('heading', { name: 'This server requires a token' }).waitFor();
      if (await page.getByRole('navigation').count()) return ['it shows views without the token'];
      await enterToken(tab, `${TOKEN}?`);
      await page.getByText('the token is invalid').waitFor();
      const seen = await auditPage(tab, 'token');
      await enterToken(tab, TOKEN);
      await page.locator('.jobs-to-be li').first().waitFor();
      await page.reload();
      await page.locator('.jobs-to-be li').first().waitFor();
      await page.getByRole('button', { name: 'Start', exact: true }).click();
      await page.getByRole('link', { name: 'View runs' }).waitFor();
      await folderOf(stage.results, 'token-default');
      return seen;
    });
    return [...wrong, ...(await refused(served.url, 'unauthenticated'))];
  } finally {
    await served.stop();
  }
}

/** Tries to start a simulation without a token. */
async function refused(url: string, expected: string): Promise<string[]> {
  const response = await fetch(`${url}gossip.v1.SimulationService/StartSimulations`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ examples: ['karate'] }),
  });
  const { code } = (await response.json()) as { code?: string };
  return code === expected ? [] : [`to start without a token is answered by ${code}`];
}
