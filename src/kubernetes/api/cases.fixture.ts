// The cases of kubeconfigs. cases.test.ts tries them with Gossip, and e2e/kubernetes/kubeconfig.ts with kubectl beside it.
import { delimiter, join } from 'node:path';
import { stringify } from 'yaml';
import { CLIENT, type MockCluster, type MockFiles } from './mock-kubernetes.fixture.ts';

export interface KubeconfigCase {
  readonly name: string;
  /** Fields of the only cluster, besides the mock's address and its certificate authority. */
  readonly cluster?: object;
  /** The only user; by default one with the token `a`. */
  readonly user?: object;
  /** Further files, or another `home/config`. */
  readonly files?: MockFiles;
  /** The files in KUBECONFIG; by default `home/config`. */
  readonly paths?: readonly string[];
  readonly environment?: Record<string, string>;
  /** What the mock and the plugin see; or Gossip's message, if no request may be sent. */
  readonly expected: string | RegExp;
  /** What they see of kubectl, where Gossip differs on purpose. */
  readonly kubectl?: string;
  /** Whether to try pods/exec, too. */
  readonly exec?: boolean;
}

export const REFUSED = 'refused';
const GROUP = 'client.authentication.k8s.io';
const base64 = (text: string) => Buffer.from(text).toString('base64');
const CA = base64(CLIENT.ca);

/** Returns a kubeconfig whose cluster, user and context have one name. */
function configOf(mock: MockCluster, user: object = { token: 'a' }, cluster = {}, name = 'x') {
  return {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      { name, cluster: { server: mock.server, 'certificate-authority-data': CA, ...cluster } },
    ],
    users: [{ name, user }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    'current-context': name,
  };
}

/** A user with the plugin `home/bin/login`. */
export const withPlugin = (fields = {}) => ({
  exec: {
    apiVersion: `${GROUP}/v1`,
    command: './bin/login',
    interactiveMode: 'IfAvailable',
    ...fields,
  },
});

/** The programs that the script of `plugin` starts. */
export const PLUGIN_PROGRAMS = ['cat', 'dirname'];

/** The file of a plugin that runs a script, and then prints a status. By default, its token is the file `home/token`. */
export function plugin(script = '', status: object = { token: '$(cat ../token)' }, version = 'v1') {
  const output = JSON.stringify({
    kind: 'ExecCredential',
    apiVersion: `${GROUP}/${version}`,
    status,
  });
  return {
    'home/bin/login': `#!/bin/sh\ncd "$(dirname "$0")"\n${script}\ncat <<END\n${output.replaceAll('\\', '\\\\')}\nEND\n`,
  };
}

/** Writes the files of a case. Returns its environment. */
export function prepare(mock: MockCluster, one: Omit<KubeconfigCase, 'name' | 'expected'>) {
  mock.reset({
    'home/config': configOf(mock, one.user, one.cluster),
    'home/token': 'from-file\n',
    'home/ca.pem': CLIENT.ca,
    'home/cert.pem': CLIENT.cert,
    'home/key.pem': CLIENT.key,
    ...plugin(),
    ...one.files,
  });
  const paths = (one.paths ?? ['home/config']).map((path) => join(mock.folder, path));
  return { KUBECONFIG: paths.join(delimiter), ...one.environment };
}

/** Says what the mock has seen, and what the plugin has noted in `home/bin/saw`. */
export function outcomeOf(mock: MockCluster, isExec: boolean): string {
  const requests = mock.seen.filter((one) => one.isExec === isExec).map(({ words }) => words);
  const saw = mock.lines('home/bin/saw').map((line) => `; plugin: ${line}`);
  const words = (requests.join(' → ') || REFUSED) + saw.join('');
  return words.replaceAll(CA, 'CA').replaceAll(mock.server, 'SERVER');
}

/** Returns all cases for a mock. */
export function casesFor(mock: MockCluster): KubeconfigCase[] {
  return [...merging(mock), ...users(mock), ...plugins(), ...proxies(mock)];
}

