import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { type RawSimulation, SIMULATION } from '../api/kinds.ts';
import { clientFixture } from './client.fixture.ts';
import { acceptance, simulation, started } from './decide/decide.fixture.ts';
import { createBlueprint } from './objects/create.ts';
import type { Observation } from './observation.ts';
import { reconcile } from './reconcile.ts';

const SETTINGS = {
  image: 'gossip:test',
  pullPolicy: undefined,
  installedAt: null,
  simulationsAtOnce: 4,
  maxHosts: 10,
  results: 's3://simulations',
  storageSecret: 'gossip-storage',
};

/** The observation of a Simulation that may start now. */
function ready() {
  const cluster = clientFixture();
  const { uid, name, namespace } = simulation('a');
  const spec = { graphSelector: { matchLabels: { series: 's' } } };
  cluster.put(SIMULATION, { metadata: { name, namespace, uid }, spec } as object);
  const world = started([3]);
  world.edit({ status: { ...world.get().status, state: 'Queued' } });
  const observation: Observation = {
    simulation: world.get(),
    jobs: [],
    others: [],
    progress: null,
    now: new Date(),
    drawnSeed: 1,
    simulationsAtOnce: 4,
    results: SETTINGS.results,
    storageSecret: SETTINGS.storageSecret,
    installedAt: null,
    lookups: { acceptance: acceptance(3) },
  };
  return { cluster, observation };
}

const inspect = ({ cluster, observation }: ReturnType<typeof ready>, version: string) =>
  reconcile(
    observation,
    version,
    { cluster, settings: SETTINGS, signal: new AbortController().signal },
    () => {},
  );

test('creates nothing if the status could not be written, because the observation is outdated', async () => {
  const world = ready();
  const { written, decision } = await inspect(world, 'another');
  assert.is(written, null);
  assert.ok((decision.again ?? 0) > 0, 'it is looked at again');
  assert.equal(world.cluster.changes, []);
});

test('writes the status before it creates objects', async () => {
  const world = ready();
  const { resourceVersion = '' } =
    world.cluster.find<RawSimulation>(SIMULATION, 'a').metadata ?? {};
  const { written } = await inspect(world, resourceVersion);
  assert.is.not(written, null);
  const [first, ...rest] = world.cluster.changes;
  assert.is(first, 'status Simulation a');
  assert.is(rest.length, 5);
});

test('a worker gets memory for each node of a module', () => {
  const requestedBytes = (more: object) => {
    const parsed = started([200]).get();
    const { spec } = parsed.requested as Exclude<typeof parsed.requested, string>;
    const requested = { spec, deployment: { deployment: 'memory', ...more } } as const;
    const blueprint = createBlueprint(
      { ...parsed, requested },
      parsed.status as never,
      0,
      SETTINGS,
    );
    return Number.parseInt(blueprint!.resources.requests.memory, 10) * 2 ** 20;
  };
  assert.ok(requestedBytes({ moduleSha256: 'a'.repeat(64) }) - requestedBytes({}) > 200 * 10e6);
});

test.run();
