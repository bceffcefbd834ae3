import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { deriveKey, sequence } from '../../../../base/random/index.ts';
import { randomRegular, ring } from '../../../../graph/generators/index.ts';
import {
  type BroadcastChanges,
  broadcastOf,
  runTraced,
} from '../../../engine/events/run.fixture.ts';
import plumtree from './plumtree.ts';

const graph = randomRegular(100, 5, sequence(deriveKey([1])));
const simulate = (changes: BroadcastChanges, protocol: object = plumtree) =>
  runTraced(broadcastOf(protocol, { graph, ...changes }));
const fixed = (seconds: number) => ({ kind: 'fixed', rounds: seconds * 1e6 }) as const;
const crashOf = (nodes: number[], down = Infinity) => ({
  loss: 0,
  partitions: [],
  outages: [
    {
      nodes: { kind: 'nodes', nodes },
      first: fixed(2),
      down: fixed(down),
      up: fixed(Infinity),
      forgets: false,
    },
  ],
});
/** The two ends of the path that the first item leaves of a ring of 9. */
const ENDS = {
  graph: ring(9),
  items: 2,
  start: { kind: 'source', source: { nodes: [0, 4] } },
} as const;

test('the first item floods, and later ones take a spanning tree', () => {
  const { spread, counters, trace } = simulate({
    items: 3,
    latency: { kind: 'uniform', low: 10_000, high: 100_000 },
  });
  assert.equal(
    [spread.delivered, spread.firstDuplicates, spread.duplicates],
    [297, 500 - 2 * 99, 302],
  );
  assert.is(counters.eager_degree, 2 * 99);
  const sizes = new Set(trace.map(({ kind, bytes }) => `${kind} ${bytes}`));
  assert.equal([...sizes].sort(), ['gossip 238', 'ihave 36', 'prune 2']);
});

test('a node grafts an announcer if the tree is too slow', () => {
  const { trace, spread } = simulate(ENDS);
  // Node 4 announces at 5 ms, which arrives at 55 ms. Node 5 waits 80 ms, and has the item a round trip later.
  const [graft] = trace.filter(({ kind }) => kind === 'graft');
  assert.equal([graft.from, graft.to, graft.sent, graft.bytes], [5, 4, 3135, 36]);
  assert.ok(
    trace.some(
      ({ kind, from, to, arrives }) =>
        kind === 'gossip' && from === 4 && to === 5 && arrives === 3235,
    ),
  );
  assert.is(spread.delivered, 16);
});

test('a lazy link replaces an eager one if it saves the threshold of hops', () => {
  const grafts = (threshold: number) =>
    simulate({ ...ENDS, parameters: { threshold, graftTimeout: 1000 } })
      .trace.filter(({ kind }) => kind === 'graft')
      .map(({ from, to, bytes }) => [from, to, bytes]);
  assert.equal(grafts(8), [[5, 4, 4]]);
  assert.equal(grafts(9), []);
});

test('announcements within the dispatch timeout share a frame', () => {
  const { trace } = simulate({
    ...ENDS,
    items: 3,
    interval: 1e6,
    parameters: { dispatchTimeout: 1500, graftTimeout: 9000 },
    start: { kind: 'source', source: { node: 0 } },
  });
  assert.equal(
    trace.filter(({ kind }) => kind === 'ihave').map(({ bytes }) => bytes),
    [69, 69],
  );
});

test('repairs the tree after crashes, and keeps nothing of finished items', () => {
  const states = [];
  const end = (node) => states.push(node.state);
  const lost = [...graph.neighbors.subarray(0, 3)];
  // With a timer that is shorter than the new tree's detours, some nodes would graft for every item.
  const parameters = { graftTimeout: 1000, graftRetry: 200 };
  const { spread, trace } = simulate(
    { items: 8, faults: crashOf(lost), streamTimeout: 5e6, parameters },
    { ...plumtree, end },
  );
  assert.is(spread.delivered, 8 * 96);
  assert.ok(trace.some(({ kind }) => kind === 'graft'));
  const last = trace.filter(({ sent }) => sent >= 21_000);
  assert.is(last.filter(({ kind }) => kind === 'gossip').length, 96);
  assert.not(last.some(({ to }) => lost.includes(to)));
  assert.ok(states.every(({ missing, unsent }) => missing.size + unsent.length === 0));
});

test('a node that its peers have given up gets items again when it is back', () => {
  const { spread } = simulate({ items: 8, faults: crashOf([7], 12), streamTimeout: 2e6 });
  assert.equal([spread.delivered, spread.pairs], [8 * 99 - 4, 8 * 99 - 4]);
});

test.run();