function merging(mock: MockCluster): KubeconfigCase[] {
  const config = configOf(mock);
  const text = stringify(config);
  const paths = ['home/config', 'other/config'];
  const second = { server: `${mock.server}/second` };
  const noData = { 'certificate-authority-data': undefined };
  const only = (
    name: string,
    content: MockFiles[string],
    expected: string | RegExp = 'Bearer a',
  ) => ({ name, files: { 'home/config': content }, expected });
  return [
    {
      name: 'two files with the same names',
      paths,
      files: { 'other/config': configOf(mock, { token: 'b', as: 'bob' }, second) },
      expected: 'Bearer a',
    },
    {
      name: 'two files with a current-context',
      paths,
      files: { 'other/config': configOf(mock, { token: 'b' }, second, 'z') },
      expected: 'Bearer a',
    },
    { name: 'one file twice', paths: ['home/config', 'home/config'], expected: 'Bearer a' },
    {
      name: 'missing, empty and commented files',
      paths: ['none', 'empty', 'comment', 'home/config'],
      files: { empty: '', comment: '# later\n' },
      expected: 'Bearer a',
    },
    {
      name: 'paths are relative to the file of their entry',
      paths,
      files: {
        'home/config': {
          ...configOf(mock, {}, { ...noData, 'certificate-authority': 'ca.pem' }),
          users: null,
        },
        'other/config': configOf(mock, { tokenFile: 'token' }),
        'other/token': 'other',
      },
      expected: 'Bearer other',
    },
    only('an unused cluster without a server', {
      ...config,
      clusters: [{ name: 'z', cluster: {} }, ...config.clusters],
    }),
    {
      ...only('one name twice in a file', {
        ...config,
        users: [...config.users, { name: 'x', user: { token: 'b' } }],
      }),
      kubectl: REFUSED,
    },
    only('a byte order mark and CRLF', `\ufeff${text.replaceAll('\n', '\r\n')}`),
    {
      ...only('UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le'), /not UTF-8 text/),
      kubectl: 'Bearer a',
    },
    only('a key twice, and a second document', `current-context: z\n${text}---\nusers: []\n`),
    only('invalid YAML', `${text}a: [`, /line \d+: invalid YAML/),
    only('an unknown current-context', { ...config, 'current-context': 'z' }, /no context "z"/),
    {
      name: 'text instead of a list',
      user: { token: 'a', as: 'bob', 'as-groups': 'dev' },
      expected: /home[/\\]config, "as-groups" of the user "x" must be a list$/,
    },
  ];
}

const CERTIFICATE = { 'client-certificate': 'cert.pem', 'client-key': 'key.pem' };
const BASIC = { username: 'ann', password: 'pw' };
const IMPERSONATING = {
  token: 'a',
  as: 'jürgen',
  'as-uid': '7',
  'as-groups': ['dev', 'a, b'],
  'as-user-extra': { 'example.org/scope': ['x', 'z'] },
};

