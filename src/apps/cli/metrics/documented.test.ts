import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { documented, exposed } from '../../../server/telemetry/exposed.fixture.ts';
import { scrapes } from './endpoints.fixture.ts';

const DOCS = readFileSync(
  new URL('../../../../docs/operate/kubernetes/operate.md', import.meta.url),
  'utf8',
);

test('docs/operate/kubernetes/operate.md lists exactly our metrics, with their labels', async () => {
  for (const [program, scrape] of Object.entries(await scrapes())) {
    const own = [...exposed(scrape)].filter(([name]) => name.startsWith('gossip_'));
    assert.equal(
      Object.fromEntries(documented(DOCS, program)),
      Object.fromEntries(own),
      `the metrics of ${program}`,
    );
  }
});

test.run();
