import { readFileSync } from 'node:fs';
import type { KubeConfig } from '@kubernetes/client-node';
import { GossipError, inputError, visibleLine } from '../../../base/errors/index.ts';
import { type IssuedCredential, runPlugin } from './exec-plugin.ts';
import type { Environment, KubeContext } from './kube-config.ts';

/** How a request proves who sends it, and which server it trusts. */
export interface ApiCredentials {
  /** Authorization and Impersonate-*. A list stands for several headers of one name. */
  readonly headers: Readonly<Record<string, string[]>>;
  readonly tls: {
    readonly ca?: Buffer;
    readonly cert?: Buffer | string;
    readonly key?: Buffer | string;
    readonly rejectUnauthorized?: boolean;
    readonly servername?: string;
  };
  /** Drops these credentials after the server has refused them. Returns whether others can be issued. */
  renew(): boolean;
}

/** The credentials of a context over time. */
interface CredentialSource {
  /**
   * Returns the current ones. Reads files each time, because tokens and certificates of a pod are replaced while it runs.
   *
   * @throws GossipError `input` if there are none; or the signal's reason
   */
  get(signal?: AbortSignal): Promise<ApiCredentials>;
  /** Ends a plugin that is running. */
  stop(): void;
}

/** Returns the credentials of a context, which are chosen as by kubectl. Reads and runs nothing yet. */
export function credentialsOf(
  { cluster, user }: KubeContext,
  environment: Environment,
): CredentialSource {
  const wrong = (why: string) =>
    inputError(`cannot get credentials for ${cluster.server}: ${visibleLine(why)}`);
  const fileOrData = (file?: string, data?: string) =>
    file ? readFileSync(file) : data ? Buffer.from(data, 'base64') : undefined;
  const authority = () =>
    fileOrData(cluster['certificate-authority'], cluster['certificate-authority-data']);
  const { exec, username, password = '' } = user;
  const hasCertificate = Boolean(user['client-certificate'] ?? user['client-certificate-data']);
  let provider: KubeConfig | undefined;
  const issuer = createIssuer(async (signal) => {
    if (exec) return runPlugin({ exec, cluster, ca: authority(), environment }, signal);
    provider ??= await openProvider(user['auth-provider']!);
    const credential = await askProvider(provider);
    if (credential.token || credential.certificate || hasCertificate) return credential;
    throw wrong(
      `the auth-provider ${user['auth-provider']?.name} has no valid token; log in again, let a kubectl command refresh it, or use an exec plugin`,
    );
  });
  // kubectl runs no plugin for a user with a certificate. We do so once the server has refused the certificate.
  let usesIssuer = exec ? !hasCertificate : Boolean(user['auth-provider']);

  const tokenFile = user.tokenFile ?? (user.token ? undefined : user['token-file']);
  let token = user.token;
  /** Returns the token of the file. While that cannot be read, the last one is used, at first that of the field token. */
  function currentToken(): string | undefined {
    if (tokenFile === undefined) return token;
    try {
      token = readFileSync(tokenFile, 'utf8').trim() || token;
    } catch (error) {
      if (token === undefined) throw error;
    }
    if (token === undefined) throw wrong(`the tokenFile ${tokenFile} is empty`);
    return token;
  }

  async function get(signal?: AbortSignal): Promise<ApiCredentials> {
    const own = username
      ? `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`
      : bearer(currentToken());
    const issued = usesIssuer && own === undefined ? await issuer.get(signal) : undefined;
    const headers: Record<string, string[]> = {};
    const all = { Authorization: own ?? bearer(issued?.token), ...impersonation(user) };
    for (const [name, given] of Object.entries(all)) {
      const values = [given ?? []].flat().map((value) => value.trim());
      if (values.some((value) => /\p{Cc}/u.test(value)))
        throw wrong(`the value for the header ${name} has a line break or a control character`);
      // Node sends each character as one byte, and the server reads UTF-8.
      if (values.length > 0) headers[name] = values.map((v) => Buffer.from(v).toString('latin1'));
    }
    const hasKey = user['client-key'] ?? user['client-key-data'] ?? issued?.certificate;
    if (hasCertificate && !hasKey && !exec && headers.Authorization === undefined)
      throw wrong('the user has a client certificate but no key; add client-key to the kubeconfig');
    return {
      headers,
      tls: {
        ca: authority(),
        cert: fileOrData(user['client-certificate'], user['client-certificate-data']),
        key: fileOrData(user['client-key'], user['client-key-data']),
        ...issued?.certificate,
        rejectUnauthorized: cluster['insecure-skip-tls-verify'] ? false : undefined,
        servername: cluster['tls-server-name'],
      },
      renew() {
        if (!exec || own !== undefined) return false;
        usesIssuer = true;
        issuer.forget(issued);
        return true;
      },
    };
  }

  return {
    stop: issuer.stop,
    get: (signal) =>
      get(signal).catch((error) => {
        signal?.throwIfAborted();
        if (error instanceof GossipError) throw error;
        // The first line names the file that cannot be read, or is the error of an auth-provider.
        throw wrong(String(error.message).trim().split('\n', 1)[0]);
      }),
  };
}

