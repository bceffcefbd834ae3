import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

export interface ServedPage {
  /** Origin of the page, such as http://127.0.0.1:40123. */
  readonly origin: string;
  close(): void;
}

const HTML = '<!doctype html><title>gossip</title><script type="module" src="/page.js"></script>';

/** Bundles page.ts and its imports for a browser. */
export async function bundlePage(): Promise<string> {
  const { outputFiles } = await build({
    entryPoints: [fileURLToPath(new URL('page.ts', import.meta.url))],
    bundle: true,
    format: 'esm',
    target: 'es2022',
    write: false,
    logLevel: 'silent',
  });
  return outputFiles[0].text;
}

/**
 * Serves a page with a single script on a separate origin. Its security headers are as strict as possible for a page
 * that calls hosts, which shows that these headers do not block its calls.
 */
export async function servePage(script: () => string): Promise<ServedPage> {
  const files: Readonly<Record<string, { type: string; body: () => string }>> = {
    '/': { type: 'text/html; charset=utf-8', body: () => HTML },
    '/page.js': { type: 'text/javascript; charset=utf-8', body: script },
  };
  const server = createServer((request, response) => {
    const file = files[new URL(request.url ?? '/', 'http://page').pathname];
    response.writeHead(file === undefined ? 404 : 200, {
      'Content-Type': file?.type ?? 'text/plain; charset=utf-8',
      'Content-Security-Policy':
        "default-src 'none'; script-src 'self'; connect-src http://127.0.0.1:*; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
      'X-Content-Type-Options': 'nosniff',
      'Referrer-Policy': 'no-referrer',
      'Cross-Origin-Opener-Policy': 'same-origin',
      'Cross-Origin-Resource-Policy': 'same-origin',
      'Cache-Control': 'no-store',
    });
    response.end(file?.body() ?? 'there is nothing here\n');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  return {
    origin: `http://127.0.0.1:${port}`,
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
