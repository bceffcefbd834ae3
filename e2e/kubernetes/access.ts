// node e2e/kubernetes/access.ts: checks the permissions on the cluster that KUBECONFIG names, after deploy/try is
// installed there. Also checks that its pods are restricted, that a second installation changes nothing, and that
// nothing is left after it is removed as docs/operate/kubernetes/install.md says. The check removes the installation, so do not run it
// where you need it.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { documented } from '../../testing/kubernetes/documented.ts';
import {
  apply,
  ended,
  kubectl,
  NAMESPACE,
  notComplete,
  PATIENCE,
  read,
  until,
} from '../../testing/kubernetes/kubectl.ts';
import { check, exitCode } from '../../testing/report.ts';
import { DENIED, RIGHTS } from './access/expected-rights.ts';
import { account, may, rightsOf, writeKubeconfig } from './access/rights.ts';

const INSTALL = ['apply', '-k', 'deploy/try'];

/** Kinds of objects that must not be left in any namespace, or in the cluster. */
const KINDS = [
  'pods',
  'jobs',
  'services',
  'deployments',
  'replicasets',
  'configmaps',
  'secrets',
  'leases',
  'networkpolicies',
  'serviceaccounts',
  'roles',
  'rolebindings',
  'poddisruptionbudgets',
  'endpointslices',
  'persistentvolumeclaims',
  'priorityclasses',
  'customresourcedefinitions',
  'clusterroles',
  'clusterrolebindings',
  'namespaces',
];

await check('a second installation changes nothing', async () => {
  kubectl(INSTALL);
  for (const name of ['minio', 'gossip-operator', 'gossip-page']) {
    kubectl(['-n', NAMESPACE, 'rollout', 'status', `deployment/${name}`, `--timeout=${PATIENCE}s`]);
  }
  const lines = kubectl(INSTALL).trimEnd().split('\n');
  return lines.filter((line) => !line.endsWith(' unchanged'));
});

for (const [name, expected] of Object.entries(RIGHTS)) {
  await check(`${name} has exactly ${expected.length} permissions`, async () => {
    const anyone = new Set(rightsOf(account(NAMESPACE, 'nobody')));
    const rights = rightsOf(account(NAMESPACE, name)).filter((right) => !anyone.has(right));
    return [
      ...rights.filter((right) => !expected.includes(right)).map((right) => `also ${right}`),
      ...expected.filter((right) => !rights.includes(right)).map((right) => `not ${right}`),
    ];
  });
  await check(`${name} has no permissions in other namespaces`, async () => {
    const anyone = new Set(rightsOf(account(NAMESPACE, 'nobody'), 'default'));
    return rightsOf(account(NAMESPACE, name), 'default').filter((right) => !anyone.has(right));
  });
}
await check('other accounts may only ask about their own permissions', async () =>
  rightsOf(account(NAMESPACE, 'nobody')).filter((right) => !/^(self|clustertrust)/.test(right)),
);
await check(`${DENIED.length} actions are forbidden`, async () =>
  DENIED.filter(([name, ...asked]) => may(account(NAMESPACE, name), asked)).map(
    (denied) => `yes: ${denied.join(' ')}`,
  ),
);

await check('a pod that is not restricted is rejected', async () => {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'unrestricted' },
    spec: { containers: [{ name: 'any', image: 'any' }] },
  };
  const args = ['-n', NAMESPACE, 'create', '--dry-run=server', '-f', '-'];
  const { status, stderr } = spawnSync('kubectl', args, {
    input: JSON.stringify(pod),
    encoding: 'utf8',
  });
  return status !== 0 && stderr.includes('violates PodSecurity') ? [] : [`it is not: ${stderr}`];
});

