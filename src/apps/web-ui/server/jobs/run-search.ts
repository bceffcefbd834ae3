/** The work of a search's thread: the trials, the new runs and the answer of `gossip best`. */
import { setImmediate } from 'node:timers/promises';
import { warnings as toWarningNotes } from '../../../../analysis/answer/answer.ts';
import { createBestAnswer } from '../../../../analysis/best/answer.ts';
import { planEntrants, planFinalists } from '../../../../analysis/best/plan-search.ts';
import { searchBest, warnOfEntrants } from '../../../../analysis/best/search.ts';
import { type Message, render } from '../../../../base/errors/index.ts';
import type { Settings } from '../../../../base/schema/record.ts';
import {
  createExecutor,
  createMeasurer,
  recordRounds,
  runSimulations,
} from '../../../../simulator/index.ts';
import { openProtocols, openStrategies } from '../../../../simulator/plugins/index.ts';
import { openStorageToWrite } from '../../../../storage/index.ts';
import { formatWinnerCommands } from '../../../cli/best/command-lines.ts';
import { spellLabel } from '../../web/labels.ts';
import { type PreparedSearch, planConditions } from './prepare-search.ts';
import type { Post, ThreadOptions } from './run-job.ts';

/** The input of the worker thread that runs a search. */
export interface SearchRequest extends ThreadOptions {
  readonly search: PreparedSearch;
}

/** Searches in this thread, stores the new runs of the finalists, and posts the answer. */
export async function runSearch(
  request: SearchRequest,
  post: Post,
  signal: AbortSignal,
): Promise<void> {
  const { results, environment, jobs, timestamp } = request;
  const { conditions, sources, flags } = request.search;
  const sample = flags.sample ?? null;
  const spell = (text: Message) => render(text, spellLabel);
  const log = (text: Message) => post({ kind: 'notice', text: spell(text) });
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
    // Lets the message that cancels the search arrive.
    doWork: (work) => setImmediate().then(work),
    onPercent(reached) {
      percent = reached;
      post({ kind: 'trials', percent, hasFinalists: false });
    },
  });
  post({ kind: 'trials', percent, hasFinalists: true });

  const plans = (await planFinalists(planner, search)).map(({ plan }) => plan);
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
    onRun() {},
  });

  const answer = createBestAnswer(search, completed, spellLabel);
  warnings.push(...warnOfEntrants(entrants), ...plans.flatMap((plan) => plan.warnings));
  const notes = [...answer.notes, ...toWarningNotes('caveat', ...new Set(warnings.map(spell)))];
  post({
    kind: 'answer',
    answer: {
      answer: JSON.stringify({ headline: answer.headline, tables: answer.tables, notes }),
      folders: answer.finalists.map(({ folder }) => folder),
      ...formatWinnerCommands(answer, completed, request.search),
    },
  });
}
