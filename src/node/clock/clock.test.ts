import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createSeal } from '../../member/wire/seal.ts';
import { listenOn } from '../../server/listening.ts';
import { timedTest } from '../../server/within.fixture.ts';
import { EXCHANGE_DEADLINE } from '../../transport/transport.ts';
import { callJson as call } from '../cluster.fixture.ts';
import { readNodeOptions } from '../environment.ts';
import { createNodePlatform } from '../node-platform.ts';
import { serveNode } from '../serve-node.ts';
import { createService, WEB_PLATFORM } from '../service.ts';

const NODE = { name: 'a', neighbors: ['up', 'down'], value: 5, seed: 1, index: 0 };
const SAVED = 'testing/data/saved-nodes';

const SEALS = Object.fromEntries(['up', 'down', 'x'].map((name) => [name, createSeal(name, [''])]));

const reply = (name, value = 5) => ({ kind: 'reply', name, value });
const refuse = () => ({ kind: 'unreachable', reason: 'refused' });
const freeze = () => new Promise(() => {});
const messageOf = (promise) => promise.then(assert.unreachable, ({ message }) => message);

const inspect = async (node) => (await call(node, 'v1.NodeService/InspectNode')).node;
const scrape = async (node) => (await node.fetch(new Request('http://a/metrics'))).text();

/** Starts a node without a timer. Its neighbor `down` answers as given, and all others answer 5. */
async function start(down, options = {}) {
  const calls = { up: 0, down: 0 };
  const lines = [];
  let receive = null;
  const transport = {
    async listen(_, given) {
      receive = given;
      return { async close() {} };
    },
    async exchange(neighbor, request) {
      calls[neighbor]++;
      const { name, value, ...outcome } = await (neighbor === 'down' ? down() : reply('up'));
      return { ...outcome, message: SEALS[name]?.seal({ value }, request) };
    },
  };
  const log = (line) => void lines.push(line);
  const all = { ...NODE, period: 'manual', transport, log, ...options };
  const node = await createService(all, createNodePlatform());
  async function takeTurns(count) {
    for (let turn = 0; turn < count; turn++) {
      void node.gossip();
      await setImmediate();
    }
  }
  const answer = ({ name, value }) => receive(SEALS[name].seal({ to: 'a', value }));
  return { node, calls, lines, takeTurns, answer };
}

test('a frozen neighbor has one open exchange, and costs only the turns that pick it', async () => {
  const healthy = await start(() => reply('down'));
  const frozen = await start(freeze);
  await healthy.takeTurns(100);
  await frozen.takeTurns(100);
  // The search for a ready neighbor makes one more.
  assert.equal(frozen.calls, { up: healthy.calls.up, down: 2 });
  assert.match(
    await scrape(frozen.node),
    `outcome="unreachable",node="a"} ${healthy.calls.down - 2}`,
  );
  await frozen.node.close();
});

test('a neighbor is logged once when it goes, and once when it returns', async () => {
  let down = refuse;
  const { node, lines, takeTurns } = await start(() => down());
  const startedAt = Date.now();
  await takeTurns(50);
  const during = await inspect(node);
  assert.is(during.problem, 'a got no answer from down: refused');
  const { failedAtMs, ...silent } = during.neighbors[1];
  assert.equal(silent, { name: 'down', weight: 1, problem: 'refused' });
  assert.ok(failedAtMs >= startedAt);
  assert.ok(during.neighbors[0].answeredAtMs >= startedAt);
  assert.match(await scrape(node), 'gossip_silent_neighbors{node="a"} 1');
  down = () => reply('down');
  await takeTurns(50);
  assert.equal(lines, ['a neighbor does not answer', 'a neighbor answers again']);
  const after = await inspect(node);
  assert.equal([after.problem, after.neighbors[1].problem], [undefined, undefined]);
  const metrics = await scrape(node);
  assert.match(metrics, 'gossip_silent_neighbors{node="a"} 0');
  assert.match(metrics, 'gossip_turns_total{outcome="taken",node="a"} 100');
  assert.match(metrics, 'gossip_turns_total{outcome="missed",node="a"} 0');
});

test('a neighbor that calls again is back as soon as it answers, although no turn picks it', async () => {
  let down = refuse;
  const { node, lines, takeTurns, answer } = await start(() => down(), { algorithm: 'overdue' });
  await takeTurns(10);
  async function beCalled() {
    for (let turn = 0; turn < 10; turn++) {
      answer({ name: 'down', value: 5 });
      await takeTurns(1);
    }
  }
  await beCalled();
  assert.equal(lines, ['a neighbor does not answer'], 'the link works in one direction');
  down = () => reply('down');
  await beCalled();
  assert.equal(lines, ['a neighbor does not answer', 'a neighbor answers again']);
  assert.is((await inspect(node)).problem, undefined);
});

