/**
 * One call to one node, in the JSON of the Connect protocol (https://connectrpc.com/docs/protocol). Connect's own client
 * does not tell whether a failed request was sent, and `gossip kv` would have to load it and protobuf for each call.
 */
import { GossipError } from '../base/errors/index.ts';
import { toRecord, tryParseJson } from '../base/schema/record.ts';
import { visibleLine } from '../base/text/index.ts';
import type { Endpoint } from '../server/endpoint.ts';
import { TOKEN_HEADER } from '../server/token.ts';
import { explainStatus, type Post } from '../transport/http.ts';

/** A node answers within 12 s, even if it first waits to get ready and then to save. A watch has a heartbeat every 5 s. */
export const SILENCE_MS = 15_000;
/** A flags byte and a length precede each message of a stream. */
const PREFIX_BYTES = 5;
const END_OF_STREAM = 2;
const OUTAGE_CODES = ['unavailable', 'deadline_exceeded', 'canceled', 'internal'];
const INPUT_CODES = ['invalid_argument', 'failed_precondition', 'permission_denied'];
/** How the errors of `fetch` say that no connection was made: on Node, and on Deno. Browsers do not say. */
const NOT_CONNECTED =
  /^(connect|getaddrinfo) E|^Connect Timeout|certificate|wrong version number|client error \(Connect\)/;

/** A failure of one node, which says nothing about the others. */
export class Outage extends Error {
  /** Whether the call has certainly changed nothing. */
  readonly isHarmless: boolean;

  constructor(message: string, isHarmless = false) {
    super(message);
    this.isHarmless = isHarmless;
  }
}

export interface Caller {
  readonly post: Post;
  readonly token: string;
  /** The option or variable with the token, for messages. */
  readonly tokenName: string;
}

export interface Call {
  /** The service and the method, as in `gossip.v1.EntryService/Get`. */
  readonly method: string;
  readonly request: object;
  readonly signal?: AbortSignal;
  /** For how long the node may send nothing, in milliseconds. */
  readonly silenceMs?: number;
}

/** Returns the response. Throws an `Outage`, or a GossipError whose reason is the node's code. */
export async function callUnary<Response>(
  caller: Caller,
  node: Endpoint,
  call: Call,
): Promise<Response> {
  // With a deadline, a node that was frozen drops the call if the caller has hung up.
  const timeout = `${Math.ceil(call.silenceMs ?? SILENCE_MS)}`;
  const headers = { 'content-type': 'application/json', 'connect-timeout-ms': timeout };
  const chunks = send(caller, node, call, headers, JSON.stringify(call.request));
  return parseMessage(await readText(chunks)) as Response;
}

/** Yields the responses of a stream that should never end. Throws like `callUnary`. */
export async function* callStream<Response>(
  caller: Caller,
  node: Endpoint,
  call: Call,
): AsyncGenerator<Response> {
  const request = new TextEncoder().encode(JSON.stringify(call.request));
  const body = join(new Uint8Array(PREFIX_BYTES), request);
  new DataView(body.buffer).setUint32(1, request.length);
  const headers = { 'content-type': 'application/connect+json' };
  const utf8 = new TextDecoder();
  let rest = new Uint8Array();
  for await (const chunk of send(caller, node, call, headers, body)) {
    rest = join(rest, chunk);
    while (rest.length >= PREFIX_BYTES) {
      if (rest[0] !== 0 && rest[0] !== END_OF_STREAM) throw describeStranger();
      const end = PREFIX_BYTES + new DataView(rest.buffer, rest.byteOffset).getUint32(1);
      if (rest.length < end) break;
      const message = parseMessage(utf8.decode(rest.subarray(PREFIX_BYTES, end)));
      if (rest[0] === END_OF_STREAM) throw toError(caller, toRecord(message).error, 200);
      rest = rest.subarray(end);
      yield message as Response;
    }
  }
  throw new Outage('it closed the connection');
}

