/** What restarts do to the entries of real processes. */
import { readdirSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../src/base/needs.fixture.ts';
import { temporaryFolder } from '../../testing/temporary-folder.ts';
import { until } from '../../testing/until.ts';
import { type Site, withSites } from './sites.ts';

const ENTRY = { key: 'mode', value: 'dark' };

async function startWithEntry(sites: Site[], variables = {}): Promise<void> {
  await Promise.all(sites.map((site) => site.start(variables)));
  await until('the seed is ready', async () => (await sites[0].probe()).isReady);
  assert.equal(await sites[0].call('Put', ENTRY), {});
  await Promise.all(sites.map((site) => site.untilHas(ENTRY.key)));
}

needs(test, 'POSIX')("the README's three nodes keep an entry through a stop of all", () => {
  const folder = temporaryFolder();
  return withSites(3, folder, async (sites) => {
    await startWithEntry(sites);
    await Promise.all(sites.map((site) => site.stop()));
    // The seed comes last, so the others must answer from their own files.
    for (const site of sites.toReversed()) {
      await site.start();
      assert.equal(await site.call('Get', { key: ENTRY.key }), ENTRY);
    }
    assert.equal(await sites[0].call('Put', { key: 'later', value: '1' }), {});
    await Promise.all(sites.map((site) => site.untilHas('later')));
    await Promise.all(sites.map((site) => site.stop()));
    assert.equal(readdirSync(folder).sort(), ['site1.state', 'site2.state', 'site3.state']);
  });
});

needs(test, 'POSIX')(
  'without files, a retired seed stops a rolling restart at its first node',
  () => {
    const folder = temporaryFolder();
    const inMemory = { STATE_FILE: 'none' };
    return withSites(3, folder, async (sites, seedAddress) => {
      const [seed, first, last] = sites;
      await startWithEntry(sites, inMemory);
      await seed.stop();
      await first.stop();
      await first.start(inMemory);
      // Each call waits 7 s, so the two outlast the longest wait of a node that may found a cluster.
      for (const [method, message] of Object.entries({ List: {}, Put: ENTRY })) {
        const answer = await first.call(method, message);
        assert.is(answer.code, 'unavailable');
        assert.match(answer.message, seedAddress);
      }
      const { isReady, text } = await first.probe();
      assert.not(isReady);
      assert.match(text, `no seed in JOIN answers: ${seedAddress}`);
      assert.equal(await last.call('Get', { key: ENTRY.key }), ENTRY);
      assert.equal(readdirSync(folder), []);
    });
  },
);

test.run();
