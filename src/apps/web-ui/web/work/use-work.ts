import { useEffect, useState } from 'preact/hooks';
import { type Message, render } from '../../../../base/errors/index.ts';
import { spellLabel } from '../labels.ts';
import type { Progress } from './answer-requests.ts';

/** The debounce delay before work starts, in milliseconds. Moving a slider changes the requests rapidly. */
const DEBOUNCE_MS = 150;

/** The problem of a worker whose script did not load. */
export const NO_WORKER =
  'The simulator could not be started. The server may be unreachable, or it may have been updated since this page was loaded: reload the page.';

/** Spells the settings in a worker's error. The page does that, so that no worker loads the labels of the form. */
export function spellProblem<Found>({
  problem,
  ...rest
}: Progress<Found, Message>): Progress<Found> {
  return problem === undefined ? rest : { ...rest, problem: render(problem, spellLabel) };
}

/**
 * Runs each request in its own worker, and returns the progress of each. Never returns a stale result from an earlier
 * request. When a request is removed from the list, its worker is terminated; the other workers keep running.
 *
 * @param start creates a worker that calls `answerRequests`
 * @param requests JSON-serializable requests
 * @param cache a cache of finished results, keyed by the JSON of the request. Cached requests are not run again
 */
export function useWork<Found>(
  start: () => Worker,
  requests: readonly object[],
  cache?: Map<string, Found>,
): Progress<Found>[] {
  const keys = requests.map((request) => JSON.stringify(request));
  const [jobs] = useState(() => new Map<string, { worker: Worker; progress?: Progress<Found> }>());
  const [, setChanges] = useState(0);

  function begin(key: string): void {
    const worker = start();
    jobs.set(key, { worker });
    const onProgress = (progress: Progress<Found>) => {
      if (jobs.get(key)?.worker !== worker) return;
      jobs.set(key, { worker, progress });
      if (progress.isOver) worker.terminate();
      if (progress.isOver && progress.found !== undefined) cache?.set(key, progress.found);
      setChanges((changes) => changes + 1);
    };
    worker.onmessage = ({ data }) => onProgress(spellProblem(data));
    worker.onerror = () => onProgress({ isOver: true, problem: NO_WORKER });
    worker.postMessage(JSON.parse(key));
  }

  function terminateAllExcept(wanted: readonly string[]): void {
    for (const [key, { worker }] of jobs) {
      if (wanted.includes(key)) continue;
      worker.terminate();
      jobs.delete(key);
    }
  }

  useEffect(() => {
    terminateAllExcept(keys);
    const timer = setTimeout(() => {
      for (const key of keys) if (!jobs.has(key) && !cache?.has(key)) begin(key);
    }, DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [keys.join()]);
  useEffect(() => () => terminateAllExcept([]), []);
  return keys.map(
    (key) => jobs.get(key)?.progress ?? { found: cache?.get(key), isOver: !!cache?.has(key) },
  );
}
