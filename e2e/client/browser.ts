// node e2e/client/browser.ts: runs the client's conformance cases in a headless Chromium, against a node process.
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { CASES } from '../../src/client/methods.conformance.ts';
import { launchChromium } from '../../testing/chromium.ts';
import { check, exitCode } from '../../testing/report.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { withSites } from '../member/sites.ts';
import { servePage } from '../server/clients/connect-web/serve-page.ts';

const { outputFiles } = await build({
  stdin: {
    contents: `import { connect } from 'gossip/client';
      import { CASES } from '../../src/client/methods.conformance.ts';
      Object.assign(globalThis, { connect, CASES });`,
    resolveDir: fileURLToPath(new URL('.', import.meta.url)),
  },
  bundle: true,
  format: 'esm',
  write: false,
});
const served = await servePage(() => outputFiles[0].text);
const browser = await launchChromium();

await withSites(2, temporaryFolder(), async ([site, absent]) => {
  const tokens = { GOSSIP_TOKEN: 'secret', READ_TOKEN: 'reader' };
  await site.start({ HOSTNAME: 'a', ALLOW_ORIGINS: served.origin, ...tokens });
  const page = await browser.newPage();
  await page.goto(served.origin);
  const run = async (script: string) =>
    page.evaluate(`(async () => { ${script} })()`).then(() => []);
  const open = (token: string, ...urls: string[]) =>
    `connect(${JSON.stringify(urls)}, { token: '${token}' })`;

  for (const title of Object.keys(CASES))
    await check(`in Chromium, a client ${title}`, () =>
      run(`await CASES['${title}'](${open('secret', site.url)})`),
    );
  await check(
    'it writes past a node that is down, and a reader mirrors that, but cannot write',
    () =>
      run(`await ${open('secret', absent.url, site.url)}.put('flag', 'on');
      const reader = ${open('reader', absent.url, site.url)};
      const said = [(await reader.mirror('flag')).get('flag'), await reader.delete('flag').catch(({ reason }) => reason)];
      if (said.join() !== 'on,permission_denied') throw new Error(said.join());`),
  );
}).finally(() => browser.close());
served.close();
process.exit(exitCode());
