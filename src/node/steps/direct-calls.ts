/**
 * Passes a runner's native gRPC calls to their handlers without Connect. For each call, Connect creates abort signals and
 * web headers, and each message passes a chain of async generators. These would take most of a node's CPU time, and
 * outlive the young generation of its heap.
 */
import { once } from 'node:events';
import type { Http2ServerRequest, Http2ServerResponse } from 'node:http2';
import {
  create,
  type DescMessage,
  type DescMethod,
  fromBinary,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from '@bufbuild/protobuf';
import { Code, ConnectError } from '@connectrpc/connect';
import { createMethodUrl } from '@connectrpc/connect/protocol';
import { NodeService, StepService } from '../../base/gen/gossip/v1/node_pb.ts';
import { checkFlags } from '../../server/http/connect/frames.ts';
import { type AdmittedHandler, hasToken } from '../../server/http/gate/gate.ts';
import { FRAME_PREFIX_BYTES, MAX_SMALL_MESSAGE_BYTES } from '../../server/http/gate/message.ts';
import { handleRequestError } from '../../server/http/handler.ts';
import {
  GRPC_HEADERS,
  isPlainCall,
  measureFrame,
  sendMessage,
  sendStatus,
  toFrame,
} from '../../server/http/native-grpc.ts';
import { readTimeout } from '../../server/http/timeout.ts';
import type { IsAbandoned } from '../controller/turns.ts';
import type { OpenedNode } from '../open-node.ts';
import { configureNode } from './configure.ts';
import { STEP_METHODS, takeStep, takeStreamedStep } from './steps.ts';

/** Takes the frame of a request, and returns the encoded response. Throws ConnectError. */
type Handler = (opened: OpenedNode, frame: Buffer, isAbandoned: IsAbandoned) => Promise<Uint8Array>;

const HANDLERS = new Map([
  ...STEP_METHODS.entries().map(([method, step]) =>
    route(method, (opened, _, isAbandoned) => takeStep(opened, step, isAbandoned)),
  ),
  route(NodeService.method.configureNode, configureNode),
  route(StepService.method.takeSteps, (opened, { step }, isAbandoned) =>
    takeStreamedStep(opened, step, isAbandoned),
  ),
]);

/** Answers the calls of a run if they are plain (see `isPlainCall`) and have the token. All others go to `next`. */
export function withDirectCalls(opened: OpenedNode, next: AdmittedHandler): AdmittedHandler {
  const { token } = opened.settings;
  // Connect's interceptor must save the state before each response.
  if (opened.controller.hasStorage) return next;
  return (request, response, message) => {
    const handler = HANDLERS.get(request.url!);
    const isDirect =
      handler !== undefined &&
      isPlainCall(request, message) &&
      (token === undefined || hasToken(request, token));
    if (!isDirect) return next(request, response, message);
    const call = { opened, handler, response: response as Http2ServerResponse };
    if (message === null) return answerStream(call, request as Http2ServerRequest);
    return answerUnary(call, message, readTimeout(request.headers));
  };
}

function route<Method extends DescMethod>(
  method: Method,
  handle: (
    opened: OpenedNode,
    request: MessageShape<Method['input']>,
    isAbandoned: IsAbandoned,
  ) => Promise<MessageInitShape<DescMessage>>,
): [path: string, Handler] {
  const { input, output } = method;
  return [
    createMethodUrl('/', method),
    async (opened, frame, isAbandoned) => {
      const response = await handle(opened, decode<Method['input']>(input, frame), isAbandoned);
      return toBinary(output, create(output, response));
    },
  ];
}

function decode<Schema extends DescMessage>(schema: Schema, frame: Buffer): MessageShape<Schema> {
  try {
    return fromBinary(schema, frame.subarray(FRAME_PREFIX_BYTES));
  } catch {
    throw new ConnectError(`the message is not a valid ${schema.typeName}`, Code.InvalidArgument);
  }
}

interface Call {
  readonly opened: OpenedNode;
  readonly handler: Handler;
  readonly response: Http2ServerResponse;
}

function isOver({ stream, writableEnded }: Http2ServerResponse): boolean {
  return writableEnded || stream.closed || stream.destroyed;
}

async function answerUnary(
  { opened, handler, response }: Call,
  frame: Buffer,
  timeoutMs: number,
): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  const isAbandoned = (): boolean => isOver(response) || performance.now() > deadline;
  try {
    const message = await handler(opened, frame, isAbandoned);
    if (!isOver(response)) sendMessage(response, message);
  } catch (error) {
    fail(response, error);
  }
}

/** Takes the steps in order. It reads no further while a step is in progress, or while the caller does not read. */
function answerStream({ opened, handler, response }: Call, request: Http2ServerRequest): void {
  const { stopping } = opened.controller;
  const isAbandoned = (): boolean => isOver(response);
  let bytes: Buffer = Buffer.alloc(0);
  let isBusy = false;

  async function work(): Promise<void> {
    if (isBusy || isOver(response)) return;
    isBusy = true;
    try {
      while (!stopping.aborted && !isOver(response)) {
        if (bytes.length > 0) checkFlags(bytes[0]);
        const length = measureFrame(bytes);
        if (length > FRAME_PREFIX_BYTES + MAX_SMALL_MESSAGE_BYTES)
          throw new ConnectError(
            `the message is larger than ${MAX_SMALL_MESSAGE_BYTES} bytes`,
            Code.ResourceExhausted,
          );
        if (length > bytes.length) break;
        const frame = bytes.subarray(0, length);
        bytes = bytes.subarray(length);
        const message = await handler(opened, frame, isAbandoned);
        if (!isOver(response) && !response.write(toFrame(message))) await once(response, 'drain');
      }
      if (stopping.aborted) throw new ConnectError('the node is stopping', Code.Unavailable);
      if (!request.readableEnded) request.resume();
      else if (bytes.length > 0)
        throw new ConnectError('protocol error: incomplete envelope', Code.InvalidArgument);
      else if (!isOver(response)) sendStatus(response);
    } catch (error) {
      fail(response, error);
    }
    isBusy = false;
  }

  response.writeHead(200, GRPC_HEADERS);
  request.on('end', work).on('data', (piece: Buffer) => {
    if (isOver(response)) return;
    bytes = bytes.length === 0 ? piece : Buffer.concat([bytes, piece]);
    if (isBusy) request.pause();
    else void work();
  });
  // An idle stream would delay the node's exit.
  stopping.addEventListener('abort', work);
  response.on('close', () => stopping.removeEventListener('abort', work));
}

function fail(response: Http2ServerResponse, error: unknown): void {
  if (!(error instanceof ConnectError)) handleRequestError(response.req.url, error);
  if (isOver(response)) return;
  if (error instanceof ConnectError) sendStatus(response, error.code, error.rawMessage);
  else sendStatus(response, Code.Internal, 'the request failed; see the log of this process');
}
