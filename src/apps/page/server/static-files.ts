// Not sirv, which leaks files when clients disconnect and throws for some ranges. Not send, which does not compress.
import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { extname, join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { GossipError } from '../../../base/errors/index.ts';
import type { Handler } from '../../../cluster/http/index.ts';
import { type Encoded, encodable, encodingFor } from './encodings.ts';

/** Static files, served from memory. */
export interface StaticFiles {
  has(path: string): boolean;
  /** Responds to a request for an existing path. */
  answer(path: string, ...[request, response]: Parameters<Handler>): Promise<void>;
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
  for (const entry of await readdir(root, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const file = join(entry.parentPath, entry.name);
    const path = `/${relative(root, file).split(sep).join('/')}`;
    files.set(path, staticFile(path, await readFile(file)));
  }
  const index = files.get('/index.html');
  if (index === undefined) throw new GossipError('failed', `there is no index.html in ${root}`);
  files.set('/', index);

  return {
    has: (path) => files.has(path),
    async answer(path, request, response) {
      const { headers, content } = files.get(path)!;
      const asked = request.headers;
      if (request.method !== 'GET' && request.method !== 'HEAD') {
        response.writeHead(405, { Allow: 'GET, HEAD' });
        response.end();
      } else if (asked['if-none-match']?.split(/,\s*/).includes(headers.ETag)) {
        response.writeHead(304, headers);
        response.end();
      } else {
        const encoding = encodingFor(`${asked['accept-encoding'] ?? ''}`);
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
    // Weak, since compressed responses have the same ETag.
    ETag: `W/"${hash}"`,
    Vary: 'Accept-Encoding',
  };
  return { headers, content: encodable(bytes, /^(text|image\/svg|application\/json)/.test(type)) };
}