test('a neighbor does not answer if another node has its address', async () => {
  const { node, takeTurns } = await start(() => reply('x'));
  await takeTurns(20);
  assert.is(
    (await inspect(node)).neighbors[1].problem,
    '"x" answered instead: check the address of down',
  );
});

for (const algorithm of ['default_memory', 'default_complex_memory']) {
  test(`${algorithm} treats a dead or frozen neighbor as one that it has met`, async () => {
    const weights = [];
    for (const down of [() => reply('down'), refuse]) {
      const { node, takeTurns } = await start(down, { algorithm });
      await takeTurns(15);
      weights.push((await inspect(node)).neighbors.map(({ weight }) => weight));
    }
    assert.equal(weights[1], weights[0]);
    const { calls, takeTurns } = await start(freeze, { algorithm });
    await takeTurns(100);
    assert.ok(calls.up > 35, `${calls.up}`);
  });
}

for (const algorithm of ['untold', 'overdue']) {
  test(`${algorithm} needs no numbers, and learns to avoid a dead neighbor`, async () => {
    const { node, calls, takeTurns } = await start(refuse, { algorithm });
    await takeTurns(100);
    assert.is((await inspect(node)).problem, 'a got no answer from down: refused');
    assert.ok(calls.up > 2 * calls.down && calls.down > 2, JSON.stringify(calls));
    assert.match(await messageOf(start(refuse, { algorithm, period: undefined })), 'numbers is');
  });
}

test('a late reply does not make untold believe that the neighbor has newer news', async () => {
  const late = Promise.withResolvers();
  const options = { algorithm: 'untold', neighbors: ['down'] };
  const { node } = await start(() => late.promise, options);
  const turn = node.gossip();
  await node.offer(1);
  late.resolve(reply('down'));
  await turn;
  const informed = (await start(() => reply('down', 1), options)).node;
  await informed.gossip();
  const weightOf = async (node) => (await inspect(node)).neighbors[0].strategyWeight;
  assert.is(Math.round((await weightOf(node)) / (await weightOf(informed))), 12);
});

test('warns of a timetable, and of a sweep', async () => {
  const measures = { degree: [1, 1], commonNeighbors: [0, 0], plannedRounds: [1, 2] };
  const planned = await start(refuse, { algorithm: 'timetable', measures });
  assert.match(
    planned.lines.join(),
    'algorithm timetable has no plan for nodes on their own clocks',
  );
  const sweep = { algorithm: 'default_memory', parameters: { priorPartnerFactor: [0.1, 0.2] } };
  assert.match((await start(refuse, sweep)).lines.join(), 'give each parameter one value');
});

for (const contacts of [{}, { neighbors: undefined, join: ['up'] }]) {
  test(`refuses the calls of a runner, ${contacts.join ? 'as a member' : 'in a graph'}`, async () => {
    const { node } = await start(refuse, contacts);
    for (const method of ['Gossip/Gossip', 'Gossip/Reset', 'v1.NodeService/ConfigureNode']) {
      assert.equal(await call(node, method), {
        code: 'failed_precondition',
        message:
          'a takes its own turns: give it news with OfferValue, or start it without period to let a runner drive it',
      });
    }
  });
}

test('its history and its saved state stay bounded', async () => {
  let text = null;
  const storage = { load: () => text, save: (state) => (text = state) };
  const { node, answer } = await start(refuse, { storage });
  for (let value = 1; value <= 3000; value++) await node.offer(-value);
  const offered = (await call(node, 'Gossip/History')).valueEntries;
  assert.is(offered.length, 1000);
  assert.equal(offered[0], { participations: 2001, value: -2001 });
  assert.is(JSON.parse(text).node.changes.length, 1000);
  for (let exchange = 0; exchange < 3000; exchange++) answer({ name: 'up', value: 5 });
  await node.offer(-3001);
  assert.equal(JSON.parse(text).node.changes, [
    [5002, -3000],
    [6001, -3001],
  ]);
  const driven = (await start(refuse, { storage, period: undefined })).node;
  const { valueEntries } = await call(driven, 'Gossip/History');
  assert.equal([valueEntries.length, valueEntries[0].participations], [1000, 5002]);
});

test('saves after each change, and while the storage is busy keeps only the latest state', async () => {
  const rounds = [];
  let busy = null;
  let value = 5;
  const save = (text) => {
    rounds.push(JSON.parse(text).node.round);
    return busy?.promise;
  };
  const options = { neighbors: ['down'], storage: { load() {}, save } };
  const { node, takeTurns } = await start(() => reply('down', --value), options);
  for (let turn = 0; turn < 3; turn++) await node.gossip();
  assert.equal(rounds, [1, 2, 3]);
  busy = Promise.withResolvers();
  await takeTurns(100);
  busy.resolve();
  await node.close();
  assert.equal(rounds, [1, 2, 3, 4, 103]);
});

