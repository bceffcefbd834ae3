/**
 * Searches for a case that breaks a property. The runs form series: the cases of a series share their network and their
 * workload, and each keeps most faults of the one before, and adds a few. A series depends only on the seed and on its
 * number, so any number of threads finds the same case.
 */
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { deriveKey, seedWords, sequence } from '../../base/random/index.ts';
import type { TraceEvent } from '../../engine/events/tracing/trace.ts';
import { observeChecks } from '../checks/check-run.ts';
import { countEvidence, findMissingEvidence } from '../evidence/evidence.ts';
import { type Evidence, type Objection, sumEvidence } from '../evidence/verdict.ts';
import type { Case } from './case.ts';
import { type Aim, drawCase, redrawFaults } from './draw.ts';
import type { Target } from './target.ts';
import { CONFIRMATION, runCase, type Trial } from './trial.ts';

const SERIES_RUNS = 6;
/** How many cases a series may draw. The others are unfair, or do not fit the user's settings. */
const SERIES_DRAWS = 10 * SERIES_RUNS;
/** How many messages of a run a fault can aim at. */
const MAX_AIMS = 5000;

/** A series to run. */
export interface Series {
  readonly seed: number;
  /** Counted from 0. */
  readonly index: number;
  /** The most runs that it may have. */
  readonly runs: number;
  /** No run begins after this time, in milliseconds since the epoch. */
  readonly deadline: number;
}

/** What a search, or one series of it, has tried. */
export interface Tried {
  readonly runs: number;
  /** The runs whose violation went away with a longer quiet period. */
  readonly slow: number;
  /** The largest number of nodes, of items and of faults in any run. */
  readonly most: Readonly<Record<'nodes' | 'items' | 'faults', number>>;
  /** The case of the last run, if it breaks the property. */
  readonly failing: Case | null;
  /** The total of the runs that would pass a check on their own. */
  readonly evidence: Evidence;
  /** Why the first of the other runs would not. */
  readonly objection: Objection | null;
  /** Whether the deadline prevented a run. */
  readonly isOutOfTime: boolean;
  /** How many runs were abandoned. */
  readonly unfinished: number;
}

const NOTHING: Tried = {
  runs: 0,
  slow: 0,
  most: { nodes: 0, items: 0, faults: 0 },
  failing: null,
  evidence: sumEvidence([]),
  objection: null,
  isOutOfTime: false,
  unfinished: 0,
};

function add(before: Tried, next: Tried): Tried {
  const max = (name: keyof Tried['most']) => Math.max(before.most[name], next.most[name]);
  return {
    runs: before.runs + next.runs,
    slow: before.slow + next.slow,
    most: { nodes: max('nodes'), items: max('items'), faults: max('faults') },
    failing: next.failing,
    evidence: sumEvidence([before.evidence, next.evidence]),
    objection: before.objection ?? next.objection,
    isOutOfTime: before.isOutOfTime || next.isOutOfTime,
    unfinished: before.unfinished + next.unfinished,
  };
}

/**
 * Runs a series until it finds a violation.
 *
 * @throws GossipError `input` if a violation cannot be confirmed; the signal's reason if it aborts
 */
export async function runSeries(
  target: Target,
  { seed, index, runs, deadline }: Series,
  signal?: AbortSignal,
): Promise<Tried> {
  const random = sequence(deriveKey([...seedWords(seed), index]));
  let { drawn, kinds } = drawCase(random, target);
  let messages: Aim[] = [];
  let tried = NOTHING;
  for (let draws = 0; draws < SERIES_DRAWS && tried.runs < runs && !tried.failing; draws++) {
    if (Date.now() > deadline) return { ...tried, isOutOfTime: true };
    // The network itself may not fit the user's settings.
    if (tried.runs === 0 && draws > 0) ({ drawn, kinds } = drawCase(random, target));
    const next = redrawFaults(random, drawn, kinds, messages, target.hasViews);
    const sent: Aim[] = [];
    const onEvent = (event: TraceEvent) => {
      if (event.event === 'message' && event.sent >= 0 && sent.length < MAX_AIMS) sent.push(event);
    };
    const trial = await runCase(target, next, { signal, onEvent });
    if (trial === null) continue;
    const isSuspect = trial.violations.length > 0;
    const final = isSuspect && !trial.isStuck ? await runLonger(target, trial, signal) : trial;
    const isFailing = final.violations.length > 0;
    const most = {
      nodes: next.nodes,
      items: Number(trial.settings.items),
      faults: next.faults.length,
    };
    tried = add(tried, {
      ...NOTHING,
      ...(!isFailing && weigh(final)),
      runs: 1,
      slow: +(isSuspect && !isFailing),
      most,
      failing: isFailing ? next : null,
    });
    drawn = next;
    messages = sent.sort((a, b) => a.sent - b.sent);
  }
  return tried;
}

function weigh(trial: Trial): Partial<Tried> {
  const observation = observeChecks(trial.run, [trial]);
  const objection = findMissingEvidence(observation);
  return objection ? { objection } : { evidence: countEvidence(observation) };
}

/** Runs a failing case again with a longer quiet period. */
async function runLonger(target: Target, suspect: Trial, signal?: AbortSignal): Promise<Trial> {
  const longer = await runCase(target, suspect.case, { signal, periods: CONFIRMATION });
  if (longer !== null) return longer;
  throw inputError(
    msg`in one case, ${suspect.violations[0].text}, but this cannot be confirmed, because a longer run would exceed the limits on items or time: lower ${setting('quiet')}, or raise ${setting('itemInterval')}`,
  );
}

/** Runs a series, in this thread or in another. It must reject when the search's signal aborts. */
export type Worker = (series: Series) => Promise<Tried>;

/** The size of a search. */
export interface SearchOptions extends Omit<Series, 'index'> {
  /** Abandons the runs that are in progress. */
  readonly signal: AbortSignal;
  /** Called with the number of runs that a series has added. */
  onProgress?(runs: number): void;
}

/** Runs series until the first of them that finds a violation is known, and returns what was tried up to there. */
export async function search(
  workers: readonly Worker[],
  { seed, runs, deadline, signal, onProgress }: SearchOptions,
): Promise<Tried> {
  const finished = new Map<number, Tried>();
  let [next, end] = [0, Math.ceil(runs / SERIES_RUNS)];

  async function work(worker: Worker): Promise<void> {
    while (next < end) {
      const index = next++;
      const tried = await worker({
        seed,
        index,
        runs: Math.min(SERIES_RUNS, runs - index * SERIES_RUNS),
        deadline,
      }).catch((error) =>
        signal.aborted ? { ...NOTHING, isOutOfTime: true, unfinished: 1 } : Promise.reject(error),
      );
      finished.set(index, tried);
      if (tried.failing) end = Math.min(end, index + 1);
      onProgress?.(tried.runs);
      if (tried.isOutOfTime) return;
    }
  }

  await Promise.all(workers.map(work));
  const counted = [...finished].filter(([index]) => index < end).sort(([a], [b]) => a - b);
  return counted.map(([, tried]) => tried).reduce(add, NOTHING);
}
