import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render, spellOption } from '../../../base/errors/index.ts';
import { createRegistry, registryOfValues } from '../../../base/plugins/registry.ts';
import { STRATEGY } from '../../../strategies/algorithms.ts';
import { createProtocols, PROTOCOL } from '../../model/protocols/protocols.ts';
import { settingValues } from '../../model/setting-values.ts';
import { appliesIn, isTimed, settingsWhere, simulationSpec } from '../../model/settings.ts';
import { createCodeFromPlan, loadSetup, parseSetup, toSetup } from '../../model/setup.ts';
import { createStrategies } from '../../model/strategies.ts';
import { readResources } from '../../requests/index.ts';
import { plannedSetup, planOn } from '../index.ts';

const { graphs } = await readResources(['examples/karate.yaml']);
const PICKER = {
  summary: 'tells one neighbor',
  picks: true,
  parameters: { wait: { type: 'duration', description: 'a wait', default: 1.5, maximum: 2000 } },
  publish() {},
  receive() {},
};

function codeWith(protocols: object = { picker: PICKER }, strategies: object = {}) {
  return createStrategies(
    registryOfValues(STRATEGY, 'strategies', Object.entries(strategies)),
    createProtocols(registryOfValues(PROTOCOL, 'protocols', Object.entries(protocols))),
  );
}

async function plan(fields: object, code = codeWith()) {
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: {} }, ...fields });
  return planOn({ name: 's', spec, place: 'here' }, graphs, code, 1);
}

async function setupOf(fields: object, execution = 0) {
  const planned = await plan(fields);
  return plannedSetup(planned, planned.graphs[0], execution);
}

const problemOf = (fields: object, code?) =>
  plan(fields, code).then(
    () => 'none',
    (error) =>
      `${error.field ?? error.issues?.[0].path.join('.')}: ${error.issues?.[0].message ?? error.message}`,
  );

test('a broadcast has the stated defaults, in microseconds and bytes', async () => {
  const { time, start, behavior } = await setupOf({ protocol: 'flood' });
  assert.equal(time, {
    network: {
      latency: { kind: 'constant', delay: 50_000 },
      jitter: 0,
      upload: null,
      mtu: 1500,
      limitsDatagrams: true,
      streams: 'tcp',
      streamTimeout: 30e6,
    },
    workload: {
      kind: 'broadcast',
      protocol: { name: 'flood', file: null, sha256: null },
      parameters: {},
      items: 20,
      interval: 3e6,
    },
    itemBytes: 200,
    warmUp: 0,
    duration: 70e6,
  });
  assert.equal([start, behavior], [{ kind: 'source', source: 'random' }, undefined]);
  assert.is((await plan({ protocol: 'gossipsub' })).spec.warmUp, '90s');
  const items = async (duration) => (await plan({ protocol: 'flood', duration })).spec.items;
  assert.equal([await items('1s'), await items('10s'), await items('1h')], [1, 3, 20]);
});

test('a latency or a period puts exchanges in time', async () => {
  const timesOf = async (fields) => {
    const { latency, period, duration, maxRounds } = (await plan(fields)).spec;
    return [latency, period, duration, maxRounds];
  };
  assert.equal(await timesOf({}), [undefined, undefined, undefined, 10_000]);
  assert.equal(await timesOf({ period: '1s' }), ['0ms', '1s', '1000s', undefined]);
  const faults = { partition: { count: 3, from: '1s', until: '40s' } };
  assert.equal(await timesOf({ latency: '5ms', faults }), ['5ms', '200ms', '240s', undefined]);
  assert.is((await plan({ period: '1s', source: 3 })).spec.start, 'source');
});

