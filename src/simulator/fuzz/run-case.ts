/** Turns a case into the settings of an ordinary simulation, and checks its one run. */
import { GossipError } from '../../base/errors/index.ts';
import type { Settings } from '../../base/schema/record.ts';
import { microseconds } from '../../base/schema/units.ts';
import {
  type CheckedRun,
  type CheckOptions,
  checkRun,
  type RunCheck,
} from '../checks/check-run.ts';
import { type Case, formatTime, listChanges, toEntry } from './case.ts';
import { explainRefusal, findUnfairness, type Misfit } from './misfit.ts';
import type { Target } from './target.ts';

/** A violation counts only if it is still there after this many quiet periods. Otherwise, the protocol is only slow. */
const CONFIRMATION = 5;

/** A case and how it failed. It is plain data, so that threads can share it. */
export interface Finding extends Pick<RunCheck, 'violations' | 'isStuck'> {
  readonly case: Case;
  /** The request of the simulation. */
  readonly settings: Settings;
}

/** A case that has run. */
export interface FinishedCase extends Finding, RunCheck {
  readonly run: CheckedRun;
}

/** How to run a case. */
export interface CaseOptions extends CheckOptions {
  /** Called with the reason if the case does not run. */
  onMisfit?(misfit: Misfit): void;
}

/** Returns the plain data of a finished case. */
export function toFinding({ case: drawn, settings, violations, isStuck }: FinishedCase): Finding {
  return { case: drawn, settings, violations, isStuck };
}

/**
 * Runs a case. Returns null instead if it is unfair, or does not fit the settings that the user has given.
 *
 * @param periods how many quiet periods follow the faults
 * @throws the signal's reason if it aborts
 */
export async function runCase(
  target: Target,
  drawn: Case,
  options: CaseOptions = {},
  periods = 1,
): Promise<FinishedCase | null> {
  options.signal?.throwIfAborted();
  const settings = toSettings(target, drawn, periods);
  try {
    const run = await target.plan(settings);
    const misfit = findUnfairness(target, run, drawn);
    if (misfit !== null) {
      options.onMisfit?.(misfit);
      return null;
    }
    const check = await checkRun(run, options);
    const isUndecided = check.observed.lacksReply && check.violations.length === 0;
    if (!isUndecided || !target.choosesReads) return { case: drawn, settings, run, ...check };
  } catch (error) {
    if (!(error instanceof GossipError && error.code === 'input')) throw error;
    options.onMisfit?.(explainRefusal(target, settings, error));
    return null;
  }
  // A final read has no time to wait for its reply. Exact reads tell a slow node from a deadlocked one.
  return runCase(
    target,
    { ...drawn, hasExactReads: true },
    { ...options, onEvent: undefined },
    periods,
  );
}

/**
 * Runs a case again with a longer quiet period, if that may heal its violations. A protocol may limit its
 * rate, so the period keeps growing for as long as that brings missing items. Returns like `runCase`.
 */
export async function confirm(
  target: Target,
  finished: FinishedCase | null,
  options: CaseOptions = {},
): Promise<FinishedCase | null> {
  if (finished === null || finished.violations.length === 0 || finished.isStuck) return finished;
  let shorter = finished;
  for (let periods = CONFIRMATION; ; periods *= CONFIRMATION) {
    const longer = await runCase(target, shorter.case, options, periods);
    if (longer === null || target.property !== 'delivery' || !isCatchingUp(shorter, longer))
      return longer;
    shorter = longer;
  }
}

/** Whether a longer run still lacks items, but has some that the shorter run lacked. */
function isCatchingUp(shorter: FinishedCase, longer: FinishedCase): boolean {
  const listLacking = ({ violations }: FinishedCase) =>
    violations.filter(({ item }) => item !== undefined).map(({ node, item }) => `${node} ${item}`);
  const before = listLacking(shorter);
  const after = new Set(listLacking(longer));
  // A protocol that loses more than it gains would never be done.
  if (after.size === 0 || after.size > before.length) return false;
  return before.some((pair) => !after.has(pair));
}

function toSettings(
  { given, property, quiet, fixedFaults, choosesReads }: Target,
  drawn: Case,
  periods: number,
): Settings {
  const { nodes, peers, latency, jitter, seed, faults } = drawn;
  const faultsEnd = Math.max(fixedFaults.end, ...listChanges(drawn));
  // A protocol that backs off may need as long to recover as the faults have lasted.
  const period = Math.max(quiet, faultsEnd);
  const interval =
    given.itemInterval === undefined
      ? drawn.interval
      : microseconds(`${given.itemInterval}`) / 1000;
  // For `recovery`, a fixed duration must hold three rests: two with items, which are rounded up to a whole interval,
  // and one in which the last item arrives.
  const room =
    given.duration === undefined
      ? Infinity
      : (microseconds(`${given.duration}`) / 1000 - faultsEnd - interval) / 3;
  const rest = Math.min(periods * period, room);
  // `recovery` looks at the items in the second half of the time after the faults.
  const needed =
    property === 'recovery' ? 1 + Math.ceil((faultsEnd + 2 * rest) / interval) : drawn.items;
  const items = Number(given.items ?? needed);
  const workload = items > 0 && {
    items,
    ...(items > 1 && { itemInterval: formatTime(drawn.interval) }),
    source: drawn.sources.join(),
  };
  const end = Math.max(faultsEnd, (items - 1) * interval) + rest;
  return {
    protocol: given.protocol,
    nodes,
    peers,
    latency,
    jitter,
    ...(workload || { items: 0 }),
    duration: formatTime(1000 * Math.ceil(end / 1000)),
    ...given,
    ...(choosesReads && { readInterval: drawn.hasExactReads ? '0ms' : 'end' }),
    faults: groupFaults([...fixedFaults.entries, ...faults.map(toEntry)], fixedFaults.loss),
    repetitions: 1,
    seed,
  };
}

/** Returns faults as the flags of `gossip run` give them: only bursts and repeated kinds form a schedule. */
function groupFaults(entries: readonly Settings[], loss: unknown): Settings {
  const kindOf = (entry: Settings) => Object.keys(entry)[0];
  const byKind = Map.groupBy(entries, kindOf);
  const isSingle = (entry: Settings) =>
    kindOf(entry) !== 'loss' && byKind.get(kindOf(entry))!.length === 1;
  const schedule = entries.filter((entry) => !isSingle(entry));
  return Object.assign(
    {},
    loss && { loss },
    ...entries.filter(isSingle),
    schedule.length > 0 && { schedule },
  );
}
