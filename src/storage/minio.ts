import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { GossipError, inputError } from '../base/errors/index.ts';
import { createIfAbsentAttempts, isClaim } from './minio-claims.ts';
import { connectMinio, type StorageListener } from './minio-connection.ts';
import { isAbsent, statusOf } from './minio-errors.ts';
import type { MinioSettings } from './minio-settings.ts';
import type { S3Address } from './s3-address.ts';
import {
  type Content,
  codeOf,
  keySegments,
  type PutOptions,
  parsePrefixFolder,
  type Storage,
} from './storage.ts';

/** Maximum size of one PUT in S3, in bytes. */
const MAX_PUT_BYTES = 5 * 2 ** 30;
/** Maximum size of an object that can be read, in bytes, because the whole object is kept in memory. */
const MAX_GET_BYTES = 2 * 2 ** 30;
/** Maximum number of keys per response in S3. */
const PAGE = 1000;

/**
 * Creates a storage in a bucket of a MinIO server or another S3-compatible server. A missing bucket is created at the
 * first write. If the server is busy or unavailable, requests are retried for up to a minute.
 *
 * If a `put` with `ifAbsent` is retried, it may find the object that its own earlier attempt wrote. It then returns
 * false.
 *
 * @throws GossipError `input` if the server is unreachable or rejects the user
 */
export async function createMinioStorage(
  { bucket, prefix }: S3Address,
  settings: MinioSettings,
  listener: StorageListener = {},
): Promise<Storage> {
  const { client, region, server, request } = await connectMinio(bucket, settings, listener);
  const toUrl = (name: string) => `s3://${bucket}/${name}`;

  const toObjectName = (key: string): string => {
    keySegments(key);
    keySegments(prefix + key);
    return prefix + key;
  };

  async function makeBucket(): Promise<void> {
    try {
      await client.makeBucket(bucket, region);
    } catch (error) {
      // Another process may create the bucket at the same time.
      if (!['BucketAlreadyOwnedByYou', 'BucketAlreadyExists'].includes(codeOf(error))) throw error;
    }
  }

  /**
   * Writes an object. Returns false if `ifAbsent` is set and the server keeps an existing object. Not all servers honor
   * `ifAbsent`.
   */
  async function write(name: string, content: Content, options: PutOptions = {}): Promise<boolean> {
    const { contentType = 'application/octet-stream', ifAbsent = false } = options;
    const headers = { 'Content-Type': contentType, ...(ifAbsent && { 'If-None-Match': '*' }) };
    const send = () =>
      client.putObject(bucket, name, toRequestBody(content), contentLength(content), headers);
    try {
      await send().catch(async (error) => {
        if (codeOf(error) !== 'NoSuchBucket') throw error;
        await makeBucket();
        await send();
      });
      return true;
    } catch (error) {
      if (ifAbsent && statusOf(error) === 412) return false;
      throw error;
    }
  }

  const remove = (name: string): Promise<void> =>
    request('remove', toUrl(name), async () => {
      try {
        await client.removeObject(bucket, name);
      } catch (error) {
        if (!isAbsent(error)) throw error;
      }
    });

  const ifAbsentAttempt = createIfAbsentAttempts(
    { client, bucket, server, write, remove },
    listener,
  );

  async function* pages(prefix: string, delimiter: string) {
    let token = '';
    do {
      const page = await request('list', toUrl(prefix), () =>
        client
          .listObjectsV2Query(bucket, prefix, token, delimiter, PAGE, '')
          .catch((error: unknown) => {
            if (codeOf(error) !== 'NoSuchBucket') throw error;
            return { objects: [], isTruncated: false, nextContinuationToken: '' };
          }),
      );
      yield page.objects;
      token = page.isTruncated ? page.nextContinuationToken : '';
    } while (token !== '');
  }

  return {
    async put(key: string, content: Content, options: PutOptions = {}): Promise<boolean> {
      const name = toObjectName(key);
      const size = contentLength(content);
      if (size > MAX_PUT_BYTES) {
        throw inputError(
          `cannot write ${toUrl(name)}: the object has ${size} bytes, but ${server} accepts at most ${MAX_PUT_BYTES} bytes; store less data, for example with gossip run --history changes`,
        );
      }
      const send = (ifAbsent: boolean) => write(name, content, { ...options, ifAbsent });
      const attempt = options.ifAbsent ? ifAbsentAttempt(name, send) : () => send(false);
      return request('write', toUrl(name), attempt);
    },

    async get(key: string): Promise<Uint8Array | null> {
      const name = toObjectName(key);
      return request('read', toUrl(name), async () => {
        try {
          return await readBody((await client.getObject(bucket, name)) as IncomingMessage);
        } catch (error) {
          if (isAbsent(error)) return null;
          throw error;
        }
      });
    },

    async remove(key: string): Promise<void> {
      await remove(toObjectName(key));
    },

    async *list(keyPrefix: string): AsyncIterable<string> {
      parsePrefixFolder(keyPrefix);
      for await (const objects of pages(prefix + keyPrefix, '')) {
        for (const { name = '' } of objects) if (!isClaim(name)) yield name.slice(prefix.length);
      }
    },

    async *folders(keyPrefix: string): AsyncIterable<string> {
      parsePrefixFolder(keyPrefix);
      for await (const objects of pages(prefix + keyPrefix, '/')) {
        for (const { prefix: folder } of objects) {
          if (folder !== undefined) yield folder.slice(prefix.length, -1);
        }
      }
    },

    describe: () => toUrl(prefix).replace(/\/$/, ''),
  };
}

function contentLength(content: Content): number {
  if (typeof content === 'string') return Buffer.byteLength(content);
  if (content instanceof Uint8Array) return content.length;
  return content.reduce((sum, { length }) => sum + length, 0);
}

function toRequestBody(content: Content): Buffer | Readable {
  if (typeof content === 'string') return Buffer.from(content);
  if (!(content instanceof Uint8Array)) return Readable.from(content);
  return Buffer.from(content.buffer, content.byteOffset, content.length);
}

async function readBody(response: IncomingMessage): Promise<Uint8Array> {
  const length = Number(response.headers['content-length']);
  const chunks: Buffer[] = [];
  let size = 0;
  const refuse = () =>
    new GossipError(
      'failed',
      `the object is larger than ${MAX_GET_BYTES} bytes, the limit for reading`,
    );
  if (length > MAX_GET_BYTES) {
    response.destroy();
    throw refuse();
  }
  for await (const chunk of response) {
    size += chunk.length;
    if (size > MAX_GET_BYTES) throw refuse();
    chunks.push(chunk);
  }
  // Detect a truncated body. Node reports a connection that closes early as an error, but other runtimes may not.
  if (Number.isFinite(length) && size !== length) {
    throw Object.assign(new Error('the response is incomplete'), { code: 'ECONNRESET' });
  }
  return Buffer.concat(chunks);
}
