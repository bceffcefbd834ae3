// node e2e/kubernetes/same-behavior.ts [COUNT]: runs 15 (or COUNT) combinations of protocol, fan-out, interest, schedule,
// clock, aggregate and strategy in pods of the cluster that KUBECONFIG names. Their objects must be the same as those of
// `gossip run` in memory with the same seed.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readResources } from '../../src/simulator/requests/index.ts';
import { CODE, combinations, specOf } from '../../testing/combinations.ts';
import {
  apply,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  objectsInCluster,
  objectsInMemory,
  PATIENCE,
  remove,
  simulationOf,
} from '../../testing/kubernetes/kubectl.ts';
import { differences } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';

const KARATE = 'examples/karate.yaml';
/** Nodes per pod, so that each Simulation has two. */
const NODES = 17;

const count = Number(process.argv[2] ?? 15);
const { chosen } = await combinations((await readResources([KARATE])).graphs, count);
/** The ConfigMaps with the custom code of some combinations, by the field that names them. */
const maps = { strategies: 'example-strategies', protocols: 'example-protocols' };
const simulations = chosen.slice(0, count).map((fields, index) => {
  const name = `combination-${index}`;
  const spec = { ...specOf(fields), ...maps, deployment: 'hosts', nodesPerHost: NODES };
  return { name, fields, resource: simulationOf(name, { name: 'karate' }, spec) };
});
const flags = ['--strategies', CODE.strategies, '--protocols', CODE.protocols];

try {
  for (const kind of ['strategies', 'protocols'] as const) {
    apply({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: maps[kind] },
      data: filesOf(CODE[kind]),
    });
  }
  apply(KARATE, ...simulations.map(({ resource }) => resource));
  for (const { name, fields, resource } of simulations) {
    await check(`the same objects in pods as in memory: ${JSON.stringify(fields)}`, async () => {
      const done = await ended(name, PATIENCE);
      const wrong = notComplete(done);
      if (wrong.length > 0) return wrong;
      const here = await objectsInMemory([KARATE, resource], done.status!.seed!, flags);
      const there = await objectsInCluster(done);
      if (here.size === 0) return ['there are no objects'];
      return differences(there, here).map((key) => `differs: ${key}`);
    });
  }
} finally {
  await remove(...simulations.map(({ name }) => name));
  kubectl(['-n', NAMESPACE, 'delete', '--ignore-not-found', 'configmap', ...Object.values(maps)]);
}
process.exitCode = exitCode();

function filesOf(folder: string): Record<string, string> {
  return Object.fromEntries(
    readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );
}
