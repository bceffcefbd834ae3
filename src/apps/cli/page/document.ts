import { gzipSync } from 'node:zlib';
import { createPolicy } from '../../../analysis/report/document/policy.ts';
import type { Exported } from '../../web-ui/web/offline/exported.ts';
import { EXPORTED_ID } from '../../web-ui/web/offline/unpack.ts';

/** The parts of the page that are the same in every export. */
export interface PageParts {
  /** A self-contained JavaScript module, without imports. */
  readonly script: string;
  readonly style: string;
  /** The licenses of the bundled packages, which must be distributed with the bundle. */
  readonly licenses: string;
}

/**
 * Returns the page as one HTML document. Its Content-Security-Policy allows only the embedded script, style and font,
 * and no network connections.
 *
 * @throws Error if a part contains text that would close its HTML element early
 */
export function exportedDocument(exported: Exported, parts: PageParts): string {
  const data = gzipSync(JSON.stringify(exported), { level: 9 }).toString('base64');
  return renderDocument(parts, `<script type="text/plain" id="${EXPORTED_ID}">${data}</script>`);
}

/** Returns the playground as one HTML document, with the same policy. */
export function playgroundDocument(parts: PageParts): string {
  return renderDocument(parts, '');
}

function renderDocument(parts: PageParts, data: string): string {
  const script = escapeForScript(parts.script);
  const licenses = escapeForScript(parts.licenses);
  // The font is embedded in the file and loads immediately, so there is no need for a fallback font.
  const style = parts.style.replaceAll('font-display:optional', 'font-display:block');
  if (/<\/style|\r/i.test(style)) {
    throw new Error('the stylesheet contains an end tag or a carriage return');
  }
  // The script starts workers from its own source text.
  const policy = `${createPolicy(script, style)}; worker-src blob:; connect-src 'none'`;
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="generator" content="Gossip" />
    <meta http-equiv="Content-Security-Policy" content="${policy}" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <title>Gossip</title>
    <style>${style}</style>
  </head>
  <body>
    <div id="app"></div>
    <noscript>This page needs JavaScript.</noscript>
    ${data}
    <script type="text/plain" id="licenses">${licenses}</script>
    <script type="module">${script}</script>
  </body>
</html>
`;
}

/** Escapes a string for embedding in a script element. An end tag closes the element even inside a string literal. */
function escapeForScript(text: string): string {
  if (/<!--|\r/.test(text)) {
    throw new Error('a script contains the start of an HTML comment or a carriage return');
  }
  return text.replaceAll(/<\/(script)/gi, '<\\/$1');
}
