import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { partsOf } from '../../base/errors/index.ts';
import { createCase, createTarget } from './fuzz.fixture.ts';
import { runCase } from './run-case.ts';
import { search } from './search.ts';
import { runSeries } from './series.ts';

async function searchOnce({ check = undefined, quiet = undefined, ...settings }, handlers = {}) {
  const target = await createTarget(handlers, { settings, check, quiet, faults: ['pause'] });
  const { tried } = await search({
    seed: 2,
    runs: 1,
    budget: 1e6,
    jobs: 1,
    signal: new AbortController().signal,
    startWorker: () => ({ runSeries: (series, onRun) => runSeries(target, series, onRun) }),
  });
  return tried;
}

const listBlamed = ({ text }) =>
  partsOf(text).flatMap((part) => (typeof part === 'string' ? [] : part.setting));
const rollout = (changes = {}) => ({ rollingRestart: { share: 1, at: '10s', ...changes } });
const crashAt = (at, count = 1) => ({ crash: { count, at } });
const CHURN = { churn: { session: { mean: '5s' }, pause: { mean: '1s' } } };

test('a cluster outlasts a rollout, unless another fault takes the state of all its nodes', async () => {
  const target = await createTarget({}, { settings: { protocol: 'swim', faults: rollout() } });
  const restart = (...nodes) =>
    createCase({ items: 0, faults: [{ kind: 'restart', nodes, from: 0, until: 1000 }] });
  assert.equal((await runCase(target, restart(0))).violations, []);
  assert.is(await runCase(target, restart(0, 1)), null);
});

for (const [settings, problem, blamed, fix] of [
  [
    { protocol: 'swim', nodes: 3, duration: '5min', faults: rollout({ batch: '100%' }) },
    'no cluster to return to',
    [],
    { faults: rollout({ batch: 2 }) },
  ],
  [{ nodes: 3, faults: crashAt('1s', 2) }, 'fewer than two nodes', ['nodes'], { nodes: 4 }],
  [{ duration: '15s', faults: crashAt('10s') }, 'first half', ['duration'], { duration: '1min' }],
  [{ duration: '15s', faults: crashAt('20s') }, 'first half', ['duration'], { duration: '1min' }],
  [{ faults: CHURN }, 'faults that repeat', [], { faults: crashAt('1s') }],
  [{ duration: '1min', faults: CHURN }, 'faults that repeat', [], { faults: crashAt('1s') }],
  [{ check: 'recovery', items: 2, faults: crashAt('100s') }, 'no item', ['items'], { items: 50 }],
  [
    { check: 'recovery', itemInterval: '0ms' },
    'too many items',
    ['itemInterval'],
    { itemInterval: '1s' },
  ],
  [{ items: 500, duration: '4s' }, 'do not fit', ['duration'], { duration: '1min' }],
  [{ faults: crashAt('100h') }, 'end earlier', [], { faults: crashAt('1min') }],
  [{ source: 15 }, 'is not a node', ['source', { nodes: 16 }], { nodes: 16 }],
]) {
  test(`no case fits ${JSON.stringify(settings)}, and the advice works`, async () => {
    const error = await searchOnce(settings).catch((thrown) => thrown);
    assert.match(error.message, new RegExp(`^no case fits.*${problem}`));
    assert.equal(listBlamed(error), blamed);
    assert.is((await searchOnce({ ...settings, ...fix })).runs, 1);
  });
}

test('a violation that cannot be confirmed blames what makes the run too long', async () => {
  for (const [settings, blamed] of [
    [{ quiet: 24 * 3600e3 }, ['quiet']],
    [{ faults: crashAt('30h') }, []],
  ]) {
    const error = await searchOnce(settings, { publish() {} }).catch((thrown) => thrown);
    assert.match(error.message, /cannot be confirmed.*would last too long/);
    assert.equal(listBlamed(error), blamed);
  }
});

test.run();
