import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { MessageFate, StepKind } from '../../../../base/gen/gossip/v1/recording_pb.ts';
import { graphFromEdges } from '../../../../graph/index.ts';
import {
  broadcastOf,
  exchangesOf,
  runTraced,
} from '../../../../simulator/engine/events/run.fixture.ts';
import { runOnHosts } from '../../../../simulator/engine/live/hosts.fixture.ts';
import { runsOf } from '../../../../simulator/engine/theory.fixture.ts';
import { TIMED_PROTOCOLS } from '../../../../simulator/model/protocols/timed-protocols.ts';
import { TIMED_OUTCOME_LIST } from '../../../../simulator/record/outcomes.ts';
import { NO_GRAPH, simulateWith } from '../../../library/simulate-with.ts';
import { createTraceRecorder, recordRun } from './record.ts';

const { flood, gossipsub, plumtree } = TIMED_PROTOCOLS;
const line = (nodes) => {
  const sources = Uint32Array.from({ length: nodes - 1 }, (_, node) => node);
  return graphFromEdges(
    nodes,
    sources,
    sources.map((node) => node + 1),
  );
};
const sum = (numbers) => numbers.reduce((total, one) => total + one, 0);
const close = (actual, expected, what) =>
  assert.ok(Math.abs(actual - expected) < 1e-4, `${what}: ${actual} is not ${expected}`);
const stepsOf = ({ steps }) =>
  steps.map(({ kind, duration, name }) => [
    Object.keys(StepKind).find((key) => StepKind[key] === kind),
    duration,
    name,
  ]);

/** Returns the row of a first run, and the configuration that executes it. */
async function simulated(options) {
  const hosts = [];
  const { rows } = await simulateWith(NO_GRAPH, { repetitions: 1, ...options }, (setup) => {
    hosts.push(setup);
  });
  return { host: hosts[0], row: rows[0] };
}

test('splits a hop into the time in the uplink and on the link', async () => {
  const sender = {
    ...flood,
    publish: (node, item) => node.setTimer(7, { kind: 'think', item }),
    timeout(node, { item }) {
      node.send(1, -1, 1000);
      node.send(1, item, 2000);
    },
    receive: (node, from, item) => item >= 0 && node.deliver(item, from),
  };
  const { hops, messages } = await recordRun(
    broadcastOf(sender, { graph: line(2), upload: 8e6 }),
    1,
  );
  assert.equal(stepsOf(hops[1]), [
    ['TIMER', 7, 'think'],
    ['UPLINK', 3, 'message'],
    ['LINK', 50, 'message'],
  ]);
  assert.equal([messages.kindNames, messages.kinds], [['message'], [0, 0]]);
  assert.equal([hops[1].time, hops[1].before, hops[0].isSource], [60, 0, true]);
  assert.equal(
    [messages.left, messages.arrived, messages.fates],
    [
      [8, 10],
      [58, 60],
      [MessageFate.UNSPECIFIED, MessageFate.FIRST_COPY],
    ],
  );
});

test('follows a pulled item back to the heartbeat that announced it', async () => {
  const parameters = { d: 0, dLow: 0, dHigh: 0, dOut: 0, validate: 4 };
  const { hops } = await recordRun(broadcastOf(gossipsub, { graph: line(2), parameters }), 1);
  const [[kind, wait, name], ...rest] = stepsOf(hops[1]);
  assert.equal([kind, name, wait < 1000], ['TIMER', 'heartbeat', true]);
  assert.equal(rest, [
    ['LINK', 50, 'ihave'],
    ['LINK', 50, 'iwant'],
    ['LINK', 50, 'answer'],
    ['TIMER', 4, 'validation'],
  ]);
});

/** Returns the time by kind of step that an item takes over one link with 50 ms of latency. */
async function waitsOf(changes, repetition = 1) {
  const { hops } = await recordRun(
    broadcastOf(flood, { graph: line(2), streams: 'tcp', ...changes }),
    repetition,
  );
  const waits = {};
  for (const [kind, duration] of stepsOf(hops[1])) waits[kind] = (waits[kind] ?? 0) + duration;
  return waits;
}

test('names the congestion window or the uplink, whichever holds a large item back', async () => {
  // The window starts at 10 segments and doubles, so 70 segments need two more round trips.
  assert.equal(await waitsOf({ itemBytes: 90_000 }), { WINDOW: 200, LINK: 50 });
  const { UPLINK, WINDOW = 0 } = await waitsOf({ itemBytes: 90_000, upload: 1e5 });
  // The payload takes 7.2 s, and the headers of its segments up to 5 % more.
  assert.ok(UPLINK >= 7200 && UPLINK < 7560 && WINDOW === 0, `${UPLINK} and ${WINDOW}`);
});

