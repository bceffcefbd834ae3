import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { Client } from 'minio';
import { retry } from '../base/runtime/index.ts';
import {
  getRetryDelay,
  isConnectionError,
  isForbidden,
  type MinioAction,
  minioError,
  ServerError,
  statusOf,
  summarizeError,
} from './minio-errors.ts';
import { AMAZON, type MinioSettings, REGION } from './minio-settings.ts';
import { minioTransport } from './minio-transport.ts';
import { codeOf } from './storage.ts';

/** Callbacks of a remote storage. */
export interface StorageListener {
  /** Called with a message for the user when the server becomes unavailable or lacks a feature. */
  readonly notice?: (text: string) => void;
  /** Cancels retries. */
  readonly signal?: AbortSignal;
}

/** An authenticated connection to an S3 server. */
interface MinioConnection {
  readonly client: Client;
  /** The region of the bucket. */
  readonly region: string;
  /** Name of the server for messages. */
  readonly server: string;
  /**
   * Calls the client, and retries after temporary errors. Throws GossipError if the request fails, or the signal's
   * reason if it aborts.
   */
  request<T>(action: MinioAction, url: string, call: () => Promise<T>): Promise<T>;
}

/** Maximum number of concurrent requests; others wait. */
const MAX_CONNECTIONS = 16;
/** How long to keep retrying an unavailable server, in milliseconds, for the first request and for later requests. */
const FIRST_RETRY_TIMEOUT_MS = 10_000;
const RETRY_TIMEOUT_MS = 60_000;
/** The idle timeout of a connection, in milliseconds, for the first request and for later requests. */
const FIRST_IDLE_TIMEOUT_MS = 5000;
const IDLE_TIMEOUT_MS = 30_000;
/** The region to use if the server reports none. */
const DEFAULT_REGION = 'us-east-1';

/**
 * Connects to the server of a bucket. The bucket does not have to exist yet.
 *
 * @throws GossipError `input` if the server is unreachable, does not speak S3, or rejects the user
 */
export async function connectMinio(
  bucket: string,
  settings: MinioSettings,
  { notice = () => {}, signal }: StorageListener,
): Promise<MinioConnection> {
  const { host, port, useSsl } = settings;
  const server = `the storage at ${host.includes(':') ? `[${host}]` : host}:${port}`;
  const pool = { keepAlive: true, maxSockets: MAX_CONNECTIONS };
  const transportAgent = useSsl
    ? new HttpsAgent({ ...pool, ca: settings.authorities ?? undefined })
    : new HttpAgent(pool);
  const clientWith = (region: string | undefined, idleTimeoutMs: number) =>
    new Client({
      endPoint: host === AMAZON ? amazonHost(region ?? DEFAULT_REGION) : host,
      pathStyle: !settings.isVirtual,
      port,
      useSSL: useSsl,
      accessKey: settings.user,
      secretKey: settings.password,
      sessionToken: settings.token ?? undefined,
      region,
      // This part size disables multipart uploads. With a single PUT, an object is either complete or missing, and no
      // partial uploads are left behind.
      partSize: 5 * 2 ** 30,
      transport: minioTransport(useSsl, idleTimeoutMs),
      transportAgent,
      retryOptions: { disableRetry: true },
    });
  let isUnavailable = false;

  async function request<T>(action: MinioAction, url: string, call: () => Promise<T>): Promise<T> {
    const opening = action === 'open';
    try {
      const answer = await retry(call, {
        // Do not retry if the very first connection fails, because a wrong address is more likely than an outage.
        delayOf: (error) => (opening && isConnectionError(error) ? null : getRetryDelay(error)),
        patience: opening ? FIRST_RETRY_TIMEOUT_MS : RETRY_TIMEOUT_MS,
        initialBackoffMs: 100,
        maxBackoffMs: 2000,
        onRetry(error) {
          if (!isUnavailable)
            notice(`${server} is not available (${summarizeError(error)}); trying again …`);
          isUnavailable = true;
        },
        signal,
      });
      isUnavailable = false;
      return answer;
    } catch (error) {
      signal?.throwIfAborted();
      throw minioError(error, action, url, { server, bucket, settings });
    }
  }

  const region = await request('open', `s3://${bucket}`, () =>
    probe((region) => clientWith(region, FIRST_IDLE_TIMEOUT_MS), bucket, settings.region),
  );
  return { client: clientWith(region, IDLE_TIMEOUT_MS), region, server, request };
}

/**
 * Returns the Amazon S3 host of a region. The `minio` client has its own table of these hosts, but that table lacks
 * newer regions.
 */
function amazonHost(region: string): string {
  return `s3.${region}.amazonaws.com${region.startsWith('cn-') ? '.cn' : ''}`;
}

/**
 * Returns the region of a bucket, and throws if the server does not speak S3. The region comes from the first of these
 * sources that is available:
 * 1. the region that the server names in an error response (Amazon's own clients do the same)
 * 2. the configured region
 * 3. the location that the server reports for the bucket
 */
async function probe(
  clientIn: (region: string | undefined) => Client,
  bucket: string,
  given: string | null,
): Promise<string> {
  const valid = (region: unknown) =>
    typeof region === 'string' && REGION.test(region) ? region : null;
  const namedIn = (error: unknown) => (error instanceof ServerError ? valid(error.region) : null);
  // The bucket may not exist yet, and a user without permission to list may still be allowed to write.
  const tolerate = (error: unknown) => {
    if (codeOf(error) !== 'NoSuchBucket' && !isForbidden(error)) throw error;
  };
  const locate = () =>
    clientIn(undefined)
      .getBucketRegionAsync(bucket)
      .then(valid, (error: unknown) => {
        if (namedIn(error) === null && statusOf(error) !== 501) tolerate(error);
        return namedIn(error);
      });
  // List the bucket to verify that the server speaks S3. Asking for the bucket's location cannot verify that, because
  // the client accepts any HTML page as a response to that request.
  const list = (region: string) => clientIn(region).listObjectsV2Query(bucket, '', '', '', 1, '');
  const first = given ?? (await locate()) ?? DEFAULT_REGION;
  try {
    await list(first);
    return first;
  } catch (error) {
    const region = namedIn(error) ?? first;
    if (region === first) tolerate(error);
    else await list(region).catch(tolerate);
    return region;
  }
}
