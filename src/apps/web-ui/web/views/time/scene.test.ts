import fc from 'fast-check';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { needs } from '../../../../../base/needs.fixture.ts';
import { TIMED_PROTOCOLS } from '../../../../../simulator/model/protocols/timed-protocols.ts';
import { loadWasmProtocol } from '../../../../../simulator/programs/index.ts';
import { floodModule } from '../../../../../simulator/programs/programs.fixture.ts';
import { NO_GRAPH, simulateWith } from '../../../../library/simulate-with.ts';
import { recordRun } from '../../../replay/time/record.ts';
import { arrange, listArrangements } from './arrangement.ts';
import { computeReputation, findMilestones } from './beliefs.ts';
import { createSceneProgress } from './progress.ts';
import { createScene, pathTo } from './scene.ts';
import { describeCostOfLoss, roundPath } from './words.ts';

const sum = (numbers) => numbers.reduce((total, one) => total + one, 0);

/** Returns the scene and the row of a first run among 30 nodes. */
async function simulated(options, item?) {
  const hosts = [];
  const all = { nodes: 30, repetitions: 1, seed: 3, ...options };
  const { rows } = await simulateWith(NO_GRAPH, all, (host) => hosts.push(host));
  return { scene: createScene(await recordRun(hosts[0], 1, { item })), row: rows[0] };
}
const LOSSY = {
  protocol: 'plumtree',
  items: 2,
  latency: 'regions',
  jitter: '3ms',
  upload: '1Mbit',
  faults: { loss: 0.2 },
};

let lossy: ReturnType<typeof simulated> | undefined;

/** Simulates the first item of `LOSSY` once for all tests. */
function simulatedWithLoss() {
  lossy ??= simulated(LOSSY);
  return lossy;
}

test('finds the messages that are on their way at any time', async () => {
  const { scene } = await simulatedWithLoss();
  const { left, arrived } = scene.recording.messages;
  const times = fc.oneof(
    fc.double({ min: 0, max: scene.recording.length, noNaN: true }),
    fc.constantFrom(...left, ...arrived),
  );
  fc.assert(
    fc.property(times, (time) => {
      const found = [...scene.flying.subarray(0, scene.findFlying(time))];
      assert.equal(
        found,
        [...left.keys()].filter((at) => left[at] <= time && time < arrived[at]),
      );
    }),
    { seed: 1 },
  );
});

test('rounds the parts of a path so that they add up to the time of each hop', async () => {
  const { scene } = await simulated(LOSSY, 2);
  for (const node of scene.names.keys()) {
    const path = pathTo(scene, node);
    const { hops, totals, text } = roundPath(path);
    for (const [at, { time, steps }] of hops.entries())
      assert.is((hops[at - 1]?.time ?? 0) + sum(steps), time);
    assert.is(sum(totals.map(([, units]) => units)), hops.at(-1).time);
    assert.ok(
      Math.abs(Number(text(hops.at(-1).time).replace(/,| ms/g, '')) - path.at(-1).time) < 0.051,
    );
  }
});

test('says 100 % only when the last node has the item, and puts that node outermost', async () => {
  const { scene, row } = await simulated({ protocol: 'flood', items: 1, latency: '10ms..90ms' });
  const { at } = createSceneProgress(scene, 0);
  const states = new Uint8Array(30);
  const { node, time } = scene.deliveries.at(-1);
  assert.equal(
    [time, at(time - 0.001, states).figure, states[node], at(time, states).figure, states[node]],
    [row.max_ms, '97 %', 0, '100 %', 1],
  );
  assert.equal(listArrangements([scene]), ['arrival', 'disc', 'links']);
  const { x, y } = arrange('arrival', scene, time);
  for (const hop of scene.recording.hops)
    assert.ok(Math.abs(Math.hypot(x[hop.node], y[hop.node]) - hop.time / time) < 1e-9);
});

test('puts each node inside the circle of its region', async () => {
  const { scene } = await simulatedWithLoss();
  const { x, y, guides } = arrange(listArrangements([scene])[0], scene, 1);
  const around = (node) =>
    guides.flatMap((guide, at) =>
      Math.hypot(x[node] - guide.x, y[node] - guide.y) < guide.radius ? at : [],
    );
  assert.equal(
    [...scene.names.keys()].map(around),
    scene.recording.network.regionOf.map((region) => [region]),
  );
});

