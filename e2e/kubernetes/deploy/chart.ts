// node e2e/kubernetes/deploy/chart.ts: checks that the Helm chart is valid, rejects invalid values by name, and creates the same
// objects as kustomize for the same values. Needs kubectl, and Go to build helm.
import { spawnSync } from 'node:child_process';
import { stringify } from 'yaml';
import { kustomized, type Manifest, manifestsIn } from '../../../scripts/kustomized.ts';
import { helm } from '../../../testing/helm.ts';
import { differences } from '../../../testing/objects.ts';
import { check, exitCode } from '../../../testing/report.ts';

const STORAGE = { endpoint: 'https://minio.example.org', user: 'me', password: 'secret' };
const STORAGE_ENV =
  'MINIO_ENDPOINT=https://minio.example.org\nMINIO_USER=me\nMINIO_PASSWORD=secret\n';
const PRODUCTION = { namespace: 'gossip', resources: ['../production'] };

const PLACED = {
  operator: { nodeSelector: { pool: 'system' }, tolerations: [{ key: 'a', operator: 'Exists' }] },
  page: { nodeSelector: { pool: 'web' }, tolerations: [{ key: 'b', value: 'c' }] },
};

/** Values of the chart, and the overlay with the same settings. */
const SAME: readonly [what: string, values: object, overlay: object][] = [
  ['nothing but a storage', {}, PRODUCTION],
  [
    'an image, one operator, the cluster reader, monitoring, settings',
    {
      image: 'registry.example.org/gossip:1',
      clusterReader: { enabled: true },
      monitoring: { enabled: true },
      operator: { replicas: 1, arguments: ['--simulations-at-once=8'] },
      page: { arguments: ['--public-url=https://gossip.example.org'] },
    },
    {
      ...PRODUCTION,
      resources: ['../production', '../monitoring'],
      components: ['../cluster-reader'],
      images: [{ name: 'localhost/gossip', newName: 'registry.example.org/gossip', newTag: '1' }],
      replicas: [{ name: 'gossip-operator', count: 1 }],
      patches: [
        argument('gossip-operator', '--simulations-at-once=8'),
        argument('gossip-page', '--public-url=https://gossip.example.org'),
      ],
    },
  ],
  [
    'a bucket, node selectors, tolerations',
    { storage: { bucket: 'lab/gossip' }, ...PLACED },
    {
      ...PRODUCTION,
      patches: [
        argument('gossip-operator', '--results=s3://lab/gossip'),
        patch('gossip-page', 'replace', 'containers/0/args/4', 's3://lab/gossip'),
        ...Object.entries(PLACED).flatMap(([name, fields]) =>
          Object.entries(fields).map(([field, value]) =>
            patch(`gossip-${name}`, 'add', field, value),
          ),
        ),
      ],
    },
  ],
  [
    'a further namespace',
    { namespaces: ['simulations'] },
    {
      resources: ['../production', '../namespace'],
      patches: [argument('gossip-operator', '--namespaces=gossip,simulations')],
    },
  ],
];

/** Invalid values, and the names that the error must contain. */
const WRONG: readonly [values: object, said: RegExp][] = [
  [{ page: { enable: false } }, /\/page.*'enable'/],
  [{ operator: { replicas: 'two' } }, /\/operator\/replicas/],
  [{ namespaces: ['A_b'] }, /\/namespaces\/0/],
  [{ storage: { ca: '/etc/ca.pem' } }, /\/storage\/ca/],
  [{ storage: { existingSecret: 'mine' } }, /storage\.existingSecret cannot be combined with/],
  [{ storage: { existingSecret: 'My_Secret' } }, /\/storage\/existingSecret/],
  [{ storage: { endpoint: 'https://minio.example.org/bucket' } }, /\/storage\/endpoint/],
  [{ storage: { bucket: 's3://results' } }, /\/storage\/bucket/],
  [{ storage: { addressingStyle: 'dns' } }, /\/storage\/addressingStyle/],
  [{ operator: { nodeSelector: { gpu: true } } }, /\/operator\/nodeSelector\/gpu/],
  [{ page: { tolerations: [{ efect: 'NoSchedule' }] } }, /\/page\/tolerations\/0.*'efect'/],
  [{ storage: { endpoint: '' } }, /storage\.endpoint is missing/],
];

