/** Rejoining. The first pass is at 15 s, and a stream times out after 10 s. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { clusterOf, cutOff } from '../../../../engine/events/membership.fixture.ts';
import { runTraced } from '../../../../engine/events/run.fixture.ts';
import { ofKind, startNode } from '../single-node.fixture.ts';
import swim from './swim.ts';

const start = (parameters, { silent = [], addresses = {} } = {}) =>
  startNode(swim, {
    neighbors: [1, 2],
    addresses,
    parameters: {
      probeInterval: 1e6,
      pushPullInterval: 0,
      rejoinInterval: 30_000,
      rejoinSeeds: 4,
      ...parameters,
    },
    reply: ({ kind, to, message }) =>
      kind !== 'push_pull' || silent.includes(to)
        ? undefined
        : { ...message, to: 0, isReply: true },
  });
const joins = (node) =>
  ofKind('push_pull', node.advance(60_000))
    .map(({ to, time }) => `${to}@${time / 1000}`)
    .join(' ');

test('seeds are joined one after another, and a silent one holds up the rest', () => {
  assert.is(joins(start({}, { silent: [2] })), '1@15 2@15 3@25 1@45 2@45 3@55');
});

test('a pass that outlasts the interval is followed by the next at once', () => {
  assert.is(joins(start({ rejoinSeeds: 5 }, { silent: [1, 2, 3, 4] })), '1@15 2@25 3@35 4@45 1@55');
});

test('a seed is missing if it is not listed, or is listed at a former address', () => {
  assert.is(
    joins(start({ rejoinOnlyMissing: true }, { addresses: { 2: 1 } })),
    '2@15 3@15 2@45 3@45',
  );
});

test('a node that has left does not rejoin', () => {
  const node = start({});
  node.leave();
  assert.is(joins(node), '');
});

test('rejoining heals a split that is otherwise permanent', () => {
  const heals = (rejoinInterval) =>
    runTraced(
      clusterOf(swim, 6, {
        parameters: { reconnectInterval: 0, rejoinInterval },
        faults: { partitions: [cutOff([3, 4, 5], 1, 100)] },
        duration: 200e6,
      }),
    ).membership.isWhole;
  assert.equal([heals(0), heals(30_000)], [false, true]);
});

test.run();