test('names a retransmission only for a lost packet, and jitter only with jitter', async () => {
  const kinds = new Set();
  for (let repetition = 1; repetition <= 12; repetition++) {
    const { LINK, ...others } = await waitsOf({ faults: { loss: 0.4, outages: [] } }, repetition);
    assert.is(LINK, 50);
    kinds.add(`${Object.keys(others)}`);
  }
  assert.equal([...kinds].sort(), ['', 'RETRANSMISSION']);
  assert.equal(Object.keys(await waitsOf({ jitter: 5000 })), ['LINK', 'DELAY']);
});

test('in any run, steps add up to the times of deliveries, and counts are those of the row', () =>
  fc.assert(
    fc.asyncProperty(
      fc.record({
        protocol: fc.constantFrom(
          'flood',
          'gossipsub',
          'plumtree',
          'plumtree+hyparview',
          'swim',
          'push-pull',
          'pull',
        ),
        latency: fc.constantFrom('0', '10ms..150ms', 'regions'),
        jitter: fc.constantFrom(undefined, '5ms'),
        upload: fc.constantFrom(undefined, '100kbit'),
        itemSize: fc.constantFrom(undefined, '4kB', '30kB'),
        seed: fc.nat(),
        faults: fc.constantFrom(
          undefined,
          { loss: 0.2 },
          { crash: { count: 3, at: '30ms' } },
          { pause: { count: 5, from: '20ms', until: '1s' } },
        ),
      }),
      async (options) => {
        // SWIM's items must fit into a datagram.
        if (options.protocol === 'swim') options.itemSize = undefined;
        const isExchange = /pull/.test(options.protocol);
        const warmUp = /^(flood|plumtree)$/.test(options.protocol) ? undefined : '20s';
        const workload = isExchange ? { start: 'source' } : { items: 2, warmUp, duration: '8s' };
        const { host, row } = await simulated({ nodes: 24, ...options, ...workload });
        const outcomes = TIMED_OUTCOME_LIST.filter(({ name }) => name in row);
        const recordings = [];
        for (const item of isExchange ? [1] : [1, 2])
          recordings.push(await recordRun(host, 1, { item, outcomes }));
        for (const { item, items, hops, outcomes: result, length } of recordings) {
          for (const [name, value] of Object.entries(result)) close(value, row[name], name);
          for (const { time, before, steps, isSource } of hops) {
            const since = isSource ? 0 : hops[before].time;
            close(since + sum(steps.map(({ duration }) => duration)), time, 'steps');
            assert.ok(time <= length);
            assert.ok(steps.every(({ kind, cause }) => kind !== StepKind.DELAY || cause !== ''));
          }
          const counted = hops.filter(({ counts }) => counts);
          assert.equal(
            [counted.length, counted.at(-1)?.time ?? 0],
            [items[item - 1].reached, items[item - 1].last],
          );
        }
        const [{ items }] = recordings;
        const reached = items.filter(({ reached }) => reached > 0);
        if (reached.length > 0)
          close(sum(reached.map(({ last }) => last)) / reached.length, row.max_ms, 'last');
        close(
          sum(items.map(({ reached }) => reached)) / sum(items.map(({ receivers }) => receivers)),
          row.delivered,
          'delivered',
        );
        if (options.faults?.crash) return;
        close(
          sum(recordings.map(({ duplicates }) => duplicates.length)) / 24 / items.length,
          row.duplicates,
          'duplicates',
        );
      },
    ),
    { seed: 1, numRuns: runsOf(25, 80) },
  ));

test('has each message of a whole run, with its fate', async () => {
  const { host } = await simulated({
    nodes: 12,
    protocol: 'push-pull',
    start: 'source',
    faults: { loss: 0.3 },
    latency: '50ms',
    seed: 2,
  });
  const { trace, spread } = runTraced(host);
  const { messages } = await recordRun(host, 1, { item: 0 });
  const count = (wanted) => messages.fates.filter((fate) => fate === wanted).length;
  assert.equal(
    messages.left.map((left, at) => [
      left,
      messages.senders[at],
      messages.kindNames[messages.kinds[at]],
    ]),
    trace.map(({ left, from, kind }) => [left, from, kind]),
  );
  assert.equal([MessageFate.LOST, MessageFate.FIRST_COPY, MessageFate.DUPLICATE].map(count), [
    trace.filter(({ arrives }) => arrives === null).length,
    11,
    spread.duplicates,
  ]);
});

