import type { MessageInitShape } from '@bufbuild/protobuf';
import type { SearchSchema } from '../../../../base/gen/gossip/v1/best_pb.ts';
import { shellPath } from '../../../../base/text/index.ts';
import { spellFlag } from '../../../../simulator/model/notation/to-flags.ts';
import type { PreparedGraph } from './prepare.ts';
import type { PreparedSearch } from './prepare-search.ts';
import type { JobEvent, SearchAnswer, ThreadOptions } from './run-job.ts';
import { createThreadJob, type JobListeners, type ThreadJob } from './thread-job.ts';

/** A search that was submitted to this server. */
export interface SearchJob extends ThreadJob {
  readonly kind: 'search';
  readonly graphs: readonly PreparedGraph[];
  /** Returns its current state, given the number of jobs ahead of it in the queue. */
  message(before: number): MessageInitShape<typeof SearchSchema>;
  /** Returns its answer, or null if it has none. */
  answer(): SearchAnswer | null;
}

/** Creates a queued search. */
export function createSearchJob(
  search: PreparedSearch,
  options: ThreadOptions,
  listeners: JobListeners,
): SearchJob {
  const { paths, conditions, flags } = search;
  const graph = search.graph.source.name;
  const settings = spellFlag({ ...conditions, ...flags });
  const command = ['gossip best', ...paths.map(shellPath), settings].join(' ');
  let progress = { percent: 0, hasFinalists: false };
  let answer: SearchAnswer | null = null;

  function handleEvent(event: JobEvent): void {
    if (event.kind === 'answer') answer = event.answer;
    if (event.kind !== 'trials') return;
    progress = { percent: event.percent, hasFinalists: event.hasFinalists };
    listeners.onChange();
  }

  const job = createThreadJob(`search on ${graph}`, { ...options, search }, handleEvent, listeners);
  return {
    ...job,
    kind: 'search',
    graphs: [search.graph],
    message: (before) => ({ ...job.status(before), graph, command, ...progress }),
    answer: () => answer,
  };
}
