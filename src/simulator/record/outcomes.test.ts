import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { listRunOutcomes } from './create-record.ts';
import { COMMON_OUTCOMES, OUTCOMES } from './outcomes.ts';

test('no outcome is added to all simulations, since stored results would lack its column', () => {
  assert.is(
    COMMON_OUTCOMES.map(({ name }) => name).join(' '),
    'num_rounds exchanges useful t50 t90 t99 max_load',
  );
  for (const { name, exists, existsWith } of OUTCOMES) assert.is(!exists, !existsWith, name);
});

test('the settings of a simulation decide which other outcomes it has', () => {
  const faults = { loss: 0.1 };
  const cases = [
    [{}, ''],
    [{ protocol: 'push-pull' }, 'messages'],
    [{ fanOut: 2 }, 'messages'],
    [{ interest: { k: 2 } }, 'messages residue traffic t_last'],
    [{ schedule: 'asynchronous' }, 'time50 time90 time99 time100'],
    [{ schedule: 'asynchronous', aggregate: 'mean' }, ''],
    [{ until: { coverage: 0.5 } }, 'reached'],
    [{ until: { quiet: 3 } }, ''],
    [{ faults }, 'messages lost reached'],
    [{ faults, aggregate: 'mean' }, 'messages lost reached sum_up sum_down sum_missing'],
    [{ faults, aggregate: 'mean', protocol: 'custom' }, 'messages lost reached'],
  ];
  for (const [settings, expected] of cases) {
    const found = listRunOutcomes({
      spec: { schedule: 'ascending', aggregate: 'minimum', ...settings },
    });
    const names = found.slice(COMMON_OUTCOMES.length).map(({ name }) => name);
    assert.is(names.join(' '), expected, JSON.stringify(settings));
  }
});

test.run();