test('marks the copies that are delivered after a validation', async () => {
  const { host } = await simulated({
    nodes: 30,
    protocol: 'gossipsub',
    items: 1,
    parameters: { validate: ['30ms'] },
    latency: '10ms..50ms',
    seed: 1,
  });
  const { messages, duplicates } = await recordRun(host, 1, { item: 0 });
  const { spread } = runTraced(host);
  const count = (wanted) => messages.fates.filter((fate) => fate === wanted).length;
  assert.equal(
    [count(MessageFate.FIRST_COPY), count(MessageFate.DUPLICATE), duplicates],
    [29, spread.duplicates, []],
  );
});

test("shows Plumtree's eager links shrink to a tree", async () => {
  const graph = graphFromEdges(4, Uint32Array.of(0, 0, 1, 2), Uint32Array.of(1, 2, 2, 3));
  const configuration = broadcastOf(plumtree, { graph, items: 2 });
  const first = await recordRun(configuration, 1, { item: 1 });
  const second = await recordRun(configuration, 1, { item: 2 });
  const changes = ({ edges }) =>
    edges.times.map(
      (time, at) => `${time} ${edges.nodes[at]}${edges.values[at] ? '+' : '-'}${edges.peers[at]}`,
    );
  assert.equal(changes(first).slice(8).sort(), ['100 1-2', '100 2-1']);
  assert.equal(changes(second), ['0 0+1', '0 0+2', '0 1+0', '0 2+0', '0 2+3', '0 3+2']);
  assert.equal([second.edgesName, second.begin], ['eager links', 3000]);
});

test('has the beliefs from which the times of a detection follow', async () => {
  const { host, row } = await simulated({
    nodes: 20,
    protocol: 'swim',
    faults: { crash: { count: 1, at: '5s' } },
    seed: 1,
  });
  const { item, beliefs, outages } = await recordRun(host, 1);
  const { times, peers, values } = beliefs.changes;
  const since = (belief) =>
    times
      .filter((_, at) => peers[at] === outages.nodes[0] && values[at] === belief)
      .map((time) => time - 5000);
  assert.equal([item, outages.times, outages.values, since(2).length], [0, [5000], [2], 19]);
  close(since(1)[0], row.first_suspect_ms, 'suspected');
  close(since(2)[0], row.first_dead_ms, 'first dead');
  close(since(2).at(-1), row.all_dead_ms, 'all dead');
});

test('reads a live run from its trace, also while it goes on', async () => {
  const configuration = broadcastOf(flood, { graph: line(6) });
  const { trace, spread } = runOnHosts(configuration);
  const follow = () => createTraceRecorder(configuration, 1, trace.hosts, { item: 1 });
  const whole = await follow()(trace);
  const { hops, items, messages, isLive } = whole;
  assert.equal(
    [isLive, items[0].last, hops.map(({ before }) => before)],
    [true, spread.times.max, [undefined, 0, 1, 2, 3, 4]],
  );
  assert.equal(
    messages.arrived,
    hops.slice(1).map(({ time }) => time),
  );
  assert.ok(messages.fates.every((fate) => fate === MessageFate.FIRST_COPY));
  const [all] = trace.facts;
  const first = all.slice(0, 6 * 4);
  const rest = all.slice(6 * 4);
  const recorder = follow();
  const early = await recorder({ ...trace, facts: [first], until: 70_000 });
  assert.equal([early.items[0].reached, early.begin + early.length, early.outcomes], [1, 70, {}]);
  // A piece that was read is not read again.
  assert.equal(await recorder({ ...trace, facts: [first.fill(Number.NaN), rest] }), whole);
});

test('refuses an item that the run lacks, and edges that are no nodes', async () => {
  const refusal = (...given) =>
    recordRun(...given).then(assert.unreachable, ({ message }) => message);
  assert.match(await refusal(exchangesOf(), 1, { item: 2 }), 'use 1 for the first and at most 1');
  const drawing = { edges: { name: 'ring', of: () => ['a'] } };
  assert.match(
    await refusal(broadcastOf({ ...flood, drawing }), 1),
    'drawing.edges contains a, but must contain only node indices',
  );
});

test.run();
