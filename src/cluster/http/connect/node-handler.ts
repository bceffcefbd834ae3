import { type ConnectRouterOptions, createConnectRouter } from '@connectrpc/connect';
import { createAsyncIterable } from '@connectrpc/connect/protocol';
import {
  compressionBrotli,
  compressionGzip,
  universalRequestFromNodeRequest,
  universalResponseToNodeResponse,
} from '@connectrpc/connect-node';
import type { Answer } from '../gate/gate.ts';
import { SMALL } from '../gate/message.ts';
import { refuse } from '../gate/refusal.ts';
import { page, textPage } from '../pages.ts';
import type { Site } from '../site.ts';
import { corsHeaders, PREFLIGHT_HEADERS } from './cors.ts';
import { isMalformed, refuseMalformed } from './malformed.ts';

/** Limits for requests, which are small. */
export const LIMITS: ConnectRouterOptions = { readMaxBytes: SMALL };

/** Returns the site as a handler for Node's servers, behind a gate. It supports gRPC, gRPC-web and Connect. */
export function nodeHandler({ routes, pages, allowOrigins }: Site): Answer {
  const router = createConnectRouter({
    ...LIMITS,
    acceptCompression: [compressionGzip, compressionBrotli],
    interceptors: [refuseMalformed],
  });
  routes(router);
  const calls = new Map(router.handlers.map((handler) => [handler.requestPath, handler]));

  return async (request, response, message) => {
    const { method, url = '', headers } = request;
    const [path] = url.split('?', 1);
    for (const [name, value] of Object.entries(corsHeaders(headers.origin, allowOrigins))) {
      response.setHeader(name, value);
    }
    if (method === 'OPTIONS') {
      const isAllowed = response.hasHeader('Access-Control-Allow-Origin');
      response.writeHead(204, isAllowed ? PREFLIGHT_HEADERS : {});
      return response.end();
    }
    const call = calls.get(path);
    if (call !== undefined) {
      if (
        message !== null &&
        message.length <= SMALL &&
        isMalformed(call.method, headers, message)
      ) {
        const said = `the message is not a valid ${call.method.input.typeName}`;
        return refuse(request, response, { code: 'invalid_argument', message: said });
      }
      const asked = universalRequestFromNodeRequest(request, response, undefined, undefined);
      const body = message === null ? asked.body : createAsyncIterable([message]);
      try {
        await universalResponseToNodeResponse(await call({ ...asked, body }), response);
      } catch (error) {
        // If the caller has disconnected, there is nobody to answer and nothing to log.
        if (!asked.signal.aborted) throw error;
      }
      return;
    }
    const isRead = method === 'GET' || method === 'HEAD';
    const { status, type, body } = (isRead && (await page(path, pages))) || NOT_FOUND;
    response.writeHead(status, { 'Content-Type': type });
    response.end(body);
  };
}

/** The response for an unknown path. */
export const NOT_FOUND = textPage('not found\n', 404);
