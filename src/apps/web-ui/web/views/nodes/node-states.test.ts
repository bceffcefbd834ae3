import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { hasNode } from '../../../replay/affected.ts';
import { JUST_NOW } from '../../graph/paint.ts';
import { listNeighbors, toPicks, toTrack } from './node-states.ts';

/** A report of the nodes a, b, c and so on. Each has its history, and fields that differ from the defaults. */
function report(...states) {
  const nodes = states.map(([history, more], node) => ({
    name: 'abcd'[node],
    history,
    value: history.at(-1),
    execution: 1,
    repetition: 4,
    turns: 0,
    lastPartner: '',
    neighbors: [],
    ...more,
  }));
  const addresses = nodes.map(({ name }) => `${name}:1`);
  const graph = { names: nodes.map(({ name }) => name) };
  return {
    nodes,
    graph,
    addresses,
    addressCount: nodes.length,
    members: [],
    isDown: nodes.map(({ down }) => !!down),
  };
}

const START = report([[3]], [[8]], [[15]]);
const ASKED = report([[3, 3]], [[8, 3], { turns: 1, lastPartner: 'a' }], [[15]]);

test('marks who has the minimum, who just got it, and the exchange that brought it', () => {
  const { shown, text, flashes, exchangeText } = toTrack({ report: ASKED, before: START });
  assert.equal([...shown.paint.held], [1, JUST_NOW, 0]);
  assert.equal(shown.scale, { low: 3, high: 15 });
  assert.is(text, 'run 4, round 0: 2 of 3 nodes hold 3');
  assert.equal(
    [flashes, exchangeText],
    [[{ initiator: 1, partner: 0, hasFailed: false }], 'b asked a'],
  );
});

test('nothing is new in the first report, or in one that is the same', () => {
  for (const before of [null, ASKED]) {
    const { shown, flashes } = toTrack({ report: ASKED, before });
    assert.equal([[...shown.paint.held], flashes], [[1, 1, 0], []]);
  }
});

test('a second exchange with the same partner flashes again', () => {
  const again = report([[3, 3, 3]], [[8, 3, 3], { turns: 2, lastPartner: 'a' }], [[15]]);
  assert.is(toTrack({ report: again, before: ASKED }).flashes.length, 1);
});

test('a node that is down counts neither for the minimum nor for the share', () => {
  const watched = { ...report([[3], { down: true }], [[8]], [[15]]), addressCount: 4 };
  const { shown, counted, text } = toTrack({ report: watched, before: null });
  assert.equal([shown.final, shown.holding, counted, [...shown.paint.held]], [8, 1, 2, [0, 1, 0]]);
  assert.equal(
    [0, 1].map((node) => hasNode(shown.paint.affected.down, node)),
    [true, false],
  );
  assert.is(text, 'run 4, round 0: 1 of 2 nodes hold 8, 1 down, 1 address without a node');
  const none = report([[3], { down: true }]);
  assert.is(toTrack({ report: none, before: null }).text, 'no node answers, 1 down');
});

test('counts all members if the graph lacks some', () => {
  const textOf = (members) =>
    toTrack({ report: report([[3], { clock: { members } }]), before: null }).text;
  assert.match(textOf(100), /, 100 members in all$/);
  assert.not.match(textOf(1), 'member');
});

test('names only a run and a round that all nodes report', () => {
  const textOf = (more) => toTrack({ report: report([[3]], [[3], more]), before: null }).text;
  assert.is(textOf({ repetition: 5 }), 'different run numbers, round 0: 2 of 2 nodes hold 3');
  assert.is(textOf({ turns: undefined }), 'run 4: 2 of 2 nodes hold 3');
});

test('neighbors that are down or not watched keep their probability', () => {
  const neighbors = [
    { name: 'b', weight: 1 },
    { name: 'x', weight: 3 },
  ];
  assert.equal(listNeighbors(report([[3], { neighbors }], [[8], { down: true }]), 0), [
    { name: 'x', node: -1, weight: 3, chance: 0.75, note: 'not seen' },
    { name: 'b', node: 1, weight: 1, chance: 0.25, note: 'down' },
  ]);
});

test('an old failure is not drawn again when another neighbor leaves', () => {
  const silent = { name: 'c', failedAtMs: 5 };
  const before = report([[3], { neighbors: [{ name: 'b' }, silent] }], [[8]], [[15]]);
  const after = report([[3], { neighbors: [silent] }], [[8]], [[15]]);
  assert.equal(toTrack({ report: after, before }).flashes, []);
});

test('a call that failed is drawn once, and gets no arrow', () => {
  const failed = report(
    [[3], { turns: 1, neighbors: [{ name: 'b', failedAtMs: 5 }] }],
    [[8]],
    [[15]],
  );
  const { flashes, exchange, exchangeText } = toTrack({ report: failed, before: START });
  assert.equal(flashes, [{ initiator: 0, partner: 1, hasFailed: true }]);
  assert.equal([exchange, exchangeText], [null, 'a got no answer from b']);
  assert.equal(toTrack({ report: failed, before: failed }).flashes, []);
});

test('nodes on their own clocks have no run and no round', () => {
  const clocked = report([[3], { clock: {} }], [[8], { clock: {} }]);
  assert.is(toTrack({ report: clocked, before: null }).text, '1 of 2 nodes hold 3');
});

test('edges show chances, or weights if the node picks the highest', () => {
  const drawn = [
    { node: 1, chance: 0.8, weight: 4 },
    { node: 2, chance: 0.2, weight: 1 },
    { node: 3, chance: 0, weight: 0 },
    { node: -1, chance: 0, weight: 0 },
  ];
  assert.equal(
    toPicks(drawn).map(({ node, share, isPossible }) => [node, share, isPossible]),
    [
      [1, 1, true],
      [2, 0.25, true],
      [3, 0, false],
    ],
  );
  const highest = [
    { node: 1, chance: 1, weight: 6, isNext: true },
    { node: 2, chance: 0, weight: 3, isNext: false },
  ];
  assert.equal(toPicks(highest), [
    { node: 1, share: 1, isPossible: true, text: 'next' },
    { node: 2, share: 0.5, isPossible: false, text: '' },
  ]);
});

test.run();
