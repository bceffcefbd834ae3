import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { acceptance, over, simulation, world } from './decide.fixture.ts';
import { firstQueued } from './index.ts';

/** Creates a world with Simulations of three hosts each, which were accepted one second apart. */
function accepted(...names: string[]) {
  const [first, ...others] = names.map((name) => simulation(name));
  const all = world(first);
  for (const other of others) all.add(other);
  for (const name of names) {
    all.look({ acceptance: acceptance(3) }, {}, name);
    all.wait(1);
  }
  return all;
}

type World = ReturnType<typeof accepted>;

const state = (all: World, name: string) => all.get(name).status.state;
const line = (all: World, name: string) => all.get(name).status.progress;
const ready = (all: World, name: string) => {
  all.setReady({ name });
  all.look({}, {}, name);
};
const complete = (all: World, name: string) => {
  all.setJob('runner', over('Complete'), { name });
  all.look({}, {}, name);
};

test('starts one Simulation at a time', () => {
  const all = accepted('a', 'b');
  all.look({}, {}, 'a');
  all.look({}, {}, 'b');
  assert.equal([state(all, 'a'), state(all, 'b')], ['Starting', 'Queued']);
  assert.is(line(all, 'b'), 'waiting for a to start');
  ready(all, 'a');
  all.look({}, {}, 'b');
  assert.equal([state(all, 'a'), state(all, 'b')], ['Running', 'Starting']);
});

test('limits how many Simulations play at once', () => {
  const all = accepted('a', 'b', 'c');
  for (const name of ['a', 'b']) {
    all.look({}, {}, name);
    ready(all, name);
  }
  all.look({}, {}, 'c');
  assert.is(line(all, 'c'), 'waiting for one of 2 Simulations to end (--simulations-at-once: 2)');
  complete(all, 'a');
  all.look({}, {}, 'c');
  assert.is(state(all, 'c'), 'Starting');
});

test('starts Simulations in the order in which they were accepted', () => {
  const all = accepted('b', 'a');
  all.look({}, {}, 'a');
  assert.is(state(all, 'a'), 'Queued');
  assert.is(line(all, 'a'), 'waiting for other Simulations that were accepted earlier');
  assert.is(firstQueued([all.get('a'), all.get('b')])?.name, 'b');
  all.look({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
});

for (const [why, change] of [
  ['is suspended', { asked: { spec: {} as never, deployment: { suspend: true } } }],
  ['is being deleted', { going: true }],
] as const) {
  test(`does not wait for a Simulation that ${why}`, () => {
    const all = accepted('b', 'a');
    all.edit(change, 'b');
    all.look({}, {}, 'a');
    assert.is(state(all, 'a'), 'Starting');
  });
}

test('a Simulation without room beside others releases its pods, and is tried again when it is alone', () => {
  const all = accepted('a', 'b', 'c');
  all.look({}, {}, 'a');
  ready(all, 'a');
  all.look({}, {}, 'b');
  all.setJob('hosts', { ready: 1 }, { name: 'b' });
  all.wait(599);
  all.look({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
  all.wait(1);
  all.look({ missing: '2: exceeded quota' }, {}, 'b');
  assert.is(state(all, 'b'), 'Queued');
  assert.is(
    line(all, 'b'),
    '2 of 3 hosts did not start within 600 s: 2: exceeded quota; trying again when no other Simulation is playing',
  );
  assert.equal(all.calls.slice(-2), ['make 0', 'remove 0: hosts runner']);
  all.look({}, {}, 'b');
  assert.is(state(all, 'b'), 'Queued', 'a still plays');
  all.look({}, {}, 'c');
  assert.is(
    line(all, 'c'),
    'waiting for other Simulations that were accepted earlier',
    'or b might wait forever',
  );
  complete(all, 'a');
  all.look({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
  ready(all, 'b');
  assert.is(state(all, 'b'), 'Running');
});

test('a Simulation that finds no room although it is alone fails with the reason', () => {
  const all = accepted('a', 'b');
  all.look({}, {}, 'a');
  all.setJob('hosts', { ready: 1 }, { name: 'a' });
  all.wait(600);
  all.look({ missing: '2: Insufficient cpu' }, {}, 'a');
  assert.is(state(all, 'a'), 'Failed');
  assert.is(line(all, 'a'), '2 of 3 hosts did not start within 600 s: 2: Insufficient cpu');
  assert.equal(all.jobs(), []);
  assert.is(all.calls.at(-1), 'remove 0: hosts runner policy');
  all.look({}, {}, 'b');
  assert.is(state(all, 'b'), 'Starting');
});

test('reports why the runner has not started, although all hosts are ready', () => {
  const all = accepted('a');
  all.look();
  all.setJob('hosts', { ready: 3 });
  all.look();
  assert.is(state(all, 'a'), 'Starting');
  all.wait(600);
  all.look({ crash: '1: serviceaccount "gossip-runner" not found' });
  assert.is(
    line(all, 'a'),
    'the runner did not start within 600 s: 1: serviceaccount "gossip-runner" not found',
  );
});

test('an object refused because of a quota counts as a lack of room', () => {
  const all = accepted('a', 'b');
  all.look({}, {}, 'a');
  ready(all, 'a');
  all.look({}, {}, 'b');
  const refusal = 'jobs "b" is forbidden: exceeded quota';
  const decision = all.decide({ answers: { refusal } }, 'b');
  assert.is(decision.status?.state, 'Queued');
  assert.match(decision.status?.progress ?? '', /^jobs "b" is forbidden/);
  complete(all, 'a');
  all.edit({ status: decision.status ?? {} }, 'b');
  all.settle({}, 'b');
  assert.is(state(all, 'b'), 'Starting');
  assert.is(all.decide({ answers: { refusal } }, 'b').status?.state, 'Failed');
});

test('a clock that is set back does not end a start early', () => {
  const all = accepted('a');
  all.look();
  all.wait(-100_000);
  all.look();
  assert.is(state(all, 'a'), 'Starting');
});

test('plays two Simulations that each need all the room', () => {
  const all = accepted('a', 'b');
  all.look({}, {}, 'a');
  ready(all, 'a');
  all.look({}, {}, 'b');
  all.wait(600);
  all.look({ missing: 'quota' }, {}, 'b');
  complete(all, 'a');
  all.look({}, {}, 'b');
  ready(all, 'b');
  complete(all, 'b');
  assert.equal([state(all, 'a'), state(all, 'b')], ['Complete', 'Complete']);
});

test.run();
