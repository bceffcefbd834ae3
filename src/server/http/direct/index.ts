/**
 * Passes plain calls to the handlers of a Connect router without Connect's adapter. For each call, that creates linked
 * abort signals and web headers, and each message passes a chain of async generators, which together cost several times
 * as much as the rest of a small call.
 *
 * A call that is not plain, is refused by its gate, or has an invalid message goes to the adapter, which alone words
 * those errors. routes.ts lists the methods, context.ts has what a handler gets, and unary.ts and stream.ts answer.
 */
import type { Compression } from '@connectrpc/connect/protocol';
import type { AdmittedHandler } from '../gate/gate.ts';
import type { Route } from './routes.ts';
import { answerStream } from './stream.ts';
import { answerUnary } from './unary.ts';

export { type Route, recordRoutes } from './routes.ts';

/** @param compressions those that responses may have */
export function withDirectCalls(
  routes: ReadonlyMap<string, Route>,
  adapter: AdmittedHandler,
  compressions: Compression[] = [],
): AdmittedHandler {
  return async (request, response, message) => {
    const route = routes.get(request.url!);
    if (route === undefined || request.method !== 'POST')
      return adapter(request, response, message);
    const isAnswered = await (message === null
      ? answerStream(route, request, response)
      : answerUnary(route, request, response, message, compressions));
    if (!isAnswered) return adapter(request, response, message);
  };
}