/** Yields the body of a response with the status 200. The time that the consumer takes does not count as silence. */
async function* send(
  caller: Caller,
  node: Endpoint,
  { method, signal, silenceMs = SILENCE_MS }: Call,
  ownHeaders: Readonly<Record<string, string>>,
  body: string | Uint8Array<ArrayBuffer>,
): AsyncGenerator<Uint8Array> {
  const headers = {
    ...ownHeaders,
    'connect-protocol-version': '1',
    ...(caller.token && { [TOKEN_HEADER]: caller.token }),
    // Deno repeats a request if a connection that was used before closes without a response.
    ...('Deno' in globalThis && { connection: 'close' }),
  };
  const end = new AbortController();
  const abort = () => end.abort();
  const startTimer = () => setTimeout(abort, silenceMs);
  // On Node, `AbortSignal.any` can keep each call's signal for as long as the client's.
  signal?.addEventListener('abort', abort);
  let timer = startTimer();
  let advice =
    "; if that persists, check that this is the node's GRPC_PORT, and whether it needs TLS";
  try {
    const request = { path: `/${method}`, headers, body, signal: end.signal };
    const response = await caller.post(node, request);
    advice = '';
    if ('unsent' in response) throw new Outage(response.unsent, true);
    if (response.status !== 200)
      throw toError(caller, tryParseJson(await readText(response.body ?? [])), response.status);
    for await (const chunk of response.body ?? []) {
      clearTimeout(timer);
      yield chunk;
      timer = startTimer();
    }
  } catch (error) {
    if (error instanceof Outage || error instanceof GossipError) throw error;
    if (signal?.aborted) throw new Outage(signal.reason.message);
    if (end.signal.aborted) throw new Outage(`no answer in ${silenceMs} ms`);
    throw new Outage(describeCause(error) + advice);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', abort);
  }
}

/** Posts with a `fetch`, and tells an unsent request from a lost one where the runtime does. */
export function postWith(fetch: typeof globalThis.fetch): Post {
  return async ({ url }, { path, ...request }) => {
    try {
      const init = { ...request, method: 'POST', redirect: 'manual' } as const;
      const { status, body } = await fetch(url + path, init);
      return { status, body: body && readChunks(body, request.signal) };
    } catch (error) {
      const cause = describeCause(error);
      if (NOT_CONNECTED.test(cause)) return { unsent: cause };
      throw error;
    }
  };
}

/** Safari cannot iterate over a stream, and Deno forgets the signal of a response that it has collected. */
async function* readChunks(
  body: ReadableStream<Uint8Array>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const reader = body.getReader();
  const cancel = () => void reader.cancel().catch(() => {});
  signal.addEventListener('abort', cancel);
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read()) yield read.value;
    signal.throwIfAborted();
  } finally {
    cancel();
  }
}

/** For a name with several addresses, the cause has an error for each. */
function describeCause(error: unknown): string {
  const { cause, errors, message } = error as AggregateError;
  const inner = cause ?? errors?.[0];
  return inner instanceof Error ? describeCause(inner) : message;
}

async function readText(chunks: AsyncIterable<Uint8Array> | []): Promise<string> {
  const utf8 = new TextDecoder();
  let text = '';
  for await (const chunk of chunks) text += utf8.decode(chunk, { stream: true });
  return text;
}

function join(first: Uint8Array, second: Uint8Array): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(first.length + second.length);
  joined.set(first);
  joined.set(second, first.length);
  return joined;
}

function parseMessage(text: string): unknown {
  const message = tryParseJson(text);
  if (message === undefined) throw describeStranger();
  return message;
}

function describeStranger(): Outage {
  return new Outage('its answer is not that of a node: check the address');
}

/** @param error the JSON of a Connect error, unless a proxy or another server has answered */
function toError({ token, tokenName }: Caller, error: unknown, status: number): Error {
  const { code, message = code, details } = toRecord(error);
  if (typeof code !== 'string') {
    const advice = explainStatus(status);
    // A proxy answers 5xx whether or not it has passed the request on.
    const isUnread = status >= 300 && status < 500 && status !== 408;
    return new Outage(`it answered HTTP ${status}${advice && `: ${advice}`}`, isUnread);
  }
  const text = visibleLine(`${message}`);
  // Only streams fail with the status 200, and another node may have room for a watch.
  if (OUTAGE_CODES.includes(code) || (code === 'resource_exhausted' && status === 200)) {
    const types = Array.isArray(details) ? details.map((detail) => toRecord(detail).type) : [];
    return new Outage(text, types.includes('gossip.v1.NotWritten'));
  }
  const options = { reason: code };
  if (code !== 'unauthenticated')
    return new GossipError(INPUT_CODES.includes(code) ? 'input' : 'failed', text, options);
  const problem = token === '' ? 'requires a token' : 'has another token';
  return new GossipError(
    'input',
    `the node ${problem}: set ${tokenName} to the node's token`,
    options,
  );
}
