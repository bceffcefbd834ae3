import { type CallOptions, Code, ConnectError } from '@connectrpc/connect';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { type SimulationClient, useClient } from './client.ts';
import { useConnection, whileVisible } from './connection.ts';
import { retrying } from './retrying.ts';

/** The state of a request. */
export interface RequestState<T> {
  /**
   * The most recent response. It stays available while the same request is being repeated, for example after
   * reconnecting to the server.
   */
  readonly value: T | undefined;
  /** The error message for users, if the request failed. */
  readonly error: string | undefined;
  /** The error itself, with its code and details. */
  readonly cause: unknown;
  readonly isPending: boolean;
}

/** The state before the first response. */
export const PENDING: RequestState<never> = {
  value: undefined,
  error: undefined,
  cause: undefined,
  isPending: true,
};

/**
 * Sends a request and returns its state. It retries while the server is unreachable. It also sends the request again
 * after reconnecting to the server, and when an element of `about` changes.
 *
 * `about` is a dependency list like that of `useEffect`. Its elements are compared by identity, so use strings and
 * numbers rather than objects.
 */
export function useRequest<T>(
  send: (signal: AbortSignal) => Promise<T>,
  about: readonly unknown[],
): RequestState<T> {
  const { version } = useConnection();
  const [answered, setAnswered] = useState<{
    about: readonly unknown[];
    answer: RequestState<T>;
  }>();
  const known =
    answered !== undefined && shallowEqual(answered.about, about) ? answered.answer : PENDING;
  // Use a layout effect, so that the request is sent without waiting for the next frame. Such waits would add up,
  // because a view often needs one response before it can send its next request.
  useLayoutEffect(() => {
    const controller = new AbortController();
    const answer = (given: RequestState<T>) => {
      if (!controller.signal.aborted) setAnswered({ about, answer: given });
    };
    if (!known.isPending) answer({ ...known, isPending: true });
    retrying(send, { signal: controller.signal }).then(
      (value) => answer({ value, error: undefined, cause: undefined, isPending: false }),
      (cause) => answer({ value: undefined, error: errorText(cause), cause, isPending: false }),
    );
    return () => controller.abort();
  }, [version, ...about]);
  return known;
}

/** Like `useRequest`, but keeps the previous response until the next one arrives. */
export function useRetainedRequest<T>(
  ...request: Parameters<typeof useRequest<T>>
): RequestState<T> {
  const state = useRequest(...request);
  const last = useRef(state.value);
  if (!state.isPending) last.current = state.value;
  return { ...state, value: last.current };
}

/** The names of the client's unary (non-streaming) methods. */
type UnaryMethod = {
  [Name in keyof SimulationClient]: ReturnType<SimulationClient[Name]> extends Promise<unknown>
    ? Name
    : never;
}[keyof SimulationClient];

/**
 * Calls a unary method of the server, and calls it again when the content of the request changes. If `request` is null,
 * no call is made.
 *
 * @example
 * const { value, error } = useCall('getSimulation', { folder });
 */
export function useCall<Name extends UnaryMethod>(
  method: Name,
  request: Parameters<SimulationClient[Name]>[0] | null,
): RequestState<Awaited<ReturnType<SimulationClient[Name]>>> {
  const client = useClient();
  const call = client[method] as (request: unknown, options: CallOptions) => Promise<never>;
  return useRequest(
    async (signal) => (request === null ? undefined : call(request, { signal })),
    [client, method, JSON.stringify(request)],
  ) as RequestState<never>;
}

/**
 * Reads a stream while the page is visible. It restarts the stream when an element of the dependency list `about`
 * changes, when the tab becomes visible again, and after a lost connection.
 *
 * The callback `follow` must return when the stream is complete, and throw StreamEnded if the stream ended too early.
 * It should call `answered` for each message, which resets the delay between retries.
 *
 * @example
 * useStream(async (signal, answered) => {
 *   for await (const message of client.followSimulation({ id }, { signal })) {
 *     answered();
 *     setJob(message.job);
 *   }
 * }, setProblem, [client, id]);
 */
export function useStream(
  follow: (signal: AbortSignal, answered: () => void) => Promise<void>,
  onError: (text: string, cause: unknown) => void,
  about: readonly unknown[],
): void {
  useEffect(
    () =>
      whileVisible((signal) =>
        retrying(follow, { signal }).catch((cause) => {
          if (!signal.aborted) onError(errorText(cause), cause);
        }),
      ),
    [...about],
  );
}

/** Returns the message of an error, for users. */
export function errorText(error: unknown): string {
  // The browser's words differ, and say nothing: "Failed to fetch", "Load failed".
  if (error instanceof ConnectError && error.cause instanceof TypeError)
    return 'cannot reach the server: check your connection and that the server is running, then try again';
  if (error instanceof ConnectError) {
    if (error.code === Code.Internal || error.code === Code.Unknown)
      return `server error: ${error.rawMessage || 'no details'}`;
    if (error.code === Code.Unauthenticated) return 'the token is invalid';
    return error.rawMessage;
  }
  return error instanceof Error ? error.message : String(error);
}

function shallowEqual(left: readonly unknown[], right: readonly unknown[]): boolean {
  return left.length === right.length && left.every((item, index) => Object.is(item, right[index]));
}
