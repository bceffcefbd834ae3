import { useEffect, useRef, useState } from 'preact/hooks';
import { type RequestState, useRetainedRequest } from '../../calls/use-request.ts';

/** After a request, the next one for a new revision waits this many times as long, so that a busy node is not kept busier. */
const REST_FACTOR = 4;

/**
 * Like `useRetainedRequest`, and repeats the request after `revision` has changed. Such a change does not cancel a
 * request, which under steady writes would never end.
 */
export function useLive<T>(
  send: (signal: AbortSignal) => Promise<T>,
  about: readonly unknown[],
  revision: string,
): RequestState<T> {
  const [requested, setRequested] = useState(revision);
  const tookMs = useRef(0);
  const state = useRetainedRequest(
    (signal) => {
      const start = performance.now();
      return send(signal).finally(() => {
        tookMs.current = performance.now() - start;
      });
    },
    [...about, requested],
  );
  const latest = useRef(revision);
  latest.current = revision;
  const isDue = !state.isPending && requested !== revision;
  useEffect(() => {
    if (!isDue) return;
    const timer = setTimeout(() => setRequested(latest.current), REST_FACTOR * tookMs.current);
    return () => clearTimeout(timer);
  }, [isDue]);
  return state;
}
