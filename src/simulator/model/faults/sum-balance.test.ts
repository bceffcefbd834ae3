import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../base/random/index.ts';
import { createHost } from '../../engine/host.ts';
import { createHosts } from '../../engine/testing/hosts.ts';
import { configurations, faults, isForShards } from '../configuration.fixture.ts';
import type { HostConfiguration } from '../configuration.ts';
import { PLAIN } from '../node/settings.ts';

/** Number of configurations to try; `.ci/run long-fuzz` tries more. */
const CONFIGURATIONS = Number(process.env.GOSSIP_FUZZ ?? 200);

test('the balance of a sum adds up after each round for random faults, and does not depend on hosts', async () => {
  const settings = fc.record({
    configuration: configurations,
    faults,
    hosts: fc.integer({ min: 1, max: 4 }),
  });
  await fc.assert(
    fc.asyncProperty(settings, async ({ configuration: any, faults, hosts }) => {
      const configuration = { ...any, aggregate: 'mean', faults } as const;
      const hasMean = (configuration.behavior ?? PLAIN).protocol.aggregates.includes('mean');
      fc.pre(hasMean && !configuration.behavior?.interest && isForShards(configuration));
      await checkBalance(configuration, hosts);
    }),
    { seed: 1, numRuns: CONFIGURATIONS },
  );
});

/** Checks the balance after each of some rounds. */
async function checkBalance(configuration: HostConfiguration, hosts: number): Promise<void> {
  const host = createHost();
  await host.configure(configuration);
  await host.reset(1);
  const sum = (numbers: Iterable<number>) => [...numbers].reduce((all, one) => all + one, 0);
  const start = sum(await host.values());
  const { nodeCount } = configuration.graph;
  const draw = sequence(deriveKey([configuration.seed % 2 ** 32]));
  const shards = createHosts(configuration, Math.min(hosts, nodeCount), draw);
  shards.reset(1);
  const keepsSum = (configuration.behavior ?? PLAIN).protocol.sum !== undefined;
  for (let round = 1; round <= 6; round++) {
    await host.runRound(round);
    const { sums } = await host.damage!();
    const [parts] = await shards.runRounds(round, round);
    const of = (name: 'held' | 'missing') => parts.flatMap((part) => [...part[name]]);
    assert.equal(of('held'), [...(sums?.held ?? [])]);
    assert.equal(of('missing'), [...(sums?.missing ?? [])]);
    assert.is(sums !== null, keepsSum);
    if (sums === null) continue;
    const now = sum(sums.held) + sum(sums.missing);
    assert.ok(Math.abs(now - start) <= 1e-9 * (1 + start), `round ${round}: ${now}, not ${start}`);
    const { loss, outages, partitions } = configuration.faults!;
    if (loss === 0 && outages.length + partitions.length === 0) assert.is(sum(sums.missing), 0);
  }
}

test.run();
