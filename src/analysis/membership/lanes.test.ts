import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { NO_GRAPH, simulateWith } from '../../apps/library/simulate-with.ts';
import { createDeliveries } from '../../simulator/engine/events/deliveries.ts';
import { clusterOf, randomFaults } from '../../simulator/engine/events/membership.fixture.ts';
import { createTimedRun } from '../../simulator/engine/events/run.ts';
import { findBuiltIn } from '../../simulator/model/protocols/protocols.ts';
import { createLaneRecorder } from './lanes.ts';
import { describeLanes } from './marks.ts';

function record(host) {
  const { createViews, until } = createLaneRecorder();
  const run = createTimedRun(host, 1, undefined, { meters: { createViews, createDeliveries } });
  while (run.advance(4096) === null);
  const membership = until(host.time.warmUp + host.time.duration);
  return { ...membership, marked: membership.lanes.flatMap((lane) => lane.falseDeaths).length };
}

/** Returns the lanes of a run, and the row that it has without a recorder. */
async function simulate(faults, changes = {}) {
  const hosts = [];
  const options = { nodes: 12, protocol: 'swim', duration: '90s', repetitions: 1, seed: 1, faults };
  const { rows } = await simulateWith(NO_GRAPH, { ...options, ...changes }, (host) =>
    hosts.push(host),
  );
  return { ...record(hosts[0]), row: rows[0] };
}

const find = ({ spans }, state) => spans.findLast((span) => span.state === state);
const span = { from: '10s', until: '40s' };
const crash = { nodes: 3, at: '5s' };

for (const [name, faults] of Object.entries({
  'a partition': { partition: { count: 3, ...span } },
  'a pause': { pause: { count: 2, ...span } },
  loss: { loss: 0.5 },
  'a rollout': { rollingRestart: { count: 12, at: '1s', down: '5500ms', wait: '1s' } },
  'churn under loss': {
    churn: { share: 0.8, pause: { mean: '6s' }, session: { mean: '8s' }, amnesia: true },
    loss: 0.2,
  },
  'joins under loss': { join: { count: 4, at: '10s' }, loss: 0.5 },
})) {
  test(`marks the false deaths that the outcome counts, with ${name}`, async () => {
    const { marked, row } = await simulate(faults);
    assert.ok(marked > 0);
    assert.is(marked, Math.round(row.false_deaths * row.node_hours));
  });
}

test('never marks a node that is down', () => {
  const property = fc.property(randomFaults(8, 60), (faults) => {
    for (const { spans, falseDeaths } of record(clusterOf(findBuiltIn('swim'), 8, { faults }))
      .lanes) {
      for (const { from, until } of spans.filter(({ state }) => state === 'down'))
        assert.not(falseDeaths.some((time) => from < time && time < until));
    }
  });
  fc.assert(property, { seed: 1, numRuns: 20 });
});

test('a crash has the times of its outcomes, and a belief that outlasts it is no false death', async () => {
  const { lanes, row, marked } = await simulate({ restart: { nodes: 3, ...span } });
  const [lane] = lanes;
  assert.equal(find(lane, 'down'), { state: 'down', from: 10_000, until: 40_000 });
  assert.ok(Math.abs(find(lane, 'suspected').from - 10_000 - row.first_suspect_ms) < 1e-3);
  assert.ok(Math.abs(find(lane, 'dead for all').from - 10_000 - row.all_dead_ms) < 1e-3);
  assert.ok(find(lane, 'dead for some').until > 40_000);
  assert.is(marked, 0);
});

test('the beliefs of a node stop counting when it crashes', async () => {
  const partition = { nodes: 3, from: '1s', until: '85s' };
  const { lanes } = await simulate({ partition, crash: { nodes: 3, at: '80s' } }, { nodes: 4 });
  assert.is(
    find(
      lanes.find(({ node }) => node === 0),
      'alive',
    ).from,
    80_000,
  );
});

test('a large cluster shows nodes with events, and says what it leaves out', async () => {
  const calm = await simulate({ crash }, { nodes: 50 });
  assert.is(describeLanes(calm), 'The picture leaves out 49 nodes without events.');
  const split = await simulate({ crash, partition: { count: 25, ...span } }, { nodes: 50 });
  assert.is(split.lanes[0].node, 3);
  assert.match(describeLanes(split), 'leaves out 20 nodes, including');
  assert.match(describeLanes(split), `lacks ${split.falseDeaths - split.marked} false deaths`);
  assert.match(describeLanes(await simulate({})), 'All 12 nodes stay up');
});

test('partial views show when a node is in no view, and have no false deaths', async () => {
  const faults = { crash, partition: { count: 3, ...span } };
  const { lanes, falseDeaths, marked } = await simulate(faults, { protocol: 'hyparview' });
  assert.is(find(lanes[0], 'in no view').until, 90_000);
  assert.equal([falseDeaths, marked], [undefined, 0]);
});

test('explains each running node that is drawn as dead without a false death', () => {
  const describe = (...spans) =>
    describeLanes({
      length: 9,
      lanes: [{ node: 0, spans, falseDeaths: [] }],
      nodeCount: 1,
      nodesWithEvents: 1,
      falseDeaths: 0,
    });
  const dead = (from, until) => ({ state: 'dead for some', from, until });
  const down = (from, until) => ({ state: 'down', from, until });
  assert.match(describe(dead(0, 5)), '1 running node declared dead during the warm-up');
  assert.match(describe(down(1, 4), dead(2, 5)), '1 node still considered dead after coming back');
  assert.is(describe(down(0, 9), dead(0, 9)), '');
});

test.run();
