import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect';
import { readSearch } from '../../../../analysis/results/searches.ts';
import type { BestService, StartSearchRequest } from '../../../../base/gen/gossip/v1/best_pb.ts';
import type { Storage } from '../../../../storage/index.ts';
import {
  describeSearch,
  type ListedSearch,
  listSearches,
  toAnswerMessage,
  toSearchMessage,
  withGraphFile,
} from '../stored/searches.ts';
import { accepted, enforceSearchLimits, type JobLimits } from './admission.ts';
import type { JobQueue } from './job-queue.ts';
import type { Notifier } from './notifier.ts';
import type { PreparedSearch, SearchPreparation } from './prepare-search.ts';
import type { SearchJob } from './search-job.ts';

/** The handlers of gossip.v1.BestService. */
export type SearchHandlers = ServiceImpl<typeof BestService>;

/** What searches share with the simulations of a server. */
interface SearchContext {
  readonly storage: Storage;
  readonly queue: JobQueue;
  /** Notifies after each change of any job. */
  readonly notifier: Notifier;
  readonly limits: JobLimits;
  prepare(request: StartSearchRequest): Promise<SearchPreparation>;
  createJob(search: PreparedSearch): SearchJob;
}

/** Creates the handlers that start, watch and cancel searches, and read the stored ones. */
export function createSearchHandlers(context: SearchContext): SearchHandlers {
  const { storage, queue, notifier, limits, prepare, createJob } = context;

  function findJob(id: string): SearchJob {
    return (
      listLatestJobs(queue).get(id) ??
      throwNotFound('no current or recent search has this id; start it with StartSearch')
    );
  }

  /** Queues a search, unless the same one waits or runs. */
  function start(search: PreparedSearch, isOnlyCheck = false): void {
    const isNew = listLatestJobs(queue).get(search.draft.record.id)?.isOver() ?? true;
    enforceSearchLimits(limits, search.graph.source, queue.countWaiting(isNew ? 1 : 0));
    if (isOnlyCheck || !isNew) return;
    queue.add(createJob(search));
    queue.advance();
  }

  return {
    async startSearch(request) {
      const { search, warnings, read } = accepted(await prepare(request));
      start(search, request.onlyCheck);
      const id = request.onlyCheck ? '' : search.draft.record.id;
      return { id, warnings: [...warnings], read: [...read] };
    },
    restartSearch({ id }) {
      start(findJob(id).search);
      return {};
    },
    async *watchSearches(_, { signal }) {
      let sent = '';
      let stored: ListedSearch[] = [];
      let ended = -1;
      signal.addEventListener('abort', notifier.notify);
      try {
        while (!signal.aborted && !queue.isStopped()) {
          const notified = notifier.next();
          if (ended !== queue.ended()) {
            ended = queue.ended();
            stored = await listSearches(storage);
            // Another job may have ended in the meantime.
            continue;
          }
          const searches = listMessages(queue, stored);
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
    async getSearchAnswer({ id }) {
      const search = await readSearch(storage, id);
      if (search?.answer) return toAnswerMessage(search.answer, search.folders);
      if (search === null) findJob(id);
      throw new ConnectError(
        'this search has not finished: WatchSearches says whether it still runs',
        Code.FailedPrecondition,
      );
    },
    async getSearchGraph({ id }) {
      const { graphYaml } = (await readSearch(storage, id)) ?? findJob(id).search.draft.record;
      if (graphYaml === null) throwNotFound('this search has no graph_file: use your own file');
      return { yaml: graphYaml.toWellFormed() };
    },
    async cancelSearch({ id }) {
      const job = findJob(id);
      job.cancel();
      await job.over;
      return {};
    },
  };
}

function throwNotFound(message: string): never {
  throw new ConnectError(message, Code.NotFound);
}

/** Returns the last job of each search by its id, since a search that runs again keeps it. */
function listLatestJobs(queue: JobQueue): Map<string, SearchJob> {
  return new Map(queue.searches().map((job) => [job.search.draft.record.id, job]));
}

/** Returns WatchSearchesResponse.searches. */
function listMessages(queue: JobQueue, stored: readonly ListedSearch[]) {
  const answered = new Set(stored.flatMap(({ id, answer }) => (answer ? id : [])));
  const jobs = listLatestJobs(queue);
  for (const [id, job] of jobs) if (job.isOver() && answered.has(id)) jobs.delete(id);
  const fromJobs = [...jobs.values()].map((job) => ({
    ...job.message(queue.countAhead(job)),
    ...describeSearch(withGraphFile(job.search.draft.record)),
    mayRestart: job.isOver(),
  }));
  return [...fromJobs, ...stored.filter(({ id }) => !jobs.has(id)).map(toSearchMessage)];
}
