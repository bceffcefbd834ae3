import { useEffect, useState } from 'preact/hooks';
import type { Progress } from './answer-requests.ts';

/** The debounce delay before work starts, in milliseconds, because sliders change the requests rapidly. */
const PAUSE = 150;

const NO_WORKER =
  'The simulator could not be started. The server may be unreachable or have a newer version: reload the page.';

/**
 * Runs each request in its own worker, and returns the progress of each. Never returns a stale result from an earlier
 * request. When a request is removed from the list, its worker is terminated; the other workers keep running.
 *
 * @param start creates a worker that calls `answerRequests`
 * @param requests JSON-serializable requests
 * @param kept a cache of finished results, keyed by the JSON of the request. Cached requests are not run again
 */
export function useWork<Found>(
  start: () => Worker,
  requests: readonly object[],
  kept?: Map<string, Found>,
): Progress<Found>[] {
  const keys = requests.map((request) => JSON.stringify(request));
  const [jobs] = useState(() => new Map<string, { worker: Worker; progress?: Progress<Found> }>());
  const [, setChanges] = useState(0);

  function begin(key: string): void {
    const worker = start();
    jobs.set(key, { worker });
    const hear = (progress: Progress<Found>) => {
      if (jobs.get(key)?.worker !== worker) return;
      jobs.set(key, { worker, progress });
      if (progress.isOver) worker.terminate();
      if (progress.isOver && progress.found !== undefined) kept?.set(key, progress.found);
      setChanges((changes) => changes + 1);
    };
    worker.onmessage = ({ data }) => hear(data);
    worker.onerror = () => hear({ isOver: true, problem: NO_WORKER });
    worker.postMessage(JSON.parse(key));
  }

  function endAllBut(wanted: readonly string[]): void {
    for (const [key, { worker }] of jobs) {
      if (wanted.includes(key)) continue;
      worker.terminate();
      jobs.delete(key);
    }
  }

  useEffect(() => {
    endAllBut(keys);
    const timer = setTimeout(() => {
      for (const key of keys) if (!jobs.has(key) && !kept?.has(key)) begin(key);
    }, PAUSE);
    return () => clearTimeout(timer);
  }, [keys.join()]);
  useEffect(() => () => endAllBut([]), []);
  return keys.map(
    (key) => jobs.get(key)?.progress ?? { found: kept?.get(key), isOver: !!kept?.has(key) },
  );
}
