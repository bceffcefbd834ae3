import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { TIMED_PROTOCOLS } from '../../../../../simulator/model/protocols/timed-protocols.ts';
import { createTimedFaults } from '../../../../../simulator/model/time/faults.ts';
import { TIMED_OUTCOME_LIST } from '../../../../../simulator/record/outcomes.ts';
import { NO_GRAPH, simulateWith } from '../../../../library/simulate-with.ts';
import { hasNode } from '../../../replay/affected.ts';
import { recordRun } from '../../../replay/time/record.ts';
import { computeReputation, findMilestones } from './beliefs.ts';
import { effectText, faultText, layOutLanes, listActive } from './faults.ts';
import { createSceneProgress } from './progress.ts';
import { createScene } from './scene.ts';

/** Returns the recording of a first run, after checking that it has the outcomes of that run. */
async function recorded(options, item = 0) {
  const hosts = [];
  const all = { nodes: 20, protocol: 'flood', items: 1, repetitions: 1, seed: 3, ...options };
  const { rows } = await simulateWith(NO_GRAPH, all, (host) => hosts.push(host));
  const [row] = rows;
  const outcomes = TIMED_OUTCOME_LIST.filter(({ name }) => name in row);
  const recording = await recordRun(hosts[0], 1, { item, outcomes });
  for (const { name } of outcomes)
    assert.ok(Math.abs((recording.outcomes[name] ?? -1) - (row[name] ?? -1)) < 1e-4, name);
  return { ...recording, scene: createScene(recording), host: hosts[0], row };
}

const span = { from: '2s', until: '4s' };

test('has a band for each kind of fault, with its nodes and times', async () => {
  const schedule = [
    { partition: { nodes: [1, 2], ...span } },
    { loss: { probability: 0.3, from: '3s' } },
    { crash: { nodes: 3, at: '1s', until: '2s' } },
    { restart: { nodes: 4, ...span } },
    {
      rollingRestart: {
        nodes: [6, 5],
        at: '1s',
        down: '1s',
        wait: '1s',
        stagger: '0s',
        leave: true,
      },
    },
    { leave: { nodes: 7, at: '5s' } },
    { pause: { count: 4, ...span } },
    { slow: { nodes: 9, delay: '1s', ...span } },
    { join: { nodes: 10, at: '6s' } },
  ];
  const { faults, length, scene } = await recorded({
    protocol: 'swim',
    duration: '10s',
    faults: { schedule },
  });
  assert.equal(
    layOutLanes(faults, length).flatMap(({ kind, bands }) =>
      bands.map(({ from, faults: [fault] }) => `${kind} ${from} ${faultText(fault, scene.names)}`),
    ),
    [
      'partition 2000 nodes 1, 2 cannot exchange messages with the other 18, until 4.00 s',
      'loss 3000 30 % of messages are lost, until the run ends',
      'crash 1000 node 3 is down after a crash, until 2.00 s',
      'restart 2000 node 4 is down for a restart, until 4.00 s',
      'rollingRestart 1000 node 6 is away for a rolling restart, until 3.00 s',
      'rollingRestart 4000 node 5 is away for a rolling restart, until 6.00 s',
      'leave 5000 node 7 is leaving or gone, until the run ends',
      'pause 2000 4 nodes are paused, until 4.00 s',
      'slow 2000 node 9 is slow by 1.00 s, until 4.00 s',
      'join 0 node 10 is yet to join, until 6.00 s',
    ],
  );
});

test('the bands of churn hold exactly the nodes that are down', async () => {
  const churn = { session: { mean: '3s' }, pause: { mean: '1s' } };
  const { faults, scene } = await recorded({ duration: '10s', faults: { churn } });
  assert.equal([...new Set(faults.map(({ kind }) => kind))], ['churn']);
  for (let time = 0; time < scene.recording.length; time += 250) {
    const down = [...scene.names.keys()].filter((node) => scene.outagesAt(time)[node] > 0);
    const banded = listActive(faults, time).flatMap(({ firstNodes }) => firstNodes);
    assert.equal(
      banded.sort((a, b) => a - b),
      down,
    );
  }
});

