import { createHash } from 'node:crypto';

/** Returns the Content-Security-Policy of a self-contained document: only this script and style, and no requests. */
export function createPolicy(script: string, style: string): string {
  return [
    "default-src 'none'",
    `script-src '${computeCspHash(script)}'`,
    `style-src '${computeCspHash(style)}'`,
    'font-src data:',
    'img-src data: blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}

function computeCspHash(text: string): string {
  return `sha256-${createHash('sha256').update(text).digest('base64')}`;
}
