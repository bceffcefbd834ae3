import { readFileSync } from 'node:fs';
import type { KubeConfig } from '@kubernetes/client-node';
import { GossipError, inputError } from '../../base/errors/index.ts';
import { redactUrl, visibleLine } from '../../base/text/index.ts';
import { type IssuedCredential, runPlugin } from './exec-plugin.ts';
import type { Environment, KubeContext } from './kube-config.ts';

/** The headers and TLS settings with which a request authenticates itself and verifies the server. */
export interface ApiCredentials {
  /** The Authorization and Impersonate-* headers. Each value in a list is sent as a separate header. */
  readonly headers: Readonly<Record<string, string[]>>;
  readonly tls: {
    readonly ca?: Buffer;
    readonly cert?: Buffer | string;
    readonly key?: Buffer | string;
    readonly rejectUnauthorized?: boolean;
    readonly servername?: string;
  };
  /** Discards these credentials after the server has rejected them. Returns whether new credentials can be issued. */
  renew(): boolean;
}

/** Provides the current credentials of a kubeconfig context, which may change over time. */
interface CredentialSource {
  /**
   * Returns the current credentials. Files are read on every call, because a pod's tokens and certificates are rotated
   * while it runs.
   *
   * @throws GossipError `input` if there are no credentials. If the signal is aborted, throws the signal's reason
   */
  get(signal?: AbortSignal): Promise<ApiCredentials>;
  /** Stops any running credential plugin. */
  stop(): void;
}

/**
 * Creates the credential source for a kubeconfig context. If the context has several kinds of credentials, they take
 * precedence in the same order as in kubectl. No file is read and no plugin is run until `get` is called.
 */
export function createCredentialSource(
  { cluster, user }: KubeContext,
  environment: Environment,
): CredentialSource {
  const credentialsError = (why: string) =>
    inputError(`cannot get credentials for ${redactUrl(cluster.server)}: ${visibleLine(why)}`);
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
    throw credentialsError(
      `the auth-provider ${user['auth-provider']?.name} has no valid token; log in again, run a kubectl command that contacts the cluster to refresh the token, or use an exec plugin`,
    );
  });
  // If the user has a client certificate, kubectl never runs the exec plugin. This client also tries the certificate
  // first, but falls back to the plugin if the server rejects the certificate.
  let usesIssuer = exec ? !hasCertificate : Boolean(user['auth-provider']);

  const tokenFile = user.tokenFile ?? (user.token ? undefined : user['token-file']);
  let token = user.token;
  /**
   * Returns the token, rereading the token file if there is one. If the file cannot be read, falls back to the last
   * known token, which is initially the kubeconfig's `token` field.
   */
  function currentToken(): string | undefined {
    if (tokenFile === undefined) return token;
    try {
      token = readFileSync(tokenFile, 'utf8').trim() || token;
    } catch (error) {
      if (token === undefined) throw error;
    }
    if (token === undefined) throw credentialsError(`the tokenFile ${tokenFile} is empty`);
    return token;
  }

  async function get(signal?: AbortSignal): Promise<ApiCredentials> {
    const staticAuthorization = username
      ? `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`
      : bearer(currentToken());
    const issued =
      usesIssuer && staticAuthorization === undefined ? await issuer.get(signal) : undefined;
    const headers: Record<string, string[]> = {};
    const all = {
      Authorization: staticAuthorization ?? bearer(issued?.token),
      ...impersonation(user),
    };
    for (const [name, given] of Object.entries(all)) {
      const values = [given ?? []].flat().map((value) => value.trim());
      if (values.some((value) => /\p{Cc}/u.test(value)))
        throw credentialsError(
          `the value for the header ${name} has a line break or a control character`,
        );
      // Pass the UTF-8 bytes as Latin-1, because Node sends each character as one byte and the server expects UTF-8.
      if (values.length > 0) headers[name] = values.map((v) => Buffer.from(v).toString('latin1'));
    }
    const hasKey = user['client-key'] ?? user['client-key-data'] ?? issued?.certificate;
    if (hasCertificate && !hasKey && !exec && headers.Authorization === undefined)
      throw credentialsError(
        'the user has a client certificate but no key; add the field "client-key" to the kubeconfig',
      );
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
        if (!exec || staticAuthorization !== undefined) return false;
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
        // Keep only the first line, which names the unreadable file or states the auth-provider's error.
        throw credentialsError(String(error.message).trim().split('\n', 1)[0]);
      }),
  };
}

const bearer = (token?: string) => token && `Bearer ${token}`;

function impersonation(user: KubeContext['user']) {
  // Percent-encode the bytes that are not allowed in a header name.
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

/** Caches a credential until it expires. Concurrent callers that need a new credential share one call to `issue`. */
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
        // If the last request that is waiting for the login is aborted, cancel the login. If that request merely timed
        // out, let the login continue, so that the next request can use the resulting credential.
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
    forget(rejected?: IssuedCredential) {
      if (cached === rejected) cached = undefined;
    },
  };
}

/** Sets up an auth-provider (oidc, gcp, azure), which is delegated to @kubernetes/client-node. */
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
  // Withhold the refresh token, so that the library never contacts the token issuer. Refreshing could invalidate the
  // refresh token that is stored in the kubeconfig, and kubectl still needs that token.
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
    // Do not cache the result, because the library has its own cache.
    expires: 0,
  };
}
