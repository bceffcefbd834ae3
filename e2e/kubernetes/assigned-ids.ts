// node e2e/kubernetes/assigned-ids.ts: tests a cluster that assigns the ids of pods and refuses others, as OpenShift does.
// It turns deploy/try on the cluster that KUBECONFIG names into deploy/try-volume and stores results there. Then it adds such
// an admission: first with that MinIO, then with deploy/openshift and a new volume. At the end, deploy/try is back, empty.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { stringify } from 'yaml';
import { kustomized } from '../../scripts/kustomized.ts';
import { makeCertificates } from '../../src/server/tls/make-certificates.ts';
import { openStorage } from '../../src/storage/index.ts';
import {
  apply,
  idle,
  kubectl,
  NAMESPACE,
  PATIENCE,
  read,
  remove,
  simulation,
  simulationOf,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { differences, objectsOf } from '../../testing/objects.ts';
import { check, exitCode } from '../../testing/report.ts';

const ID = 1_000_680_000;
/** The name of the admission's namespace and objects, and of a second Secret of the storage. */
const NAME = 'assigned-ids';
const KARATE = 'examples/karate.yaml';
const WAIT = `--timeout=${PATIENCE}s`;
const folder = mkdtempSync(join(tmpdir(), 'gossip-ids-'));
/** Volumes from folders on the machine. Like a new disk, only root may write to them. */
const DISKS = ['ids-first', 'ids-second'];
const pathOf = (disk: string) => `/var/lib/${basename(folder)}/${disk}`;
const anyPod = idle('any', 1).spec.template.spec;
const { host } = await makeCertificates(new Date(Date.now() + 86_400_000), [`${NAME}.${NAME}.svc`]);

try {
  startAdmission();
  install(DISKS[0], []);
  await check('without assigned ids, results are stored on a volume of root', () =>
    sameAsInMemory('ids-before', '--deployment', 'memory'),
  );
  await remove('ids-before-default');

  enforceAdmission();
  await check('the admission refuses user 1000 and fsGroup 1000', async () => {
    await until('it is in force', PATIENCE, () => isRefused({ runAsUser: 1000 }));
    return isRefused({ fsGroup: 1000 }) && !isRefused({}) ? [] : ['it admits the wrong pods'];
  });
  kubectl(['-n', NAMESPACE, 'delete', 'pods', '-l', 'app.kubernetes.io/name=gossip']);
  await check('pods with assigned ids resume and fetch what user 1000 stored', () =>
    sameAsInMemory('ids-before', '--deployment', 'memory'),
  );

  // MinIO opens only files that it owns, so its new user needs a new volume.
  kubectl(['-n', NAMESPACE, 'delete', 'deployment/minio', 'pvc/minio', WAIT]);
  install(DISKS[1], ['../openshift']);
  await check(`operator, page, runner and hosts run as ${ID}:0`, async () => {
    const spec = { deployment: 'hosts', nodesPerHost: 17, repetitions: 100_000 };
    apply(KARATE, simulationOf('ids-endless', { name: 'karate' }, spec));
    await until('it plays', PATIENCE, () => simulation('ids-endless').status?.runs?.done);
    const ids = ['operator', 'page', 'runner', 'host'].map((one) => `${one} ${idsOf(one)}`);
    await remove('ids-endless');
    return ids.filter((line) => !line.endsWith(` ${ID}:0`));
  });
  await check('a Simulation on hosts completes with assigned ids, and is fetched', () =>
    sameAsInMemory('ids-hosts', '--deployment', 'hosts', '--nodes-per-host', '12'),
  );
  await check('without its Jobs, a Simulation is fetched with --storage-secret', async () => {
    kubectl(['-n', NAMESPACE, 'delete', 'jobs', '-l', 'gossip.io/simulation']);
    const wrong = await sameAsInMemory(
      'ids-hosts',
      '--deployment',
      'hosts',
      '--nodes-per-host',
      '12',
    );
    const found = [admitted().at(-1), simulation('ids-hosts-default').status.runner?.storageSecret];
    return found.join() === `fetch ${NAME},${NAME}` ? wrong : [...wrong, found.join()];
  });
  await check('pods of every kind got their ids from the admission', async () => {
    const seen = admitted().map((line) => line.split(' ')[0]);
    const kinds = ['minio', 'operator', 'page', 'runner', 'host', 'worker', 'fetch'];
    return kinds.filter((kind) => !seen.includes(kind));
  });
} finally {
  kubectl(['delete', 'mutatingwebhookconfiguration', NAME, '--ignore-not-found']);
  await remove('ids-before-default', 'ids-hosts-default', 'ids-endless');
  kubectl(['apply', '-k', 'deploy/try']);
  const own = [
    'pvc/minio',
    `secret/${NAME}`,
    `namespace/${NAME}`,
    ...DISKS.map((disk) => `pv/${disk}`),
  ];
  kubectl(['-n', NAMESPACE, 'delete', ...own, '--ignore-not-found', WAIT]);
  kubectl(['-n', NAMESPACE, 'rollout', 'status', 'deployment', WAIT]);
  rmSync(folder, { recursive: true });
}
process.exitCode = exitCode();

function applyAll(...items: readonly object[]): void {
  kubectl(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
}

/** Starts the pod of the webhook, which also creates the folders of the volumes on its machine. */
function startAdmission(): void {
  const metadata = { name: NAME, namespace: NAME, labels: { app: NAME } };
  const object = (kind: string, fields: object) => ({
    apiVersion: 'v1',
    kind,
    metadata,
    ...fields,
  });
  const program = readFileSync(new URL('assigned-ids/admission.ts', import.meta.url), 'utf8');
  const container = {
    ...anyPod.containers[0],
    command: ['node', '/admission/admission.ts', `${ID}`],
    readinessProbe: { tcpSocket: { port: 8443 }, periodSeconds: 1 },
    volumeMounts: ['admission', ...DISKS].map((name) => ({ name, mountPath: `/${name}` })),
  };
  const volumes = [
    { name: 'admission', secret: { secretName: NAME } },
    ...DISKS.map((name) => ({ name, hostPath: { path: pathOf(name), type: 'DirectoryOrCreate' } })),
  ];
  const stringData = { 'admission.ts': program, 'cert.pem': host.cert, 'key.pem': host.key };
  applyAll(
    object('Namespace', {}),
    object('Secret', { stringData }),
    object('Service', { spec: { selector: { app: NAME }, ports: [{ port: 8443 }] } }),
    object('Pod', { spec: { containers: [container], volumes, terminationGracePeriodSeconds: 1 } }),
  );
  kubectl(['-n', NAME, 'wait', `pod/${NAME}`, '--for=condition=Ready', WAIT]);
}

/** Makes a volume for MinIO's claim. */
function addVolume(disk: string): void {
  const machine = kubectl(['-n', NAME, 'get', `pod/${NAME}`, '-o', 'jsonpath={.spec.nodeName}']);
  const there = { key: 'kubernetes.io/hostname', operator: 'In', values: [machine] };
  const spec = {
    capacity: { storage: '10Gi' },
    accessModes: ['ReadWriteOnce'],
    claimRef: { namespace: NAMESPACE, name: 'minio' },
    local: { path: pathOf(disk) },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [there] }] } },
  };
  applyAll({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: disk }, spec });
}

