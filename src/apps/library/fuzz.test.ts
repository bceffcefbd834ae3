import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { slow } from '../../base/slow.fixture.ts';
import { fuzz, simulate } from './index.ts';

const [fullQueue, keepsAcked, reliable, trustsSender] = await Promise.all(
  ['full-queue', 'keeps-acked', 'reliable', 'trusts-sender'].map(
    async (name) => (await import(`../../../testing/protocols/${name}.ts`)).default,
  ),
);

const search = (mine, options = {}) =>
  fuzz({ protocols: { mine }, protocol: 'mine', seed: 1, ...options });
const countFaults = ({ faults: { schedule = [], ...singles } }) =>
  schedule.length + Object.keys(singles).length;

/** A flood that repeats each item every `period` ms for as long as a node runs, and so tolerates every partition. */
const repeating = (period, changes = {}) => ({
  summary: 'repeats',
  publish: (node, item) => node.setTimer(0, item),
  receive: (node, from, item) => node.deliver(item, from) && node.setTimer(0, item),
  timeout(node, item) {
    for (const peer of node.neighbors()) node.sendDatagram(peer, item, 10);
    node.setTimer(period, item);
  },
  ...changes,
});

for (const seed of [1, 2, 3]) {
  const declare = seed === 1 ? test : slow(test);
  declare(
    `seed ${seed} finds and shrinks bugs, and the correct protocol passes each case`,
    async () => {
      for (const broken of [keepsAcked, trustsSender]) {
        const { violations, options, explanation, diagram } = await search(broken, { seed });
        assert.match(violations[0].text, /^node \d (never got|did not get) item 0/);
        assert.ok(options.nodes <= 3 && countFaults(options) <= 3, JSON.stringify(options));
        assert.ok(explanation.some((line) => line.endsWith(`the run ends: ${violations[0].text}`)));
        assert.match(diagram, /^<svg /);
        const { rows } = await simulate({ ...options, protocols: { mine: reliable } });
        assert.is(rows[0].delivered, 1);
      }
    },
  );
}

slow(test)('finds a bug that needs a full queue', async () => {
  for (const seed of [1, 2, 3]) {
    const { options } = await search(fullQueue, { seed });
    assert.ok(options.items >= 100 && options.nodes <= 3, JSON.stringify(options));
  }
});

/** Works off an item every 2 ms, and stalls permanently if more than 280 are waiting. Only the densest bursts do that. */
const overflowing = {
  ...reliable,
  publish(node, item) {
    node.state.busyUntil = Math.max(node.state.busyUntil ?? 0, node.now) + 2;
    node.state.isStalled ||= node.state.busyUntil - node.now > 2 * 280;
    if (!node.state.isStalled) reliable.publish(node, item);
  },
};

for (const seed of [1, 2, 3]) {
  const declare = seed === 1 ? test : slow(test);
  declare(`seed ${seed} finds a queue that overflows early, and the case repeats`, async () => {
    const { runs, options } = await search(overflowing, { seed, faults: ['partition'], runs: 19 });
    assert.equal([runs, options.nodes, options.items, countFaults(options)], [19, 2, 560, 0]);
    const { rows } = await simulate({ ...options, protocols: { mine: overflowing } });
    assert.ok(rows[0].delivered < 1);
  });
}

const silent = { summary: 'sends nothing', publish() {}, receive() {} };

test('a fixed duration does not turn a violation into a slow recovery', async () => {
  for (const check of ['recovery', 'delivery']) {
    const { violations, slowRuns } = await search(silent, { check, duration: '150s', runs: 6 });
    assert.equal([violations[0]?.kind, slowRuns], ['missing', 0], check);
  }
});

test('a fixed duration leaves the last item time to arrive', async () => {
  const options = { protocol: 'flood', faults: ['pause'], nodes: 2, latency: '3s', runs: 12 };
  for (const duration of ['65s', '71s']) {
    const { runs, violations } = await fuzz({ ...options, check: 'recovery', duration, seed: 1 });
    assert.equal([runs, violations], [12, []], duration);
  }
});

test('no drawn fault outlasts a fixed duration', async () => {
  for (const kind of ['pause', 'partition']) {
    const options = { faults: [kind], nodes: 2, items: 1, duration: '20s', runs: 60 };
    const { runs, violations } = await search(repeating(500), options);
    assert.equal([runs, violations], [60, []], kind);
  }
});

test('a violation whose longer run is impossible is not taken for a slow recovery', async () => {
  const options = { quiet: '24h', runs: 6 };
  assert.match(await search(silent, options).then(JSON.stringify, String), 'cannot be confirmed');
});

test('draws only the kinds of faults that a protocol claims to tolerate', async () => {
  const { options, violations } = await search(trustsSender, { faults: ['crash', 'partition'] });
  assert.equal([options.nodes, Object.keys(options.faults).sort()], [3, ['crash', 'partition']]);
  assert.is(violations[0].kind, 'missing');
  const passed = await search(keepsAcked, { faults: ['partition', 'pause'], runs: 100 });
  assert.equal([passed.runs, passed.violations, passed.args], [100, [], null]);
});

test('a correct protocol passes', async () => {
  assert.equal((await search(reliable, { runs: 100 })).violations, []);
});

slow(test)('a correct protocol passes many runs', async () => {
  assert.equal((await search(reliable, { runs: 5000, seed: 2 })).violations, []);
});

