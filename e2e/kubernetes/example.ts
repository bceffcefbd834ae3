// node e2e/kubernetes/example.ts: runs Simulations on the cluster that KUBECONFIG names, and deletes them. Their
// objects must be the same as those of `gossip run` in memory with the same seed.
import { existsSync, readFileSync } from 'node:fs';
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
import { publicData } from '../../testing/public-data.ts';
import { check, exitCode, skip } from '../../testing/report.ts';

const PUBLISHED = publicData('published/example');
const SERIES = ['barab-n20-e1.0', 'barab-n20-e1.1111', 'barab-n20-e1.2222'];
const KARATE = 'examples/karate.yaml';
const club = { name: 'karate' };
/** The runner generates this graph. The operator only knows its parameters. */
const HAMLETS = {
  apiVersion: 'gossip.io/v1',
  kind: 'Graph',
  metadata: { name: 'hamlets' },
  spec: {
    generate: {
      family: 'simple-popularity',
      nodeCount: 60,
      communityCount: 4,
      seed: 7,
      probabilityIntraCommunityEdge: 0.3,
      probabilityInterCommunityEdge: 0.01,
    },
  },
};

/** A Simulation with its name and its graphs: resources, or files that contain them. */
interface Case {
  readonly what: string;
  readonly name: string;
  readonly resources: readonly (object | string)[];
  /** Additional flags for `gossip run` in memory. */
  readonly flags?: readonly string[];
}

const cases: Case[] = [];
if (existsSync(PUBLISHED)) {
  const graphs = SERIES.map((graph) => `${PUBLISHED}/${graph}.yaml`);
  cases.push({
    what: 'the published example, 20 nodes, one pod each',
    name: 'my-simulation-weighted-complex-memory',
    resources: [graphs[0], `${PUBLISHED}/simulation-weighted-complex-memory.yaml`],
  });
  cases.push({
    what: 'a series of three graphs, 10 node services in a pod',
    name: 'series',
    resources: [
      ...graphs,
      simulationOf('series', { series: 'test-series' }, { repetitions: 3, nodesPerHost: 10 }),
    ],
  });
} else skip('the published examples', `${PUBLISHED} is missing`);
cases.push({
  what: 'a sweep in memory by three workers, on a generated graph and its own communities',
  name: 'sweep',
  resources: [
    HAMLETS,
    simulationOf('sweep', HAMLETS.metadata, {
      deployment: 'memory',
      communities: 'planted',
      parallelism: 3,
      algorithm: 'weighted_factor_memory',
      factor: [1.5, 3],
      favor: 'outside',
      repetitions: 50,
    }),
  ],
});
cases.push({
  what: "a user's strategy, from a ConfigMap",
  name: 'own',
  resources: [
    KARATE,
    simulationOf('own', club, {
      algorithm: 'low_degree_memory',
      strategies: 'strategies',
      nodesPerHost: 17,
      repetitions: 5,
    }),
  ],
  flags: ['--strategies', 'examples/strategies'],
});

try {
  apply({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'strategies' },
    data: {
      'low_degree.ts': readFileSync('examples/strategies/low_degree.ts', 'utf8'),
    },
  });
  // Runs them concurrently, like several users.
  for (const { resources } of cases) apply(...resources);
  for (const each of cases) await sameObjects(each);
} finally {
  kubectl(['-n', NAMESPACE, 'delete', '--ignore-not-found', 'configmap', 'strategies']);
}
process.exitCode = exitCode();

/** Waits until a Simulation has finished, compares its objects with those in memory, and deletes it. */
async function sameObjects({ what, name, resources, flags }: Case): Promise<void> {
  await check(
    `${what}: the same objects as in memory, and nothing is left after its deletion`,
    async () => {
      const done = await ended(name, PATIENCE);
      const wrong = notComplete(done);
      if (wrong.length > 0) return wrong;
      const here = await objectsInMemory(resources, done.status!.seed!, flags);
      const there = await objectsInCluster(done);
      wrong.push(...differences(there, here).map((key) => `differs: ${key}`));
      if (here.size === 0) wrong.push('there are no objects');
      const asYaml = () => kubectl(['-n', NAMESPACE, 'get', 'simulation', name, '-o', 'yaml']);
      const before = asYaml();
      apply(...resources);
      if (asYaml() !== before) wrong.push('applying it again changes it');
      console.log(
        kubectl(['-n', NAMESPACE, 'get', 'sim', name]).trimEnd().replace(/^/gm, '      '),
      );
      await remove(name);
      return wrong;
    },
  );
}
