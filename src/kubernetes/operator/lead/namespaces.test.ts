import { setTimeout as sleep } from 'node:timers/promises';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { render, spellOption } from '../../../base/errors/index.ts';
import { NAMESPACE } from '../../api/index.ts';
import { SIMULATION } from '../../api/kinds.ts';
import { type ClientFixture, clientFixture } from '../client.fixture.ts';
import { type ManagedNamespaces, watchManagedNamespaces } from './namespaces.ts';

function label(cluster: ClientFixture, name: string, value?: string): void {
  const labels = value === undefined ? undefined : { simulations: value };
  cluster.put(NAMESPACE, { metadata: { name, labels } });
}

function simulation(cluster: ClientFixture, namespace: string, name: string, state = 'Queued') {
  cluster.put(SIMULATION, { metadata: { namespace, name }, status: { state } } as object);
}

/** Serves the namespace `own` and labeled ones until the test has ended. */
async function running(
  cluster: ClientFixture,
  use: (simulated: ManagedNamespaces, known: (...keys: string[]) => Promise<void>) => Promise<void>,
): Promise<string[]> {
  const controller = new AbortController();
  const said: string[] = [];
  const reported = new Set<string>();
  const simulated = watchManagedNamespaces(cluster, {
    namespaces: ['own'],
    selector: 'simulations=true',
    onSimulation: (key, simulation) => void (simulation ? reported.add(key) : reported.delete(key)),
    onJob() {},
    notice: (text) => said.push(render(text, spellOption)),
    signal: controller.signal,
    pause: 2,
  });
  const known = async (...keys: string[]) => {
    for (let waited = 0; ; waited += 5) {
      const now = [...simulated.simulations.keys()].sort();
      if (`${now}` === `${keys}` && reported.size === now.length) return;
      if (waited > 60_000) throw new Error(`it never came: ${keys}; there are ${now}`);
      await sleep(5);
    }
  };
  try {
    await simulated.synced;
    await use(simulated, known);
  } finally {
    controller.abort();
    await simulated.ended;
  }
  return said;
}

test('labeled namespaces are served while they have the label, given ones always', async () => {
  const cluster = clientFixture();
  for (const name of ['own', 'a', 'b']) simulation(cluster, name, 's');
  label(cluster, 'own', 'true');
  label(cluster, 'a', 'true');
  label(cluster, 'b', 'false');
  await running(cluster, async (_, known) => {
    await known('a/s', 'own/s');
    label(cluster, 'b', 'true');
    await known('a/s', 'b/s', 'own/s');
    for (const name of ['own', 'a']) label(cluster, name);
    await known('b/s', 'own/s');
    label(cluster, 'a', 'true');
    await known('a/s', 'b/s', 'own/s');
    await cluster.delete(NAMESPACE, { name: 'a' });
    await known('b/s', 'own/s');
  });
});

test('in a namespace that lost its label, running Simulations end and no others start', async () => {
  const cluster = clientFixture();
  label(cluster, 'a', 'true');
  simulation(cluster, 'a', 'queued');
  simulation(cluster, 'a', 'running', 'Running');
  const said = await running(cluster, async (simulated, known) => {
    await known('a/queued', 'a/running');
    label(cluster, 'a');
    await known('a/running');
    simulation(cluster, 'a', 'later', 'New');
    await sleep(10);
    await known('a/running');
    simulation(cluster, 'a', 'running', 'Complete');
    await known();
    // The namespace is left after a moment, unless it gets the label again before.
    while (simulated.counts().played > 1) await sleep(5);
    label(cluster, 'a', 'true');
    await known('a/later', 'a/queued', 'a/running');
  });
  assert.ok(said.includes('stopped watching the namespace a'), said.join('\n'));
});

test('reports a namespace without Roles once, runs the others, and runs it when it has them', async () => {
  const cluster = clientFixture();
  for (const name of ['own', 'a', 'b']) {
    label(cluster, name, 'true');
    simulation(cluster, name, 's');
  }
  cluster.allow('a', false);
  const said = await running(cluster, async (simulated, known) => {
    await known('b/s', 'own/s');
    assert.equal(simulated.counts(), { played: 2, refused: 1 });
    await sleep(20);
    cluster.allow('a', true);
    await known('a/s', 'b/s', 'own/s');
    assert.equal(simulated.counts(), { played: 3, refused: 0 });
  });
  const refused = said.filter((text) =>
    /cannot run Simulations in the namespace a:.*deploy\/namespace/.test(text),
  );
  assert.is(refused.length, 1, said.join('\n'));
});

test('without the right to read namespaces, runs the given ones and names deploy/cluster-reader', async () => {
  const cluster = clientFixture();
  label(cluster, 'a', 'true');
  for (const name of ['own', 'a']) simulation(cluster, name, 's');
  cluster.allow('', false);
  const said = await running(cluster, async (_, known) => {
    await known('own/s');
    cluster.allow('', true);
    await known('a/s', 'own/s');
  });
  assert.is(said.filter((text) => text.includes('deploy/cluster-reader')).length, 1);
});

test.run();
