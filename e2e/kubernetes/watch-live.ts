// node e2e/kubernetes/watch-live.ts: watches a live run on pods in the web UI, from its results in MinIO. Needs
// Chromium, and deploy/try on the cluster that KUBECONFIG names.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { launchChromium } from '../../testing/chromium.ts';
import { NAMESPACE, remove, withStorage } from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';
import { serve } from '../apps/web-ui/served.ts';
import { gossip, inTab } from '../apps/web-ui/stage.ts';

const FLAGS = `--name watched --live --protocol flood --nodes 12 --nodes-per-host 6 --latency 40ms..120ms --items 30 --item-interval 1s --duration 30s --repetitions 1 --seed 1 --on kubernetes --namespace ${NAMESPACE}`;

const results = mkdtempSync(join(tmpdir(), 'gossip-watched-'));
await withStorage(async (_, env) => {
  const [browser, served] = await Promise.all([
    launchChromium(),
    serve(['--results', 's3://simulations'], { env }),
  ]);
  try {
    await check(
      'the web UI shows a live run on pods as it happens, and then beside its prediction',
      () =>
        inTab({ browser }, served.url, async ({ page }) => {
          async function watch() {
            await page.getByRole('link', { name: 'Watch it' }).click();
            await page.getByText('This run is in progress.').waitFor();
            await page.getByText(/ [1-9][\d,]* messages so far/).waitFor();
            await page.getByRole('heading', { name: 'Its prediction' }).waitFor();
          }
          await Promise.all([gossip('run', ...FLAGS.split(' '), '--results', results), watch()]);
          return [];
        }),
    );
  } finally {
    await Promise.all([browser.close(), served.stop(), remove('watched-default')]);
    rmSync(results, { recursive: true });
  }
});
process.exitCode = exitCode();