await check(
  'pods of every kind are admitted, have listed images, and both examples are complete',
  async () => {
    const seen = new Set<string>();
    const images = new Set<string>();
    const inspect = () => {
      for (const { component, image } of pods()) {
        seen.add(component);
        images.add(image);
      }
    };
    apply('examples/kubernetes');
    const names = ['villages', 'villages-sweep'];
    const ends = ['Complete', 'Failed', 'Refused'];
    await until('the end of both', PATIENCE, () => {
      inspect();
      return names.every((name) =>
        ends.includes(
          read<{ status?: { state?: string } }>('get', 'sim', name).status?.state ?? '',
        ),
      );
    });
    const wrong = (await Promise.all(names.map((name) => ended(name, 1)))).flatMap(notComplete);
    const kinds = ['host', 'minio', 'operator', 'page', 'runner', 'worker'];
    wrong.push(...kinds.filter((kind) => !seen.has(kind)).map((kind) => `no ${kind} was seen`));
    const listed = documented(
      'docs/operate/kubernetes/install.md',
      'Machines without a registry',
    ).trim();
    if ([...images].sort().join('\n') !== listed)
      wrong.push(`images: ${[...images]}, not ${listed}`);
    return wrong;
  },
);

await check(
  'an account with the Role gossip-user can start Simulations, but cannot read Secrets',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'gossip-person-'));
    const KUBECONFIG = join(folder, 'kubeconfig');
    const args = ['run', 'examples/karate.yaml', '--strategies', 'examples/strategies'];
    args.push('--algorithm', 'low_degree', '--on', 'kubernetes', '--nodes-per-host', '17');
    try {
      kubectl(['-n', NAMESPACE, 'create', 'serviceaccount', 'person']);
      const bound = ['--role=gossip-user', `--serviceaccount=${NAMESPACE}:person`];
      kubectl(['-n', NAMESPACE, 'create', 'rolebinding', 'person', ...bound]);
      writeKubeconfig('person', KUBECONFIG);
      const results = join(folder, 'results');
      const simulated = spawnSync(
        process.execPath,
        ['bin/gossip.js', ...args, '--results', results],
        {
          env: { ...process.env, KUBECONFIG },
          encoding: 'utf8',
        },
      );
      const wrong = simulated.status === 0 ? [] : [simulated.stderr];
      const logs = spawnSync(process.execPath, ['bin/gossip.js', 'logs', 'villages-sweep'], {
        env: { ...process.env, KUBECONFIG },
        encoding: 'utf8',
      });
      // The other worker's pod is already deleted if it was still busy when the first worker had seen all runs
      // finished.
      if (!logs.stdout.includes('"message":"finished"'))
        wrong.push(`no worker's log: ${logs.stdout}${logs.stderr}`);
      if (may(account(NAMESPACE, 'person'), ['get', 'secrets'])) wrong.push('it may read Secrets');
      return wrong;
    } finally {
      kubectl(['-n', NAMESPACE, 'delete', 'serviceaccount,rolebinding', 'person']);
      rmSync(folder, { recursive: true });
    }
  },
);

await check('nothing is left after the documented removal', async () => {
  const others = elsewhere();
  if (others.length > 0) return ['it would remove what is not ours:', ...others];
  documented('docs/operate/kubernetes/install.md', 'Removal');
  const ours = ['app.kubernetes.io/part-of=gossip', 'app.kubernetes.io/managed-by=gossip-operator'];
  const left = () =>
    ours.flatMap((label) =>
      kubectl(['get', KINDS.join(','), '-A', '-l', label, '-o', 'name'])
        .split('\n')
        .filter((line) => line !== ''),
    );
  await until('nothing is left', PATIENCE, () => left().length === 0).catch(() => {});
  return left();
});
process.exitCode = exitCode();

/** Returns the components of the pods, and their images. */
function pods(): { component: string; image: string }[] {
  const { items } = read<{
    items: {
      metadata: { labels?: Record<string, string> };
      spec: { containers: { image: string }[] };
    }[];
  }>('get', 'pods');
  return items.map(({ metadata: { labels = {} }, spec }) => ({
    component: labels['app.kubernetes.io/component'] ?? labels['app.kubernetes.io/name'],
    image: spec.containers[0].image,
  }));
}

/** Returns the Graphs and Simulations of other namespaces. */
function elsewhere(): string[] {
  const columns = 'custom-columns=:metadata.namespace,:kind,:metadata.name';
  const said = kubectl(['get', 'graphs,simulations', '-A', '--no-headers', '-o', columns]);
  return said.split('\n').filter((line) => line !== '' && !line.startsWith(`${NAMESPACE} `));
}
