import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GRAPH, JOB, SIMULATION } from '../api/index.ts';
import { clientFixture } from './client.fixture.ts';
import { reconcile } from './reconcile.ts';
import { parseRawSimulation } from './simulation.ts';

const settings = {
  image: 'gossip:test',
  installedAt: null,
  simulationsAtOnce: 4,
  maxHosts: 10,
  results: 's3://simulations',
  storageSecret: 'gossip-storage',
};

function readStored(file: string) {
  const url = new URL(`../../../testing/data/started-simulations/${file}`, import.meta.url);
  return JSON.parse(readFileSync(url, 'utf8'));
}

/** Lets this operator take over stored objects. Returns the kind in the status, and the command of the nodes' pods. */
async function takeOver({ graph, simulation, jobs }) {
  const cluster = clientFixture();
  cluster.put(GRAPH, graph);
  cluster.put(SIMULATION, simulation);
  for (const job of jobs) cluster.put(JOB, job);
  const context = { cluster, settings, signal: new AbortController().signal };
  for (let pass = 0; pass < 3; pass++) {
    const stored = cluster.find(SIMULATION, 'a');
    const observation = {
      ...settings,
      simulation: parseRawSimulation(stored),
      jobs: (await cluster.list(JOB, 'n')).items,
      others: [],
      progress: null,
      now: new Date(simulation.metadata.creationTimestamp),
      drawnSeed: 7,
      lookups: { obstacle: null },
    };
    await reconcile(observation, stored.metadata.resourceVersion, context, () => {});
  }
  const { items } = await cluster.list(JOB, 'n');
  const commands = items.map(({ spec }) => spec.template.spec.containers[0].args[0]);
  const { deployment, results } = cluster.find(SIMULATION, 'a').status;
  return { deployment, results, commands: commands.sort() };
}

for (const [file, deployment, command] of [
  ['without-kind.json', 'hosts', 'host'],
  ['node-services.json', 'node-services', 'node'],
]) {
  const stored = readStored(file);
  const { status, ...withoutStatus } = stored.simulation;
  const expected = { deployment, results: status.results, commands: [command, 'runner'] };

  test(`${file} keeps its ${deployment}, also if its Jobs are created again`, async () => {
    assert.equal(await takeOver(stored), expected);
    assert.equal(await takeOver({ ...stored, jobs: [] }), expected);
  });

  test(`${file} keeps its ${deployment} if it loses its status and the Job of its nodes`, async () => {
    const jobs = stored.jobs.slice(1);
    assert.equal(await takeOver({ ...stored, simulation: withoutStatus, jobs }), expected);
  });

  test(`${file} gets node services and the same results folder if it is applied again`, async () => {
    assert.equal(await takeOver({ ...stored, simulation: withoutStatus, jobs: [] }), {
      deployment: 'node-services',
      results: status.results,
      commands: ['node', 'runner'],
    });
  });
}

test.run();
