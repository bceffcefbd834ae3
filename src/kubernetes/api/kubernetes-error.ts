import { type ErrorCode, GossipError } from '../../base/errors/index.ts';

/** HTTP statuses of temporary problems. */
const TEMPORARY = [408, 429, 500, 502, 503, 504];
/**
 * Matches the API server's error message for an invalid manifest. The server sends this error with status 500, although
 * it is not temporary.
 */
const INVALID_MANIFEST = /failed to create typed patch object/;
const MAX_MESSAGE_LENGTH = 2000;

/** Describes a request, for use in error messages. */
export interface RequestSubject {
  /**
   * A description of the attempted action, such as "run a command in the pod …". If set, error messages use it instead
   * of the verb and the resource.
   */
  readonly task?: string;
  /** The RBAC verb, or several verbs, such as `get and create`. */
  readonly verb: string;
  /** The RBAC resource, such as `jobs.batch` or `simulations.gossip.io/status`. */
  readonly resource: string;
  readonly name?: string;
  readonly namespace?: string;
  /** The address of the API server. */
  readonly server: string;
  /** The proxy in front of the API server, if any. */
  readonly proxy?: string;
}

/** The error for a request that failed or that the API server rejected. */
export class KubernetesError extends GossipError {
  /** The status of the HTTP response, or of an event in a watch; 0 if there was no response. */
  readonly status: number;
  /** The API's reason, such as `Forbidden` or `Conflict`, or a system error code, such as `ECONNREFUSED`. */
  override readonly reason: string;
  /**
   * How long to wait before a retry, in milliseconds, or 0 if the server did not specify a delay. Null if a retry
   * cannot succeed.
   */
  readonly retryAfter: number | null;

  constructor(
    code: ErrorCode,
    message: string,
    answer: Pick<KubernetesError, 'status' | 'reason' | 'retryAfter'>,
  ) {
    super(code, message);
    this.name = 'KubernetesError';
    this.status = answer.status;
    this.reason = answer.reason;
    this.retryAfter = answer.retryAfter;
  }
}

/** The API server's response to a failed request (a `Status` object). All fields are optional. */
export interface ApiStatus {
  readonly code?: number;
  readonly reason?: string;
  readonly message?: string;
  readonly details?: { readonly retryAfterSeconds?: number };
}

/**
 * Converts an unsuccessful response to an error.
 *
 * @param retryAfter the Retry-After header, in seconds
 */
export function createResponseError(
  subject: RequestSubject,
  status: number,
  { reason = '', message = '', details }: ApiStatus,
  retryAfter?: string,
): KubernetesError {
  const { verb, resource, server } = subject;
  const seconds = /^\d{1,6}$/.test(retryAfter ?? '')
    ? Number(retryAfter)
    : (details?.retryAfterSeconds ?? 0);
  const serverMessage = printable(message) || `status ${status}`;
  const isInvalid = [400, 422].includes(status) || INVALID_MANIFEST.test(serverMessage);
  const isTemporary = TEMPORARY.includes(status) && !isInvalid;
  const createError = (code: ErrorCode, why: string) =>
    new KubernetesError(code, `${describeFailedAction(subject)}: ${why}`, {
      status,
      reason,
      retryAfter: isTemporary ? seconds * 1000 : null,
    });
  if (isInvalid) return createError('input', serverMessage);
  if (isTemporary)
    return createError(
      'failed',
      `${server} is temporarily unavailable (status ${status}): ${serverMessage}`,
    );
  switch (status) {
    case 401:
      return createError(
        'input',
        `${server} does not accept the credentials (401 Unauthorized${/^(Unauthorized|status 401)$/.test(serverMessage) ? '' : `: ${serverMessage}`}); they may have expired, or belong to another cluster`,
      );
    case 403: {
      // Status 403 does not always mean a missing RBAC permission. Quotas, Pod Security and other admission checks also
      // use it, and then the server's message explains the problem.
      const who = /User "([^"]*)" cannot /.exec(serverMessage)?.[1];
      if (who === undefined || serverMessage.includes('cannot impersonate'))
        return createError('input', `${server} forbids it: ${serverMessage}`);
      return createError(
        'input',
        `${who} is not allowed to do this (403 Forbidden); a Role must allow the verb${verb.includes(' ') ? 's' : ''} ${verb} on ${resource}`,
      );
    }
    case 404:
      return createError(
        'input',
        /^namespaces .*not found/.test(serverMessage)
          ? 'there is no such namespace; create it first'
          : `${server} does not have this resource (404 Not Found): ${serverMessage}; if this kind of resource is not installed in the cluster, install it`,
      );
  }
  return createError('failed', `${server} says: ${serverMessage} (status ${status})`);
}

