import { readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GRAPH, JOB, SIMULATION } from '../api/index.ts';
import { clientFixture } from './client.fixture.ts';
import { createBlueprint } from './objects/create.ts';
import { buildAssignment } from './objects/secret.ts';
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

/** Lets this operator take over stored objects. Returns the Simulation and its Jobs as they are then. */
async function operate({ graph, simulation, jobs }) {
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
  return { graph, simulation: cluster.find(SIMULATION, 'a'), jobs: items };
}

/** Returns the kind in the status, and the command of the nodes' pods. */
async function takeOver(stored) {
  const { simulation, jobs } = await operate(stored);
  const commands = jobs.map(({ spec }) => spec.template.spec.containers[0].args[0]);
  const { deployment, results } = simulation.status;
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

  test(`${file} gets node services and the same results folder if it is applied again with its redraw`, async () => {
    const simulation = { ...withoutStatus, spec: { ...withoutStatus.spec, redraw: 'graph' } };
    assert.equal(await takeOver({ ...stored, simulation, jobs: [] }), {
      deployment: 'node-services',
      results: status.results,
      commands: ['node', 'runner'],
    });
  });
}

test('a new Simulation draws its start for each run, and one that has started keeps its draw', async () => {
  const old = readStored('node-services.json');
  const withoutStatus = (stored) => ({
    ...stored,
    simulation: { ...stored.simulation, status: undefined },
  });
  const drawsEachRun = async (stored) => {
    const parsed = parseRawSimulation((await operate(stored)).simulation);
    const blueprint = createBlueprint(parsed, parsed.status, 0, settings);
    return buildAssignment(blueprint).hasDefaultRedraw === true;
  };
  const fresh = await operate({ ...withoutStatus(old), jobs: [] });
  assert.is.not(fresh.simulation.status.results, old.simulation.status.results);
  for (const stored of [fresh, old])
    for (const found of [stored, { ...stored, jobs: [] }, withoutStatus(stored)])
      assert.is(await drawsEachRun(found), stored === fresh);
});

test.run();
