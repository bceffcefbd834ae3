/** Exchanges over HTTP, as calls of NeighborService in Connect's JSON. This file uses only web APIs. */

import { toRecord, tryParseJson } from '../base/schema/record.ts';
import { visibleLine } from '../base/text/index.ts';
import type { Endpoint } from '../server/endpoint.ts';
import { PEER_TOKEN_HEADER } from '../server/token.ts';
import {
  adviseOnToken,
  CONNECTIONS,
  type ConnectedTransport,
  EXCHANGE_DEADLINE,
  isPlainMessage,
  isSealedMessage,
  MAX_SEALED_BYTES,
  type PeerMessage,
  type PeerReply,
  type PeerSettings,
  refuse,
} from './transport.ts';

/** The path of an exchange, after a node's URL. */
export const EXCHANGE_PATH = '/gossip.v1.NeighborService/Exchange';
/** A plain reply has a name and a number, or an error message. */
const MAX_PLAIN_REPLY_BYTES = 4096;
/** The statuses below 500 that can follow a request that was processed: a timeout, and a canceled call. */
const INTERRUPTED_STATUSES = [408, 499];
const PUBLIC_FETCH_FLAG = 'global_fetch_strictly_public';
const NO_TCP: PeerReply = {
  kind: 'unreachable',
  reason: 'it has no URL, and this node has no TCP port',
};

