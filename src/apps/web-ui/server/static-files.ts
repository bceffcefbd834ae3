import { createHash } from 'node:crypto';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { GossipError } from '../../../base/errors/index.ts';
import type { HttpHandler } from '../../../server/http/index.ts';
import { readPageFiles } from './page-folder.ts';

// This module avoids the existing static file libraries. `sirv` leaks open files when clients disconnect, and throws on
// some range requests. `send` does not compress responses.

/** Static files, served from memory. */
export interface StaticFiles {
  has(path: string): boolean;
  /** Responds to a request for an existing path. */
  answer(path: string, ...[request, response]: Parameters<HttpHandler>): Promise<void>;
}

interface StaticFile {
  readonly headers: Readonly<Record<string, string>>;
  readonly content: Encoded;
}

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.md': 'text/plain; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/**
 * Reads all files of a folder into memory. Files added later are never served. Files in assets/ have a hash of their
 * content in their name, so browsers may cache them forever.
 *
 * @throws GossipError if the folder has no index.html
 */
export async function readStaticFiles(folder: URL): Promise<StaticFiles> {
  const root = fileURLToPath(folder);
  const files = new Map<string, StaticFile>();
  for (const [path, bytes] of await readPageFiles(folder)) files.set(path, staticFile(path, bytes));
  const index = files.get('/index.html');
  if (index === undefined) throw new GossipError('failed', `there is no index.html in ${root}`);
  files.set('/', index);

  return {
    has: (path) => files.has(path),
    async answer(path, request, response) {
      const { headers, content } = files.get(path)!;
      const requestHeaders = request.headers;
      if (request.method !== 'GET' && request.method !== 'HEAD') {
        response.writeHead(405, { Allow: 'GET, HEAD' });
        response.end();
      } else if (requestHeaders['if-none-match']?.split(/,\s*/).includes(headers.ETag)) {
        response.writeHead(304, headers);
        response.end();
      } else {
        const encoding = encodingFor(`${requestHeaders['accept-encoding'] ?? ''}`);
        const { bytes, name } = await content(encoding);
        if (name !== null) response.setHeader('Content-Encoding', name);
        response.writeHead(200, { ...headers, 'Content-Length': bytes.length });
        response.end(request.method === 'HEAD' ? '' : bytes);
      }
    },
  };
}

function staticFile(path: string, bytes: Buffer): StaticFile {
  const type = TYPES[extname(path)] ?? 'application/octet-stream';
  const hash = createHash('sha256').update(bytes).digest('base64url');
  const headers = {
    'Content-Type': type,
    'Cache-Control': path.startsWith('/assets/')
      ? 'public, max-age=31536000, immutable'
      : 'no-cache',
    // The ETag is weak because all encodings of a file share it.
    ETag: `W/"${hash}"`,
    Vary: 'Accept-Encoding',
  };
  return { headers, content: encodable(bytes, /^(text|image\/svg|application\/json)/.test(type)) };
}

/** The supported content encodings. */
type Encoding = 'br' | 'gzip';

/** Returns content in an encoding that the client accepts; `name` is null if the content is not compressed. */
type Encoded = (
  encoding: Encoding | null,
) => Promise<{ readonly bytes: Buffer; readonly name: Encoding | null }>;

const MIN_COMPRESS_BYTES = 1024;

/**
 * The compression function for each encoding. At these quality levels, compressing a JavaScript file takes
 * milliseconds. At the highest level, it would take seconds.
 */
const COMPRESS: Readonly<Record<Encoding, (bytes: Buffer) => Promise<Buffer>>> = {
  br: (bytes) =>
    promisify(brotliCompress)(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: (bytes) => promisify(gzip)(bytes, { level: 9 }),
};

/** Returns the best encoding that an Accept-Encoding header allows, or null if it allows no supported encoding. */
export function encodingFor(accepted: string): Encoding | null {
  const offers = accepted.split(',').map((offer) =>
    offer
      .trim()
      .toLowerCase()
      .split(/\s*;\s*/),
  );
  const allows = (name: Encoding) =>
    offers.some(([offered, weight]) => offered === name && !/^q=0(\.0*)?$/.test(weight ?? ''));
  return (['br', 'gzip'] as const).find(allows) ?? null;
}

/**
 * Returns a function that compresses `bytes` on the first request for each encoding and caches the result.
 *
 * @param isCompressible whether the content benefits from compression, as text does
 */
function encodable(bytes: Buffer, isCompressible: boolean): Encoded {
  const compressed = new Map<Encoding, Promise<Buffer>>();
  return async (encoding) => {
    if (encoding === null || !isCompressible || bytes.length < MIN_COMPRESS_BYTES)
      return { bytes, name: null };
    if (!compressed.has(encoding)) compressed.set(encoding, COMPRESS[encoding](bytes));
    return { bytes: await compressed.get(encoding)!, name: encoding };
  };
}