test('given settings and faults stay fixed, also while shrinking', async () => {
  const fixed = {
    nodes: 5,
    peers: 2,
    latency: '7ms',
    items: 3,
    itemInterval: '2s',
    duration: '40s',
  };
  const fixedFaults = { loss: 0.01, pause: { where: 'name=4', from: '1s', until: '2s' } };
  const { options, args } = await search(keepsAcked, { ...fixed, fixedFaults });
  assert.equal({ ...options, ...fixed }, options);
  assert.match(args.join(' '), /--loss 0.01 .*--pause name=4@1s-2s/);
});

test('a slow protocol is no violation', async () => {
  const options = { faults: ['partition'], nodes: 2, runs: 60, quiet: '1s' };
  const { violations, slowRuns } = await search(repeating(4000), options);
  assert.equal(violations, []);
  assert.ok(slowRuns > 0);
});

test("a protocol that relies on the engine's memory loses nothing in a restart", async () => {
  const options = { faults: ['restart'], nodes: 2, items: 1, runs: 200 };
  const acknowledged = (isNew) => ({
    summary: 'repeats an item until it is acknowledged',
    start: () => ({ seen: new Set(), open: new Set() }),
    publish(node, item) {
      node.state.seen.add(item);
      for (const peer of node.neighbors()) this.timeout(node, { peer, item, isFirst: true });
    },
    receive(node, from, { item, isAck }) {
      if (isAck) return void node.state.open.delete(`${from} ${item}`);
      node.sendDatagram(from, { item, isAck: true }, 10);
      if (isNew(node, item, from)) this.publish(node, item);
    },
    timeout(node, { peer, item, isFirst }) {
      if (isFirst) node.state.open.add(`${peer} ${item}`);
      if (!node.state.open.has(`${peer} ${item}`)) return;
      node.sendDatagram(peer, { item }, 10);
      node.setTimer(1000, { peer, item });
    },
  });
  const durable = acknowledged((node, item, from) => node.deliver(item, from));
  assert.equal((await search(durable, options)).violations, []);
  const forgetful = acknowledged((node, item, from) => {
    node.deliver(item, from);
    return !node.state.seen.has(item);
  });
  assert.is((await search(forgetful, options)).violations[0].kind, 'forgotten');
});

test('a message that waited for a paused node is gone if a restart ends with the pause', async () => {
  const node = { where: 'name=1', until: '1s' };
  const faults = { pause: { ...node, from: '0s' }, restart: { ...node, from: '500ms' } };
  const options = { protocol: 'flood', nodes: 2, items: 1, source: 0, repetitions: 1, faults };
  assert.is((await simulate(options)).rows[0].delivered, 0);
});

test('a handler that throws, and an item that was never published, are violations', async () => {
  const start = (node) => {
    if (node.now > 0) throw new Error('no second start');
  };
  const failing = await search(repeating(1000, { start }), { faults: ['restart', 'partition'] });
  assert.match(failing.violations[0].text, /start of node \d failed at .*no second start/);
  assert.equal([failing.options.nodes, countFaults(failing.options)], [2, 1]);

  const guess = { start: (node) => node.setTimer(1, -1), timeout: (node) => node.deliver(0, null) };
  const guessing = await search(repeating(1000, guess), { faults: ['crash'], nodes: 3, items: 1 });
  assert.match(guessing.violations[0].text, 'delivered item 0, which was never published');
});

test('the default property suits the protocol', async () => {
  for (const [protocol, check] of [
    ['flood', 'recovery'],
    ['swim', 'views'],
    ['plumtree+hyparview', 'recovery'],
  ]) {
    const result = await fuzz({ protocol, runs: 12, seed: 1 });
    assert.equal([result.check, result.runs, result.violations], [check, 12, []]);
  }
  const { violations } = await fuzz({
    protocol: 'swim',
    preset: 'memberlist',
    faults: ['partition'],
    seed: 1,
  });
  assert.match(violations[0].text, /^node \d does not list node \d, which is up$/);
});

test('the budget ends a search, and a signal aborts it', async () => {
  const { isOutOfTime, runs } = await search(reliable, { runs: 1e9, budget: '1s' });
  assert.ok(isOutOfTime && runs < 1e9);
  const signal = AbortSignal.abort(new Error('stop'));
  assert.is(await search(reliable, { signal }).catch(({ message }) => message), 'stop');
});

slow(test)('a search is undecided if a run outlasts it, although others had evidence', async () => {
  let runs = 0;
  const stalling = repeating(500, {
    start(node) {
      if (node.id === 0 && ++runs > 20) node.setTimer(0, -1);
    },
    timeout(node, item) {
      if (item === -1) node.setTimer(0.00001, -1);
      else repeating(500).timeout(node, item);
    },
  });
  const options = { faults: ['pause'], nodes: 2, items: 1, quiet: '1min', budget: '10s' };
  const { verdict, evidence, objection } = await search(stalling, options);
  assert.equal([verdict, objection.reason, evidence.runs > 0], ['undecided', 'unfinished', true]);
});

test('bad input names the option', async () => {
  for (const [options, expected] of [
    [{ protocol: undefined }, /"protocol" is missing/],
    [{ protocol: 'push-pull' }, /needs a broadcast or membership protocol/],
    [{ check: 'views' }, /mine has no views/],
    [{ faults: ['meteor'] }, /^faults: it may list only partition, crash/],
    [{ faults: { loss: 0.1 } }, /use fixedFaults/],
    [{ runs: 0 }, /^runs: /],
    [{ repetitions: 3 }, /^repetitions: fuzz has no such option/],
    [{ latency: ['1ms', '2ms'] }, /one value of each setting/],
    [{ nodes: 3, fixedFaults: { crash: { count: 2, at: '1s' } }, runs: 6 }, /no case fits/],
  ]) {
    assert.match(await search(reliable, options).catch(({ message }) => message), expected);
  }
});

test.run();
