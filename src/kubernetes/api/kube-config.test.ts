import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { GossipError } from '../../base/errors/errors.ts';
import { needs } from '../../base/needs.fixture.ts';
import { kubeConfig } from './api-server.fixture.ts';
import { connectKubernetes } from './connection.ts';
import { CONFIG_MAP } from './kinds.ts';
import { loadKubeConfig } from './kube-config.ts';
import { KubernetesError } from './kubernetes-error.ts';
import { openCluster } from './open-client.ts';

const folder = mkdtempSync(join(tmpdir(), 'gossip-kube-config-'));
test.after(() => rmSync(folder, { recursive: true }));

const GOOD = 'https://example.org:6443';

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const messageOf = (environment: Record<string, string>) =>
  connectKubernetes(environment).then(
    ({ server }) => `connected to ${server}`,
    (error) => {
      assert.instance(error, GossipError);
      assert.is(error.code, 'input');
      return error.message as string;
    },
  );

test('reads cluster, namespace and path prefix from the current context', async () => {
  const KUBECONFIG = file('good', kubeConfig(`${GOOD}/behind/a/path/`));
  const { server, namespace } = await connectKubernetes({ KUBECONFIG });
  assert.is(server, `${GOOD}/behind/a/path`);
  assert.is(namespace, 'home');
  const bare = file('bare', kubeConfig(GOOD).replace(',"namespace":"home"', ''));
  assert.is((await connectKubernetes({ KUBECONFIG: bare })).namespace, 'default');
});

test('merges several files, uses the first current context, and skips missing files', async () => {
  const none = join(folder, 'none');
  const here = file('here', '{"current-context": "x"}');
  const there = file('there', kubeConfig(GOOD).replace('"x"}', '"y"}'));
  const KUBECONFIG = [none, here, there].join(delimiter);
  assert.is(await messageOf({ KUBECONFIG }), `connected to ${GOOD}`);
});

test('explains an invalid kubeconfig, with the place and the fix', async () => {
  const good = kubeConfig(GOOD);
  const cases: [string, RegExp][] = [
    [join(folder, 'none'), /KUBECONFIG names .+none, which does not exist; set KUBECONFIG/],
    [folder, /cannot read the kubeconfig .+ \(KUBECONFIG\): EISDIR/],
    [file('text', 'just text'), /has no current-context|is not a kubeconfig/],
    [file('empty', ''), /the kubeconfig \(KUBECONFIG\) is empty: .+empty; set KUBECONFIG/],
    [file('list', '[1, 2]'), /has no current-context/],
    [
      file('none-chosen', good.replace('"x"}', '""}')),
      /has no current-context; to choose a context, run/,
    ],
    [file('other', good.replace('"x"}', '"z"}')), /has no context "z"/],
    [file('no-cluster', good.replace('"cluster":"c"', '"cluster":"d"')), /has no cluster "d"/],
    [file('no-address', kubeConfig('')), /no valid address|is not a kubeconfig/],
    [file('ftp', kubeConfig('ftp://example.org')), /the cluster "c", which has no valid address/],
    [file('large', ' '.repeat(2 ** 22 + 1)), /more than 4194304 bytes/],
  ];
  for (const [KUBECONFIG, message] of cases)
    assert.match(await messageOf({ KUBECONFIG }), message, KUBECONFIG);
});

test('messages never contain a key', async () => {
  const KUBECONFIG = file(
    'broken',
    'users:\n- user: {token: hunter2}\n  client-key-data: [hunter2',
  );
  const message = await messageOf({ KUBECONFIG });
  assert.match(message, /cannot read the kubeconfig .+ \(KUBECONFIG\): line \d: /);
  assert.not.match(message, /hunter2/);
});

test('refuses to connect without a kubeconfig outside of a pod', async () => {
  assert.match(
    await messageOf({ HOME: folder }),
    /^no cluster is configured: KUBECONFIG is not set/,
  );
});

test('in a pod, uses the service account', () => {
  file('token', 'secret');
  file('namespace', 'team');
  const pod = { HOME: folder, KUBERNETES_SERVICE_HOST: 'fd00::1', KUBERNETES_SERVICE_PORT: '443' };
  assert.equal(loadKubeConfig(pod, undefined, folder), {
    cluster: { server: 'https://[fd00::1]:443', 'certificate-authority': join(folder, 'ca.crt') },
    user: { tokenFile: join(folder, 'token') },
    namespace: 'team',
  });
});

test('finds a context in a later file, and lists each name once', async () => {
  const first = file('first', kubeConfig(GOOD));
  const later = file('later', kubeConfig(GOOD).replaceAll('"x"', '"z"').replace('home', 'away'));
  const KUBECONFIG = [first, later, first].join(delimiter);
  assert.is((await connectKubernetes({ KUBECONFIG }, 'z')).namespace, 'away');
  assert.throws(() => loadKubeConfig({ KUBECONFIG }, 'w'), /has no context "w", only x, z$/);
});

const withShell = needs(test, 'sh');

withShell('reports missing credentials before it sends a request', async () => {
  const text = kubeConfig(GOOD);
  const cases: [string, RegExp][] = [
    ['{"client-certificate":"nowhere.pem","client-key":"nowhere.pem"}', /ENOENT.*nowhere\.pem/],
    [
      '{"exec":{"apiVersion":"client.authentication.k8s.io/v1","command":"sh","args":["-c","echo log in first >&2; exit 1"]}}',
      /cannot get credentials for https:\S+: log in first$/,
    ],
  ];
  for (const [user, message] of cases) {
    const KUBECONFIG = file('user', text.replace(/\{"token":[^}]*\}/, user));
    const cluster = openCluster(await connectKubernetes({ KUBECONFIG }), { fieldManager: 'test' });
    const error = await cluster.get(CONFIG_MAP, { namespace: 'ns', name: 'a' }).catch((e) => e);
    assert.instance(error, GossipError);
    assert.not.instance(error, KubernetesError);
    assert.match(error.message, message);
  }
});

test.run();