const bearer = (token?: string) => token && `Bearer ${token}`;

function impersonation(user: KubeContext['user']) {
  // Bytes that the name of a header cannot have are encoded as in a URL.
  const encoded = (key: string) =>
    key.replace(/[^\w!#$&'*+.^`|~-]+/g, (others) =>
      Buffer.from(others).toString('hex').toUpperCase().replace(/../g, '%$&'),
    );
  const extras = Object.entries(user['as-user-extra'] ?? {});
  return {
    'Impersonate-User': user.as,
    'Impersonate-Uid': user['as-uid'],
    'Impersonate-Group': user['as-groups'],
    ...Object.fromEntries(extras.map(([key, all]) => [`Impersonate-Extra-${encoded(key)}`, all])),
  };
}

/** Keeps a credential until it expires. All who need a new one wait for the same call of `issue`. */
function createIssuer(issue: (signal: AbortSignal) => Promise<IssuedCredential>) {
  let cached: IssuedCredential | undefined;
  let call: { result: Promise<IssuedCredential>; stop: AbortController; waiting: number } | null =
    null;

  function start() {
    const stop = new AbortController();
    const result = issue(stop.signal)
      .then((credential) => (cached = credential))
      .finally(() => {
        if (call?.stop === stop) call = null;
      });
    return { result, stop, waiting: 0 };
  }

  return {
    async get(signal?: AbortSignal): Promise<IssuedCredential> {
      signal?.throwIfAborted();
      if (cached !== undefined && Date.now() < cached.expires) return cached;
      if (call === null || call.stop.signal.aborted) call = start();
      const joined = call;
      joined.waiting++;
      const { promise: left, reject } = Promise.withResolvers<never>();
      const leave = () => {
        // A login outlasts the time limit of a request, so that the next request can use it.
        const isCanceled = signal?.reason?.name !== 'TimeoutError';
        if (--joined.waiting === 0 && isCanceled) joined.stop.abort(signal?.reason);
        reject(signal?.reason);
      };
      signal?.addEventListener('abort', leave);
      return Promise.race([joined.result, left]).finally(() =>
        signal?.removeEventListener('abort', leave),
      );
    },
    stop: () => call?.stop.abort(),
    forget(refused?: IssuedCredential) {
      if (cached === refused) cached = undefined;
    },
  };
}

/** Hands an auth-provider (oidc, gcp, azure) to the library. */
async function openProvider({
  name,
  config,
}: {
  name?: string;
  config?: unknown;
}): Promise<KubeConfig> {
  // Loaded lazily, because the library is large.
  const { KubeConfig } = await import('@kubernetes/client-node');
  const kubeConfig = new KubeConfig();
  // Gossip contacts no issuer: a refresh could invalidate the refresh token in the file, which kubectl needs.
  const authProvider = { name, config: { ...(config as object), 'refresh-token': undefined } };
  kubeConfig.loadFromClusterAndUser(
    { name: 'cluster', server: 'https://unused', skipTLSVerify: false },
    { name: 'user', authProvider },
  );
  return kubeConfig;
}

async function askProvider(kubeConfig: KubeConfig): Promise<IssuedCredential> {
  const options: { headers?: Record<string, string>; cert?: string; key?: string } = {};
  await kubeConfig.applyToHTTPSOptions(options);
  const { headers, cert, key } = options;
  return {
    token: headers?.Authorization?.replace('Bearer ', ''),
    certificate: cert && key ? { cert, key } : undefined,
    // The library has its own cache.
    expires: 0,
  };
}
