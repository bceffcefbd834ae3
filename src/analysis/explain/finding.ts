/** Runs a search for faults from start to end: it finds a failing case, shrinks it, and explains it. */
import { msg, render, type Spelling, setting } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { judgeCheck, type Objection } from '../../simulator/evidence/verdict.ts';
import type { FuzzResult } from '../../simulator/fuzz/public.ts';
import type { Finding } from '../../simulator/fuzz/run-case.ts';
import { type SearchOptions, type SeriesWorker, search } from '../../simulator/fuzz/search.ts';
import { isStateUnknown, runSeries, type Tried } from '../../simulator/fuzz/series.ts';
import type { Target } from '../../simulator/fuzz/target.ts';
import { toFlags } from '../../simulator/model/notation/to-flags.ts';
import { type Diagnosis, type DiagnosisRequest, diagnose } from './diagnosis.ts';

/** The defaults of a search. The budget is in milliseconds. */
export const FUZZ_DEFAULTS = { runs: 5000, budget: 300_000 } as const;

/** Does all work of a search that runs the protocol. */
export interface FuzzWorker extends SeriesWorker {
  /** See `diagnose`. */
  diagnose(request: DiagnosisRequest, onShrunk: (finding: Finding) => void): Promise<Diagnosis>;
}

/** Returns a worker on the current thread. */
export function createFuzzWorker(target: Target, signal?: AbortSignal): FuzzWorker {
  return {
    runSeries: (series, onRun) => runSeries(target, series, onRun, signal),
    diagnose: (request, onShrunk) => diagnose(target, request, onShrunk, signal),
  };
}

/** How to search. Shrinking gets the budget again. */
export interface FindOptions extends SearchOptions<FuzzWorker> {
  readonly spell: Spelling;
  /** Called with a finding before it is shrunk. */
  onFound?(result: FuzzResult): void;
}

/**
 * Searches for a violation. If the signal aborts, returns the result so far, in which a finding has no explanation.
 *
 * @throws GossipError `input` if no case fits the target's settings
 */
export async function findViolation(target: Target, options: FindOptions): Promise<FuzzResult> {
  const done = new AbortController();
  const signal = AbortSignal.any([options.signal, done.signal]);
  let result: FuzzResult | undefined;
  try {
    const { tried, finder } = await search({ ...options, signal });
    result = summarize(target, tried, options);
    if (tried.failing === null) return result;
    options.onFound?.(result);
    const request = { finding: tried.failing, budget: options.budget };
    const diagnosis = await finder!.diagnose(request, (failing) => {
      result = summarize(target, { ...tried, failing }, options);
    });
    return { ...result, ...diagnosis, isOutOfTime: tried.isOutOfTime || diagnosis.isOutOfTime };
  } catch (error) {
    if (signal.aborted && result !== undefined) return result;
    throw error;
  } finally {
    done.abort();
  }
}

function summarize(
  { property: check, kinds }: Target,
  tried: Tried,
  { seed, spell, signal }: FindOptions,
): FuzzResult {
  const { runs, slow, most, failing, evidence, isOutOfTime, warnings } = tried;
  const objection = failing === null ? findObjection(tried, signal.aborted) : null;
  return {
    verdict: judgeCheck(failing !== null, objection),
    evidence,
    objection: objection && { ...objection, fix: render(objection.fix, spell) },
    check,
    faults: kinds,
    seed,
    runs,
    slowRuns: slow,
    most,
    isOutOfTime,
    warnings,
    violations: failing?.violations ?? [],
    options: failing && JSON.parse(JSON.stringify(failing.settings)),
    args: failing && toFlags({ ...failing.settings, check }).flags,
    cause: null,
    explanation: null,
    diagram: null,
  };
}

/** A search passes on its runs with evidence, unless another run did not finish or could not be checked. */
function findObjection(tried: Tried, isInterrupted: boolean): Objection | null {
  const { runs, unfinished, evidence, objection } = tried;
  if (isInterrupted)
    return {
      reason: 'unfinished',
      problem: 'the search was interrupted',
      fix: 'repeat it, and let it finish',
    };
  if (unfinished > 0 || runs === 0) {
    return {
      reason: 'unfinished',
      problem: `${unfinished > 0 ? `${formatCount(unfinished, 'run')} did not finish` : 'no run finished'} within the time budget`,
      fix: msg`raise ${setting('budget')}, or fix fewer settings`,
    };
  }
  if (isStateUnknown(tried)) return objection;
  if (evidence.runs > 0) return null;
  return {
    reason: objection!.reason,
    problem: `no run had evidence; in the first, ${objection!.problem}`,
    fix: msg`raise ${setting('runs')}, or fix fewer settings and faults`,
  };
}
