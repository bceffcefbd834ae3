import { useEffect, useRef, useState } from 'preact/hooks';
import type { Progress } from './answer-requests.ts';
import { NO_WORKER, spellProblem } from './use-work.ts';

/**
 * Sends a series of short requests to one worker, which `useWork` would start again for each. Returns the latest request
 * that was answered, with its result.
 *
 * @param request sent whenever it is another object than before. Null sends nothing.
 */
export function useLatest<Request, Found>(
  start: () => Worker,
  request: Request | null,
): Progress<Found> & { readonly request?: Request } {
  const worker = useRef<Worker>(null);
  const [waiting] = useState<Request[]>([]);
  const [latest, setLatest] = useState<Progress<Found> & { request?: Request }>({ isOver: false });
  useEffect(() => {
    const started = start();
    started.onmessage = ({ data }) =>
      setLatest({ ...spellProblem<Found>(data), request: waiting.shift() });
    started.onerror = () => setLatest({ isOver: true, problem: NO_WORKER });
    worker.current = started;
    return () => started.terminate();
  }, []);
  useEffect(() => {
    if (request === null) return;
    waiting.push(request);
    worker.current!.postMessage(request);
  }, [request]);
  return latest;
}
