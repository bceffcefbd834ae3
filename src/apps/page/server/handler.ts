import { nodeHandler } from '../../../cluster/http/connect/index.ts';
import { createGate, type Handler, type Site } from '../../../cluster/http/index.ts';
import type { Access } from './access.ts';
import type { StaticFiles } from './static-files.ts';

/** Security headers of all responses. Browsers load and run only content of this server. */
export const HEADERS: Readonly<Record<string, string>> = {
  'Content-Security-Policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "img-src 'self' blob: data:",
    "connect-src 'self'",
    "worker-src 'self'",
    "font-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; '),
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Permissions-Policy': 'camera=(), geolocation=(), microphone=(), payment=(), usb=()',
};

/** Serves the page's files and the site on one port. The gate checks each request first. */
export function pageHandler(site: Site, files: StaticFiles, access: Access): Handler {
  const call = nodeHandler(site);
  const gate = createGate(access, (request, response, message) => {
    const [path] = (request.url ?? '').split('?', 1);
    if (files.has(path)) return files.answer(path, request, response);
    return call(request, response, message);
  });
  return (request, response) => {
    for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
    return gate(request, response);
  };
}
