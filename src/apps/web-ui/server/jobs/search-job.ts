import type { Search } from '../../../../base/gen/gossip/v1/best_pb.ts';
import type { PreparedGraph } from './prepare.ts';
import type { PreparedSearch } from './prepare-search.ts';
import type { JobEvent, ThreadOptions } from './run-job.ts';
import { createThreadJob, type JobListeners, type ThreadJob } from './thread-job.ts';

/** A search that was submitted to this server. */
export interface SearchJob extends ThreadJob {
  readonly kind: 'search';
  readonly search: PreparedSearch;
  readonly graphs: readonly PreparedGraph[];
  /** Returns its state and progress, given the number of jobs ahead of it in the queue. */
  message(
    before: number,
  ): Pick<Search, 'state' | 'before' | 'problem' | 'percent' | 'hasFinalists'>;
}

/** Creates a queued search. */
export function createSearchJob(
  search: PreparedSearch,
  options: ThreadOptions,
  listeners: JobListeners,
): SearchJob {
  let progress = { percent: 0, hasFinalists: false };

  function handleEvent(event: JobEvent): void {
    if (event.kind !== 'searched') return;
    progress = { percent: event.percent, hasFinalists: event.hasFinalists };
    listeners.onChange();
  }

  const name = `search on ${search.graph.source.name}`;
  const job = createThreadJob(name, { ...options, search }, handleEvent, listeners);
  return {
    ...job,
    kind: 'search',
    search,
    graphs: [search.graph],
    message: (before) => ({ ...job.status(before), ...progress }),
  };
}