function users(mock: MockCluster): KubeconfigCase[] {
  const noAuthority = { 'certificate-authority-data': undefined };
  const insecure = { 'insecure-skip-tls-verify': true };
  const idToken = `e30.${Buffer.from('{"exp":9999999999}').toString('base64url')}.x`;
  const oidc = { 'idp-issuer-url': mock.server, 'client-id': 'c' };
  const provider = (name: string, config: object) => ({ 'auth-provider': { name, config } });
  return [
    { name: 'token', expected: 'Bearer a', exec: true },
    { name: 'tokenFile', user: { tokenFile: 'token' }, expected: 'Bearer from-file', exec: true },
    {
      name: 'tokenFile and token',
      user: { token: 'a', tokenFile: 'token' },
      expected: 'Bearer from-file',
    },
    {
      name: 'a missing tokenFile, and token',
      user: { token: 'a', tokenFile: 'none' },
      expected: 'Bearer a',
    },
    { name: 'a missing tokenFile', user: { tokenFile: 'none' }, expected: /ENOENT.*home[/\\]none/ },
    {
      name: 'a tokenFile that changes',
      user: { tokenFile: 'token' },
      files: { 'home/token': 'busy' },
      expected: 'Bearer busy → Bearer fresh',
      kubectl: 'Bearer busy → Bearer busy',
    },
    {
      name: 'a token of two lines',
      user: { token: 'a\nb' },
      expected: /Authorization has a line break/,
    },
    { name: 'client certificate as files', user: CERTIFICATE, expected: 'certificate', exec: true },
    {
      name: 'client certificate as data, and token',
      user: {
        token: 'a',
        'client-certificate-data': base64(CLIENT.cert),
        'client-key-data': base64(CLIENT.key),
      },
      expected: 'Bearer a, certificate',
    },
    {
      name: 'client certificate and key in one file',
      user: { 'client-certificate': 'both', 'client-key': 'both' },
      files: { 'home/both': CLIENT.cert + CLIENT.key },
      expected: 'certificate',
    },
    {
      name: 'a client key that is not PEM',
      user: { ...CERTIFICATE, 'client-key': 'token' },
      expected: /certificate and its key must both be in PEM/,
    },
    {
      name: 'client certificate without a key',
      user: { 'client-certificate': 'cert.pem' },
      expected: /has a client certificate but no key; add the field "client-key/,
    },
    {
      name: 'client certificate without a key, beside a token',
      user: { 'client-certificate': 'cert.pem', token: 'a' },
      expected: 'Bearer a',
      kubectl: REFUSED,
    },
    {
      name: 'client certificate as file and as data',
      user: { ...CERTIFICATE, 'client-certificate-data': base64('x') },
      expected: 'certificate',
      kubectl: REFUSED,
    },
    { name: 'username and password', user: BASIC, expected: 'Basic YW5uOnB3', exec: true },
    {
      name: 'username and token',
      user: { ...BASIC, token: 'a' },
      expected: 'Basic YW5uOnB3',
      kubectl: REFUSED,
    },
    { name: 'a user without credentials', user: {}, expected: 'anonymous', kubectl: REFUSED },
    {
      name: 'as, as-uid, as-groups, as-user-extra',
      user: IMPERSONATING,
      expected:
        'Bearer a, extra-example.org%2fscope=x, extra-example.org%2fscope=z, group=a, b, group=dev, uid=7, user=jürgen',
      exec: true,
    },
    {
      name: 'as-groups without as',
      user: { token: 'a', 'as-groups': ['dev'] },
      expected: /no user to impersonate; add the field "as"$/,
    },
    {
      name: 'a server with a path',
      cluster: { server: `${mock.server}/k8s/c-1/` },
      expected: 'Bearer a, /k8s/c-1',
    },
    {
      name: 'tls-server-name',
      cluster: { 'tls-server-name': 'api.test' },
      expected: 'Bearer a',
      exec: true,
    },
    {
      name: 'a wrong tls-server-name',
      cluster: { 'tls-server-name': 'other.test' },
      expected: /certificate of \S+ is for another host name .* "tls-server-name"/,
      exec: true,
    },
    {
      name: 'an unknown authority',
      cluster: noAuthority,
      expected: /certificate of \S+ is not trusted/,
    },
    {
      name: 'insecure-skip-tls-verify',
      cluster: { ...noAuthority, ...insecure },
      expected: 'Bearer a',
      exec: true,
    },
    {
      name: 'insecure-skip-tls-verify and an authority',
      cluster: insecure,
      expected: 'Bearer a',
      kubectl: REFUSED,
    },
    {
      name: 'a token on plain HTTP',
      cluster: { server: mock.plainServer },
      user: { token: 'a', as: 'bob' },
      expected: 'Bearer a, user=bob',
      kubectl: 'user=bob',
      exec: true,
    },
    {
      name: 'auth-provider oidc',
      user: provider('oidc', { ...oidc, 'id-token': idToken }),
      expected: `Bearer ${idToken}`,
    },
    {
      name: 'auth-provider oidc without a token',
      user: provider('oidc', oidc),
      expected: /auth-provider oidc has no valid token/,
    },
    ...['gcp', 'azure'].map((name) => ({
      name: `auth-provider ${name}`,
      user: provider(name, { 'access-token': 'a' }),
      expected: 'Bearer a',
      kubectl: REFUSED,
    })),
  ];
}

