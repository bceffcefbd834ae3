import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { makeCertificates } from '../../../server/tls/make-certificates.ts';
import { parseAssignment } from '../../../simulator/manifests/index.ts';
import { simulationSpec } from '../../../simulator/model/settings.ts';
import type { DeploymentSpec } from '../../../simulator/requests/index.ts';
import type { Job } from '../../api/index.ts';
import { LABELS, simulationLabel } from '../names.ts';
import type { Blueprint } from './blueprint.ts';
import { hostsJob } from './hosts-job.ts';
import { hostsService, networkPolicy } from './network.ts';
import { mergeResources } from './pod.ts';
import { runnerJob, workersJob } from './runner-job.ts';
import { buildAssignment, buildSecret } from './secret.ts';

const certificates = await makeCertificates(new Date(Date.now() + 60_000));

const figures = (memory: string) => ({
  requests: { cpu: '10m', memory },
  limits: { memory: `1${memory}` },
});

function blueprint(deployment: DeploymentSpec = {}, more: Partial<Blueprint> = {}): Blueprint {
  const spec = simulationSpec.parse({ graphSelector: { matchLabels: { series: 's' } } });
  return {
    simulation: { name: 'my.sim', namespace: 'n', uid: '1234-abcd' },
    kueue: {},
    spec: { ...spec, seed: 7 },
    deployment,
    graphs: [
      { name: 'a', sha256: 'a'.repeat(64), nodes: 20 },
      { name: 'b', nodes: 41 },
    ],
    graph: 1,
    startTime: '2026-11-23T06:07:08.900Z',
    resources: figures('48Mi'),
    runnerResources: figures('128Mi'),
    image: 'localhost/gossip:dev',
    pullPolicy: 'IfNotPresent',
    results: 's3://simulations',
    storageSecret: 'gossip-storage',
    ...more,
  };
}

const podOf = ({ spec }: Job) => spec!.template.spec!;
const TLS = ['cert', 'key', 'ca'].flatMap((part) => [`--tls-${part}`, `/etc/gossip/${part}.pem`]);
const ALL = (of: Blueprint) => [hostsJob(of), runnerJob(of), workersJob(of)];

test('every pod meets the restricted Pod Security Standard, whatever spec.pod sets', () => {
  const asked = {
    labels: { team: 'x', [LABELS.component]: 'runner' },
    annotations: { note: 'y' },
    priorityClassName: 'low',
    nodeSelector: { disk: 'ssd' },
    tolerations: [{ key: 'k', operator: 'Exists' as const }],
    imagePullSecrets: [{ name: 'pull' }],
  };
  for (const job of ALL(blueprint({ pod: asked, strategies: 'mine' }))) {
    const pod = podOf(job);
    assert.equal(pod.securityContext, {
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    });
    const [container, ...others] = pod.containers;
    assert.is(others.length, 0);
    assert.equal(container.securityContext, {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    });
    assert.is(pod.enableServiceLinks, false);
    assert.is(pod.restartPolicy, 'Never');
    assert.is(pod.priorityClassName, 'low');
    assert.equal(pod.imagePullSecrets, [{ name: 'pull' }]);
    const { labels, annotations } = job.spec!.template.metadata!;
    assert.is(labels?.team, 'x');
    assert.is(labels?.[LABELS.component], container.name, 'the pods are known by our labels');
    assert.equal(annotations, {
      'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false',
      'karpenter.sh/do-not-disrupt': 'true',
      note: 'y',
    });
  }
});

test('only runners and workers have an account and the settings of the storage', () => {
  const [hosts, runner, workers] = ALL(blueprint({ strategies: 'mine' })).map(podOf);
  assert.is(hosts.automountServiceAccountToken, false);
  assert.is(hosts.serviceAccountName, undefined);
  assert.is(hosts.containers[0].envFrom, undefined);
  for (const pod of [runner, workers]) {
    assert.is(pod.automountServiceAccountToken, true);
    assert.is(pod.serviceAccountName, 'gossip-runner');
    assert.equal(
      pod.volumes?.map(({ name }) => name),
      ['assignment', 'tmp', 'strategies'],
    );
    assert.equal(pod.containers[0].envFrom, [{ secretRef: { name: 'gossip-storage' } }]);
    assert.equal(pod.containers[0].args, [
      'runner',
      '--assignment',
      '/etc/gossip/assignment.json',
      ...TLS,
      '--strategies',
      '/etc/gossip-strategies',
    ]);
  }
  assert.equal(
    podOf(runnerJob(blueprint())).volumes?.map(({ name }) => name),
    ['assignment', 'tmp'],
  );
});