test('equal amounts and stated defaults give one id, and a planned spec plans as itself', async () => {
  const one = await plan({ protocol: 'gossipsub', parameters: { heartbeat: '1s', idontwant: 1 } });
  const same = { latency: '0.05s..50000us', jitter: 0, itemSize: '0.2kB', warmUp: '1.5min' };
  assert.is((await plan({ protocol: 'gossipsub', ...same })).id, one.id);
  const others = [
    { latency: '51ms' },
    { jitter: '1ms' },
    { upload: '1Mbit' },
    { streams: 'reliable' },
    { streamTimeout: '1s' },
    { items: 2 },
    { itemSize: '1B' },
    { itemInterval: '1s' },
    { warmUp: '1s' },
    { duration: '99s' },
    { preset: 'ethereum' },
    { parameters: { d: 5 } },
    { source: '1,2' },
    { streams: 'quic' },
    { streams: 'retransmitted' },
    { upload: '1Mbit', uplink: 'fifo' },
  ].map((fields) => ({ protocol: 'gossipsub', ...fields }));
  const ids = new Set([one.id]);
  for (const fields of [...others, { period: '1s', source: '1,2' }]) {
    const { id, spec } = await plan(fields);
    assert.is((await plan(spec)).id, id);
    assert.ok(isTimed(spec));
    ids.add(id);
  }
  assert.is(ids.size, others.length + 2);
});

test('amounts are numbers among the values of settings, without those of rounds', async () => {
  const faults = { crash: { count: 1, at: '1.5s', recover: '1min' } };
  const fields = { protocol: 'flood', jitter: '500us', upload: '1Gbit', itemSize: '1KiB', faults };
  const values = settingValues((await plan(fields)).spec);
  const { latency_ms, jitter_ms, upload_mbit, item_bytes, crash_at_ms, crash_recover_ms } = values;
  assert.equal(
    [latency_ms, jitter_ms, upload_mbit, item_bytes, crash_at_ms, crash_recover_ms],
    [50, 0.5, 1000, 1024, 1500, 60_000],
  );
  for (const name of ['max_rounds', 'schedule', 'fan_out']) assert.not(name in values, name);
  assert.is(settingValues((await plan({ latency: '1ms..2ms' })).spec).latency, '1ms..2ms');
  const inRounds = Object.keys(settingValues((await plan({})).spec));
  assert.not.match(inRounds.join(), /jitter|streams/);
});

test('faults in time are microseconds, and a rate is per second', async () => {
  const { faults } = await setupOf({
    protocol: 'flood',
    faults: {
      crash: { count: 2, at: '0s', recover: '2s' },
      churn: { session: { mean: '1min' }, pause: { mean: '5s' } },
      pause: { count: 1, from: '1s', until: '3s' },
      partition: { share: 0.5, from: '10s', until: '40s' },
    },
  });
  const fixed = (rounds) => ({ kind: 'fixed', rounds });
  const random = (mean) => ({ kind: 'exponential', mean });
  assert.equal(
    faults.outages.map(({ first, down, isPause }) => [first, down, isPause]),
    [
      [fixed(0), random(2e6), undefined],
      [random(60e6), random(5e6), undefined],
      [fixed(1e6), fixed(2e6), true],
    ],
  );
  assert.equal([faults.partitions[0].from, faults.partitions[0].until], [10e6, 40e6]);
  const byRate = await setupOf({ protocol: 'flood', faults: { crash: { rate: 0.1 } } });
  const withinSecond = 1 - Math.exp(-1e6 / byRate.faults.outages[0].first.mean);
  assert.ok(Math.abs(withinSecond - 0.1) < 1e-12);
  const late = await plan({
    protocol: 'flood',
    items: 20,
    faults: { crash: { count: 1, at: '70s' } },
  });
  assert.match(
    render(late.warnings[0], spellOption),
    '"faults.crash" begins at 70s, but runs end at 70s',
  );
});

test('parameters are typed and swept, replace a preset, and vary faster than those of the strategy', async () => {
  const parameters = { d: [4, 8], floodPublish: [true, 0] };
  const fields = { protocol: 'gossipsub', preset: 'ethereum', parameters };
  assert.equal(
    (await plan(fields)).executions.map((execution) =>
      [execution.d, execution.floodPublish, execution.heartbeat].join(),
    ),
    ['4,true,700ms', '4,false,700ms', '8,true,700ms', '8,false,700ms'],
  );
  const values = (await setupOf(fields, 1)).time.workload.parameters;
  assert.equal([values.d, values.floodPublish, values.heartbeat], [4, false, 700]);
  assert.ok(values.dLow <= 4);
  const memory = { algorithm: 'default_memory', priorPartnerFactor: [0, 1] };
  const both = await plan({ protocol: 'picker', ...memory, parameters: { wait: ['1s', 0] } });
  assert.equal(both.executions.map(Object.values).join(' '), '0,1s 0,0ms 1,1s 1,0ms');
});