function plugins(): KubeconfigCase[] {
  const user = withPlugin();
  const noting = plugin('echo "$KUBERNETES_EXEC_INFO" >>saw');
  const counting = plugin('echo ran >>saw');
  const info = (spec: object, version = 'v1') =>
    `Bearer from-file; plugin: ${JSON.stringify({ kind: 'ExecCredential', apiVersion: `${GROUP}/${version}`, spec: { ...spec, interactive: false } })}`;
  const expiring = (expirationTimestamp: string) => ({
    ...plugin('', { token: '$(cat ../token)', expirationTimestamp }),
    'home/token': 'busy',
  });
  const lenient = (name: string, fields: object) => ({
    name: `plugin: ${name}`,
    user: withPlugin(fields),
    expected: 'Bearer from-file',
    kubectl: REFUSED,
  });
  return [
    {
      name: 'plugin: a relative command, KUBERNETES_EXEC_INFO',
      user,
      files: noting,
      expected: info({}),
      exec: true,
    },
    {
      name: 'plugin: provideClusterInfo',
      user: withPlugin({ provideClusterInfo: true }),
      cluster: {
        'tls-server-name': 'api.test',
        extensions: [{ name: `${GROUP}/exec`, extension: { audience: 7 } }],
      },
      files: noting,
      expected: info({
        cluster: {
          server: 'SERVER',
          'tls-server-name': 'api.test',
          'certificate-authority-data': 'CA',
          config: { audience: 7 },
        },
      }),
    },
    {
      name: 'plugin: v1beta1',
      user: withPlugin({ apiVersion: `${GROUP}/v1beta1`, interactiveMode: undefined }),
      files: plugin('echo "$KUBERNETES_EXEC_INFO" >>saw', undefined, 'v1beta1'),
      expected: info({}, 'v1beta1'),
    },
    {
      name: 'plugin: args, env, no standard input',
      user: withPlugin({ args: ['a b', '$c'], env: [{ name: 'A', value: 'own' }] }),
      environment: { A: 'outer', B: 'outer' },
      files: plugin('echo "$1|$2|$A|$B|$(cat)" >>saw'),
      expected: 'Bearer from-file; plugin: a b|$c|own|outer|',
    },
    {
      name: 'plugin: a client certificate',
      user,
      files: plugin('', { clientCertificateData: CLIENT.cert, clientKeyData: CLIENT.key }),
      expected: 'certificate',
      exec: true,
    },
    {
      name: 'plugin: a token that has not expired',
      user,
      files: expiring('2999-01-01T00:00:00Z'),
      expected: 'Bearer busy → Bearer busy',
    },
    {
      name: 'plugin: a token that has expired',
      user,
      files: expiring('2001-01-01T00:00:00Z'),
      expected: 'Bearer busy → Bearer fresh',
    },
    {
      name: 'plugin: 401',
      user,
      files: { ...counting, 'home/token': 'stale' },
      expected: 'Bearer stale → Bearer fresh; plugin: ran; plugin: ran',
      kubectl: 'Bearer stale; plugin: ran; plugin: ran',
    },
    {
      name: 'plugin and token',
      user: { ...user, token: 'a' },
      files: counting,
      expected: 'Bearer a',
    },
    {
      name: 'plugin and client certificate',
      user: { ...user, ...CERTIFICATE },
      files: counting,
      expected: 'certificate',
    },
    {
      name: 'plugin: not installed',
      user: withPlugin({ command: 'no-such-login', installHint: 'Ask\nAnn.' }),
      expected: /plugin no-such-login was not found, .*: Ask Ann\.$/,
    },
    {
      name: 'plugin: fails',
      user,
      files: plugin('exit 3'),
      expected: /login failed with exit code 3, so Gossip cannot get credentials for \S+$/,
      exec: true,
    },
    {
      name: 'plugin: prints no JSON',
      user,
      files: plugin('echo hunter2'),
      expected: /^(?!.*hunter2).*did not print an ExecCredential/,
    },
    {
      name: 'plugin: prints no token',
      user,
      files: plugin('', {}),
      expected: /did not print an ExecCredential containing either a token/,
    },
    lenient('answers in another version', { apiVersion: `${GROUP}/v1beta1` }),
    lenient('v1alpha1', { apiVersion: `${GROUP}/v1alpha1` }),
    lenient('no apiVersion', { apiVersion: undefined }),
    lenient('v1 without interactiveMode', { interactiveMode: undefined }),
    lenient('interactiveMode Always without a terminal', { interactiveMode: 'Always' }),
  ];
}

