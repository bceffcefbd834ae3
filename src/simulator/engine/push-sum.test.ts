/** Kempe, Dobra, Gehrke: "Gossip-based computation of aggregate information", FOCS 2003. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete, ring } from '../../graph/generators/index.ts';
import { BASE } from '../model/configuration.fixture.ts';
import { SCHEDULES } from '../model/schedule/schedule.ts';
import { createNaive } from './testing/naive.ts';
import { behaviorWith, hostOf, mean } from './theory.fixture.ts';

const GRAPHS = [
  ['a complete graph', complete(40), 60],
  ['a ring', ring(16), 500],
] as const;

for (const [name, graph, rounds] of GRAPHS) {
  test(`push-sum on ${name} keeps both sums, and all estimates converge to the mean`, async () => {
    for (const schedule of SCHEDULES) {
      const configuration = {
        ...BASE,
        graph,
        schedule,
        aggregate: 'mean' as const,
        behavior: behaviorWith('push-sum'),
      };
      const host = await hostOf(configuration);
      // A host shows only the estimates. The oracle, whose estimates are the same, also shows what nodes keep.
      const naive = createNaive(configuration);
      await host.reset(1);
      naive.reset(1);
      const sum = mean(naive.nodes.map((node) => node.sum));
      for (let round = 1; round <= rounds; round++) {
        await host.runRound(round);
        if (round > 40) continue;
        naive.runRound(round);
        assert.equal(
          [...(await host.values())],
          naive.nodes.map(({ value }) => value),
        );
        const now = mean(naive.nodes.map((node) => node.sum));
        assert.ok(Math.abs(now / sum - 1) < 1e-12, `${schedule}: sum ${now} of ${sum}`);
        const weight = mean(naive.nodes.map((node) => node.weight));
        assert.ok(Math.abs(weight - 1) < 1e-12, `${schedule}: weight ${weight}`);
      }
      const farthest = Math.max(...(await host.values()).map((value) => Math.abs(value - sum)));
      assert.ok(farthest < 1e-6 * sum, `${schedule}: ${farthest} from ${sum}`);
    }
  });
}

test.run();
