import type { IncomingMessage } from 'node:http';
import { GossipError, inputError } from '../base/errors/index.ts';
import { visible } from '../base/text/index.ts';
import type { MinioSettings } from './minio-settings.ts';
import { codeOf } from './storage.ts';

/** An error response from the server. The message includes the HTTP status and the server's error code and message. */
export class ServerError extends Error {
  readonly status: number;
  /** The S3 error code, such as NoSuchKey; '' if the body has none. */
  readonly code: string;
  /** The region and the host that the server names for the bucket; '' if it names none. */
  readonly region: string;
  readonly endpoint: string;
  /** The Retry-After delay in milliseconds; 0 if the header is absent or is a date. */
  readonly retryAfter: number;

  constructor({ statusCode = 0, headers }: IncomingMessage, body: string) {
    const field = (name: string) =>
      plain(new RegExp(`<${name}>(?:<!\\[CDATA\\[)?([^<]*?)(?:]]>)?</`).exec(body)?.[1] ?? '');
    const code = field('Code');
    const detail = code
      ? field('Message')
      : field('title') || plain(body.replace(/<[^<>]*>/g, ' '));
    const moved = headers.location ? ` to ${plain(headers.location)}` : '';
    super(`status ${statusCode}${code && ` ${code}`}${moved}${detail && `: ${detail}`}`);
    this.name = 'ServerError';
    this.status = statusCode;
    this.code = code;
    this.region = String(headers['x-amz-bucket-region'] ?? field('Region'));
    this.endpoint = field('Endpoint');
    const wait = headers['retry-after'] ?? '';
    this.retryAfter = /^\d{1,9}$/.test(wait) ? Number(wait) * 1000 : 0;
  }
}

const ENTITIES: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
  '#34': '"',
  '#39': "'",
  '#xA': ' ',
};
/** Maximum number of characters of a server's text in a message. */
const MAX_SERVER_TEXT_LENGTH = 400;

/**
 * Converts text from a server's XML or HTML response to a single line that is safe to print: entities are decoded,
 * control characters are made visible, and long text is truncated.
 */
