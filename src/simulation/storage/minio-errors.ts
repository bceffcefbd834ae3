import { GossipError, inputError } from '../../base/errors/index.ts';
import { codeOf } from './storage.ts';

/** An error for a server that is temporarily busy. */
export class BusyError extends Error {
  readonly status: number;
  /** The delay that the server asks for, in milliseconds; 0: none given. */
  readonly retryAfter: number;

  constructor(status: number, retryAfter: number) {
    super(`status ${status}`);
    this.name = 'BusyError';
    this.status = status;
    this.retryAfter = retryAfter;
  }
}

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
/** Codes for a missing object. With the last two, the object cannot exist. */
const ABSENT = ['NoSuchKey', 'NoSuchBucket', 'XMinioInvalidObjectName', 'KeyTooLongError'];

/** Checks whether an error means that the object does not exist. */
export function isAbsent(error: unknown): boolean {
  return ABSENT.includes(codeOf(error));
}

/** Checks whether an error means that the server is unreachable. */
export function isConnectionError(error: unknown): boolean {
  return CONNECTION.includes(codeOf(error));
}

/** Returns the delay before a retry, in milliseconds (0: none given), or null if the error is permanent. */
export function delayOf(error: unknown): number | null {
  if (error instanceof BusyError) return error.retryAfter;
  return isConnectionError(error) || TEMPORARY.includes(codeOf(error)) ? 0 : null;
}

/** Describes a temporary error in a few words. */
export function shortly(error: unknown): string {
  return error instanceof BusyError ? error.message : codeOf(error);
}

/** An operation, for messages. */
export type MinioAction = 'open' | 'read' | 'write' | 'remove' | 'list';

/** Converts an error of the `minio` client to a GossipError that explains the problem and the fix. */
export function minioError(
  error: unknown,
  action: MinioAction,
  url: string,
  server: string,
): GossipError {
  if (error instanceof GossipError) return error;
  const code = codeOf(error);
  const cannot = `cannot ${action} ${url}`;
  const input = (why: string, reason?: string) =>
    inputError(`${cannot}: ${why}`, { reason, cause: error });
  /** An error that a changed setting of the storage fixes. */
  const setting = (why: string) => input(why, 'StorageSettings');
  switch (code) {
    case 'InvalidAccessKeyId':
      return setting(
        `${server} does not know MINIO_USER (${code}); set it to a user of this server`,
      );
    case 'SignatureDoesNotMatch':
      return setting(
        `${server} rejects MINIO_PASSWORD (${code}); set it to the password of MINIO_USER`,
      );
    case 'AccessDenied':
      return setting(
        `MINIO_USER has no permission for this at ${server} (${code}); grant the permission, or choose another bucket`,
      );
    case 'RequestTimeTooSkewed':
      return input(
        `the clocks of this machine and ${server} differ too much (${code}); synchronize them`,
      );
    case 'AuthorizationHeaderMalformed':
      return setting(`${server} is in another region (${code}); set MINIO_REGION`);
    case 'XMinioStorageFull':
    case 'XMinioAdminBucketQuotaExceeded':
      return input(
        `${server} or the quota of the bucket is full (${code}); free some space, then start again: finished objects are kept`,
      );
    case 'EntityTooLarge':
      return input(`the object is larger than ${server} allows (${code}); store less`);
    case 'XMinioInvalidObjectName':
    case 'KeyTooLongError':
      return input(`the name is too long for ${server} (${code}); choose a shorter one`);
    case 'EPROTO':
    case 'ERR_SSL_WRONG_VERSION_NUMBER':
      return setting(`${server} does not speak TLS (${code}); set MINIO_USE_SSL to false`);
  }
  const message = String((error as Error | null)?.message).split('\n', 1)[0];
  // The codes of some certificate errors do not contain CERT, such as UNABLE_TO_VERIFY_LEAF_SIGNATURE.
  if (/certificate|CERT_|_CERT/i.test(`${code} ${message}`)) {
    return setting(
      `the certificate of ${server} is not trusted (${code}); set MINIO_CA to the certificate of its CA, or NODE_EXTRA_CA_CERTS to a file with it`,
    );
  }
  if (delayOf(error) === null) {
    if (action !== 'open')
      return new GossipError('failed', `${cannot}: ${server} says: ${code} ${message}`, {
        cause: error,
      });
    return setting(
      `${server} does not speak S3; set MINIO_ENDPOINT to the address of the API, not of the console, and MINIO_USE_SSL to true if the server uses TLS`,
    );
  }
  if (action === 'open' && isConnectionError(error)) {
    return setting(
      `${server} does not answer (${code}); start the server, or set MINIO_ENDPOINT to its address`,
    );
  }
  return new GossipError(
    'failed',
    `${cannot}: ${server} did not answer in time (${shortly(error)}). Check the server, then run the same command again: finished runs are kept`,
    { cause: error },
  );
}
