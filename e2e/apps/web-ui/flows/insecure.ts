/** Plain HTTP on another host is not a secure context: it lacks crypto.randomUUID, crypto.subtle and navigator.clipboard. */
import { join } from 'node:path';
import { build } from 'esbuild';
import { freePort } from '../../../../src/server/free-port.fixture.ts';
import { serve } from '../served.ts';
import { gossip, inTab, type Stage } from '../stage.ts';

const HOST = 'gossip.test';

/** The Chromium flag that this flow needs. Browsers trust loopback addresses, but not other names that resolve to them. */
export const RESOLVER_FLAG = `--host-resolver-rules=MAP ${HOST} 127.0.0.1`;

/** Uses the web UI, the playground and the library on such an origin, and returns the problems. */
export async function insecureOrigin(stage: Stage): Promise<string[]> {
  const port = await freePort();
  const url = `http://${HOST}:${port}/`;
  const playground = join(stage.folder, 'playground.html');
  await gossip('page', 'playground', '--output', playground);
  const served = await serve(['--public-url', url, '--results', stage.results], { port });
  try {
    const problems = await inTab(stage, `${url}#/ask?nodes=5`, async ({ page }) => {
      if (await page.evaluate('isSecureContext')) return [`${url} is a secure context`];
      await page.getByText(/in 1\.6 node-hours/).waitFor();
      await page.getByRole('heading', { name: 'The same numbers in a terminal' }).waitFor();
      const copyButtons = await page.getByRole('button', { name: /^Copy/ }).count();

      await page.route('**/playground.html', (route) => route.fulfill({ path: playground }));
      await page.goto(`${url}playground.html#/gossip`);
      await page.locator('.result:not([aria-busy="true"])', { hasText: / rounds/ }).waitFor();
      await page.goto(`${url}playground.html#/loss`);
      await page.locator('.timed-stage canvas').first().waitFor();

      await page.evaluate(await bundleLibrary());
      await page.evaluate(
        `gossip.simulate('0 1\\n1 2', { algorithm: 'betweenness_weighted', seed: 1 })`,
      );
      await page.evaluate(`gossip.simulate({ nodes: 5, protocol: 'flood', seed: 1 })`);
      return copyButtons === 0 ? [] : ['it offers a Copy button without a clipboard'];
    });
    // Chromium says this of every such origin, and nothing depends on the header.
    return problems.filter((text) => !text.includes('Opener-Policy header has been ignored'));
  } finally {
    await served.stop();
  }
}

async function bundleLibrary(): Promise<string> {
  const { outputFiles } = await build({
    stdin: {
      contents: `import * as gossip from 'gossip'; globalThis.gossip = gossip;`,
      resolveDir: '.',
    },
    bundle: true,
    platform: 'browser',
    write: false,
  });
  return outputFiles[0].text;
}
