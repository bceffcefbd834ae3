import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../base/random/index.ts';
import { drawCase } from './draw.ts';
import { createTarget } from './fuzz.fixture.ts';

async function drawMany(request = {}) {
  const target = await createTarget({}, request);
  const random = sequence(deriveKey([1]));
  return Array.from({ length: 500 }, () => drawCase(random, target).drawn);
}

const isBurst = ({ items }) => items > 100;

test('some cases are bursts on a few nodes, unless the settings leave no room for them', async () => {
  const bursts = (await drawMany()).filter(isBurst);
  assert.ok(bursts.length > 25 && bursts.length < 100, `${bursts.length}`);
  assert.ok(bursts.every(({ nodes, interval }) => nodes <= 5 && interval <= 20));
  for (const settings of [{ nodes: 6 }, { items: 3 }, { itemInterval: '1s' }, { duration: '1min' }])
    assert.not.ok((await drawMany({ settings })).some(isBurst), JSON.stringify(settings));
});

test('only protocols without views get a jitter that outlasts a probe', async () => {
  const isShaky = ({ jitter }) => jitter === '200ms';
  assert.ok((await drawMany()).some(isShaky));
  assert.not.ok((await drawMany({ settings: { protocol: 'swim' } })).some(isShaky));
});

test.run();