test('a setup in time passes its schema, and gets its protocol back', async () => {
  const faults = { pause: { count: 1, from: '1s', until: '2s' } };
  const planned = await plan({ protocol: 'picker', latency: 'regions', upload: '1Mbit', faults });
  const setup = plannedSetup(planned, planned.graphs[0]);
  const loaded = await loadSetup(parseSetup(structuredClone(setup)), createCodeFromPlan(planned));
  assert.is(loaded.timedProtocol, PICKER);
  assert.equal(toSetup(loaded), setup);
  const latency = { kind: 'edges', delays: new Float64Array(3) };
  const time = { ...setup.time, network: { ...setup.time.network, latency } };
  assert.throws(() => parseSetup({ ...setup, time }), /time.network.latency.delays has 3 numbers/);
});

test('each setting is refused by name wherever it has no meaning', async () => {
  const values = {
    randomInitialization: true,
    visualize: true,
    aggregate: 'maximum',
    fanOut: 2,
    interest: {},
    beta: 0.1,
    gamma: 0.1,
    tolerance: 0.1,
    schedule: 'asynchronous',
    sources: 2,
    redraw: 'run',
    clock: { rate: 'degree' },
    runningFor: 0,
    until: { fixed: 3 },
    maxRounds: 9,
    peers: 4,
    items: 2,
    upload: '1Mbit',
    streams: 'reliable',
    itemSize: '1B',
    preset: 'default',
    uplink: 'fifo',
    mtu: '1500B',
    roundTrip: true,
    latencyUnit: 's',
  };
  const modes = { rounds: {}, exchanges: { period: '1s' }, broadcasts: { protocol: 'flood' } };
  for (const [mode, fields] of Object.entries(modes)) {
    for (const [name, setting] of settingsWhere((one) => !appliesIn(one, mode))) {
      // These end the rounds.
      if (mode === 'rounds' && ['latency', 'regions', 'period', 'live'].includes(name)) continue;
      const problem = await problemOf({ ...fields, [name]: values[name] ?? '2s' });
      const isForRounds = mode === 'exchanges' && !appliesIn(setting, 'broadcasts');
      let why = isForRounds ? 'applies only to round-based simulations' : 'has no meaning';
      if (name === 'measurement') why = 'applies only to live runs';
      assert.match(problem, `spec.${name}: here: "${name}" ${why}`);
    }
  }
});