test('tells the story of a crash with the times of the row, and of the return', async () => {
  const faults = { restart: { count: 1, from: '5s', until: '35s' } };
  const { scene, row } = await simulated({ protocol: 'swim', faults });
  const subject = scene.recording.membership.lanes[0].node;
  const milestones = findMilestones(scene, subject, computeReputation(scene, subject));
  assert.equal(
    milestones.map(({ what, since }) => [what, since && Number(since.toFixed(4))]),
    [
      ['crashes', undefined],
      ['suspected', row.first_suspect_ms],
      ['declared dead', row.first_dead_ms],
      ['dropped by all', row.all_dead_ms],
      ['is up', undefined],
      ['trusted', undefined],
    ],
  );
  const { text } = createSceneProgress(scene, subject).at(milestones[3].time, new Uint8Array(30));
  assert.is(text, `29 consider node ${subject} dead, 0 suspect it, 0 consider it alive`);
});

needs(test, 'Node 24')('shows neither duplicates nor paths if senders are unknown', async () => {
  const protocols = { mine: await loadWasmProtocol(await floodModule()) };
  const options = { items: 1, peers: 3, latency: '10ms' };
  const { scene, row } = await simulated({ ...options, protocol: 'mine', protocols });
  const { hops, hasUnknownSenders, length, messages } = scene.recording;
  assert.equal([hasUnknownSenders, hops.length, hops.at(-1).time], [true, 30, row.max_ms]);
  assert.ok(hops.every(({ before, steps }) => before === undefined && steps.length === 0));
  assert.ok(messages.left.length >= 29);
  const textOf = (shown) => createSceneProgress(shown, 0).at(length, new Uint8Array(30)).text;
  assert.is(textOf(scene), '29 of 29 receivers');
  assert.match(
    textOf((await simulated({ ...options, protocol: 'flood' })).scene),
    /\d duplicates$/,
  );
});

test('shows paths but no duplicates if a protocol reports only first copies', async () => {
  const protocols = { mine: { ...TIMED_PROTOCOLS.flood, reportsDuplicates: false } };
  const { scene } = await simulated({ items: 1, peers: 3, protocol: 'mine', protocols });
  const { hasUnknownSenders, length } = scene.recording;
  assert.is(hasUnknownSenders, false);
  const { text } = createSceneProgress(scene, 0).at(length, new Uint8Array(30));
  assert.is(text, '29 of 29 receivers');
});

needs(test, 'Node 24')('counts suspicions only if the recording has some', async () => {
  const silent = await floodModule('', { membership: { views: 'full' } });
  const protocols = { mine: await loadWasmProtocol(silent) };
  const options = {
    nodes: 5,
    items: 0,
    duration: '20s',
    faults: { crash: { count: 1, at: '1s' } },
  };
  const textOf = async (more) => {
    const { scene } = await simulated({ ...options, ...more });
    return createSceneProgress(scene, 0).at(0, new Uint8Array(5)).text;
  };
  assert.not.match(await textOf({ protocol: 'mine', protocols }), 'suspect');
  assert.match(await textOf({ protocol: 'swim' }), '0 suspect it');
});

test('says that loss held up the copy on a shorter path', async () => {
  const options = { peers: 4, protocol: 'gossipsub', items: 3, seed: 5 };
  const { scene } = await simulated({ ...options, faults: { loss: 0.2 } });
  assert.is(scene.hopOf[11].time, 250);
  assert.match(
    describeCostOfLoss(scene, 11),
    /^Without loss, it receives the item after 100 ms, on the path 14 → 23 → 11\. In this run, a message from 14 to 23 was held up until/,
  );
  assert.is(describeCostOfLoss(scene, 2), '');
  assert.is(describeCostOfLoss((await simulated(options)).scene, 11), '');
});

test('says that the message on a shorter path was lost', async () => {
  const { scene } = await simulated({
    protocol: 'push-pull',
    latency: '50ms',
    faults: { loss: 0.3 },
  });
  const texts = scene.names.map((_, node) => describeCostOfLoss(scene, node));
  assert.ok(texts.some((text) => text.endsWith('was lost.')));
});

test.run();
