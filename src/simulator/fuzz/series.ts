/**
 * The runs of a search form series. The cases of a series share their network and their workload, and each keeps most
 * faults of the one before, and adds a few. A series depends only on the seed and on its number.
 */
import { inputError, msg, setting } from '../../base/errors/index.ts';
import { deriveKey, seedWords, sequence } from '../../base/random/index.ts';
import { findCheckObjection, observeChecks } from '../checks/check-run.ts';
import type { TraceEvent } from '../engine/events/tracing/trace.ts';
import { countEvidence } from '../evidence/evidence.ts';
import { type Evidence, type Objection, sumEvidence } from '../evidence/verdict.ts';
import { MAX_EXACT_ITEMS } from '../plan/model/read-interval.ts';
import { type Aim, drawCase, listExtremes, redrawFaults } from './draw.ts';
import { type Misfit, pickFurthest } from './misfit.ts';
import { confirm, type Finding, type FinishedCase, runCase, toFinding } from './run-case.ts';
import type { Target } from './target.ts';

/** The most runs of a series. */
export const SERIES_RUNS = 6;
/** How many cases a series may draw. The others are unfair, or do not fit the user's settings. */
const SERIES_DRAWS = 10 * SERIES_RUNS;
/** How many messages of a run a fault can aim at. */
const MAX_AIMS = 5000;

/** Final reads cannot show that a read does harm, so one series in this many begins with exact reads. */
const SERIES_PER_EXACT_RUN = 4;

/**
 * The series that begins with the extreme cases. They are slow to run and to shrink, so small cases get the first chance
 * to find a bug, and a tiny search ends before them.
 */
const EXTREME_SERIES = 3;

/** A series to run. */
export interface Series {
  readonly seed: number;
  /** Counted from 0. */
  readonly index: number;
  /** The most runs of drawn cases that it may have. */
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
  /** The last run, if it breaks the property. */
  readonly failing: Finding | null;
  /** The total of the runs with drawn faults that would pass a check on their own. */
  readonly evidence: Evidence;
  /** Why the first of the other runs is no evidence, or why a run's final state is unknown. */
  readonly objection: Objection | null;
  /** Why cases were skipped, if a series has used up its draws. */
  readonly misfit: Misfit | null;
  /** Whether the deadline prevented a run. */
  readonly isOutOfTime: boolean;
  /** How many runs were abandoned. */
  readonly unfinished: number;
  readonly warnings: readonly string[];
}

/** What has been tried before the first run. */
export const NOTHING: Tried = {
  runs: 0,
  slow: 0,
  most: { nodes: 0, items: 0, faults: 0 },
  failing: null,
  evidence: sumEvidence([]),
  objection: null,
  misfit: null,
  isOutOfTime: false,
  unfinished: 0,
  warnings: [],
};

/** Whether a run may hide a violation, because a node did not answer the reads that the user has chosen. */
export function isStateUnknown({ objection }: Tried): boolean {
  return objection?.reason === 'sparse-reads';
}

/** Adds later runs to earlier ones. */
export function addTried(before: Tried, next: Tried): Tried {
  const max = (name: keyof Tried['most']) => Math.max(before.most[name], next.most[name]);
  return {
    runs: before.runs + next.runs,
    slow: before.slow + next.slow,
    most: { nodes: max('nodes'), items: max('items'), faults: max('faults') },
    failing: next.failing,
    evidence: sumEvidence([before.evidence, next.evidence]),
    objection: isStateUnknown(next) ? next.objection : (before.objection ?? next.objection),
    misfit: pickFurthest(before.misfit, next.misfit),
    isOutOfTime: before.isOutOfTime || next.isOutOfTime,
    unfinished: before.unfinished + next.unfinished,
    warnings: [...new Set([...before.warnings, ...next.warnings])],
  };
}

/**
 * Runs a series until it finds a violation.
 *
 * @param onRun called with the total so far after each run that has passed
 * @throws GossipError `input` if a violation cannot be confirmed; the signal's reason if it aborts
 */