const FLOOD = { protocol: 'flood' };
const sub = (parameters) => ({ protocol: 'gossipsub', parameters });
const REFUSED: readonly [fields: object, problem: RegExp][] = [
  [{ latency: 50 }, /^latency: add a unit/],
  [{ latency: '10..150ms' }, /^latency: add a unit/],
  [{ latency: '-5ms' }, /^latency: it must be from 0ms to 120h/],
  [{ latency: '9ms..1ms' }, /the lower bound first/],
  [{ jitter: 0.5 }, /^jitter: .*add a unit/],
  [{ period: 0 }, /^period: it must be from 0.001ms/],
  [{ upload: '20MB' }, /^upload: .*bit, kbit, Mbit, Gbit/],
  [{ itemSize: '2GiB' }, /^itemSize: it must be from 1B to 1GiB/],
  [
    { period: '1s', schedule: 'synchronous' },
    /{ schedule: 'synchronous' } has no meaning in a timed simulation/,
  ],
  [{ ...FLOOD, start: 'random' }, /{ start: 'random' } has no meaning/],
  [{ ...FLOOD, algorithm: 'default_memory' }, /"algorithm" has no meaning for flood/],
  [
    { protocol: 'picker', algorithm: 'community_label_propagation' },
    /learns from pairwise exchanges/,
  ],
  [{ ...FLOOD, items: 5, duration: '12s' }, /published at 12s, but the run ends at 12s/],
  [{ ...FLOOD, items: 1_000_000 }, /exceed the maximum run duration of 120h/],
  [{ ...FLOOD, faults: { crash: { count: 1, at: 30 } } }, /crash.at": 30 has no unit.*30s/],
  [{ faults: { crash: { count: 1, at: 3, recover: '1s' } } }, /recover": 1s is a duration/],
  [{ ...FLOOD, faults: { pause: { count: 1, from: '1min', until: '9s' } } }, /must be after/],
  [{ ...FLOOD, preset: 'x' }, /^spec.preset: .*flood has no presets/],
  [{ protocol: 'gossipsub', preset: 'etherum' }, /did you mean ethereum\?/],
  [sub({ heartbeet: '1s' }), /^spec.parameters.heartbeet: .*did you mean heartbeat\?/],
  [sub({ heartbeat: 700 }), /^spec.parameters.heartbeat: .*add a unit/],
  [sub({ d: 2.5 }), /d is 2.5 in gossipsub: it must be an integer/],
  [sub({ idontwant: 'yes' }), /it must be true or false/],
  [sub({ d: 4, dLow: 5 }), /dLow=5 is above d=4/],
  [{ protocol: 'picker', parameters: { wait: '3s' } }, /from 0ms to 2s/],
];

test('bad input names its field and a fix', async () => {
  for (const [fields, problem] of REFUSED) assert.match(await problemOf(fields), problem);
});

test('a custom timed protocol has a checked shape, and may replace a built-in one', async () => {
  const wait = PICKER.parameters.wait;
  const shapes = [
    [{ receive: undefined }, /receive: it must be a function/],
    [{ kinds: ['a', 'a'] }, /kinds: it must not list the same kind twice/],
    [{ kinds: ['=cmd'] }, /kinds.0: it must begin with a lower case letter/],
    [{ counters: { constructor: 'x' } }, /counters.constructor/],
    [{ parameters: { wait: { ...wait, aliases: ['wait'] } } }, /"wait" is already used as/],
    [{ parameters: { factor: wait } }, /parameters.factor/],
    [{ parameters: { wait: { ...wait, default: -1 } } }, /wait.default: it must be at least 0ms/],
    [
      { presets: { slow: { delay: 1 } } },
      /slow.delay: it must be the name of a parameter that the protocol declares/,
    ],
    [{ warmUp: '90s' }, /warmUp: it must be from 0/],
  ];
  for (const [more, problem] of shapes) {
    assert.throws(() => codeWith({ mine: { ...PICKER, ...more } }), problem);
  }
  const problemWith = (more) =>
    problemOf({ protocol: 'mine' }, codeWith({ mine: { ...PICKER, ...more } }));
  for (const name of ['hops', 'seed', 'num_rounds', 'jitter_ms', 'bytes_per_s_a', 'crash_at_ms']) {
    assert.match(
      await problemWith({ counters: { [name]: 'x' } }),
      `counter ${name} has the same name`,
    );
  }
  assert.match(await problemWith({ settle: () => ({}) }), 'returned undefined for wait');
  assert.match(await problemWith({ settle: () => null.x }), 'protocols.mine: settle threw');
  const number = { type: 'number', description: 'x', default: 1 };
  const waiting = { summary: 'x', parameters: { wait: number }, measures: [], weigh() {} };
  assert.match(
    await problemOf({ protocol: 'picker', algorithm: 'waiting' }, codeWith(undefined, { waiting })),
    'both waiting and the protocol picker have a parameter named wait',
  );
  const push = (await createRegistry(PROTOCOL).load('push')).code;
  assert.not(isTimed((await plan(FLOOD, codeWith({ flood: push }))).spec));
});

test('refuses a warm-up in which nodes are idle, unless the runs are live or stored', async () => {
  const warmUp = '60s';
  assert.match(await problemOf({ warmUp, latency: '1ms' }), /would do nothing.*runningFor/);
  for (const protocol of ['flood', 'plumtree'])
    assert.match(await problemOf({ warmUp, protocol }), /would do nothing.*: remove it$/);
  for (const protocol of ['gossipsub', 'swim', 'flood+hyparview', 'picker'])
    assert.is(await problemOf({ warmUp, protocol }), 'none');
  assert.is(await problemOf({ warmUp, live: true }), 'none');
  const { spec } = await plan({ latency: '1ms' });
  const stored = { name: 's', spec: { ...spec, warmUp }, place: 'here', isStored: true };
  assert.is((await planOn(stored, graphs, codeWith(), 1)).spec.warmUp, warmUp);
});

test.run();
