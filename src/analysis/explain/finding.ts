/** Runs a search for faults from start to end: it finds a failing case, shrinks it, and explains it. */
import { inputError, msg, type Settings, setting } from '../../base/errors/index.ts';
import type { Property, Violation } from '../../simulation/checks/properties.ts';
import type { FuzzedFault } from '../../simulation/fuzz/case.ts';
import { search, type Tried, type Worker } from '../../simulation/fuzz/search.ts';
import { shrink } from '../../simulation/fuzz/shrink.ts';
import type { Target } from '../../simulation/fuzz/target.ts';
import { CONFIRMATION, runCase } from '../../simulation/fuzz/trial.ts';
import { toFlags } from '../../simulation/requests/to-flags.ts';
import { drawDiagram } from './diagram.ts';
import { explain } from './explanation.ts';
import { formatSteps } from './steps.ts';

/** The defaults of a search. The budget is in milliseconds. */
export const FUZZ_DEFAULTS = { runs: 5000, budget: 300_000 } as const;

/** What a search has tried and found. */
export interface FuzzResult {
  /** The property that was checked. */
  readonly check: Property;
  /** The kinds of faults that were drawn. */
  readonly faults: readonly FuzzedFault[];
  readonly seed: number;
  /** How many runs were checked, up to the first violation. */
  readonly runs: number;
  /** How many of them broke the property after the quiet period, but no longer after five times as long. */
  readonly slowRuns: number;
  /** The largest number of nodes, of items and of drawn faults in any run. */
  readonly most: Tried['most'];
  /** Whether the time budget ended the search or the shrinking. The result then depends on the machine's speed. */
  readonly isOutOfTime: boolean;
  /** The violations of the shrunk case. Empty if no run broke the property, which is no proof that none can. */
  readonly violations: readonly Violation[];
  /** The shrunk case as options of `simulate`; null without a violation, like the fields below. */
  readonly options: Settings | null;
  /** The same case as flags of `gossip run`, with `--check`. */
  readonly args: readonly string[] | null;
  /** The events that matter for the first violation, one per line. */
  readonly explanation: readonly string[] | null;
  /** The same events as a sequence diagram, in SVG. */
  readonly diagram: string | null;
}

/** How to search. */
export interface FindOptions {
  readonly seed: number;
  readonly runs: number;
  /** The time for the search, and again for shrinking, in milliseconds. */
  readonly budget: number;
  readonly signal?: AbortSignal;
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

  async function withBudget<Result>(
    work: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const stop = new AbortController();
    const timer = setTimeout(() => stop.abort(), budget);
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

  const tried = await withBudget((limit) =>
    search(createWorkers(limit), { seed, runs, signal: limit, onProgress }),
  );
  if (tried.runs === 0) throw createNoRunsError(isOutOfTime);
  const { slow: slowRuns, most, failing } = tried;
  const summary = {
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
  const { settings, run, violations } = await withBudget((limit) => shrink(target, found, limit));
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

function createNoRunsError(isOutOfTime: boolean): Error {
  return inputError(
    isOutOfTime
      ? msg`no run finished within the time budget: raise ${setting('budget')}, or fix fewer settings`
      : msg`no case fits the fixed settings, because faults must end in the first half of a run, and leave two nodes: remove ${setting('duration')} or the fixed faults`,
  );
}
