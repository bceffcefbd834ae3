import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { withSites } from './sites.ts';

test('a node does not compress a large value, although fetch would accept that', () =>
  withSites(1, temporaryFolder(), async ([site]) => {
    const entry = { key: 'large', value: 'v'.repeat(5000) };
    await site.start();
    assert.equal(await site.call('Put', entry), {});
    const response = await fetch(`${site.url}/gossip.v1.EntryService/Get`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ key: entry.key }),
    });
    assert.equal(await response.json(), entry);
    assert.is(response.headers.get('content-encoding'), null);
  }));

test.run();
