import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { complete } from '../../../graph/generators/index.ts';
import { createSteps } from '../../engine/rounds/steps.ts';
import { behaviorWith, RUMOR } from '../../engine/theory.fixture.ts';
import { BASE } from '../configuration.fixture.ts';

const faults = (loss: number) => ({ loss, outages: [], partitions: [] });
const graph = complete(20);

test('without feedback, a node loses interest even if all its messages are lost', async () => {
  for (const name of ['push', 'push-pull'] as const) {
    for (const schedule of ['ascending', 'synchronous'] as const) {
      const behavior = behaviorWith(name, { after: 'blind', by: 'counter', k: 2 });
      const steps = createSteps({
        ...BASE,
        ...RUMOR,
        graph,
        schedule,
        behavior,
        faults: faults(1),
      });
      await steps.reset(1, null);
      assert.is(steps.runRound(1).converged, false);
      assert.is(steps.runRound(2).converged, true, `${name}, ${schedule}`);
    }
  }
});

test('with feedback, a node keeps its interest as long as it gets no reply', async () => {
  const behavior = behaviorWith('push', { after: 'feedback', by: 'counter', k: 1 });
  const steps = createSteps({ ...BASE, ...RUMOR, graph, behavior, faults: faults(1) });
  await steps.reset(1, null);
  for (let round = 1; round <= 5; round++) assert.is(steps.runRound(round).converged, false);
});

test('a protocol without replies cannot lose them', async () => {
  const steps = createSteps({
    ...BASE,
    ...RUMOR,
    graph,
    behavior: behaviorWith('push'),
    faults: faults(0.5),
  });
  await steps.reset(1, null);
  steps.runRound(1);
  assert.equal(new Set(steps.exchanges().fates), new Set(['delivered', 'request lost']));
});

test.run();