test('all pods mount custom code and may run it', () => {
  for (const job of ALL(blueprint({ strategies: 'mine', protocols: 'ours' }))) {
    const { volumes, containers } = podOf(job);
    const [{ args, volumeMounts }] = containers;
    assert.equal(volumes?.slice(-2), [
      { name: 'strategies', configMap: { name: 'mine' } },
      { name: 'protocols', configMap: { name: 'ours' } },
    ]);
    assert.equal(volumeMounts?.slice(-2), [
      { name: 'strategies', mountPath: '/etc/gossip-strategies', readOnly: true },
      { name: 'protocols', mountPath: '/etc/gossip-protocols', readOnly: true },
    ]);
    const named = [
      '--strategies',
      '/etc/gossip-strategies',
      '--protocols',
      '/etc/gossip-protocols',
    ];
    assert.equal(args?.slice(-4), named);
  }
});

test('hosts and their runner each have their own certificate and key only', () => {
  const secret = buildSecret(blueprint(), {}, { token: 't', certificates });
  for (const [role, job] of Object.entries({
    host: hostsJob(blueprint()),
    runner: runnerJob(blueprint()),
  })) {
    const { volumes, containers } = podOf(job);
    const { items = [] } = volumes?.find(({ secret }) => secret !== undefined)?.secret ?? {};
    const keys = items.map(({ key }) => key).filter((key) => key !== 'assignment.json');
    assert.equal(keys, [`${role}-cert.pem`, `${role}-key.pem`, `${role}-ca.pem`]);
    assert.ok(keys.every((key) => secret.stringData?.[key]?.startsWith('-----BEGIN')));
    for (const flag of TLS) assert.ok(containers[0].args?.includes(flag), `${role}: ${flag}`);
  }
  assert.equal(podOf(hostsJob(blueprint())).containers[0].startupProbe?.httpGet, {
    path: '/healthz',
    port: 50051,
    scheme: 'HTTPS',
  });
});

test('with tls: off, pods have no certificates and run with --insecure', () => {
  const of = blueprint({ tls: false });
  for (const job of [hostsJob(of), runnerJob(of)]) {
    assert.ok(podOf(job).containers[0].args?.includes('--insecure'));
    assert.not.match(JSON.stringify(job), /\.pem/);
  }
  assert.equal(podOf(hostsJob(of)).containers[0].startupProbe?.grpc, { port: 50051 });
});

test('node pods have TLS by default, even if they are kept', () => {
  for (const [spec, isEncrypted] of [
    [{}, true],
    [{ tls: false }, false],
    [{ keep: '1min' }, true],
    [{ keep: '1min', tls: false }, false],
  ]) {
    const of = blueprint({ deployment: 'node-services', ...spec });
    const [, , url, ...flags] = podOf(hostsJob(of)).containers[0].args;
    assert.equal(flags, isEncrypted ? TLS : ['--insecure']);
    assert.is(url.startsWith('https:'), isEncrypted);
    assert.is(`${networkPolicy(of).spec.egress[1].ports[0].port}`, new URL(url).port);
  }
});

test('hosts are an Indexed Job with one pod per nodesPerHost nodes', () => {
  const { metadata, spec } = hostsJob(blueprint({ nodesPerHost: 4, startDeadlineSeconds: 33 }));
  assert.equal([spec?.completions, spec?.parallelism, spec?.completionMode], [11, 11, 'Indexed']);
  assert.is(spec?.podReplacementPolicy, 'Failed');
  assert.is(spec?.backoffLimit, undefined);
  assert.ok((spec?.backoffLimitPerIndex ?? 0) > 0);
  assert.is(spec?.podFailurePolicy?.rules[0].onPodConditions?.[0].type, 'DisruptionTarget');
  assert.is(spec?.template.spec?.subdomain, metadata?.name);
  const [container] = spec!.template.spec!.containers;
  assert.equal(container.args?.slice(0, 3), ['host', '--host', '::']);
  assert.is(container.livenessProbe, undefined, 'reflect the load on the host must not be killed');
  assert.is(container.startupProbe?.failureThreshold, 33);
  assert.equal(
    hostsService(blueprint()).spec?.selector,
    Object.fromEntries(
      Object.entries(spec!.template.metadata!.labels!).filter(([key]) => key !== 'team'),
    ),
  );
});

