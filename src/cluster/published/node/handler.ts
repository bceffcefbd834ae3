import { nodeHandler } from '../../http/connect/index.ts';
import { createGate, type Handler } from '../../http/index.ts';
import type { PublishedHost } from './host.ts';
import { publishedSite } from './site.ts';

/** Returns the handler for all requests to a published node. This module is loaded when the first request arrives. */
export function publishedHandler(
  host: PublishedHost,
  stop: () => void,
  allowOrigins?: readonly string[],
): Handler {
  return createGate({ judge: () => 'guest' }, nodeHandler(publishedSite(host, stop, allowOrigins)));
}
