import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { describeSpread } from '../web/views/nodes/spread.ts';
import { createSpreadTracker } from './spread.ts';

/** A report of the path a, b, c. Each node is given as its value, the time of that value, and further fields. */
function path(...states) {
  const nodes = states.map(([value, changedAtMs = 0, more], node) => ({
    name: 'abc'[node],
    value,
    startedAtMs: 0,
    clock: { periodMs: 500, changedAtMs },
    neighbors: [...['b', 'ac', 'b'][node]].map((name) => ({ name })),
    ...more,
  }));
  const names = ['a', 'b', 'c'];
  return { nodes, graph: { names }, addresses: names, isDown: nodes.map(({ down }) => !!down) };
}

const DOWN = { down: true };
const AT_REST = path([7], [7], [7]);

/** Returns the sentence after the last of the reports, which follow `AT_REST`. */
function describe(...reports) {
  const { update } = createSpreadTracker(AT_REST.nodes);
  const spread = reports.map((report) => update(report)).at(-1);
  return spread ? describeSpread(spread, reports.at(-1)) : null;
}

test('times news by the clocks of the nodes, even if a poll has missed its first node', () => {
  const partial = path([7], [6, 1200], [7]);
  assert.is(describe(partial), 'The news 6 is spreading.');
  assert.is(
    describe(partial, path([6, 1000], [6, 1200], [6, 2600])),
    'The news 6 reached 3 of 3 nodes in 1.6 s (3.2 periods).',
  );
});

test('nodes that are down or cut off are not reached, even if they had the news', () => {
  assert.is(
    describe(path([6, 1000], [7, 0, DOWN], [7])),
    'The news 6 reached 1 of 3 nodes in 0 s (0 periods); 1 was down and 1 was cut off.',
  );
  assert.is(
    describe(path([6, 1000], [7], [7]), path([6, 1000, DOWN], [6, 1100], [6, 1500])),
    'The news 6 reached 2 of 3 nodes in 0.5 s (1 period); 1 was down.',
  );
  assert.is(describe(path([6, 1000, DOWN], [7], [7])), 'No node that is up has the news 6.');
});

test('a node that restarts later catches up, and leaves the time as it was', () => {
  const spread = path([6, 1000], [6, 1025], [7, 0, DOWN]);
  const back = path([6, 1000], [6, 1025], [6, 9300, { startedAtMs: 9000 }]);
  assert.is(
    describe(spread, back),
    'The news 6 reached 2 of 3 nodes in 0.025 s (0.05 periods); 1 was down. Node c caught up 0.3 s after it started. Now 3 have it.',
  );
});

test('only a value below all earlier ones is news, and only among nodes with clocks', () => {
  assert.is(describe(path([7], [50, 1000], [7]), path([7], [7, 1100], [7])), null);
  assert.is(describe(path([6, 1000], [7, 0, { clock: undefined }], [7])), null);
  assert.is(
    describe(path([6, 1000], [7], [7]), path([6], [7], [5, 1100])),
    'The news 5 is spreading.',
  );
  assert.is(describe(path([7], [7], [5, 900, { startedAtMs: 900 }])), null);
});

test('news that its only holder took down with it is lost', () => {
  const alone = path([6, 1000], [7, 0, DOWN], [7]);
  assert.is(describe(alone, AT_REST), 'No node that is up has the news 6.');
});

/** Follows a write with the stamp 10. Returns a function that polls nodes with these writes, and describes the result. */
function followWrite() {
  const tracker = createSpreadTracker(AT_REST.nodes);
  tracker.followWrite('color', 10);
  return async (report, ...writes) => {
    for (const [node, [stamp, arrivedAtMs]] of writes.entries()) {
      const client = { inspectEntry: async () => ({ stamp, arrivedAtMs }) };
      const state = { ...report.nodes[node], clock: { writes: stamp } };
      await tracker.poll(report.addresses[node], state, client);
    }
    return describeSpread(tracker.update(report), report);
  };
}

test('an earlier write of the key does not count, and a restart may lose the write', async () => {
  const poll = followWrite();
  assert.is(
    await poll(AT_REST, [10, 1000], [9, 500], [0, 0]),
    'The write of “color” is spreading.',
  );
  const reached = 'The write of “color” reached 3 of 3 nodes in 0.25 s (0.5 periods).';
  assert.is(await poll(AT_REST, [10, 1000], [10, 1100], [10, 1250]), reached);
  const restarted = path(...Array(3).fill([7, 0, { startedAtMs: 5000 }]));
  assert.is(await poll(restarted, [0, 0]), 'No node that is up has the write of “color”.');
});

test('a write that is replaced on its way has no time', async () => {
  assert.is(
    await followWrite()(AT_REST, [10, 1000], [10, 1010], [11, 1400]),
    'A later write or delete has replaced the write of “color”.',
  );
});

test('a write that is replaced afterward keeps its time, but no node is said to have it', async () => {
  const poll = followWrite();
  const reached = await poll(AT_REST, [10, 1000], [10, 1100], [10, 1250]);
  assert.is(await poll(AT_REST, [11, 2000]), `${reached} A later write or delete has replaced it.`);
});

test.run();
