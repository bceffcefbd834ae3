import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { settingValues } from './setting-values.ts';
import { simulationSpec } from './settings.ts';

const valuesOf = (fields) =>
  settingValues(simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...fields }));

test('fills in defaults, and leaves out what does not apply', () => {
  assert.equal(valuesOf({ seed: 4, repetitions: 9 }), {
    aggregate: 'minimum',
    protocol: 'push-pull',
    fan_out: 1,
    schedule: 'ascending',
    redraw: 'graph',
    communities: 'louvain',
    loss: 0,
  });
});

test('gives each field of a nested setting its own value', () => {
  const values = valuesOf({
    start: 'source',
    schedule: 'asynchronous',
    interest: { k: 3 },
    faults: { loss: 0.1, pause: { nodes: [1, 'b'], from: 2, until: 4 }, crash: { rate: 0.5 } },
  });
  const { source, sources, clock_rate, interest_k, loss, pause_nodes, crash_amnesia } = values;
  assert.equal(
    [source, sources, clock_rate, interest_k, loss, pause_nodes, crash_amnesia],
    ['random', 1, 1, 3, 0.1, '1 b', 'false'],
  );
  assert.not('churn_share' in values);
});

test.run();
