import type { IncomingMessage } from 'node:http';
import { GossipError } from '../../../base/errors/index.ts';
import { retry } from '../../../base/runtime/index.ts';
import type { RequestCount, RequestOptions } from './cluster.ts';
import type { Connection } from './connection.ts';
import { createDeadline, type Deadline, linesOf, textOf } from './http.ts';
import {
  type ApiStatus,
  type Attempted,
  failure,
  KubernetesError,
  notKubernetes,
  refusal,
} from './kubernetes-error.ts';
import type { Question } from './request.ts';

/** Default deadline of one attempt, in milliseconds. */
const DEADLINE = 30_000;
const FIRST_PAUSE = 100;
/** Maximum pause between attempts, in milliseconds. It also limits the pauses that the server requests. */
const LONGEST_PAUSE = 10_000;
/** How much longer than requested a stream may last, in milliseconds. */
const GRACE = 10_000;
/** The longest delay of a timer, in milliseconds. */
const LONGEST_TIMER = 2 ** 31 - 1;

/** Sends requests with deadlines and retries, and counts them. Failures are KubernetesErrors. */
export interface Asker {
  readonly requests: readonly RequestCount[];
  /** Sends a request, and returns the JSON object in the response. */
  ask(question: Question, options?: RequestOptions): Promise<object>;
  /** Yields the objects of a stream that lasts the given number of seconds. Does not retry. */
  stream(question: Question, seconds: number, signal?: AbortSignal): AsyncGenerator<object>;
  /** Yields the lines of a text as they arrive, including an unfinished last line. Has no time limit, and does not retry. */
  lines(question: Question, signal?: AbortSignal): AsyncGenerator<string>;
}

/**
 * Creates an Asker.
 *
 * @param patience default time for retries after the first failure, in milliseconds
 */
export function createAsker(connection: Connection, patience: number): Asker {
  const { server } = connection;
  const counts = new Map<string, RequestCount>();
  const requests: RequestCount[] = [];

  function count({ attempted: { verb }, counted: kind }: Question, status: number): void {
    const key = `${verb} ${kind} ${status}`;
    let entry = counts.get(key);
    if (entry === undefined) {
      entry = { verb, kind, status, count: 0 };
      counts.set(key, entry);
      requests.push(entry);
    }
    entry.count++;
  }

  /** Makes one attempt, and reads the response if it is successful. */
  async function attempt<T>(
    question: Question,
    deadline: Deadline,
    read: (response: IncomingMessage) => Promise<T>,
  ): Promise<T> {
    let status = 0;
    try {
      const response = await connection.send(question, deadline.signal);
      status = response.statusCode ?? 0;
      if (status >= 200 && status < 300) return await read(response);
      const text = await textOf(response);
      const said: ApiStatus = parsed(text) ?? { message: text };
      throw refusal(about(question), status, said, response.headers['retry-after']);
    } catch (error) {
      if (error instanceof GossipError) throw error;
      status = 0;
      throw failure(about(question), error);
    } finally {
      count(question, status);
    }
  }

  /** Yields the lines of one response, which may last `lasting` milliseconds. */
  async function* read(
    question: Question,
    { lasting, ...how }: { readonly lasting: number; readonly unfinished: boolean },
    signal?: AbortSignal,
  ): AsyncGenerator<string> {
    const deadline = createDeadline(DEADLINE, signal);
    try {
      const response = await attempt(question, deadline, async (response) => response);
      deadline.restart(lasting);
      try {
        yield* linesOf(response, how);
      } finally {
        response.destroy();
      }
    } catch (error) {
      signal?.throwIfAborted();
      throw error instanceof GossipError ? error : failure(about(question), error);
    } finally {
      deadline.end();
    }
  }

  const about = ({ attempted }: Question): Attempted => ({ ...attempted, server });

  function object(text: string, question: Question): object {
    const value = parsed(text);
    if (value === null) throw notKubernetes(about(question));
    return value;
  }

  return {
    requests,
    ask(question, options = {}) {
      const { signal } = options;
      const once = async () => {
        const deadline = createDeadline(options.deadline ?? DEADLINE, signal);
        try {
          return await attempt(question, deadline, async (response) =>
            object(await textOf(response), question),
          );
        } finally {
          deadline.end();
        }
      };
      return retry(once, {
        delayOf: (error) => (error instanceof KubernetesError ? error.retryAfter : null),
        patience: options.patience ?? patience,
        firstPause: FIRST_PAUSE,
        longestPause: LONGEST_PAUSE,
        onRetry() {},
        signal,
      }).catch((error) => {
        signal?.throwIfAborted();
        throw error;
      });
    },
    async *stream(question, seconds, signal) {
      const how = { lasting: seconds * 1000 + GRACE, unfinished: false };
      for await (const line of read(question, how, signal)) yield object(line, question);
    },
    lines: (question, signal) =>
      read(question, { lasting: LONGEST_TIMER, unfinished: true }, signal),
  };
}

/** Parses a JSON object. Returns null if the text is something else. */
function parsed(text: string): object | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' ? value : null;
  } catch {
    return null;
  }
}
