import type { Http2ServerResponse } from 'node:http2';
import { create, toBinary } from '@bufbuild/protobuf';
import { ConnectError } from '@connectrpc/connect';
import { createMethodUrl } from '@connectrpc/connect/protocol';
import { parseTimeout } from '@connectrpc/connect/protocol-grpc';
import { isEmptyCall, sendMessage } from '../http/empty-calls.ts';
import { type AdmittedHandler, hasToken } from '../http/gate/gate.ts';
import type { RunCall } from './site.ts';

/**
 * Passes plain gRPC calls straight to their handlers, and all other requests to `next`, which also rejects a wrong
 * token. For each call, Connect creates abort signals, web headers and a chain of async generators. These take most of a
 * node's CPU time, and outlive the young generation of its heap.
 */
export function withDirectCalls(
  calls: readonly RunCall[],
  token: string | undefined,
  next: AdmittedHandler,
): AdmittedHandler {
  const byPath = new Map(calls.map((call) => [createMethodUrl('/', call.method), call]));
  return (request, response, message) => {
    const call = byPath.get(request.url!);
    const timeout = parseTimeout(request.headers['grpc-timeout']?.toString() ?? null, Infinity);
    const isPlain = isEmptyCall(request, message) && timeout.error === undefined;
    if (call === undefined || !isPlain || (token !== undefined && !hasToken(request, token)))
      return next(request, response, message);
    return answer(call, response as Http2ServerResponse, timeout.timeoutMs);
  };
}

async function answer(
  { method: { output }, handle }: RunCall,
  response: Http2ServerResponse,
  timeoutMs = Infinity,
): Promise<void> {
  const { stream } = response;
  const deadline = performance.now() + timeoutMs;
  const hasLeft = (): boolean => stream.closed || stream.destroyed;
  try {
    const result = await handle(() => hasLeft() || performance.now() > deadline);
    if (!hasLeft()) sendMessage(response, toBinary(output, create(output, result ?? {})));
  } catch (error) {
    if (!(error instanceof ConnectError)) throw error;
    if (hasLeft()) return;
    response.setHeader('content-type', 'application/grpc+proto');
    response.setHeader('grpc-status', error.code);
    response.setHeader('grpc-message', encodeURIComponent(error.rawMessage));
    response.end();
  }
}