function plain(text: string): string {
  const line = text
    .replace(/&(amp|lt|gt|quot|apos|#34|#39|#xA);/g, (_, name) => ENTITIES[name])
    .replace(/\s+/g, ' ')
    .trim();
  return visible(
    line.length > MAX_SERVER_TEXT_LENGTH ? `${line.slice(0, MAX_SERVER_TEXT_LENGTH)}…` : line,
  );
}

/** HTTP statuses of temporary errors. 501 and 507 (storage full) are permanent. */
const RETRYABLE_STATUSES = [408, 429, 500, 502, 503, 504];
/** Codes of connection errors that may be temporary. */
const CONNECTION = [
  'ECONNREFUSED',
  'ECONNRESET',
  'ECONNABORTED',
  'EPIPE',
  'ETIMEDOUT',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'EHOSTDOWN',
  'ENETUNREACH',
  'ENETDOWN',
];
/** S3 codes of other temporary errors. */
const TEMPORARY = ['RequestTimeout', 'OperationAborted', 'ConditionalRequestConflict'];
/** Error codes that mean an object does not exist. The last two mean that its name is invalid, so it cannot exist. */
const ABSENT = ['NoSuchKey', 'NoSuchBucket', 'XMinioInvalidObjectName', 'KeyTooLongError'];

/** Returns the HTTP status of an error, or 0 if it is not a `ServerError`. */
export function statusOf(error: unknown): number {
  return error instanceof ServerError ? error.status : 0;
}

/** Checks whether an error means that the object does not exist. */
export function isAbsent(error: unknown): boolean {
  return ABSENT.includes(codeOf(error));
}

/** Checks whether an error means that the server is unreachable. */
export function isConnectionError(error: unknown): boolean {
  return CONNECTION.includes(codeOf(error));
}

/** Checks whether an error means that the user lacks permission, as opposed to wrong credentials or a wrong address. */
export function isForbidden(error: unknown): boolean {
  return normalizeErrorCode(error) === 'AccessDenied';
}

/**
 * Returns how long to wait before retrying after an error, in milliseconds. Returns 0 if the error is temporary but
 * specifies no delay, and null if the error is permanent.
 */
export function getRetryDelay(error: unknown): number | null {
  if (error instanceof ServerError && RETRYABLE_STATUSES.includes(error.status))
    return error.retryAfter;
  return isConnectionError(error) || TEMPORARY.includes(codeOf(error)) ? 0 : null;
}

/** Returns a short description of an error: the server's message, or else the system error code. */
export function summarizeError(error: unknown): string {
  return error instanceof ServerError ? error.message : codeOf(error);
}

/** Returns the code of an error, mapping server-specific codes to Amazon's code for the same cause. */
function normalizeErrorCode(error: unknown): string {
  if (!(error instanceof ServerError)) return codeOf(error);
  const { status, code, message } = error;
  if (/virtual[ -]?host|PathStyle|SecondLevelDomain|InvalidPathAccess/i.test(message))
    return 'VirtualHostRequired';
  if (status === 403 && (code === 'AccessDenied' || code === '')) {
    // The Garage S3 server reports a wrong password, an unknown user and a missing permission with the same code, so
    // tell them apart by the message.
    if (/Invalid signature/.test(message)) return 'SignatureDoesNotMatch';
    return /No such key/.test(message) ? 'InvalidAccessKeyId' : 'AccessDenied';
  }
  return code;
}

/** An operation, for messages. */
export type MinioAction = 'open' | 'read' | 'write' | 'remove' | 'list';

/** The storage that an error comes from. */
interface ErrorSource {
  /** Name of the server for messages. */
  readonly server: string;
  readonly bucket: string;
  readonly settings: MinioSettings;
}

const RENEW = 'get new credentials: results that were already stored are kept';

/**
 * Converts an error from the `minio` client to a GossipError that states the problem, the server's message and the fix.
 */
export function minioError(
  error: unknown,
  action: MinioAction,
  url: string,
  { server, bucket, settings }: ErrorSource,
): GossipError {
  if (error instanceof GossipError) return error;
  const { endpoint, user, password, token, region, authorities } = settings.variables;
  const [message] = String((error as Error | null)?.message).split('\n', 1);
  const text = (problem: string, fix: string) =>
    `cannot ${action} ${url}: ${problem} (${summarizeError(error) || message}); ${fix}`;
  const input = (problem: string, fix: string, reason?: string) =>
    inputError(text(problem, fix), { reason, cause: error });
  /** Creates an error that the user can fix by changing a storage setting. */
  const setting = (problem: string, fix: string) => input(problem, fix, 'StorageSettings');
  switch (normalizeErrorCode(error)) {
    case 'InvalidAccessKeyId':
      return setting(
        `${server} does not know ${user}`,
        settings.token === null
          ? `set it to a user of this server; for temporary credentials, also set ${token}`
          : `if it has expired, ${RENEW}`,
      );
    case 'SignatureDoesNotMatch':
      return setting(
        `${server} rejects ${password}`,
        `set it to the password of the user in ${user}`,
      );
    case 'ExpiredToken':
    case 'TokenRefreshRequired':
      return setting(`${token} has expired`, RENEW);
    case 'InvalidToken':
    case 'InvalidTokenId':
      return settings.token === null
        ? setting(`${token} is missing`, `set it to the token that came with ${user}`)
        : setting(
            `${server} rejects ${token}`,
            `set it to the token that came with ${user}, or unset it if your credentials are permanent`,
          );
    case 'AccessDenied':
      return setting(
        `the user in ${user} has no permission for this operation at ${server}`,
        'grant the permission, or choose another bucket',
      );
    case 'RequestTimeTooSkewed':
      return input(`the clocks of this machine and ${server} differ too much`, 'synchronize them');
    case 'AuthorizationHeaderMalformed':
    case 'IllegalLocationConstraintException':
    case 'InvalidRegionName':
      return setting(`${server} rejects the request`, `set ${region} to the bucket's region`);
    case 'PermanentRedirect':
    case 'TemporaryRedirect': {
      const named = (error as ServerError).endpoint;
      const host = named.startsWith(`${bucket}.`) ? named.slice(bucket.length + 1) : named;
      const address = host && `http${settings.useSsl ? 's' : ''}://${host}`;
      return setting(
        `${server} redirects to another address`,
        `set ${endpoint} to ${address || "the address of the bucket's region"}${host === named ? '' : ', and set MINIO_ADDRESSING_STYLE to "virtual"'}`,
      );
    }
    case 'VirtualHostRequired':
      return setting(
        `${server} requires the bucket name to be part of the host name`,
        `set MINIO_ADDRESSING_STYLE to "virtual"${settings.useSsl && bucket.includes('.') ? ', and choose a bucket without dots' : ''}`,
      );
    case 'XMinioStorageFull':
    case 'XMinioAdminBucketQuotaExceeded':
      return input(
        `${server} is full, or the bucket has reached its quota`,
        'free some space: results that were already stored are kept',
        'StorageFull',
      );
    case 'EntityTooLarge':
      return input(`the object is larger than ${server} allows`, 'store less');
    case 'XMinioInvalidObjectName':
    case 'KeyTooLongError':
      return input(`the name is too long for ${server}`, 'choose a shorter one');
    case 'EPROTO':
    case 'ERR_SSL_WRONG_VERSION_NUMBER':
      return setting(
        `${server} does not speak TLS`,
        `begin ${endpoint} with http://, and unset MINIO_USE_SSL`,
      );
  }
  if (statusOf(error) === 401) {
    return setting(
      `${server} rejects the credentials`,
      `check ${user} and ${password}, and that ${endpoint} is the address of the S3 API`,
    );
  }
  // The codes of some certificate errors do not contain CERT, such as UNABLE_TO_VERIFY_LEAF_SIGNATURE.
  if (statusOf(error) === 0 && /certificate|CERT_|_CERT/i.test(`${codeOf(error)} ${message}`)) {
    return codeOf(error) === 'ERR_TLS_CERT_ALTNAME_INVALID'
      ? setting(
          `the certificate of ${server} is for a different host name`,
          `set ${endpoint} to a host name in the certificate${settings.isVirtual ? ', or set MINIO_ADDRESSING_STYLE to "path"' : ''}`,
        )
      : setting(
          `the certificate of ${server} is not trusted`,
          settings.authorities === null
            ? 'set MINIO_CA to the certificate of the issuing CA, or set NODE_EXTRA_CA_CERTS to a file that contains the CA certificate'
            : `only the certificates in ${authorities} are trusted: add the certificate of the server's CA, as PEM`,
        );
  }
  if (action === 'open' && isConnectionError(error)) {
    return setting(
      `${server} does not answer`,
      `start the server, or set ${endpoint} to its address${settings.isVirtual ? `; the host name must also resolve with the prefix "${bucket}."` : ''}`,
    );
  }
  const failed = (message: string) => new GossipError('failed', message, { cause: error });
  if (getRetryDelay(error) !== null) {
    return failed(text(`${server} is not available`, 'check the server: finished runs are kept'));
  }
  const description = `cannot ${action} ${url}: ${server} says: ${message}`;
  if (action !== 'open') return failed(description);
  if (error instanceof ServerError && error.code !== '')
    return inputError(description, { reason: 'StorageSettings', cause: error });
  if (settings.isVirtual) {
    return setting(
      `${server} does not answer S3 requests that have the bucket name in the host name`,
      `set MINIO_ADDRESSING_STYLE to "path", or set ${endpoint} to the address of the S3 API`,
    );
  }
  return setting(
    `${server} does not speak S3`,
    `set ${endpoint} to the address of the S3 API, not of the web console, and begin the address with https:// if the server uses TLS`,
  );
}