await check('helm lint reports no problems', async () => {
  const { status, stdout, stderr } = run('lint', {}, '--strict');
  return status === 0 ? [] : [stdout, stderr];
});
for (const [what, values, overlay] of SAME) {
  await check(`the chart and kustomize create the same objects: ${what}`, async () => {
    const { stdout, stderr } = run('template', values);
    const found = differences(
      objects(manifestsIn(stdout)),
      objects(kustomized(overlay, STORAGE_ENV)),
    );
    return found.length === 0 ? [] : [...found, `npm run generate writes the chart anew ${stderr}`];
  });
}
await check('the chart rejects invalid values by name', async () =>
  WRONG.filter(([values, said]) => !said.test(run('template', values).stderr)).map(
    ([values]) => `${JSON.stringify(values)}: ${run('template', values).stderr}`,
  ),
);
await check('each value of the storage is in the Secret, and restarts the page', async () => {
  const page = (values: object) => stringify(rendered(values, 'Deployment', 'gossip-page'));
  const before = page({});
  const wrong = page({ namespaces: ['ann'] }) === before ? [] : ['a namespace restarts the page'];
  for (const [key, storage] of Object.entries({
    MINIO_ENDPOINT: { endpoint: 'other:9000' },
    MINIO_USER: { user: 'other' },
    MINIO_PASSWORD: { password: 'other' },
    MINIO_SESSION_TOKEN: { sessionToken: 'token' },
    MINIO_REGION: { region: 'garage' },
    MINIO_ADDRESSING_STYLE: { addressingStyle: 'virtual' },
    MINIO_CA: { ca: '-----BEGIN CERTIFICATE-----\nAAAA\n' },
  })) {
    const { data } = rendered({ storage }, 'Secret', 'gossip-storage');
    if (data[key] !== btoa(Object.values(storage)[0])) wrong.push(`${key} is ${data[key]}`);
    if (page({ storage }) === before) wrong.push(`${key} does not restart the page`);
  }
  return wrong;
});
await check('operator and page get an existing Secret, and the bucket beside it', async () => {
  const storage = { endpoint: '', user: '', password: '', existingSecret: 'mine', bucket: 'lab' };
  const [operator, page] = ['gossip-operator', 'gossip-page'].map(
    (name) => rendered({ storage }, 'Deployment', name).spec.template.spec.containers[0],
  );
  const found = [...operator.args, page.args[4], page.envFrom[0].secretRef.name].join(' ');
  return found === 'operator --storage-secret=mine --results=s3://lab s3://lab mine' ? [] : [found];
});
await check('no pod names a user or a group', async () => {
  const { stdout, stderr, status } = run('template', {});
  return status === 0 ? (stdout.match(/(runAsUser|runAsGroup|fsGroup):.*/g) ?? []) : [stderr];
});
process.exitCode = exitCode();

function run(command: string, values: object, ...flags: string[]) {
  const { storage, ...others } = values as { storage?: object };
  const args = [command, 'deploy/chart', '--namespace', 'gossip', '--values', '-', ...flags];
  const input = stringify({ storage: { ...STORAGE, ...storage }, ...others });
  return spawnSync(helm(), args, { input, encoding: 'utf8' });
}

/** Returns an object that the chart creates with these values. */
function rendered(values: object, kind: string, name: string): Manifest {
  const { stdout, stderr } = run('template', values);
  const found = manifestsIn(stdout).find((one) => one.kind === kind && one.metadata.name === name);
  if (found === undefined) throw new Error(`no ${kind} ${name}: ${stderr}`);
  return found;
}

/** Returns objects as text for the comparison, by kind and name. */
function objects(manifests: readonly Manifest[]): Map<string, string> {
  const meant = manifests.filter(
    // Helm creates no namespaces, and users create the Secret of a further namespace themselves.
    ({ kind, metadata }) =>
      kind !== 'Namespace' && !(kind === 'Secret' && metadata.namespace !== 'gossip'),
  );
  return new Map(
    meant.map((one) => [
      `${one.kind} ${one.metadata.namespace ?? ''}/${one.metadata.name}`,
      stringify(JSON.parse(JSON.stringify(one, said)), {
        sortMapEntries: true,
        aliasDuplicateObjects: false,
      }),
    ]),
  );
}

/** Removes what has no effect in Kubernetes: null, empty lists and selectors, and annotations for Helm. */
function said(key: string, value: unknown): unknown {
  if (value === null || (Array.isArray(value) && value.length === 0)) return undefined;
  if (key !== 'annotations' && key !== 'nodeSelector') return value;
  const forHelm = ['helm.sh/resource-policy', 'checksum/storage'];
  return Object.keys(value as object).every((name) => forHelm.includes(name)) ? undefined : value;
}

function argument(name: string, value: string): object {
  return patch(name, 'add', 'containers/0/args/-', value);
}

/** Returns a patch of a field in the pods of a Deployment. */
function patch(name: string, op: string, field: string, value: unknown): object {
  const operation = { op, path: `/spec/template/spec/${field}`, value };
  return { target: { kind: 'Deployment', name }, patch: stringify([operation]) };
}