export async function runSeries(
  target: Target,
  { seed, index, runs, deadline }: Series,
  onRun: (tried: Tried) => void,
  signal?: AbortSignal,
): Promise<Tried> {
  const startRandom = () => sequence(deriveKey([...seedWords(seed), index]));
  let tried = NOTHING;

  /** Confirms a case, and returns whether it has passed. If so, it counts as `passedRuns` runs. */
  async function count(finished: FinishedCase, passedRuns = 1): Promise<boolean> {
    const final = await confirmOrThrow(target, finished, signal);
    const { nodes, faults } = finished.case;
    const most = { nodes, items: Number(finished.settings.items), faults: faults.length };
    const counted = { ...NOTHING, runs: 1, most, warnings: final.warnings ?? [] };
    if (final.violations.length > 0) {
      tried = addTried(tried, { ...counted, failing: toFinding(final) });
      return false;
    }
    const slow = finished.violations.length > 0 ? 1 : 0;
    tried = addTried(tried, {
      ...counted,
      ...assess(final),
      slow: passedRuns * slow,
      runs: passedRuns,
    });
    onRun(tried);
    return true;
  }

  for (const extreme of index === EXTREME_SERIES ? listExtremes(startRandom(), target) : []) {
    if (Date.now() > deadline) return { ...tried, isOutOfTime: true };
    const finished = await runCase(target, extreme, { signal });
    // A search reports no more runs than it was asked for.
    if (finished !== null && !(await count(finished, 0))) return tried;
  }

  const random = startRandom();
  let { drawn, kinds } = drawCase(random, target);
  let messages: Aim[] = [];
  let drawnRuns = 0;
  let misfit: Misfit | null = null;
  const onMisfit = (next: Misfit) => {
    misfit = pickFurthest(misfit, next);
  };
  for (let draws = 0; draws < SERIES_DRAWS; draws++) {
    if (Date.now() > deadline) return { ...tried, isOutOfTime: true };
    // The network itself may not fit the user's settings.
    if (drawnRuns === 0 && draws > 0) ({ drawn, kinds } = drawCase(random, target));
    const next = redrawFaults(random, drawn, kinds, messages, target.hasViews);
    const sent: Aim[] = [];
    const onEvent = (event: TraceEvent) => {
      if (event.event === 'message' && event.sent >= 0 && sent.length < MAX_AIMS) sent.push(event);
    };
    const isSmall = Number(target.given.items ?? next.items) <= MAX_EXACT_ITEMS;
    const hasExactReads = isSmall && drawnRuns === 0 && index % SERIES_PER_EXACT_RUN === 0;
    const finished = await runCase(
      target,
      { ...next, hasExactReads },
      { signal, onEvent, onMisfit },
    );
    if (finished === null) continue;
    if (!(await count(finished)) || ++drawnRuns === runs) return tried;
    drawn = next;
    messages = sent.sort((a, b) => a.sent - b.sent);
  }
  return { ...tried, misfit };
}

/** An extreme case can break a property, but a search must not pass on it: it shows nothing about the drawn faults. */
const NO_DRAWN_FAULT: Objection = {
  reason: 'missed-fault',
  problem: 'no fault was drawn',
  fix: msg`raise ${setting('runs')}`,
};

function assess(finished: FinishedCase): Partial<Tried> {
  const observation = observeChecks(finished.run, [finished]);
  const objection =
    findCheckObjection(observation) ?? (finished.case.faults.length === 0 ? NO_DRAWN_FAULT : null);
  return objection ? { objection } : { evidence: countEvidence(observation) };
}

async function confirmOrThrow(
  target: Target,
  finished: FinishedCase,
  signal?: AbortSignal,
): Promise<FinishedCase> {
  let misfit: Misfit | undefined;
  const onMisfit = (found: Misfit) => {
    misfit = found;
  };
  const final = await confirm(target, finished, { signal, onMisfit });
  if (final !== null) return final;
  throw inputError(
    msg`in one case, ${finished.violations[0].text}, but this cannot be confirmed with a longer quiet period, because ${misfit!.text}`,
  );
}
