/** HTTP transport for the `minio` client: node:http with deadlines and support for busy servers. */

/** HTTP transport for the `minio` client: node:http with deadlines and support for busy servers. */
import http, { type ClientRequest, Agent as HttpAgent, type IncomingMessage } from 'node:http';
import https, { Agent as HttpsAgent } from 'node:https';
import { Client } from 'minio';
import { retry } from '../../base/runtime/index.ts';
import {
  BusyError,
  delayOf,
  isConnectionError,
  type MinioAction,
  minioError,
  shortly,
} from './minio-errors.ts';
import type { MinioSettings } from './minio-settings.ts';
import { codeOf } from './storage.ts';

/** Callbacks of a remote storage. */
export interface StorageListener {
  /** Is called when the server becomes unavailable. */
  readonly notice?: (text: string) => void;
  /** Cancels retries. */
  readonly signal?: AbortSignal;
}

/** A connection to a server that has accepted the user. */
interface MinioConnection {
  readonly client: Client;
  /** Name of the server for messages. */
  readonly server: string;
  /** Calls the client, and retries temporary errors. Throws GossipError, and the signal's reason. */
  request<T>(action: MinioAction, url: string, call: () => Promise<T>): Promise<T>;
}

/** Maximum number of concurrent requests; others wait. */
const CONNECTIONS = 16;
/** How long to retry an unavailable server, in milliseconds: for the first request, and for later ones. */
const FIRST_PATIENCE = 10_000;
const PATIENCE = 60_000;
/** Maximum time without data on a connection, in milliseconds: for the first request, and for later ones. */
const FIRST_SILENCE = 5000;
const SILENCE = 30_000;

/**
 * Connects to the server of a bucket. The bucket may be missing.
 *
 * @throws GossipError `input` if the server is unreachable, does not speak S3, or rejects the user
 */
export async function connectMinio(
  bucket: string,
  settings: MinioSettings,
  { notice = () => {}, signal }: StorageListener,
): Promise<MinioConnection> {
  const { host, port, useSsl } = settings;
  const server = `MinIO at ${host.includes(':') ? `[${host}]` : host}:${port}`;
  const pool = { keepAlive: true, maxSockets: CONNECTIONS };
  const transportAgent = useSsl
    ? new HttpsAgent({ ...pool, ca: settings.authorities ?? undefined })
    : new HttpAgent(pool);
  const clientWith = (region: string | undefined, silence: number) =>
    new Client({
      endPoint: host,
      port,
      useSSL: useSsl,
      accessKey: settings.user,
      secretKey: settings.password,
      region,
      // One PUT per object, so that objects are complete or missing, and no parts are left over.
      partSize: 5 * 2 ** 30,
      transport: minioTransport(useSsl, silence),
      transportAgent,
      retryOptions: { disableRetry: true },
    });
  let away = false;

  async function request<T>(action: MinioAction, url: string, call: () => Promise<T>): Promise<T> {
    const opening = action === 'open';
    try {
      const answer = await retry(call, {
        // If the first connection fails, a wrong address is more likely than an outage.
        delayOf: (error) => (opening && isConnectionError(error) ? null : delayOf(error)),
        patience: opening ? FIRST_PATIENCE : PATIENCE,
        firstPause: 100,
        longestPause: 2000,
        onRetry(error) {
          if (!away) notice(`${server} is not available (${shortly(error)}); trying again …`);
          away = true;
        },
        signal,
      });
      away = false;
      return answer;
    } catch (error) {
      signal?.throwIfAborted();
      throw minioError(error, action, url, server);
    }
  }

  const first = clientWith(undefined, FIRST_SILENCE);
  const region = await request('open', `s3://${bucket}`, () => probe(first, bucket));
  return { client: clientWith(settings.region ?? region, SILENCE), server, request };
}

/** Returns the region of a bucket. Fails if the server does not speak S3. */
async function probe(client: Client, bucket: string): Promise<string | undefined> {
  // The bucket may not exist yet, and a user without permission to list may still be allowed to write.
  const ignored = (error: unknown) => {
    if (!['NoSuchBucket', 'AccessDenied'].includes(codeOf(error))) throw error;
  };
  const region = await client.getBucketRegionAsync(bucket).catch(ignored);
  // The region request accepts any HTML page as an answer, but this one does not.
  await client.listObjectsV2Query(bucket, '', '', '', 1, '').catch(ignored);
  return region ?? undefined;
}

/** Statuses of temporary errors. 501 and 507 (full) are permanent. */
const BUSY = [408, 429, 500, 502, 503, 504];
/** Maximum time to connect, in milliseconds. */
const CONNECTION_DEADLINE = 5000;

type Callback = (response: IncomingMessage) => void;

/**
 * Creates a replacement of node:http for the `minio` client. If the server is busy, the request fails with a BusyError.
 * If no data arrives for `silence` milliseconds, it fails with ETIMEDOUT.
 */
export function minioTransport(useSsl: boolean, silence: number): Pick<typeof http, 'request'> {
  const carrier = useSsl ? https : http;

  function request(options: https.RequestOptions, callback: Callback): ClientRequest {
    const request = carrier.request({ ...options, timeout: silence }, (response) => {
      const { statusCode = 0, headers } = response;
      if (!BUSY.includes(statusCode)) return callback(response);
      // The client would wait for any time that the server asks for, and would not read the body.
      response.resume();
      request.emit('error', new BusyError(statusCode, milliseconds(headers['retry-after'])));
    });
    request.on('timeout', () => request.destroy(timeout('no answer')));
    request.once('socket', (socket) => {
      if (!socket.connecting) return;
      const give = () => request.destroy(timeout('no connection'));
      const timer = setTimeout(give, CONNECTION_DEADLINE);
      for (const event of ['connect', 'close']) socket.once(event, () => clearTimeout(timer));
    });
    return request;
  }

  return { request: request as typeof http.request };
}

function timeout(what: string): Error {
  return Object.assign(new Error(`${what} within the time limit`), { code: 'ETIMEDOUT' });
}

/** Converts a Retry-After header in seconds to milliseconds. A date counts as 0. */
function milliseconds(text: string | undefined): number {
  return /^\d{1,9}$/.test(text ?? '') ? Number(text) * 1000 : 0;
}