/** Converts the error of a request that got no response from the API server, such as a network, TLS or proxy error. */
export function createConnectionError(subject: RequestSubject, error: unknown): KubernetesError {
  if (error instanceof KubernetesError) return error;
  const { server, proxy } = subject;
  const { name, code, message, proxyStatus } = error as NodeJS.ErrnoException & {
    proxyStatus?: number;
  };
  const reason = name === 'TimeoutError' ? 'ETIMEDOUT' : String(code ?? '');
  const detail = printable(String(message).split('\n', 1)[0]);
  const createError = (code: ErrorCode, why: string, retryAfter: number | null) =>
    new KubernetesError(code, `${describeFailedAction(subject)}: ${why}`, {
      status: 0,
      reason,
      retryAfter,
    });
  if (proxyStatus !== undefined) {
    const why = `the proxy ${proxy} answers ${detail} for ${server}`;
    return TEMPORARY.includes(proxyStatus)
      ? createError('failed', why, 0)
      : createError('input', why, null);
  }
  const whose = proxy?.startsWith('https:') ? `${server} or of the proxy ${proxy}` : server;
  if (reason === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return createError(
      'input',
      `the certificate of ${whose} is for another host name (${detail}); in the cluster's entry in KUBECONFIG, set "server" or "tls-server-name" to a name in the certificate`,
      null,
    );
  // Also match the message, because some certificate error codes do not contain "CERT", such as
  // UNABLE_TO_VERIFY_LEAF_SIGNATURE.
  if (/certificate|CERT_|_CERT|ERR_TLS/i.test(`${reason} ${detail}`))
    return createError(
      'input',
      `the certificate of ${whose} is not trusted (${reason || detail}); in the cluster's entry in KUBECONFIG, set "certificate-authority" to the cluster's CA certificate`,
      null,
    );
  if (proxy !== undefined)
    return createError(
      'failed',
      `${server} does not answer through the proxy ${proxy}: ${reason || detail}; check that the server and the proxy are running. To bypass a proxy that is set by an environment variable, add the server to NO_PROXY`,
      0,
    );
  if (/SSL|EPROTO/.test(reason))
    return createError(
      'input',
      `${server} does not speak TLS (${reason}); should its URL start with http://?`,
      null,
    );
  return createError(
    'failed',
    `${server} does not answer (${reason || detail}); KUBECONFIG must name a cluster that is running and can be reached from here`,
    0,
  );
}

/** Returns the error for a response that is not from an API server. */
export function createNotKubernetesError(subject: RequestSubject): KubernetesError {
  return new KubernetesError(
    'input',
    `${describeFailedAction(subject)}: ${subject.server} is not a Kubernetes API server; KUBECONFIG must name the API server of a cluster`,
    { status: 200, reason: '', retryAfter: null },
  );
}

function describeFailedAction({ task, verb, resource, name, namespace }: RequestSubject): string {
  if (task !== undefined) return `cannot ${task}`;
  const what = name === undefined ? resource : `${resource} "${name}"`;
  return `cannot ${verb} ${what}${namespace === undefined ? '' : ` in the namespace "${namespace}"`}`;
}

/** Removes control characters, which could manipulate a terminal, and limits the length. */
function printable(text: string): string {
  return text
    .replace(/\p{Cc}+/gu, ' ')
    .trim()
    .slice(0, MAX_MESSAGE_LENGTH);
}