export interface PostRequest {
  /** It follows the server's URL. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array<ArrayBuffer>;
  readonly signal: AbortSignal;
}

export interface PostResponse {
  readonly status: number;
  readonly body: AsyncIterable<Uint8Array> | null;
}

/**
 * Posts to a server once, and follows no redirect. It resolves to the reason if the request certainly did
 * not arrive, and rejects after any other failure. Connect's clients do not tell these cases apart.
 *
 * @param isSealed whether the request is of no use to another machine, so that it may go to a last known address
 */
export type Post = (
  server: Endpoint,
  request: PostRequest,
  isSealed?: boolean,
) => Promise<PostResponse | { readonly unsent: string }>;

/** Posts with `fetch`, whose errors do not say whether the request was sent. */
export const postWithFetch: Post = ({ url }, { path, ...request }) =>
  fetch(url + path, { ...request, method: 'POST', redirect: 'manual' });

/** 64 kbit/s. A lower rate would keep a large request to a frozen node open for minutes. */
const SLOW_BYTES_PER_MS = 8;

/** A transport that receives its messages from the node's own HTTP handler. */
export interface HttpTransport extends ConnectedTransport {
  /** Passes a message to the node. Returns the reply, null for an invalid message, or `closed`. */
  receive(message: unknown): PeerMessage | null | 'closed';
}

/**
 * Creates the transport for the neighbors that have a URL.
 *
 * @param others carries the exchanges with all other neighbors; null if there are none
 * @param deadline for a whole exchange, in milliseconds
 */
export function createHttpTransport(
  { neighbors, peerToken, nameOption }: PeerSettings,
  post: Post,
  others: ConnectedTransport | null,
  deadline = EXCHANGE_DEADLINE,
): HttpTransport {
  const endpoints = new Map(neighbors.map(({ name, address }) => [name, address]));
  const sealedHeaders = {
    'content-type': 'application/json',
    'connect-protocol-version': '1',
    // Deno repeats a request if a connection that was used before closes without a response.
    ...('Deno' in globalThis && { connection: 'close' }),
  };
  // The token is the key of sealed messages, so it never travels with them.
  const plainHeaders = { ...sealedHeaders, ...(peerToken && { [PEER_TOKEN_HEADER]: peerToken }) };
  let receive: HttpTransport['receive'] = () => 'closed';

  return {
    receive: (message) => receive(message),
    address: () => others?.address?.(),
    [CONNECTIONS]: others?.[CONNECTIONS],
    async listen(name, answer) {
      const listener = await others?.listen(name, answer);
      receive = answer;
      return {
        port: listener?.port,
        host: listener?.host,
        async close() {
          receive = () => 'closed';
          await listener?.close();
        },
      };
    },
    async exchange(neighbor, message, abandoned, endpoint = endpoints.get(neighbor) ?? undefined) {
      if (endpoint?.url === undefined)
        return others?.exchange(neighbor, message, abandoned, endpoint) ?? NO_TCP;
      const body = JSON.stringify(message);
      const isSealed = 'sealed' in message;
      const { signal: timeout, allow, end } = startDeadline(deadline);
      // Nothing shows how far a request has got.
      if (isSealed) allow(body.length);
      const signal = abandoned ? AbortSignal.any([timeout, abandoned]) : timeout;
      const fail = (kind: 'lost' | 'unreachable', reason: string): PeerReply => ({
        kind,
        reason: timeout.aborted ? `no answer in ${deadline} ms` : reason,
      });
      try {
        const headers = isSealed ? sealedHeaders : plainHeaders;
        const request = { path: EXCHANGE_PATH, headers, body, signal };
        const response = await post(endpoint, request, isSealed);
        if ('unsent' in response) return fail('unreachable', response.unsent);
        const text = await readText(
          response,
          isSealed ? MAX_SEALED_BYTES : MAX_PLAIN_REPLY_BYTES,
          allow,
        );
        const tokenAdvice = isSealed ? adviseOnToken(nameOption) : undefined;
        return toReply(endpoint.url, response.status, text, tokenAdvice);
      } catch (error) {
        return fail('lost', (error as Error).message);
      } finally {
        end();
      }
    },
  };
}

/** Starts a deadline in milliseconds, which grows by the time that a slow link needs for the bytes that it is told of. */
function startDeadline(deadline: number) {
  const over = new AbortController();
  let extra = 0;
  let timer = setTimeout(expire, deadline);

  function expire(): void {
    if (extra < 1) over.abort();
    else timer = setTimeout(expire, extra);
    extra = 0;
  }

  return {
    signal: over.signal,
    allow(bytes: number): void {
      extra += bytes / SLOW_BYTES_PER_MS;
    },
    end: () => clearTimeout(timer),
  };
}

/** @param tokenAdvice is given if the request was sealed */
function toReply(url: string, status: number, text: string, tokenAdvice?: string): PeerReply {
  const isSealed = tokenAdvice !== undefined;
  const json = tryParseJson(text);
  if (status < 300) {
    if (isSealed ? isSealedMessage(json) : isPlainMessage(json))
      return { kind: 'reply', message: json as PeerMessage };
    const reason = isSealed
      ? 'its answer was not a sealed message'
      : `its answer was not a name and an int32 in at most ${MAX_PLAIN_REPLY_BYTES} bytes`;
    return { kind: 'lost', reason };
  }
  const { code, message } = toRecord(json);
  // A node without a period asks for a header or a value, which would mislead.
  if (isSealed && (code === 'unauthenticated' || code === 'invalid_argument'))
    return refuse(`${url} refused the message (${tokenAdvice})`);
  const details =
    typeof message === 'string' ? visibleLine(message) : explainResponse(status, text);
  const reason = `${url} answered HTTP ${status}${details && `: ${details}`}`;
  // A node without a peer token says so itself.
  if (isSealed && code === 'permission_denied') return refuse(reason);
  // A proxy answers 5xx whether or not it has passed the request on.
  const isUnread = status < 500 && !INTERRUPTED_STATUSES.includes(status);
  return { kind: isUnread ? 'unreachable' : 'lost', reason };
}

/**
 * Returns advice for a response that no node wrote. Without the flag, Cloudflare passes a Worker's request to the origin
 * server of its own zone, past all Workers, or answers with error 1042 if there is none.
 * Source: https://developers.cloudflare.com/workers/configuration/compatibility-flags/#global-fetch-strictly-public
 */
function explainResponse(status: number, text: string): string {
  const flags = toRecord(toRecord(globalThis).Cloudflare).compatibilityFlags;
  const addFlag = `to reach a Worker in the same zone or workers.dev subdomain, add ${PUBLIC_FETCH_FLAG} to compatibility_flags`;
  const lacksFlag = flags !== undefined && !toRecord(flags)[PUBLIC_FETCH_FLAG];
  const advice = text.startsWith('error code: 1042')
    ? "Cloudflare's error 1042 means that no Worker got the request, so check that one is deployed at this URL"
    : explainStatus(status);
  return [lacksFlag && addFlag, advice].filter(Boolean).join('; otherwise, ');
}

/** Returns advice for the HTTP status of a response without a message, or an empty string. */
export function explainStatus(status: number): string {
  if (status >= 300 && status < 400) return 'redirects are not followed, so give the final URL';
  if (status === 404)
    return 'check the path of the URL, and that a current node service with that GOSSIP_PATH_PREFIX is there';
  return status === 500 ? "see the server's log" : '';
}

/** Returns an empty string if the body is too large. */
async function readText(
  { body }: PostResponse,
  maxBytes: number,
  onChunk: (bytes: number) => void,
): Promise<string> {
  const utf8 = new TextDecoder();
  let text = '';
  let size = 0;
  for await (const chunk of body ?? []) {
    size += chunk.length;
    if (size > maxBytes) return '';
    onChunk(chunk.length);
    text += utf8.decode(chunk, { stream: true });
  }
  return text;
}
