import { Code, ConnectError, type Interceptor } from '@connectrpc/connect';
import { GossipError } from '../../../base/errors/index.ts';
import { atMostOneASecond, type Log } from '../../../cluster/http/index.ts';

/** Statistics of calls since the server started. */
export interface CallFigures {
  /** The number of completed calls by method and code, such as "ListRuns ok". Includes closed streams. */
  readonly ended: ReadonlyMap<string, number>;
  /** The number of open streams. */
  readonly streams: number;
}

/** Counts calls, and converts errors to ConnectError. */
export interface Calls extends CallFigures {
  readonly interceptor: Interceptor;
}

/** @param log receives internal errors */
export function createCalls(log: Log): Calls {
  const ended = new Map<string, number>();
  const logged = atMostOneASecond(log);
  let streams = 0;

  function count(method: string, code: string): void {
    const key = `${method} ${code}`;
    ended.set(key, (ended.get(key) ?? 0) + 1);
  }

  function failed(method: string, error: unknown, signal: AbortSignal): ConnectError {
    const told = toldOf(error, signal);
    count(method, Code[told.code].replace(/\B[A-Z]/g, '_$&').toLowerCase());
    if (told.code === Code.Internal) {
      logged('a call failed', { method, problem: `${(error as Error).stack ?? error}` });
    }
    return told;
  }

  async function* followed<T>(method: string, messages: AsyncIterable<T>, signal: AbortSignal) {
    streams++;
    try {
      yield* messages;
      count(method, 'ok');
    } catch (error) {
      throw failed(method, error, signal);
    } finally {
      streams--;
    }
  }

  return {
    ended,
    get streams() {
      return streams;
    },
    interceptor: (next) => async (request) => {
      const { method, signal } = request;
      try {
        const response = await next(request);
        if (response.stream) {
          return { ...response, message: followed(method.name, response.message, signal) };
        }
        count(method.name, 'ok');
        return response;
      } catch (error) {
        throw failed(method.name, error, signal);
      }
    },
  };
}

/** Returns the error for the caller: details of invalid requests, but none of internal errors. */
function toldOf(error: unknown, signal: AbortSignal): ConnectError {
  if (error instanceof ConnectError) return error;
  if (error instanceof GossipError && error.code === 'input') {
    return new ConnectError(error.message, Code.InvalidArgument);
  }
  if (signal.aborted) return ConnectError.from(signal.reason, Code.Canceled);
  return new ConnectError('internal error: see the log of this server', Code.Internal);
}