function proxies(mock: MockCluster): KubeconfigCase[] {
  const proxy = `http://${mock.proxy}`;
  const refusing = `http://nobody:hunter2@${mock.proxy}`;
  // Only the proxies know this name.
  const cluster = { server: mock.server.replace('127.0.0.1', 'api.test') };
  const expected = 'Bearer a, proxy';
  return [
    {
      name: 'proxy-url',
      cluster: { 'proxy-url': proxy },
      user: CERTIFICATE,
      expected: 'certificate, proxy',
      exec: true,
    },
    {
      name: 'proxy-url, whatever the environment variables say',
      cluster: { ...cluster, 'proxy-url': proxy },
      environment: { HTTPS_PROXY: refusing, NO_PROXY: '*' },
      expected,
    },
    {
      name: 'proxy-url with SOCKS',
      cluster: { ...cluster, 'proxy-url': `socks5://${mock.socks}` },
      user: CERTIFICATE,
      expected: 'certificate, SOCKS',
      exec: true,
    },
    {
      name: 'an invalid proxy-url',
      cluster: { 'proxy-url': `ftp://${mock.proxy}` },
      expected: /^proxy-url of the kubeconfig is not the address of a proxy/,
    },
    {
      name: 'HTTPS_PROXY before https_proxy',
      cluster,
      environment: { HTTPS_PROXY: proxy, https_proxy: refusing },
      expected,
      exec: true,
    },
    {
      name: 'https_proxy without a scheme',
      cluster,
      environment: { https_proxy: mock.proxy },
      expected,
    },
    {
      name: 'HTTPS_PROXY with a password',
      cluster,
      environment: { HTTPS_PROXY: `http://ann:p%40ss@${mock.proxy}` },
      expected: `${expected} ann:p@ss`,
    },
    {
      name: 'HTTPS_PROXY that refuses',
      cluster,
      environment: { HTTPS_PROXY: refusing },
      expected: /the proxy http:\/\/[\d.:]+ \(HTTPS_PROXY\) answers 407 Log in for https:/,
      exec: true,
    },
    {
      name: 'HTTPS_PROXY and a loopback address',
      environment: { HTTPS_PROXY: proxy },
      expected: 'Bearer a',
    },
    {
      name: 'NO_PROXY of other hosts and ports',
      cluster,
      environment: { HTTPS_PROXY: proxy, NO_PROXY: 'pi.test, .api.test,api.test:1,127.0.0.0/8' },
      expected,
    },
    {
      name: 'HTTP_PROXY',
      cluster: { server: mock.plainServer.replace('127.0.0.1', 'api.test') },
      user: {},
      environment: { HTTP_PROXY: proxy, HTTPS_PROXY: refusing },
      expected: 'proxy',
      exec: true,
    },
  ];
}
