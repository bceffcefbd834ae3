import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import type { BestService, StartSearchRequest } from '../../../../base/gen/gossip/v1/best_pb.ts';
import { accepted, enforceSearchLimits, type JobLimits } from './admission.ts';
import type { JobQueue } from './job-queue.ts';
import type { Notifier } from './notifier.ts';
import type { PreparedSearch, SearchPreparation } from './prepare-search.ts';
import type { SearchJob } from './search-job.ts';

/** The handlers of gossip.v1.BestService. */
export type SearchHandlers = ServiceImpl<typeof BestService>;

/** What searches share with the simulations of a server. */
interface SearchContext {
  readonly queue: JobQueue;
  /** Notifies after each change of any job. */
  readonly notifier: Notifier;
  readonly limits: JobLimits;
  prepare(request: StartSearchRequest): Promise<SearchPreparation>;
  createJob(search: PreparedSearch): SearchJob;
}

/** Creates the handlers that start, watch and cancel searches. */
export function createSearchHandlers(context: SearchContext): SearchHandlers {
  const { queue, notifier, limits, prepare, createJob } = context;

  function find(id: string): SearchJob {
    const job = queue.searches().find((search) => search.id === id);
    if (job !== undefined) return job;
    throw new ConnectError(
      'no current or recent search has this id; start it again with the same seed to get the same answer',
      Code.NotFound,
    );
  }

  return {
    async startSearch(request) {
      const { search, warnings, read } = accepted(await prepare(request));
      enforceSearchLimits(limits, search.graph.source, queue.countWaiting(1));
      const notes = { warnings: [...warnings], read: [...read] };
      if (request.onlyCheck) return notes;
      const job = createJob(search);
      queue.add(job);
      queue.advance();
      return { id: job.id, ...notes };
    },
    async *watchSearches(_, { signal }) {
      let sent = '';
      signal.addEventListener('abort', notifier.notify);
      try {
        while (!signal.aborted && !queue.isStopped()) {
          const notified = notifier.next();
          const searches = queue.searches().map((job) => job.message(queue.countAhead(job)));
          // Most notifications are about simulations.
          const current = JSON.stringify(searches);
          if (current !== sent) yield { searches };
          sent = current;
          await notified;
        }
      } finally {
        signal.removeEventListener('abort', notifier.notify);
      }
    },
    getSearchAnswer({ id }) {
      const answer = find(id).answer();
      if (answer !== null) return answer;
      throw new ConnectError(
        'this search has not finished: WatchSearches says whether it still runs',
        Code.FailedPrecondition,
      );
    },
    async cancelSearch({ id }) {
      const job = find(id);
      job.cancel();
      await job.over;
      return {};
    },
  };
}
