import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { parseAssignment } from '../../simulator/manifests/index.ts';
import { GRAPH } from '../api/kinds.ts';
import { clientFixture } from './client.fixture.ts';
import { acceptance, over, simulation, world } from './decide/decide.fixture.ts';
import { readStateReason } from './decide/next-status.ts';
import { lookUp } from './look-up.ts';
import { createBlueprint } from './objects/create.ts';
import { hostsJob } from './objects/hosts-job.ts';
import { buildAssignment } from './objects/secret.ts';
import type { Observation } from './observation.ts';
import { type ParsedSimulation, parseRawSimulation } from './simulation.ts';
import type { AcceptedStatus } from './status.ts';

const UID = '0f8fad5b-d9cb-469f-a165-70867728950e';
const SETTINGS = {
  autoscaled: true,
  image: 'gossip:test',
  installedAt: null,
  simulationsAtOnce: 4,
  maxHosts: 5000,
  results: 's3://simulations',
  storageSecret: 'gossip-storage',
};

function live(fields: object = {}, name = 'a', uid = UID, namespace = 'n'): ParsedSimulation {
  const metadata = { name, namespace, uid, creationTimestamp: '2026-11-23T06:07:08Z' };
  const spec = { live: true, protocol: 'gossipsub', nodes: 30, ...fields };
  return parseRawSimulation({ metadata, spec });
}

function requestedOf({ requested }: ParsedSimulation) {
  if (typeof requested === 'string') throw new Error(requested);
  return requested;
}

async function judge(one: ParsedSimulation) {
  const cluster = clientFixture();
  const graph = { metadata: { name: 'g', namespace: 'n' }, spec: { adjacencyList: ['0 1', '1'] } };
  cluster.put(GRAPH, graph as object);
  const context = { cluster, settings: SETTINGS, signal: new AbortController().signal };
  const observed = { simulation: one, jobs: [] } as unknown as Observation;
  return (await lookUp('acceptance', observed, context)).acceptance!;
}

/** Starts a Simulation, and returns its world and the input for its objects. */
async function begin(one: ParsedSimulation) {
  const all = world(one);
  all.reconcile({ acceptance: await judge(one) });
  all.reconcile();
  const status = all.get().status as AcceptedStatus;
  return { all, status, blueprint: createBlueprint(all.get(), status, 0, SETTINGS)! };
}

test('a resource has one measurement, and another one once it is created again', async () => {
  const onGraph = { nodes: undefined, graphSelector: { matchLabels: { name: 'g' } } };
  const { status, blueprint } = await begin(live(onGraph));
  const { spec } = parseAssignment(JSON.stringify(buildAssignment(blueprint)), 'a test');
  assert.is(status.measurement, '20261123-060708-0f8fad5b');
  assert.is(spec.measurement, status.measurement);
  assert.equal((await begin(live(onGraph))).status.results, status.results);
  const again = await begin(live(onGraph, 'a', UID.replace('0', '1')));
  assert.is.not(again.status.results, status.results);
  const resumed = await begin(live({ ...onGraph, measurement: status.measurement }, 'a', 'other'));
  assert.is(resumed.status.results, status.results);
});

test('other Simulations get no measurement, and keep one repetition', async () => {
  const other = live({ live: false, deployment: 'memory' });
  const { status, blueprint } = await begin(other);
  assert.not('measurement' in status || 'measurement' in blueprint.spec);
  const repetitions = [other, live(), live({ repetitions: 1 })].map(
    (one) => requestedOf(one).spec.repetitions,
  );
  assert.equal(repetitions, [1, 5, 1]);
});

test('each node has a pod, up to 100 pods', async () => {
  for (const [fields, pods, nodesPerHost, cpu] of [
    [{ nodes: 100 }, 100, 1, '50m'],
    [{ nodes: 101 }, 51, 2, '55m'],
    [{ nodes: 1000 }, 100, 10, '95m'],
    [{ nodes: 1000, nodesPerHost: 500 }, 2, 500, '1000m'],
  ] as const) {
    const { status, blueprint } = await begin(live(fields));
    const { completions, template } = hostsJob(blueprint).spec!;
    const { requests, limits } = template.spec!.containers[0].resources!;
    const { play } = buildAssignment(blueprint);
    assert.equal([status.hosts?.total, completions], [pods, pods]);
    assert.equal(play.on === 'hosts' && [play.hosts, play.nodesPerHost], [pods, nodesPerHost]);
    assert.equal([requests?.cpu, limits?.cpu], [cpu, undefined]);
  }
});

test('refuses workers and more than 100 hosts, and warns of a limit on the CPU', async () => {
  assert.match(
    live({ deployment: 'memory' }).requested as string,
    /spec\.live: live runs execute on hosts/,
  );
  assert.equal(await judge(live({ nodes: 250, nodesPerHost: 2 })), {
    accepted: false,
    reason: 'DoesNotFit',
    message:
      'it needs 125 hosts, but a live run has at most 100 hosts: set "nodesPerHost: 3" or more',
  });
  const limited = await judge(live({ pod: { resources: { limits: { cpu: '100m' } } } }));
  assert.match(limited.message, /^a graph of 30 nodes, 30 hosts, 5 runs; .*makes runs late/);
});

test('accepts a custom timed protocol on hosts', async () => {
  const own = await judge(live({ protocol: 'relay', protocols: 'mine', items: 3 }));
  assert.is(own.accepted, true, own.message);
});

test('late runs show in the status and in a warning, with what to change', async () => {
  for (const [late, type, progress] of [
    [2, 'Warning', 'graph 1/1, runs 5/5, 2 late'],
    [0, 'Normal', 'graph 1/1, runs 5/5'],
  ] as const) {
    const { all } = await begin(live());
    all.setJob('runner', over('Complete'));
    const { event } = all.reconcile({ ending: { folder: 'a-1', runs: 5, late } });
    const { status } = all.get();
    assert.equal([status.state, status.lateRuns, status.progress], ['Complete', late, progress]);
    assert.equal([event?.type, event?.message], [type, readStateReason(status).message]);
    assert.is(/2 runs were late.*requests\.cpu/.test(event!.message), late > 0);
  }
});

test('live Simulations of a namespace take turns, but others run beside them', () => {
  for (const [second, state] of [
    [live({}, 'b', 'b'), 'Queued'],
    [live({}, 'b', 'b', 'elsewhere'), 'Starting'],
    [simulation('b'), 'Starting'],
  ] as const) {
    const all = world(live({ nodes: 3 }));
    all.add(second);
    all.settle({ acceptance: acceptance(3) });
    all.setReady();
    all.reconcile();
    all.settle({ acceptance: acceptance(3) }, 'b');
    assert.is(all.get('b').status.state, state);
    all.setJob('runner', over('Complete'));
    all.reconcile({ ending: null });
    all.reconcile({}, {}, 'b');
    assert.is(all.get('b').status.state, 'Starting');
  }
});

test.run();
