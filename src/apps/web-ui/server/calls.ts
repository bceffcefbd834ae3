import { Code, ConnectError, type Interceptor } from '@connectrpc/connect';
import { GossipError, spellError } from '../../../base/errors/index.ts';
import { type Log, throttleLog } from '../../../base/log.ts';
import type { Metric } from '../../../server/telemetry/metrics.ts';
import { spellLabel } from '../web/labels.ts';

/** Statistics of calls since the server started. */
interface CallStats {
  /**
   * The number of completed calls, including streams that have closed. The key is the method and the status code, such
   * as "ListRuns ok".
   */
  readonly ended: ReadonlyMap<string, number>;
  /** The number of open streams. */
  readonly streams: number;
}

/** Counts calls, and converts errors to ConnectError. */
export interface CallCounter extends CallStats {
  readonly interceptor: Interceptor;
}

/**
 * Creates a call counter.
 *
 * @param log receives internal errors
 */
export function createCalls(log: Log): CallCounter {
  const ended = new Map<string, number>();
  const logged = throttleLog(log);
  let streams = 0;

  function count(method: string, code: string): void {
    const key = `${method} ${code}`;
    ended.set(key, (ended.get(key) ?? 0) + 1);
  }

  function failed(method: string, error: unknown, signal: AbortSignal): ConnectError {
    const answer = callerError(error, signal);
    count(method, Code[answer.code].replace(/\B[A-Z]/g, '_$&').toLowerCase());
    if (answer.code === Code.Internal) {
      logged('a call failed', { method, problem: `${(error as Error).stack ?? error}` });
    }
    return answer;
  }

  async function* trackStream<T>(method: string, messages: AsyncIterable<T>, signal: AbortSignal) {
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
          return { ...response, message: trackStream(method.name, response.message, signal) };
        }
        count(method.name, 'ok');
        return response;
      } catch (error) {
        throw failed(method.name, error, signal);
      }
    },
  };
}

/**
 * Returns the error to send to the caller. It includes the details of an invalid request, but hides the details of
 * internal errors.
 */
function callerError(error: unknown, signal: AbortSignal): ConnectError {
  if (error instanceof ConnectError) return error;
  if (error instanceof GossipError && error.code === 'input') {
    return new ConnectError(spellError(error, spellLabel).message, Code.InvalidArgument);
  }
  if (signal.aborted) return ConnectError.from(signal.reason, Code.Canceled);
  return new ConnectError('internal error: see the log of this server', Code.Internal);
}

/** The sources of a server's metrics. */
interface ServerMetricSources {
  readonly calls: CallStats;
  /** Returns the number of simulations started on this server, by state. */
  readonly jobs: () => Readonly<Record<string, number>>;
}

/** Returns the metrics of a server. */
export function serverMetrics({ calls, jobs }: ServerMetricSources): Metric[] {
  return [
    {
      name: 'gossip_server_calls_total',
      type: 'counter',
      help: 'Completed calls by method and status code.',
      labels: ['method', 'code'],
      read: () =>
        [...calls.ended].map(([key, count]) => {
          const [method, code] = key.split(' ');
          return [{ method, code }, count];
        }),
    },
    {
      name: 'gossip_server_streams',
      type: 'gauge',
      help: 'Open streams.',
      read: () => calls.streams,
    },
    {
      name: 'gossip_server_jobs',
      type: 'gauge',
      help: 'Simulations started on this server, by state. Finished simulations are included only if they are recent.',
      labels: ['state'],
      read: () => Object.entries(jobs()).map(([state, count]) => [{ state }, count]),
    },
  ];
}