test('labels for Kueue are set on the Job of hosts or workers, not on the runner', () => {
  const queue = { 'kueue.x-k8s.io/queue-name': 'lab', 'kueue.x-k8s.io/priority-class': 'low' };
  const of = blueprint({ nodesPerHost: 4, parallelism: 3 }, { kueue: queue });
  for (const { metadata, spec } of [hostsJob(of), workersJob(of)]) {
    for (const [name, value] of Object.entries(queue)) assert.is(metadata?.labels?.[name], value);
    assert.equal([spec?.suspend, spec?.parallelism], [true, spec?.completions]);
    assert.is(spec?.template.metadata?.labels?.['kueue.x-k8s.io/queue-name'], undefined);
  }
  const runner = runnerJob(of);
  assert.is(runner.metadata?.labels?.['kueue.x-k8s.io/queue-name'], undefined);
  assert.is(runner.spec?.suspend, undefined);
  const priority = { 'kueue.x-k8s.io/priority-class': 'low' };
  assert.is(hostsJob(blueprint({}, { kueue: priority })).spec?.suspend, undefined, 'in no queue');
});

test('the heap size follows the memory limit of the container', () => {
  const heap = (job: Job) =>
    podOf(job).containers[0].env?.find(({ name }) => name === 'NODE_OPTIONS')?.value;
  assert.is(heap(hostsJob(blueprint())), '--max-old-space-size=111');
  const pod = { resources: { limits: { memory: '2Gi' } } };
  assert.is(heap(hostsJob(blueprint({ pod }))), '--max-old-space-size=1536');
  assert.is(
    heap(hostsJob(blueprint({ pod: { resources: { requests: { memory: '2Gi' } } } }))),
    undefined,
  );
});

test('the Jobs of runner and workers fail at once on invalid input', () => {
  for (const { spec } of [runnerJob(blueprint()), workersJob(blueprint({ parallelism: 3 }))]) {
    const [first] = spec!.podFailurePolicy!.rules;
    assert.is(first.action, 'FailJob');
    assert.equal(first.onExitCodes?.values, [2]);
  }
  const { spec } = workersJob(blueprint({ deployment: 'memory', parallelism: 3 }));
  assert.is(spec?.completions, 3);
  assert.equal(spec?.successPolicy, { rules: [{ succeededCount: 1 }] });
});

test('the Simulation owns all objects except the Secret, which the NetworkPolicy owns', () => {
  const of = blueprint();
  for (const { metadata } of [...ALL(of), hostsService(of), networkPolicy(of)]) {
    assert.equal(metadata?.ownerReferences, [
      {
        apiVersion: 'gossip.io/v1',
        kind: 'Simulation',
        name: 'my.sim',
        uid: '1234-abcd',
        controller: true,
      },
    ]);
    assert.is(metadata?.labels?.[LABELS.simulation], 'my.sim');
    assert.is(metadata?.labels?.[LABELS.graph], '1');
  }
  const policy = networkPolicy(of);
  const stored = { ...policy, metadata: { ...policy.metadata, uid: 'p' } };
  const secret = buildSecret(of, stored, { token: 't', certificates: null });
  assert.equal(
    secret.metadata?.ownerReferences?.map(({ kind, uid }) => [kind, uid]),
    [['NetworkPolicy', 'p']],
  );
  assert.is(secret.metadata?.name, 'gossip-1234-abcd-g1');
  assert.is(secret.immutable, true);
});

