import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { compareKeys } from './storage.ts';

/** What a server does with `If-None-Match` in a PUT: it answers 412 for an existing object, answers 501, or overwrites. */
export type Conditions = 'honored' | 'refused' | 'ignored';

/** A server with the part of S3 that a storage uses. Every bucket exists, and signatures are not checked. */
export interface S3Server {
  /** MINIO_ENDPOINT, MINIO_USER and MINIO_PASSWORD. */
  readonly environment: Readonly<Record<string, string>>;
  /** The objects by `bucket/key`. */
  readonly objects: Map<string, { readonly bytes: Buffer; readonly time: Date }>;
  /** The statuses and codes with which the next deletions fail. */
  readonly deleteErrors: [status: number, code: string][];
  stop(): Promise<void>;
}

/** Starts such a server on the loopback address, with its objects in memory. */
export async function startS3Server(
  conditions: Conditions,
  onRequest?: (request: IncomingMessage) => void,
): Promise<S3Server> {
  const objects: S3Server['objects'] = new Map();
  const deleteErrors: S3Server['deleteErrors'] = [];
  const closing = new WeakSet<Socket>();
  const error = (code: string) => `<Error><Code>${code}</Code><Message>No.</Message></Error>`;

  function listing(bucket: string, query: URLSearchParams): string {
    const prefix = query.get('prefix') ?? '';
    const after = decodeURIComponent(query.get('continuation-token')?.slice(1) ?? '');
    const entries = new Set<string>();
    for (const name of objects.keys()) {
      if (!name.startsWith(`${bucket}/${prefix}`)) continue;
      const key = name.slice(bucket.length + 1);
      const end = query.get('delimiter') ? key.indexOf('/', prefix.length) + 1 : 0;
      entries.add(end > 0 ? key.slice(0, end) : key);
    }
    const left = [...entries].filter((key) => compareKeys(key, after) > 0).sort(compareKeys);
    const page = left.slice(0, Number(query.get('max-keys')));
    const items = page.map((key) =>
      key.endsWith('/')
        ? `<CommonPrefixes><Prefix>${encodeURIComponent(key)}</Prefix></CommonPrefixes>`
        : `<Contents><Key>${encodeURIComponent(key)}</Key><LastModified>${objects.get(`${bucket}/${key}`)?.time.toISOString()}</LastModified></Contents>`,
    );
    return `<ListBucketResult><IsTruncated>${page.length < left.length}</IsTruncated><NextContinuationToken>t${encodeURIComponent(page.at(-1) ?? '')}</NextContinuationToken>${items.join('')}</ListBucketResult>`;
  }

  function answer(request: IncomingMessage, bytes: Buffer): [number, (string | Buffer)?] {
    const [path, search] = request.url!.split('?');
    const name = decodeURIComponent(path.slice(1));
    if (search === 'location') return [200, '<LocationConstraint/>'];
    if (!name.includes('/')) return [200, listing(name, new URLSearchParams(search))];
    if (request.method === 'DELETE') {
      const failure = deleteErrors.shift();
      if (failure !== undefined) return [failure[0], error(failure[1])];
      objects.delete(name);
      return [204];
    }
    if (request.method !== 'PUT')
      return objects.has(name) ? [200, objects.get(name)!.bytes] : [404, error('NoSuchKey')];
    if (request.headers['if-none-match'] !== undefined) {
      if (conditions === 'refused') return [501, error('NotImplemented')];
      if (conditions === 'honored' && objects.has(name)) return [412, error('PreconditionFailed')];
    }
    objects.set(name, { bytes, time: new Date() });
    return [200];
  }

  const server = createServer(async (request, response) => {
    if (closing.has(request.socket)) return void request.socket.destroy();
    onRequest?.(request);
    // A client that is killed leaves no object.
    const bytes = await buffer(request).catch(() => null);
    if (bytes === null) return;
    const [status, body] = answer(request, bytes);
    // Like MinIO of January 2025, which drops the connection without a Connection: close.
    if (status === 412) closing.add(request.socket);
    response.statusCode = status;
    response.end(request.method === 'HEAD' ? undefined : body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    environment: { MINIO_ENDPOINT: `127.0.0.1:${port}`, MINIO_USER: 'u', MINIO_PASSWORD: 'p' },
    objects,
    deleteErrors,
    async stop() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
