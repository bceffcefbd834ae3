// node e2e/kubernetes/chart.ts: tests the Helm chart on the cluster that KUBECONFIG names. It takes over the
// installation of deploy/try, is upgraded while a Simulation is run, runs in labeled namespaces, and leaves only
// what docs/operate/kubernetes/install.md names. The operator is removed at the end.
import { execFileSync } from 'node:child_process';
import { helm } from '../../testing/helm.ts';
import {
  apply,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  read,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';

const SECONDS = 300;
const RELEASE = ['gossip', '--namespace', NAMESPACE, '--wait', '--timeout', `${SECONDS}s`];
const STORAGE = 'storage.endpoint=minio:9000,storage.user=gossip,storage.password=only-to-try';
const READER = ['--set', 'clusterReader.enabled=true'];
/** A labeled namespace with the objects of deploy/namespace. */
const LABELED = 'simulations';
/** A namespace that only has the label. */
const BARE = 'bare';
const LABEL = 'gossip.io/simulations';
const INSTALLED = [
  'deployments',
  'services',
  'secrets',
  'networkpolicies',
  'serviceaccounts',
  'roles',
  'rolebindings',
  'poddisruptionbudgets',
  'priorityclasses',
  'clusterroles',
  'clusterrolebindings',
  'customresourcedefinitions',
];
/** MinIO is not part of the chart, and Helm keeps the CRDs. */
const STAYS = /\/minio$|\/(graphs|simulations)\.gossip\.io$/;

await check('helm install takes over an installation of kustomize', async () => {
  upgrade('--install', '--take-ownership');
  return [];
});

await check('a Simulation keeps its pods during an upgrade, and completes', async () => {
  apply('examples/karate.yaml');
  const spec = { deployment: 'hosts', nodesPerHost: 17, repetitions: 2000 };
  apply(simulationOf('upgraded', { name: 'karate' }, spec));
  await until('it plays', SECONDS, () => (simulation('upgraded').status?.runs?.done ?? 0) > 0);
  const before = jobs();
  upgrade(...READER);
  const wrong = simulation('upgraded').status?.state === 'Running' ? [] : ['it ended before'];
  if (jobs() !== before) wrong.push(`the Jobs changed from ${before} to ${jobs()}`);
  return [...wrong, ...notComplete(await ended('upgraded', SECONDS))];
});

await check('a changed Secret restarts the page, and results go to the given bucket', async () => {
  upgrade(...READER, '--set', 'storage.bucket=lab/gossip');
  const page = () => read('get', 'deployment', 'gossip-page').metadata.generation;
  const before = page();
  upgrade(...READER, '--set', 'storage.bucket=lab/gossip,storage.region=us-east-1');
  const wrong = page() > before ? [] : ['the page was not restarted'];
  apply(simulationOf('elsewhere', { name: 'karate' }, { deployment: 'memory' }));
  const simulated = await ended('elsewhere', SECONDS);
  const results = simulated.status?.results;
  if (!results?.startsWith('s3://lab/gossip/elsewhere-')) wrong.push(`results in ${results}`);
  return [...wrong, ...notComplete(simulated)];
});

await check(
  'Simulations are played in a newly labeled namespace, and one without Roles is reported',
  async () => {
    kubectl(['create', 'namespace', BARE]);
    kubectl(['label', 'namespace', BARE, `${LABEL}=true`]);
    await until('it is named', SECONDS, () =>
      said().includes(`cannot run Simulations in the namespace ${BARE}:`),
    );
    kubectl(['apply', '-k', 'deploy/namespace']);
    const storage = ['MINIO_ENDPOINT=minio.gossip:9000', 'MINIO_USER=gossip'];
    const literals = [...storage, 'MINIO_PASSWORD=only-to-try'].map(
      (one) => `--from-literal=${one}`,
    );
    const inside = ['-n', LABELED];
    kubectl([...inside, 'create', 'secret', 'generic', 'gossip-storage', ...literals]);
    kubectl(
      [...inside, 'apply', '-f', 'examples/karate.yaml', '-f', '-'],
      JSON.stringify(simulationOf('labeled', { name: 'karate' }, { deployment: 'memory' })),
    );
    kubectl([
      ...inside,
      'wait',
      'sim/labeled',
      '--for=condition=Complete',
      `--timeout=${SECONDS}s`,
    ]);
    kubectl(['label', 'namespace', LABELED, `${LABEL}-`]);
    await until('it is left', SECONDS, () =>
      said().includes(`stopped watching the namespace ${LABELED}`),
    );
    return [];
  },
);

await check('a namespace can be deleted while a Simulation is run there', async () => {
  kubectl(['label', 'namespace', LABELED, `${LABEL}=true`]);
  const spec = { deployment: 'memory', repetitions: 100_000 };
  const endless = simulationOf('endless', { name: 'karate' }, spec);
  kubectl(['-n', LABELED, 'apply', '-f', '-'], JSON.stringify(endless));
  kubectl([
    '-n',
    LABELED,
    'wait',
    'sim/endless',
    '--for=condition=Running',
    `--timeout=${SECONDS}s`,
  ]);
  kubectl(['delete', 'namespace', LABELED, BARE, `--timeout=${SECONDS}s`]);
  return [];
});

await check('helm uninstall leaves only the documented objects', async () => {
  execFileSync(helm(), ['uninstall', ...RELEASE], { stdio: 'pipe' });
  const label = 'app.kubernetes.io/part-of=gossip';
  const left = kubectl(['-n', NAMESPACE, 'get', INSTALLED.join(','), '-l', label, '-o', 'name']);
  return left.split('\n').filter((name) => name !== '' && !STAYS.test(name));
});
process.exitCode = exitCode();

function upgrade(...flags: string[]): void {
  // kubectl owns the fields that it has applied, even after Helm has taken over the objects.
  const isHelm4 = execFileSync(helm(), ['version', '--short'], { encoding: 'utf8' }).startsWith(
    'v4',
  );
  const own = [...(isHelm4 ? ['--force-conflicts'] : []), '--set', STORAGE];
  const args = ['upgrade', ...RELEASE, 'deploy/chart', ...own, ...flags];
  execFileSync(helm(), args, { stdio: 'pipe' });
}

/** Returns the Jobs of the Simulation during the upgrade, by uid. */
function jobs(): string {
  const label = 'gossip.io/simulation=upgraded';
  const { items } = read<{ items: { metadata: { uid: string } }[] }>('get', 'jobs', '-l', label);
  return items.map(({ metadata }) => metadata.uid).join(' ');
}

/** Returns the logs of the operators. */
function said(): string {
  const operators = 'app.kubernetes.io/component=operator';
  return kubectl(['-n', NAMESPACE, 'logs', '-l', operators, '--tail=-1']);
}
