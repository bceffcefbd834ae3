/** Runs a search for faults from start to end: it finds a failing case, shrinks it, and explains it. */
import {
  formatCount,
  inputError,
  msg,
  render,
  type Spelling,
  setting,
} from '../../base/errors/index.ts';
import { judge, type Objection } from '../../simulation/evidence/verdict.ts';
import type { FuzzResult } from '../../simulation/fuzz/public.ts';
import { search, type Tried, type Worker } from '../../simulation/fuzz/search.ts';
import { shrink } from '../../simulation/fuzz/shrink.ts';
import type { Target } from '../../simulation/fuzz/target.ts';
import { CONFIRMATION, runCase } from '../../simulation/fuzz/trial.ts';
import { toFlags } from '../../simulation/requests/to-flags.ts';
import { HANDLER_LIMIT_MS } from '../../simulation/run/executors/watchdog.ts';
import { drawDiagram } from './diagram.ts';
import { explain } from './explanation.ts';
import { formatSteps } from './steps.ts';

/** The defaults of a search. The budget is in milliseconds. */
export const FUZZ_DEFAULTS = { runs: 5000, budget: 300_000 } as const;

/** How to search. */
export interface FindOptions {
  readonly seed: number;
  readonly runs: number;
  /** The time for the search, and again for its last runs to finish and for shrinking, in milliseconds. */
  readonly budget: number;
  readonly signal?: AbortSignal;
  readonly spell: Spelling;
  /** Returns the workers, which must stop when `signal` aborts. */
  createWorkers(signal: AbortSignal): readonly Worker[];
  onProgress?(runs: number): void;
  /** Called between the search and the shrinking. */
  onFound?(runs: number): void;
}

/**
 * Searches for a violation.
 *
 * @throws GossipError `input` if no case fits the target's settings; the signal's reason if it aborts
 */
export async function findViolation(target: Target, options: FindOptions): Promise<FuzzResult> {
  const { seed, runs, budget, signal, createWorkers, onProgress } = options;
  let isOutOfTime = false;

  async function withinTime<Result>(
    ms: number,
    work: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), ms);
    try {
      const result = await work(signal ? AbortSignal.any([signal, stop.signal]) : stop.signal);
      signal?.throwIfAborted();
      isOutOfTime ||= stop.signal.aborted;
      return result;
    } finally {
      clearTimeout(timer);
      stop.abort();
    }
  }

  // Runs in progress get time to finish, because the one that is cut off may be the one that never would.
  const deadline = Date.now() + budget;
  const tried = await withinTime(budget + Math.max(budget, 2 * HANDLER_LIMIT_MS), (limit) =>
    search(createWorkers(limit), { seed, runs, deadline, signal: limit, onProgress }),
  );
  isOutOfTime = tried.isOutOfTime;
  if (tried.runs === 0 && !isOutOfTime) throw inputError(NO_CASE_FITS);
  const { slow: slowRuns, most, failing, evidence } = tried;
  const objection = failing === null ? findObjection(tried) : null;
  const summary = {
    verdict: judge(failing !== null, objection),
    evidence,
    objection: objection && { ...objection, fix: render(objection.fix, options.spell) },
    check: target.property,
    faults: target.kinds,
    seed,
    runs: tried.runs,
    slowRuns,
    most,
  };
  if (failing === null)
    return {
      ...summary,
      isOutOfTime,
      violations: [],
      options: null,
      args: null,
      explanation: null,
      diagram: null,
    };
  options.onFound?.(tried.runs);
  const found = await runCase(target, failing, { periods: CONFIRMATION, signal });
  if (!found?.violations.length) {
    throw inputError(
      'a case failed once, but not when it ran again, so the protocol is not deterministic: keep its state in what "start" returns, and draw with node.random; "gossip protocols check" finds such mistakes',
    );
  }
  const { settings, run, violations } = await withinTime(budget, (limit) =>
    shrink(target, found, limit),
  );
  const [explanation] = await explain(run, [violations[0]], signal);
  return {
    ...summary,
    isOutOfTime,
    violations,
    options: JSON.parse(JSON.stringify(settings)),
    args: toFlags({ ...settings, check: target.property }).flags,
    explanation: formatSteps(explanation),
    diagram: drawDiagram(explanation),
  };
}

const NO_CASE_FITS = msg`no case fits the fixed settings, because faults must end in the first half of a run and leave two nodes, and all items must fit into the run: raise or remove ${setting('duration')}, or remove the fixed faults`;

/** A search passes on its runs with evidence, unless another run did not finish. */
function findObjection({ runs, unfinished, evidence, objection }: Tried): Objection | null {
  if (unfinished > 0 || runs === 0) {
    return {
      reason: 'unfinished',
      problem: `${unfinished > 0 ? `${formatCount(unfinished, 'run')} did not finish` : 'no run finished'} within the time budget`,
      fix: msg`raise ${setting('budget')}, or fix fewer settings`,
    };
  }
  if (evidence.runs > 0) return null;
  return {
    reason: objection!.reason,
    problem: `no run had evidence; in the first, ${objection!.problem}`,
    fix: msg`raise ${setting('runs')}, or fix fewer settings and faults`,
  };
}
