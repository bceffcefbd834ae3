import { create } from '@bufbuild/protobuf';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { NodeStateSchema } from '../../../base/gen/gossip/v1/node_pb.ts';
import { PLANNED } from '../../../strategies/builtin/timetable.ts';
import { isWorthLine, nodeLine, nodeText } from './node-state.ts';

const NOON = Date.UTC(2030, 0, 2, 12);
const CLOCK = {
  periodMs: 200,
  missedTurns: 2,
  extraTurns: 7,
  changedAtMs: NOON,
  entries: 5,
  tombstones: 1,
  entryBytes: 1300,
};
const STATE = {
  name: 'a',
  algorithm: 'default',
  executions: ['{}'],
  execution: 1,
  repetition: 1,
  value: 3,
  turns: 1200,
  clock: CLOCK,
  neighbors: [
    { name: 'b', weight: 2, answeredAtMs: NOON + 5000 },
    { name: 'c', weight: 1, answeredAtMs: NOON, problem: 'refused' },
    { name: 'd', weight: 1 },
  ],
  problem: 'a got no answer from c: refused',
};
const createState = (changes = {}) => create(NodeStateSchema, { ...STATE, ...changes });

test('shows the times of a node with a period as that node has them', () => {
  assert.fixture(
    nodeText('a:1', createState()),
    `Node a at a:1: default
period 200ms; 1,200 turns taken, 2 missed, 7 extra
value 3 since 2030-01-02 12:00:00 UTC
5 entries, 1 tombstone; its store holds 1,300 bytes

neighbor  weight  probability  last answered its call
────────  ──────  ───────────  ───────────────────────
b              2       50.0 %  2030-01-02 12:00:05 UTC
c              1       25.0 %  2030-01-02 12:00:00 UTC
d              1       25.0 %  not yet

c does not answer: refused`,
  );
  assert.match(nodeText('a:1', createState({ clock: {} })), '\nits program starts each turn; ');
  assert.is(
    nodeLine(createState()),
    'value 3 since 2030-01-02 12:00:00 UTC; 5 entries; 1,200 turns taken, 2 missed, 7 extra; 1 of 3 neighbors silent; a got no answer from c: refused',
  );
});

test('counts the members of a node that joins, which may be alone', () => {
  const clock = { ...CLOCK, memberStatuses: { alive: 1, failed: 0 } };
  const alone = createState({ clock, neighbors: [], problem: '' });
  assert.match(
    nodeText('a:1', alone),
    /bytes\nmembers, counting itself: 1 alive\n\nIt has no neighbors now\.$/,
  );
  assert.match(nodeLine(alone), /; members, counting itself: 1 alive; .*; no neighbors$/);
});

test('names the members that are not alive, the most pressing and the latest first', () => {
  const clock = { ...CLOCK, memberStatuses: { left: 30, failed: 1, suspect: 1, alive: 1200 } };
  const members = [
    ...Array.from({ length: 30 }, (_, n) => ({ name: `l${n}`, status: 'left', sinceMs: NOON + n })),
    { name: 'f\x1b', status: 'failed', sinceMs: NOON, address: 'f:1' },
    { name: 's', status: 'suspect', sinceMs: NOON, address: 's:1' },
  ];
  const text = nodeText('a:1', createState({ clock }), members);
  assert.match(text, '\nmembers, counting itself: 1,200 alive, 1 suspect, 1 failed, 30 left\n');
  assert.match(
    text,
    /^s +suspect +2030-01-02 12:00:00 UTC +s:1\nf\S+ +failed .*\nl29 +left .* -$/m,
  );
  assert.match(text, /\nl12 .*\n… 12 more$/);
  assert.not.match(text, '\x1b');
});

test("shows a problem that is no neighbor's, escapes control characters, and survives any time", () => {
  const neighbors = [{ name: 'b', answeredAtMs: Infinity, problem: '\x1b[2J' }];
  const text = nodeText(
    'a:1',
    createState({ neighbors, clock: { strategyProblem: 'the strategy \x1b failed' } }),
  );
  assert.match(text, /^the strategy \S+ failed$/m);
  assert.match(text, 'an invalid time');
  assert.not.match(text, '\x1b');
});

test('--watch skips the turns of a node with a period that change nothing else', () => {
  const before = createState();
  assert.ok(isWorthLine(before));
  assert.not.ok(isWorthLine(createState({ turns: 1201, participations: 9 }), before));
  for (const changes of [
    { value: 2 },
    { neighbors: STATE.neighbors.map(({ name }) => ({ name })) },
    { neighbors: STATE.neighbors.slice(1) },
    { clock: { ...CLOCK, entries: 6 } },
    { clock: { ...CLOCK, memberStatuses: { left: 1 } } },
    { clock: undefined },
  ])
    assert.ok(isWorthLine(createState(changes), before));
});

test('calls the weight of a planned call by its meaning', () => {
  const neighbors = [
    { name: 'b', weight: 1, strategyWeight: PLANNED },
    { name: 'c', weight: 0, strategyWeight: 1.5 },
  ];
  assert.match(nodeText('a:1', createState({ neighbors })), /^b +planned \* .*\nc +1\.5 /m);
});

test.run();