test('says in which direction a partition cuts, and marks the nodes that it cuts', async () => {
  for (const [options, expected] of [
    [{ oneWay: true }, 'send messages to the other 15'],
    [{ inbound: true, datagrams: true }, 'receive datagrams from the other 15'],
    [{ peers: 'name=1+2+3' }, 'exchange messages with 3 nodes'],
    [{ peers: 'all', oneWay: true }, 'send messages to any node'],
  ] as const) {
    const partition = { count: 5, ...span, ...options };
    const { faults, scene, host } = await recorded({
      protocol: 'swim',
      duration: '5s',
      faults: { partition },
    });
    assert.is(effectText(faults[0], scene.names), `5 nodes cannot ${expected}`);
    const [{ side, peers, isOneWay, isInbound }] = faults;
    const crosses = (from, to) =>
      hasNode(side, from) && (peers.length > 0 ? hasNode(peers, to) : !hasNode(side, to));
    const { isCut } = createTimedFaults(host, host.time, 1);
    for (const from of scene.names.keys()) {
      for (const to of scene.names.keys()) {
        const isShown = (!isInbound && crosses(from, to)) || (!isOneWay && crosses(to, from));
        assert.is(isShown, isCut(from, to, host.time.warmUp + 3e6, true));
      }
    }
  }
});

test('merges the bands of a large rolling restart, and loses no batch', async () => {
  const rollingRestart = { at: '1s', down: '10ms', wait: '10ms', stagger: '0s' };
  const { faults, length } = await recorded({
    nodes: 1000,
    duration: '30s',
    faults: { rollingRestart },
  });
  const [{ bands }] = layOutLanes(faults, length);
  assert.equal(
    bands.map(({ from, until, faults }) => [from, until, faults.length]),
    [[1000, 20_990, 1000]],
  );
});

test('says from when there are too many faults of a kind, and keeps the other kinds', async () => {
  const churn = { session: { mean: '5ms' }, pause: { mean: '5ms' } };
  const partition = { count: 1, from: '9s', until: '10s' };
  const { faults, faultsCutAt } = await recorded({ duration: '10s', faults: { churn, partition } });
  assert.equal([faults.length, faults.at(-1).kind], [10_001, 'partition']);
  assert.ok(faultsCutAt >= faults.at(-2).from);
});

test('the timeline of a lost item covers the faults that explain it, and no later ones', async () => {
  const lengthOf = async (...schedule) => {
    const options = { source: '0', duration: '60s', streamTimeout: '1s', faults: { schedule } };
    return (await recorded(options, 1)).length;
  };
  const restart = { restart: { nodes: 5, from: '40s', until: '45s' } };
  const partition = { partition: { nodes: 5, from: '0s', until: '5s' } };
  const pause = { pause: { nodes: 5, from: '1ms', until: '50s' } };
  assert.ok((await lengthOf(restart)) < 1000, 'no node missed the item');
  assert.is(await lengthOf(partition, restart), 1.2 * 5000);
  // The item waits at the paused node, which then loses its state.
  assert.is(await lengthOf(pause, restart), 1.2 * 50_000);
});

test('the timeline of a lost item reaches a fault that begins after its last delivery', async () => {
  const faults = { crash: { nodes: 5, at: '8s' } };
  const silent = { ...TIMED_PROTOCOLS.flood, publish() {} };
  const options = { protocol: 'silent', protocols: { silent }, source: '0', duration: '20s' };
  const { length, faults: shown } = await recorded({ ...options, faults }, 1);
  assert.equal([length, shown.map(({ kind }) => kind)], [1.2 * 8000, ['crash']]);
});

test('a node that leaves is not called crashed or dead, and its times are those of the row', async () => {
  const faults = { leave: { count: 1, at: '5s', until: '20s', grace: '3s' } };
  const { scene, row } = await recorded({ protocol: 'swim', items: 0, duration: '40s', faults });
  const subject = scene.recording.membership.lanes[0].node;
  const milestones = findMilestones(scene, subject, computeReputation(scene, subject));
  assert.equal(
    milestones.map(({ what }) => what),
    ['leaves', 'seen to leave', 'dropped by all', 'stops', 'is up', 'trusted'],
  );
  const { time, since, isLeave } = milestones[2];
  assert.equal([Number(since.toFixed(4)), isLeave], [row.all_left_ms, true]);
  assert.equal(createSceneProgress(scene, subject).at(time, new Uint8Array(20)), {
    figure: '100 %',
    text: `19 believe that node ${subject} has left, 0 consider it dead, 0 consider it alive`,
  });
});

test('a late joiner is not said to crash', async () => {
  const faults = { join: { nodes: 3, at: '2s' } };
  const { scene } = await recorded({ protocol: 'swim', warmUp: '0s', duration: '10s', faults });
  const [{ what }] = findMilestones(scene, 3, computeReputation(scene, 3));
  assert.is(what, 'is up');
});

test.run();