test('continues from a released state, without the problem of its run', async () => {
  const storage = { load: () => readFileSync(`${SAVED}/version-1.json`, 'utf8'), save() {} };
  const { node } = await start(refuse, {
    neighbors: ['b', 'c', 'd'],
    algorithm: 'default_complex_memory',
    parameters: { priorPartnerFactor: [0.1, 0.5] },
    repetitions: 2,
    value: undefined,
    seed: undefined,
    storage,
  });
  const { history, problem } = await inspect(node);
  assert.equal([history, problem], [[94, 20, 20, 10, 10], undefined]);
});

test('continues from its own saved state, whose counts have outgrown 32 bits', async () => {
  const text = readFileSync(`${SAVED}/version-1-period.json`, 'utf8');
  const open = async (load) => start(refuse, { algorithm: 'untold', storage: { load, save() {} } });
  const { value, turns, participations, neighbors } = await inspect((await open(() => text)).node);
  assert.equal([value, turns, participations], [-1, 2000, 1749]);
  assert.ok(neighbors[0].strategyWeight > neighbors[1].strategyWeight);

  const old = JSON.parse(text);
  old.node.round += 2 ** 32;
  old.node.participations += 2 ** 32;
  const { node } = await open(() => JSON.stringify(old));
  // The first turn after a restart does not ask the strategy.
  for (let turn = 0; turn < 2; turn++) await node.gossip();
  assert.is((await inspect(node)).turns, 2001);
  assert.is((await call(node, 'Gossip/History')).valueEntries.length, 1000);
});

timedTest('a timer takes the turns, saves what they bring, and ends with close', async () => {
  const saved = Promise.withResolvers();
  const save = (text) => JSON.parse(text).node.changes.at(-1)[1] === 2 && saved.resolve();
  let value = 5;
  const options = { period: '10ms', storage: { load() {}, save } };
  const { node, calls } = await start(() => reply('down', --value), options);
  await saved.promise;
  await node.close();
  const { turns, clock } = await inspect(node);
  assert.is(clock.periodMs, 10);
  // The timer of another node shows that periods have passed.
  const later = Promise.withResolvers();
  const other = await start(() => reply('down', 0), { period: '50ms', onChange: later.resolve });
  await later.promise;
  await other.node.close();
  assert.is(calls.up + calls.down, turns + 6, 'for each neighbor, also a search and two to leave');
});

for (const [name, platform, toAddress] of [
  ['TCP', createNodePlatform(), (port) => `127.0.0.1:${port}`],
  ['HTTP', createNodePlatform(), (port) => `http://127.0.0.1:${port}`],
  ['fetch', WEB_PLATFORM, (port) => `http://127.0.0.1:${port}`],
]) {
  timedTest(`${name}: close abandons the exchange with a frozen neighbor`, async () => {
    const frozen = createServer((socket) => socket.on('error', () => {}));
    const port = await listenOn(frozen, { host: '127.0.0.1', port: 0 }, '');
    const neighbors = [`b=${toAddress(port)}`];
    const node = await createService(
      { name: 'a', neighbors, peerPort: 0, period: 'manual', peerToken: 'secret' },
      platform,
    );
    // Without the timers of deadlines, only the abort can end the exchange.
    const { setTimeout } = globalThis;
    const { timeout } = AbortSignal;
    globalThis.setTimeout = (call, delay, ...rest) =>
      delay === EXCHANGE_DEADLINE ? undefined : setTimeout(call, delay, ...rest);
    AbortSignal.timeout = () => new AbortController().signal;
    const turn = node.gossip();
    globalThis.setTimeout = setTimeout;
    AbortSignal.timeout = timeout;
    const [socket] = await once(frozen, 'connection');
    await once(socket, 'data');
    const closed = new Promise((resolve) => socket.on('close', resolve));
    await Promise.all([node.close(), turn, closed]);
    assert.is((await inspect(node)).problem, undefined);
    frozen.close();
  });
}

test('GOSSIP_PERIOD is checked, and manual needs a program', async () => {
  const read = (GOSSIP_PERIOD) =>
    readNodeOptions({ HOSTNAME: 'a', NEIGHBORS: 'b=127.0.0.1:1', GOSSIP_PERIOD });
  for (const period of ['10ms', '1h', '1m30s']) assert.is(read(period).period, period);
  assert.is(read('').period, undefined);
  for (const period of ['200', '0', '9ms', '61min', '-1s', 'fast']) {
    const message = `GOSSIP_PERIOD is "${period}": it must be a duration from 10ms to 1h, such as 200ms`;
    assert.throws(
      () => read(period),
      (error) => error.message === message,
    );
  }
  assert.match(await messageOf(serveNode(read('manual'))), 'GOSSIP_PERIOD is manual, which needs');
});

test.run();
