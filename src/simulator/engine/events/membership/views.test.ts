import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createTimedFaults } from '../../../model/time/faults.ts';
import { naiveMembership } from '../../testing/naive-views.ts';
import { runsOf } from '../../theory.fixture.ts';
import { clusterOf, cutOff, outage, randomFaults, scripted } from '../membership.fixture.ts';
import { runTraced } from '../run.fixture.ts';

const simulate = (protocol, nodes, faults = {}, changes = {}) =>
  runTraced(clusterOf(protocol, nodes, { duration: 10e6, faults, ...changes })).membership;

test('a crash is timed until one suspects it, one believes it dead, and all do', () => {
  const script = [
    [2, 0, 2, 'accuse'],
    [4, 1, 2, 'dead'],
    [7, 0, 2, 'dead'],
  ];
  const crash = { outages: [outage([2], 1)] };
  assert.equal(simulate(scripted(script), 3, crash), {
    crashes: 1,
    detected: 1,
    times: { firstSuspect: 1000, firstDead: 3000, allDead: 6000 },
    falseSuspicions: 0,
    falseDeaths: 0,
    healthyDeaths: 0,
    deathsAmongHealthy: 0,
    upTime: 21_000,
    wrongShare: 9 / 42,
    agreed: null,
    overlay: null,
    isWhole: true,
    isSplit: false,
    longestExclusion: 0,
    restarts: 0,
  });
  const { detected, times, isWhole } = simulate(scripted(script.slice(0, 2)), 3, crash);
  assert.equal([detected, times.firstDead, times.allDead, isWhole], [0, 3000, null, false]);
});

test('a false death counts once until nobody believes it, and a paused node is up but not healthy', () => {
  const script = [
    [1, 0, 2, 'accuse'],
    [1, 0, 2, 'dead'],
    [2, 1, 2, 'dead'],
    [3, 0, 2, 'alive'],
    [4, 0, 2, 'dead'],
    [5, 0, 2, 'alive'],
    [5, 1, 2, 'suspect'],
    [6, 0, 2, 'dead'],
    [7, 0, 3, 'dead'],
  ];
  const measured = simulate(scripted(script), 4, {
    outages: [outage([3], 6, 2, { isPause: true })],
  });
  const { falseSuspicions, falseDeaths, healthyDeaths, upTime, crashes } = measured;
  assert.equal(
    [falseSuspicions, falseDeaths, healthyDeaths, upTime, crashes],
    [1, 3, 2, 40_000, 0],
  );
});

test('views agree when the last suspicion after a partition is over', () => {
  const script = [
    [2, 0, 1, 'dead'],
    [5, 0, 1, 'suspect'],
    [6, 0, 1, 'alive'],
  ];
  const faults = { partitions: [cutOff([1], 1, 3)] };
  assert.is(simulate(scripted(script), 2, faults).agreed, 3000);
  assert.is(simulate(scripted(script.slice(0, 2)), 2, faults).agreed, null);
  assert.is(simulate(scripted([]), 2, faults).agreed, 0);
});

test('the overlay of partial views has only the nodes that are up', () => {
  const links = [
    [0, 1],
    [1, 0],
    [2, 1],
    [2, 5],
    [5, 3],
    [3, 4],
  ];
  const script = links.map((link) => [0, ...link, 'alive']);
  const measured = simulate(scripted(script, 'partial'), 6, { outages: [outage([5], 1)] });
  assert.equal(measured.overlay, { nodes: 5, links: 4, oneSided: 2, largestPart: 3 });
  assert.equal([measured.crashes, measured.detected, measured.isWhole], [1, 0, false]);
});

test('the first contacts form a tree, and later ones are up', () => {
  const contacts = [];
  const protocol = {
    membership: { views: 'partial' },
    start(node) {
      contacts.push(node.contact());
      node.setTimer(2000, 0);
    },
    receive() {},
    timeout: (node) => contacts.push(node.contact()),
  };
  const crashed = Array.from({ length: 498 }, (_, node) => node + 1);
  simulate(protocol, 500, { outages: [outage(crashed, 1)] });
  assert.is(contacts[0], undefined);
  assert.ok(contacts.slice(1, 500).every((contact, index) => contact <= index));
  assert.equal(contacts.slice(500), [499, 0]);
});

test('only full views lose messages in the warm-up', () => {
  const lost = (views) => {
    const start = (node) => {
      for (let copy = 0; copy < 50; copy++) node.sendDatagram(1 - node.id, 0, 1);
    };
    const changes = { warmUp: 1e6, faults: { loss: 0.5 } };
    const { trace } = runTraced(clusterOf({ ...scripted([], views), start }, 2, changes));
    return trace.filter(({ arrives }) => arrives === null).length;
  };
  assert.ok(lost('full') > 30);
  assert.is(lost('partial'), 0);
});

test('wrong reports name their cause', () => {
  const fails = (protocol, message) => assert.throws(() => simulate(protocol, 2), message);
  fails(
    scripted([[1, 0, 0, 'dead']]),
    /timeout of node 0 .* the peer is 0, but must be another node/,
  );
  fails(
    scripted([[1, 0, 1, 'gone']]),
    /the belief passed to believe\(\) is gone, but must be one of alive, suspect, dead, unknown/,
  );
  fails(
    { ...scripted([[1, 0, 1, 'dead']]), membership: undefined },
    /believe requires the "membership/,
  );
});

test('running totals equal a count of all pairs after each report', () => {
  const reports = fc.array(
    fc.constantFrom('alive', 'suspect', 'dead', 'unknown', 'left', 'accuse'),
    {
      minLength: 1,
    },
  );
  const cases = fc.integer({ min: 2, max: 5 }).chain((nodes) =>
    fc.record({
      nodes: fc.constant(nodes),
      faults: randomFaults(
        nodes,
        6,
        { grace: 1e6, forgets: true },
        { grace: 300_000, forgets: true },
      ),
      reports,
      seed: fc.nat(),
      views: fc.constantFrom('full', 'full', 'partial'),
      warmUp: fc.constantFrom(0, 1e6),
    }),
  );
  const seen = new Set();
  const property = fc.property(cases, ({ nodes, reports, views, ...changes }) => {
    const log = [];
    const protocol = {
      membership: { views },
      start: (node) => node.setTimer(1 + node.random() * 500, 0),
      receive() {},
      timeout(node, isDue) {
        // A timer that has waited for its node must not report between two faults of one instant.
        if (!isDue) return node.setTimer(0, 1);
        const peer = (node.id + 1 + Math.floor(node.random() * (nodes - 1))) % nodes;
        const [what] = node.sample(reports, 1);
        log.push({ time: Math.round(node.now * 1000), node: node.id, peer, what });
        if (what === 'accuse') node.accuse(peer);
        else node.believe(peer, what);
        node.setTimer(1 + node.random() * 500, 0);
      },
    };
    const configuration = clusterOf(protocol, nodes, { duration: 10e6, ...changes });
    const { overlay: _, isWhole, isSplit, ...ours } = runTraced(configuration).membership;
    const faults = createTimedFaults(configuration, configuration.time, 1);
    assert.equal(ours, naiveMembership(configuration, faults, log));
    for (const [name, value] of Object.entries(ours)) if (value > 0) seen.add(name);
    for (const [name, value] of Object.entries(ours.leaves ?? {})) if (value > 0) seen.add(name);
  });
  fc.assert(property, { seed: 40, numRuns: runsOf(300, 5000) });
  assert.is(seen.size, 15, `only ${[...seen]} were ever above 0`);
});

test.run();
