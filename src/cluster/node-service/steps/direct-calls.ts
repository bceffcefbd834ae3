import type { Http2ServerResponse } from 'node:http2';
import { create, type DescMethodUnary, toBinary } from '@bufbuild/protobuf';
import { ConnectError } from '@connectrpc/connect';
import { createMethodUrl } from '@connectrpc/connect/protocol';
import { parseTimeout } from '@connectrpc/connect/protocol-grpc';
import { isEmptyCall, sendMessage } from '../../http/empty-calls.ts';
import { type AdmittedHandler, hasToken } from '../../http/gate/gate.ts';
import type { OpenedNode } from '../open-node.ts';
import { STEP_METHODS, takeStep } from './steps.ts';

/**
 * Takes the steps that arrive as plain gRPC calls, and passes all other requests to `next`, which also rejects a
 * wrong token. For each call, Connect creates abort signals, web headers and a chain of async generators. These would
 * take most of a node's CPU time, and outlive the young generation of its heap.
 */
export function withDirectCalls(opened: OpenedNode, next: AdmittedHandler): AdmittedHandler {
  const { token, storage } = opened.settings;
  // Connect's interceptor must save the state before each response.
  if (storage) return next;
  const methods = new Map(
    STEP_METHODS.keys().map((method) => [createMethodUrl('/', method), method]),
  );
  return (request, response, message) => {
    const method = methods.get(request.url!);
    if (method === undefined || !isEmptyCall(request, message))
      return next(request, response, message);
    const timeout = parseTimeout(request.headers['grpc-timeout']?.toString() ?? null, Infinity);
    if (timeout.error !== undefined || (token !== undefined && !hasToken(request, token)))
      return next(request, response, message);
    return answer(opened, method, response as Http2ServerResponse, timeout.timeoutMs);
  };
}

async function answer(
  opened: OpenedNode,
  method: DescMethodUnary,
  response: Http2ServerResponse,
  timeoutMs = Infinity,
): Promise<void> {
  const { stream } = response;
  const deadline = performance.now() + timeoutMs;
  const hasLeft = (): boolean => stream.closed || stream.destroyed;
  const isAbandoned = (): boolean => hasLeft() || performance.now() > deadline;
  try {
    const result = await takeStep(opened, STEP_METHODS.get(method)!, isAbandoned);
    if (!hasLeft()) sendMessage(response, toBinary(method.output, create(method.output, result)));
  } catch (error) {
    if (!(error instanceof ConnectError)) throw error;
    if (hasLeft()) return;
    response.setHeader('content-type', 'application/grpc+proto');
    response.setHeader('grpc-status', error.code);
    response.setHeader('grpc-message', encodeURIComponent(error.rawMessage));
    response.end();
  }
}