test('the NetworkPolicy isolates hosts, except for their runner and each other, and workers', () => {
  const { spec } = networkPolicy(blueprint());
  const component = (labels?: Record<string, string>) => labels?.[LABELS.component];
  assert.is(component(spec?.podSelector?.matchLabels), 'host');
  assert.equal(
    spec?.ingress?.map(({ from, ports }) => [
      component(from?.[0].podSelector?.matchLabels),
      ports?.[0].port,
    ]),
    [
      ['runner', 50051],
      ['host', 50052],
    ],
  );
  assert.equal(spec?.policyTypes, ['Ingress', 'Egress']);
  assert.equal(
    spec?.egress?.map(({ to, ports }) => [to?.[0].podSelector?.matchLabels, ports?.[0].port]),
    [[spec?.podSelector?.matchLabels, 50052]],
  );
  const workers = networkPolicy(blueprint({ deployment: 'memory' })).spec;
  assert.equal([workers?.policyTypes, workers?.ingress], [['Ingress'], []]);
});

test('runners can parse the assignment', () => {
  for (const deployment of [
    { nodesPerHost: 4 },
    { deployment: 'memory' as const, parallelism: 3 },
  ]) {
    const assignment = buildAssignment(blueprint(deployment));
    assert.equal(parseAssignment(JSON.stringify(assignment), 'x'), assignment);
    assert.is(assignment.timestamp, '2026-11-23-06-07-08');
    assert.is(assignment.graphs[1].sha256, null);
  }
  const { play } = buildAssignment(blueprint({ nodesPerHost: 4 }));
  assert.equal(play, {
    on: 'hosts',
    graph: 1,
    hosts: 11,
    nodesPerHost: 4,
    job: hostsJob(blueprint()).metadata?.name,
    service: hostsService(blueprint()).metadata?.name,
    startDeadlineSeconds: 600,
  });
});

test('a resource in spec.pod replaces both our request and our limit', () => {
  const ours = figures('48Mi');
  const disk = 'ephemeral-storage';
  const { requests, limits } = mergeResources(ours);
  assert.equal(requests, { ...ours.requests, [disk]: requests[disk] });
  assert.equal(limits, { ...ours.limits, [disk]: limits[disk] });
  assert.equal(mergeResources(ours, { requests: { memory: '1Gi' } }), {
    requests: { cpu: '10m', memory: '1Gi', [disk]: requests[disk] },
    limits: { [disk]: limits[disk] },
  });
  assert.equal(mergeResources(ours, { limits: { memory: '9Mi', cpu: '1', [disk]: '1Gi' } }), {
    requests: {},
    limits: { memory: '9Mi', cpu: '1', [disk]: '1Gi' },
  });
});

test('names that are too long for a label are cut and stay unique', () => {
  const long = 'x'.repeat(63);
  assert.is(simulationLabel(long), long);
  const labels = [`${long}a`, `${long}b`].map(simulationLabel);
  assert.is.not(labels[0], labels[1]);
  assert.ok(labels.every((label) => label.length <= 63));
});

test('pods take a module from their image, and the assignment has its hash', () => {
  const moduleSha256 = 'a'.repeat(64);
  for (const job of ALL(blueprint({ moduleSha256 }))) {
    const { volumes = [], containers } = podOf(job);
    assert.equal(containers[0].args?.slice(-2), ['--protocols', '/programs']);
    assert.not.ok(volumes.some(({ configMap }) => configMap));
  }
  const text = JSON.stringify(buildAssignment(blueprint({ moduleSha256 })));
  assert.is(parseAssignment(text, 'x').moduleSha256, moduleSha256);
});

test('pods with several node services have ranges of ports, and get all their variables at once', () => {
  const of = blueprint({ deployment: 'node-services', nodesPerHost: 10, tls: false });
  const job = hostsJob(of);
  const [{ args, startupProbe }] = podOf(job).containers;
  assert.is(job.spec.completions, 5);
  assert.match(args[2], /variables\?pod=\$\(JOB_COMPLETION_INDEX\)$/);
  assert.equal(startupProbe.grpc, { port: 20_000 });
  const ranges = (rules) => rules.map(({ ports: [{ port, endPort }] }) => [port, endPort]);
  const { ingress, egress } = networkPolicy(of).spec;
  assert.equal(ranges(ingress), [
    [20_000, 20_009],
    [21_000, 21_009],
  ]);
  assert.equal(ranges(egress)[0], [21_000, 21_009]);
  const inOnePod = blueprint({ deployment: 'node-services', nodesPerHost: 1e6 });
  assert.equal(ranges(networkPolicy(inOnePod).spec.ingress)[0], [20_000, 20_040]);
});

test.run();
