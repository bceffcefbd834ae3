import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { simulationSpec } from '../../simulator/model/settings.ts';
import { CLUSTER_NODE } from '../api/index.ts';
import { GRAPH } from '../api/kinds.ts';
import { clientFixture } from './client.fixture.ts';
import { simulation } from './decide/decide.fixture.ts';
import { lookUp } from './look-up.ts';
import type { Observation } from './observation.ts';

/** Returns whether a Simulation with 4 hosts is accepted on a machine with room for `pods` pods. */
async function accepted(pods: number, autoscaled?: boolean) {
  const cluster = clientFixture();
  const metadata = { name: 'g', namespace: 'n', labels: { series: 's' } };
  cluster.put(GRAPH, { metadata, spec: { adjacencyList: ['0 1', '1 2', '2 3', '3'] } } as object);
  const allocatable = { pods: `${pods}`, cpu: '2', memory: '8Gi' };
  cluster.put(CLUSTER_NODE, { metadata: { name: 'm' }, status: { allocatable } } as object);
  const settings = {
    image: 'gossip:test',
    pullPolicy: undefined,
    installedAt: null,
    simulationsAtOnce: 4,
    maxHosts: 10,
    autoscaled,
    results: 's3://simulations',
    storageSecret: 'gossip-storage',
  };
  const spec = simulationSpec.parse({
    graphSelector: { matchLabels: { series: 's' } },
    randomInitialization: true,
  });
  const requested = { spec, deployment: {} };
  const observed = {
    simulation: simulation('a', {}, { requested }),
    jobs: [],
  } as Partial<Observation>;
  const { signal } = new AbortController();
  const { acceptance } = await lookUp('acceptance', observed as Observation, {
    cluster,
    settings,
    signal,
  });
  return acceptance;
}

test('refuses a Simulation that the machines cannot hold, unless there is an autoscaler', async () => {
  const few = await accepted(4);
  assert.is(few?.accepted, false);
  assert.is(few?.accepted === false && few.reason, 'DoesNotFit');
  assert.match(few?.message ?? '', /needs 4 hosts.* can hold 3 .*: set "nodesPerHost: 2"$/);
  assert.is((await accepted(5))?.accepted, true);
  assert.is((await accepted(4, true))?.accepted, true);
});

test.run();