function enforceAdmission(): void {
  const webhook = {
    name: `${NAME}.gossip.io`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    timeoutSeconds: 30,
    clientConfig: { service: { name: NAME, namespace: NAME, port: 8443 }, caBundle: btoa(host.ca) },
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': NAMESPACE } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
  };
  applyAll({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'MutatingWebhookConfiguration',
    metadata: { name: NAME },
    webhooks: [webhook],
  });
}

/** Installs deploy/try-volume on a disk. With components, the operator also gets another Secret, with the names of AWS. */
function install(disk: string, components: readonly string[]): void {
  addVolume(disk);
  const add = (kind: string, name: string, path: string, value: string) => ({
    target: { kind, name },
    patch: stringify([{ op: 'add', path, value }]),
  });
  const patches = [add('PersistentVolumeClaim', 'minio', '/spec/storageClassName', '')];
  if (components.length > 0) {
    const stringData = {
      AWS_ENDPOINT_URL: 'http://minio:9000',
      AWS_ACCESS_KEY_ID: 'gossip',
      AWS_SECRET_ACCESS_KEY: 'only-to-try',
    };
    apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: NAME }, stringData });
    const args = '/spec/template/spec/containers/0/args/-';
    patches.push(add('Deployment', 'gossip-operator', args, `--storage-secret=${NAME}`));
  }
  applyAll(...kustomized({ resources: ['../try-volume'], components, patches }, ''));
  kubectl(['-n', NAMESPACE, 'rollout', 'status', 'deployment', WAIT]);
}

function isRefused(securityContext: object): boolean {
  const spec = { ...anyPod, securityContext };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'any' }, spec };
  try {
    kubectl(['-n', NAMESPACE, 'create', '--dry-run=server', '-f', '-'], JSON.stringify(pod));
    return false;
  } catch (error) {
    if (!error.stderr.includes('is not allowed')) throw error;
    return true;
  }
}

/** Returns the component and the storage's Secret of each admitted pod. */
function admitted(): string[] {
  return kubectl(['-n', NAME, 'logs', NAME]).trimEnd().split('\n');
}

/** Returns user:group of a pod of a component, as seen from inside. */
function idsOf(component: string): string {
  const { items } = read('get', 'pods', '-l', `app.kubernetes.io/component=${component}`);
  const { metadata } = items.find(
    ({ metadata, status }) => status.phase === 'Running' && !metadata.deletionTimestamp,
  );
  const ask = ['node', '-p', 'process.getuid() + ":" + process.getgid()'];
  return kubectl(['-n', NAMESPACE, 'exec', metadata.name, '--', ...ask]).trim();
}

/** Executes and fetches a Simulation, and returns how its runs differ from those in memory. */
async function sameAsInMemory(name: string, ...deployment: string[]): Promise<string[]> {
  const runs = async (...flags: string[]) => {
    const results = mkdtempSync(join(folder, 'results-'));
    const args = ['run', KARATE, '--name', name, '--seed', '7', '--repetitions', '5', ...flags];
    execFileSync(process.execPath, ['bin/gossip.js', ...args, '--results', results], {
      stdio: 'pipe',
      timeout: PATIENCE * 1000,
    });
    const objects = await objectsOf(await openStorage(results, {}));
    return new Map([...objects].filter(([key]) => !key.endsWith('/manifest.json')));
  };
  const fetched = await runs('--on', 'kubernetes', '--namespace', NAMESPACE, ...deployment);
  return differences(fetched, await runs());
}
