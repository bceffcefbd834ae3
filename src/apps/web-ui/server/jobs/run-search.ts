/** The work of a search's thread: the trials, the new runs and the answer of `gossip best`. */
import { planEntrants, planFinalists } from '../../../../analysis/best/plan-search.ts';
import { searchBest, warnOfEntrants } from '../../../../analysis/best/search.ts';
import { writeSearch } from '../../../../analysis/results/searches.ts';
import { type Message, render } from '../../../../base/errors/index.ts';
import type { Settings } from '../../../../base/schema/record.ts';
import {
  countRuns,
  createExecutor,
  createMeasurer,
  recordRounds,
  runSimulations,
} from '../../../../simulator/index.ts';
import { openProtocols, openStrategies } from '../../../../simulator/plugins/index.ts';
import { openStorageToWrite } from '../../../../storage/index.ts';
import { withAnswer, withFinalists } from '../../../cli/best/search-record.ts';
import { spellLabel } from '../../web/labels.ts';
import { type PreparedSearch, planConditions } from './prepare-search.ts';
import type { Post, ThreadOptions } from './run-job.ts';

/** The input of the worker thread that runs a search. */
export interface SearchRequest extends ThreadOptions {
  readonly search: PreparedSearch;
}

/** Searches in this thread, and stores the new runs of the finalists and the answer. */
export async function runSearch(
  request: SearchRequest,
  post: Post,
  signal: AbortSignal,
): Promise<void> {
  const { results, environment, jobs, timestamp } = request;
  const { conditions, sources, draft } = request.search;
  const sample = draft.given.flags.sample ?? null;
  const log = (text: Message) => post({ kind: 'notice', text: render(text, spellLabel) });
  const warnings: Message[] = [];
  const notice = (text: Message) => void warnings.push(text);

  // A problem with the storage should not wait for the end of a long search.
  const storage = await openStorageToWrite(results, environment, { notice: log, signal });
  const strategies = openStrategies(request.strategies, openProtocols(request.protocols));
  const planner = (further: Settings) =>
    planConditions({ ...conditions, ...further }, sources, strategies, warnings);
  const entrants = await planEntrants(planner, strategies);
  const measurer = createMeasurer({ jobs, exact: false, sample, signal, notice });

  let percent = 0;
  post({ kind: 'measured' });
  const search = await searchBest(entrants, {
    effort: 1,
    signal,
    executors: [recordRounds(createExecutor())],
    measurer,
    onPercent(reached) {
      percent = reached;
      post({ kind: 'searched', percent, hasFinalists: false });
    },
  });
  const plans = (await planFinalists(planner, search)).map(({ plan }) => plan);
  await writeSearch(storage, withFinalists(draft, plans, timestamp));
  const afterTrials = percent;
  let finished = 0;
  post({ kind: 'searched', percent, hasFinalists: true });
  const completed = await runSimulations(plans, {
    storage,
    measurer,
    jobs: 1,
    processes: null,
    history: 'none',
    sample,
    timestamp,
    signal,
    notice,
    onRun() {
      const reached = afterTrials + ((100 - afterTrials) * ++finished) / countRuns(plans);
      if (reached < percent + 1) return;
      percent = Math.floor(reached);
      post({ kind: 'searched', percent, hasFinalists: true });
    },
  });

  warnings.push(...warnOfEntrants(entrants));
  await writeSearch(storage, withAnswer(draft, search, completed, warnings, timestamp));
}
