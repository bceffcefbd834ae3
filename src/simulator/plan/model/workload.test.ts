import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render, spellError, spellOption } from '../../../base/errors/index.ts';
import { registryOfValues } from '../../../base/plugins/registry.ts';
import { STRATEGY } from '../../../strategies/algorithms.ts';
import { spellFlag } from '../../model/notation/to-flags.ts';
import { createProtocols, PROTOCOL } from '../../model/protocols/protocols.ts';
import { simulationSpec } from '../../model/settings.ts';
import { createStrategies } from '../../model/strategies.ts';
import { planResources } from '../index.ts';

const SILENT = { summary: 'says nothing', publish() {}, receive() {} };

async function plan(fields: object, protocols: object = {}) {
  const strategies = createStrategies(
    registryOfValues(STRATEGY, 'strategies', []),
    createProtocols(registryOfValues(PROTOCOL, 'protocols', Object.entries(protocols))),
  );
  const spec = simulationSpec.parse({ nodes: 30, protocol: 'swim', seed: 1, ...fields });
  const resources = { graphs: [], simulations: [{ name: 's', spec, place: 'here' }] };
  const { planned, problems } = await planResources({ resources, strategies });
  if (problems.length > 0) throw problems[0].error;
  return planned[0].plan;
}

async function workOf(fields: object, protocols?: object) {
  const { items, itemSize, duration, streamTimeout } = (await plan(fields, protocols)).spec;
  return `${items} ${itemSize} ${duration} ${streamTimeout}`;
}

const problemOf = (fields: object, protocols?: object) =>
  plan(fields, protocols).then(
    () => 'none',
    (error) => spellError(error, spellFlag).message,
  );

test('the default duration and items cover the grace period of a permanent leave', async () => {
  const leave = (options) => ({ faults: { leave: { count: 1, at: '10s', ...options } } });
  for (const grace of [undefined, '0s', '1s'])
    assert.is(await workOf(leave({ grace })), '0 8B 70s 10s');
  assert.is(await workOf(leave({ grace: '90s' })), '0 8B 160s 10s');
  assert.is(await workOf(leave({ grace: '90s', until: '2min' })), '0 8B 180s 10s');
  assert.is(await workOf({ protocol: 'flood', ...leave({ grace: '90s' }) }), '54 200B 172s 30s');
});

test('swim publishes nothing, and its runs outlast their faults', async () => {
  const crash = { count: 1, at: '10s' };
  assert.is(await workOf({}), '0 8B 60s 10s');
  assert.is(await workOf({ faults: { crash } }), '0 8B 70s 10s');
  assert.is(await workOf({ faults: { crash: { ...crash, recover: '20s' } } }), '0 8B 130s 10s');
  assert.is(await workOf({ faults: { crash: { count: 1, at: '120h' } } }), '0 8B 432000s 10s');
  assert.is(await workOf({ preset: 'wan' }), '0 8B 400s 30s');
  assert.is(await workOf({ parameters: { probeInterval: ['2s', '1s'] } }), '0 8B 120s 10s');
  assert.is(await workOf({ protocol: 'flood+swim' }), '20 200B 70s 10s');
});

test('a source or an interval asks for items, and has no effect without any', async () => {
  assert.is(await workOf({ source: 3 }), '20 8B 70s 10s');
  assert.is(await workOf({ itemInterval: '1s', duration: '5s' }), '5 8B 5s 10s');
  const plain = await plan({});
  const other = await plan({ items: 0, source: 3, itemInterval: '1s' });
  assert.is(other.id, plain.id);
  assert.equal(
    other.warnings.map((warning) => render(warning, spellOption)),
    [
      's: "source" has no effect, since the number of items is 0',
      's: "itemInterval" has no effect, since the number of items is 0',
    ],
  );
});

test('a membership protocol gets no edges, and refuses what is about them', async () => {
  const { graphs, spec } = await plan({ protocol: 'plumtree+hyparview' });
  assert.equal([graphs[0].source.graph.edgeCount, spec.peers], [0, undefined]);
  for (const [fields, fix] of [
    [{ peers: 4 }, /--peers 4 has no meaning .*: remove it/],
    [{ latency: 'edges:delay' }, '--latency 10ms..150ms'],
    [{ source: 'max-degree' }, '--source random'],
    [{ itemSize: '513B' }, '--item-size 512B'],
    [{ protocol: 'flood', items: 0 }, '--protocol swim'],
  ]) {
    assert.match(await problemOf(fields), fix);
  }
  assert.is(await problemOf({ itemSize: '512B' }), 'none');
});

test('the defaults of custom code are checked', async () => {
  const own = (defaults) => [
    { protocol: 'own' },
    { own: { ...SILENT, membership: { views: 'full' }, defaults } },
  ];
  assert.is(await workOf(...own(() => ({ items: 2, streamTimeout: 1.5 }))), '2 200B 16s 1.5ms');
  for (const [defaults, problem] of [
    [() => undefined, 'it must be an object'],
    [() => ({ item: 1 }), 'only these fields: items'],
    [() => ({ items: 1.5 }), 'an invalid items: it must be an integer'],
    [() => ({ afterFaults: Number.NaN }), 'an invalid afterFaults'],
    [() => JSON.parse('{'), 'defaults() threw SyntaxError'],
  ]) {
    assert.match(await problemOf(...own(defaults)), problem);
  }
});

test('any other protocol may have fields of its own with the names of those of membership', async () => {
  const usual = await workOf({ protocol: 'own' }, { own: SILENT });
  for (const fields of [
    { defaults: { fanOut: 3 }, membership: new Map(), mostItemBytes: 1 },
    { defaults: () => ({ items: 2 }), membership: { views: [] }, mostItemBytes: 'many' },
  ]) {
    assert.is(await workOf({ protocol: 'own' }, { own: { ...SILENT, ...fields } }), usual);
  }
});

test('a default warm-up is cut to the longest run', async () => {
  assert.is(await problemOf({ parameters: { probeInterval: '120h' } }), 'none');
});

test('a wrong name with + gets a fix', async () => {
  for (const [protocol, fix] of [
    ['swim+flood', 'flood+swim'],
    ['gossipsub+flood', 'gossipsub+hyparview'],
    ['push+swim', 'plumtree+swim'],
    ['a+b+c', 'plumtree+hyparview'],
    ['flood+', 'plumtree+hyparview'],
  ]) {
    assert.match(await problemOf({ protocol }), `as in ${fix}`);
    assert.is(await problemOf({ protocol: fix }), 'none');
  }
  assert.match(await problemOf({ protocol: 'a+b' }, { a: SILENT, b: SILENT }), 'onMembership');
});

test.run();
