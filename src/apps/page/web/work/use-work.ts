import { useEffect, useState } from 'preact/hooks';
import type { Progress } from './answer-requests.ts';

/** Delay before work begins, in milliseconds, since sliders change requests quickly. */
const PAUSE = 150;

const NO_WORKER =
  'The simulator could not be started. The server may be unreachable or have a newer version: reload the page.';

/**
 * Gives each request to a worker of its own, and returns how far each has come. It never returns what was found for an
 * earlier request. The worker of a request that is no longer made is ended, and the others go on.
 *
 * @param start creates a worker that calls `answerRequests`
 * @param requests plain JSON
 * @param kept finished work by the JSON of its request, which is then not done again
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
