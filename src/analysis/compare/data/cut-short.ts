/**
 * Detects timed runs that ended too early to measure an outcome completely. The measured value is then only a lower
 * bound.
 */

import { type Message, msg, setting } from '../../../base/errors/index.ts';
import { mean } from '../../../base/statistics/index.ts';
import { formatCount } from '../../../base/text/index.ts';
import { findBadEnd } from '../../../simulator/evidence/bad-ends.ts';
import { readEnding } from '../../../simulator/evidence/ending.ts';
import {
  changesAddresses,
  EXAMPLE_FAULTS,
  endsAtRandom,
  hasFault,
  hasLoss,
  hasRecoveries,
  isRemoval,
  toTime,
} from '../../../simulator/evidence/faults.ts';
import {
  faultWindows,
  findLastChange,
  minutesText,
  readWorkload,
  timeText,
  unfinishedText,
} from '../../../simulator/evidence/timeline.ts';
import { DEFAULT_TAIL_MS, hasWindow } from '../../../simulator/model/time/settings.ts';
import { hasOutcome, type OutcomeName } from '../../../simulator/record/outcomes.ts';
import { formatValue, percentText } from '../../answer/format.ts';
import {
  type Claim,
  type Experiment,
  findCounter,
  MISS_TOLERANCE,
  type Objection,
  type Problem,
} from './claim.ts';
import { observe } from './observe.ts';
import {
  countMissedDeadline,
  type LateDeliveries,
  poolsRuns,
  readDeliveries,
  readResolution,
} from './pooled.ts';
import type { ComparedRun } from './samples.ts';
import { hasTrait } from './traits.ts';

/**
 * The load counts only what nodes send while items are published. It is too low if a typical delivery takes more than
 * this share of that time.
 */
const MAX_SPREADING_SHARE = 0.1;

/** Returns an objection if a claim about timed runs might turn out to be false in a longer run. */
export function findCutShort(experiment: Experiment, claim: Claim): Objection | null {
  const { subject } = claim;
  const isAboutViews = subject === 'detection' || subject === 'agreement';
  const cut = isAboutViews
    ? (findShortOutages(experiment, claim) ?? findUnsettledViews(experiment, claim))
    : (findUnfinishedFault(experiment, claim) ??
      findUnsettledAddresses(experiment, claim) ??
      findUnsettledLeaves(experiment, claim) ??
      findUnsettledItems(experiment, claim) ??
      findGrowing(experiment, claim));
  return cut && { reason: 'cut-short', ...cut };
}

/** Checks whether the measured time, delivered share or traffic of the given runs is only a lower bound. */
export function isLowerBound(experiments: readonly Experiment[], claim: Claim): boolean {
  return experiments.some(
    (experiment) =>
      (hasTrait(claim, 'deadline') && readResolution(experiment) > 0) ||
      countGrowing(experiment, claim) > 0 ||
      (experiment.timedKind && findUnsettledItems(experiment, claim)),
  );
}

/** Returns the number of timed runs whose value was still growing when they ended. */
export function countGrowing(experiment: Experiment, claim: Claim): number {
  if (!hasTrait(claim, 'cumulative')) return 0;
  return experiment.runs.filter((run) => readEnding(experiment, run).isSplit).length;
}

function findGrowing(experiment: Experiment, claim: Claim): Problem | null {
  const count = countGrowing(experiment, claim);
  if (count === 0 || claim.above !== undefined) return null;
  // `findBadEnd` has better advice for a pass.
  if (claim.isPass && findBadEnd(observe(experiment, claim))) return null;
  return {
    problem: `${count} of ${formatCount(experiment.runs.length, 'run')} ended split, so ${claim.outcome} was still growing`,
    fix: msg`use the outcome ended_split, or raise ${setting('duration')} if the views can still heal`,
  };
}

function findUnsettledItems(experiment: Experiment, claim: Claim): Problem | null {
  const { subject } = claim;
  const countsItems =
    findCounter(experiment, claim)?.when?.items === true && claim.below !== undefined;
  const isTraffic = countsItems || subject === 'item cost' || subject === 'traffic rate';
  // A lower bound is enough to show that the true value is above a limit.
  if (claim.above !== undefined || !(isTraffic || subject.startsWith('delivery'))) return null;
  if (poolsRuns(claim)) return findUnwatched(experiment, claim);
  if (hasTrait(claim, 'at source')) return null;
  const { runs } = experiment;
  const isOwedShare = hasTrait(claim, 'survivors') && hasOutcome(experiment, claim.outcome);
  const missingIn = (run: ComparedRun) =>
    isOwedShare ? 1 - (run.delivered_to_survivors ?? 1) : missingShare(experiment, run);
  const incomplete = runs.filter((run) => missingIn(run) > 0);
  if ((isTraffic ? runs : incomplete).some((run) => isOverloaded(experiment, run)))
    return describeOverload(experiment, subject === 'traffic rate');
  const missing = mean(runs.map(missingIn));
  const isNegligible = claim.below === undefined && missing <= MISS_TOLERANCE;
  if (subject === 'traffic rate') return findBurst(experiment, claim);
  if (isNegligible) return null;
  const { lastItem, duration } = readWorkload(experiment);
  const stopped = incomplete.filter((run) => run.duration_ms! >= duration);
  // Checks whether nodes that were down would have received the rumor after coming back. If nothing was delivered, the
  // rumor was lost and they would not have received it, unless the source was only paused.
  const wouldReturn = (run: ComparedRun) =>
    hasFault(experiment, 'pause') || (hasRecoveries(experiment) && run.delivered! > 0);
  if (incomplete.some((run) => run.duration_ms! < duration && wouldReturn(run))) {
    return {
      problem:
        'runs ended as soon as the nodes that were up agreed, before the nodes that were down came back',
      fix: WAIT_FOR_NODES,
    };
  }
  // A run does not count as cut short if it would miss the limit on the delivered share even after all pending items
  // arrived.
  const allowed = hasTrait(claim, 'delivered share') ? 1 - (claim.below ?? 1) : 0;
  // A node that has just come back or joined may still fetch any item.
  const lastChange = isOwedShare ? findLastChange(faultWindows(experiment)) : 0;
  const isCatchingUp =
    isOwedShare && lastChange < duration && lastChange + DEFAULT_TAIL_MS > duration;
  const unsettled = stopped.filter((run) => {
    const pending = isCatchingUp ? 1 : pendingShare(experiment, settlingTime(experiment, run));
    return pending > 0 && (subject !== 'delivery share' || missingIn(run) - pending <= allowed);
  });
  if (unsettled.length === 0) return null;
  const release = Math.max(
    lastItem,
    lastChange,
    ...holdingFaults(experiment).map(({ until }) => until),
  );
  const settling = unsettled.reduce((max, run) => Math.max(max, settlingTime(experiment, run)), 0);
  return {
    problem: `runs ended at ${timeText(duration)} with ${percentText(1 - missing)} ${deliveredWord(experiment)}, while more items may still have been in transit`,
    fix: msg`use ${longerRuns(experiment, release + 3 * settling)}`,
  };
}

/** Returns the settings for runs of at least `ms` with the same items. By default, longer runs publish more items. */
function longerRuns(experiment: Experiment, ms: number): Message {
  const { items } = readWorkload(experiment);
  return setting({
    duration: minutesText(ms),
    ...(experiment.timedKind?.isBroadcast && { items }),
  });
}

/**
 * Objects to a share delivered in time if runs ended before the deadline of a missing delivery. A pooled quantile needs
 * no such check, because it counts those deliveries as the latest. `checkDeadline` judges the limits on both.
 */
function findUnwatched(experiment: Experiment, claim: Claim): Problem | null {
  if (!hasTrait(claim, 'deadline') || claim.below !== undefined) return null;
  const counts = readDeliveries([experiment], claim).map(countMissedDeadline);
  const deadline = Number(experiment.settings.deadline_ms);
  return counts.some(({ pending }) => pending > 0)
    ? describeUnwatched(experiment, counts, deadline)
    : null;
}

/** Describes the missing deliveries that runs watched for less than `deadline` ms. */
export function describeUnwatched(
  experiment: Experiment,
  counts: readonly LateDeliveries[],
  deadline: number,
): Problem {
  const { lastItem, duration } = readWorkload(experiment);
  const pending = counts.reduce((sum, count) => sum + count.pending, 0);
  // Watched times are rounded down by up to 1 %.
  const needed = lastItem + 1.01 * deadline;
  const { isBroadcast } = experiment.timedKind!;
  return {
    problem: `runs ended with ${pending.toLocaleString('en-US')} missing ${pending === 1 ? 'delivery' : 'deliveries'} that they had watched for less than ${timeText(deadline)}`,
    fix:
      isBroadcast || needed > duration
        ? msg`use ${longerRuns(experiment, needed)}`
        : WAIT_FOR_NODES,
  };
}

const WAIT_FOR_NODES = msg`use ${setting('faults.partition')} instead, because runs wait for partitioned nodes to reconnect`;

/** Returns the share of a run's (item, node) pairs that were neither delivered nor superseded. */
export function missingShare({ timedKind }: Experiment, run: ComparedRun): number {
  const missing = 1 - (run.delivered ?? 1) - (timedKind?.hasUpdates ? run.superseded! : 0);
  // Ignore rounding errors: `delivered` and `superseded` are stored with 12 decimals.
  return missing < 1e-11 ? 0 : missing;
}

/** Returns the phrase for the (item, node) pairs that are not missing. */
export function deliveredWord({ timedKind }: Experiment): string {
  return timedKind?.hasUpdates ? 'delivered or superseded' : 'delivered';
}

/** Returns the rate of a node's uplink in bytes per second; NaN if it is unlimited, or differs between nodes. */
export function uplinkRate({ settings }: Experiment): number {
  return (Number(settings.upload_mbit) * 1e6) / 8;
}

function hasLimitedUplinks(experiment: Experiment): boolean {
  return uplinkRate(experiment) > 0 || experiment.settings.upload === 'nodes';
}

function isUplinkBusy(experiment: Experiment, run: ComparedRun): boolean {
  return run.busiest_bytes_per_s! > 0.75 * uplinkRate(experiment);
}

/** Checks whether a run ended with a larger send backlog than the few messages that are always being sent. */
function isOverloaded(experiment: Experiment, run: ComparedRun): boolean {
  const { timedKind, settings } = experiment;
  // If uplink rates differ between nodes, use the measured send rate instead. It is a lower bound on the uplink rate,
  // because no node can send faster than its uplink allows.
  const rate = settings.upload === 'nodes' ? run.bytes_per_s! : uplinkRate(experiment);
  // Live runs and runs under earlier rules record no backlog, so use the load of the busiest uplink instead.
  if (!timedKind?.hasBacklog) return isUplinkBusy(experiment, run);
  const tolerated = timedKind.isBroadcast
    ? (MISS_TOLERANCE * run.bytes_per_s! * run.duration_ms!) / 1000
    : (rate * Number(settings.period_ms)) / 1000;
  return run.backlog_bytes! > tolerated;
}

function describeOverload(experiment: Experiment, isRate: boolean): Problem {
  const { runs, timedKind } = experiment;
  const { items, duration } = readWorkload(experiment);
  const backlog = timedKind?.hasBacklog ? mean(runs.map((run) => run.backlog_bytes!)) : 0;
  const problem = timedKind?.hasBacklog
    ? `runs ended with a backlog of ${formatValue(backlog, { dimension: 'bytes' })} per node`
    : 'an uplink was busy for most of a run, and may have ended with a backlog';
  const raiseUpload = msg`raise ${setting('upload')}`;
  if (!timedKind?.isBroadcast) return { problem, fix: msg`${raiseUpload} or ${setting('period')}` };
  if (items === 0)
    return {
      problem,
      fix: hasLimitedUplinks(experiment)
        ? raiseUpload
        : msg`raise ${setting('duration')}, or reduce how much the nodes send`,
    };
  // Without loss, a congestion window grows until a limited uplink becomes the bottleneck.
  const rate = mean(runs.map((run) => run.bytes_per_s!));
  const isWindowLimited =
    hasWindow(experiment.settings.streams) &&
    rate > 0 &&
    (!hasLimitedUplinks(experiment) || hasLoss(experiment)) &&
    !runs.some((run) => isUplinkBusy(experiment, run));
  const canRaiseUpload = hasLimitedUplinks(experiment) && !isWindowLimited;
  if (isRate)
    return {
      problem,
      fix: msg`${canRaiseUpload ? msg`${raiseUpload} or` : 'raise'} ${setting('itemInterval')}`,
    };
  // The suggested duration must be longer than the time to drain the backlog. Nodes still have to receive and forward
  // the remaining items, and some uplinks have an above-average backlog.
  const delivered = Math.max(0.05, mean(runs.map((run) => run.delivered!)));
  const drainTime = (1000 * backlog) / (isWindowLimited ? rate : uplinkRate(experiment) || rate);
  const drained = (2 * (duration + (drainTime || 0))) / delivered;
  return {
    problem,
    fix: msg`${canRaiseUpload ? msg`${raiseUpload}, or ` : ''}let the backlog drain with ${longerRuns(experiment, drained)}`,
  };
}

/**
 * Returns how many milliseconds after publication an item is assumed to be still in transit, unless a fault holds it.
 * Later repairs cannot be foreseen: a question about them needs a deadline.
 */
function settlingTime(experiment: Experiment, run: ComparedRun): number {
  const { settings } = experiment;
  const readMs = (name: string) => Number(settings[`${name}_ms`] ?? 0);
  const windows = faultWindows(experiment);
  const longest = (kind: string) =>
    Math.max(0, ...windows.filter((window) => window.kind === kind).map(({ delay }) => delay));
  const delays = longest('slow') + longest('pause');
  // Until its timeout, a stream resends what was lost, or blocked by a fault that has just ended.
  const { duration } = readWorkload(experiment);
  const retrying = duration - readMs('stream_timeout');
  const endsLate = windows.some(({ kind, from, until }) => {
    const [begin, end] = kind === 'join' ? [-readMs('warm_up'), from] : [from, until];
    // The waits between attempts double, so the next attempt after a fault comes within the fault's own length.
    const isRepaired = end + (end - begin) + DEFAULT_TAIL_MS < duration;
    return end < Infinity && end > Math.max(0, retrying) && !isRepaired;
  });
  const isRetrying =
    Boolean(experiment.faultSpec.loss) ||
    endsLate ||
    windows.some(({ kind, until }) => kind === 'loss' && until > retrying) ||
    endsAtRandom(experiment);
  return Math.max(
    DEFAULT_TAIL_MS,
    isRetrying ? readMs('stream_timeout') : 0,
    delays + 2 * (run.max_ms ?? readMs('latency')),
  );
}

/** Objects to a load that is too low because publishing ended while most items were still spreading. */
function findBurst(experiment: Experiment, claim: Claim): Problem | null {
  if (!hasTrait(claim, 'while publishing') || !experiment.timedKind!.isBroadcast) return null;
  const { items, interval } = readWorkload(experiment);
  const time = mean(experiment.runs.flatMap((run) => run.delivery_p50_ms ?? []));
  if (items < 2 || interval === 0 || !(time > MAX_SPREADING_SHARE * items * interval)) return null;
  return {
    problem: `items were published for only ${timeText(items * interval)}, and took ${formatValue(time, { dimension: 'time' })} to arrive, so the load misses much of their traffic`,
    fix: msg`use ${setting({ items: Math.ceil((2 * time) / MAX_SPREADING_SHARE / interval) })}, or use the outcome bytes_per_item`,
  };
}

/** Returns the faults that can block items for as long as the fault lasts. */
function holdingFaults(experiment: Experiment) {
  return faultWindows(experiment).filter(
    ({ kind, meanWait }) => kind === 'partition' || (kind === 'pause' && meanWait === undefined),
  );
}

/**
 * Returns the share of a run's items that may still have been in transit when it ended, assuming that each item takes
 * `settling` ms.
 */
function pendingShare(experiment: Experiment, settling: number): number {
  const { items, interval, duration } = readWorkload(experiment);
  const holding = holdingFaults(experiment).filter(({ until }) => until > duration - settling);
  const settledBy = Math.min(duration, ...holding.map(({ from }) => from)) - settling;
  if (settledBy < 0) return 1;
  return items === 1 ? 0 : Math.max(0, 1 - (Math.floor(settledBy / interval) + 1) / items);
}

/**
 * Objects to an upper limit on false alarms if the runs end before a fault does. A failure detector takes a while to
 * raise a false alarm, so all alarms may fall in the part of the fault that was not simulated.
 */
function findUnfinishedFault(experiment: Experiment, claim: Claim): Problem | null {
  const isAlarm = claim.subject === 'alarms' || hasTrait(claim, 'mistaken leaves');
  if (!isAlarm || claim.below === undefined) return null;
  const { duration } = readWorkload(experiment);
  const window = faultWindows(experiment).find(({ until }) => until > duration && until < Infinity);
  if (window === undefined) return null;
  return {
    problem: unfinishedText(experiment, window),
    fix: msg`use ${setting({ duration: minutesText(window.until + 1) })}`,
  };
}

/** Objects to an upper limit on false alarms if runs ended while a new address could still cause them. */
function findUnsettledAddresses(experiment: Experiment, claim: Claim): Problem | null {
  if (claim.subject !== 'alarms' || claim.below === undefined || !changesAddresses(experiment))
    return null;
  const { runs } = experiment;
  const unsettled = runs.filter((run) => run.agreed_ms === null && !run.converged);
  if (unsettled.length === 0) return null;
  const { duration } = readWorkload(experiment);
  return {
    problem: `${unsettled.length} of ${runs.length} runs ended at ${timeText(duration)}, before views agreed on the new addresses`,
    fix: msg`use ${setting({ duration: minutesText(Math.max(300_000, 2 * duration)) })}`,
  };
}

/** Objects to an upper limit on mistaken leaves if runs ended while some node had yet to find out about a leave. */
function findUnsettledLeaves(experiment: Experiment, claim: Claim): Problem | null {
  if (!hasTrait(claim, 'mistaken leaves') || claim.below === undefined) return null;
  const { runs } = experiment;
  const unsettled = runs.filter((run) => (run.leaves_known ?? 1) < 1);
  const leaves = faultWindows(experiment).filter(({ kind }) => kind === 'leave');
  // Once a node is back, its leave can no longer be mistaken, however long the run lasts.
  if (unsettled.length === 0 || !leaves.every(isRemoval)) return null;
  const { duration } = readWorkload(experiment);
  return {
    problem: `${unsettled.length} of ${runs.length} runs ended at ${timeText(duration)}, before all nodes knew of each leave`,
    fix: msg`use ${setting({ duration: minutesText(2 * duration) })}`,
  };
}

/**
 * Objects to a claim that the detection time exceeds a limit, if crashes may have gone undetected for another reason:
 * the node came back quickly, or crashed shortly before the run ended.
 */
function findShortOutages(experiment: Experiment, claim: Claim): Problem | null {
  const { outcome, dimension, above } = claim;
  if (claim.subject !== 'detection' || dimension !== 'time' || above === undefined) return null;
  const { runs } = experiment;
  const { duration } = readWorkload(experiment);
  const canBeShort = faultWindows(experiment).some(({ kind, from, until, meanWait, rollout }) => {
    if (kind === 'restart')
      return (rollout ? toTime(rollout.down) : Math.min(duration, until) - from) < above;
    return (
      kind === 'churn' ||
      (kind === 'crash' && (meanWait !== undefined || hasRecoveries(experiment)))
    );
  });
  const noticed = mean(runs.flatMap((run) => run[outcome as OutcomeName] ?? []));
  if (!canBeShort || noticed > above || runs.every((run) => (run.detected ?? 1) === 1)) return null;
  return {
    problem: 'some nodes came back, or the run ended, before all nodes knew of the crash',
    fix: msg`simulate only a permanent crash (${EXAMPLE_FAULTS.crash}), or set a limit on the outcome "detected" or "wrong_views" instead`,
  };
}

/**
 * Objects if runs ended before all nodes detected a crash or agreed on their views. Such a run counts as infinitely
 * slow. However, it proves that a time limit is exceeded only if the time from the fault to the end of the run is at
 * least that limit.
 */
function findUnsettledViews(experiment: Experiment, claim: Claim): Problem | null {
  const isAgreement = claim.subject === 'agreement';
  // Runs without agreement have no agreement time, so they can neither meet a limit nor win a ranking.
  if (isAgreement && claim.above === undefined) return null;
  const moments = faultWindows(experiment).flatMap(({ kind, from, until, meanWait }) => {
    if (isAgreement) return kind === 'join' ? from : until < Infinity ? until : [];
    // Consider only a permanent crash at a fixed time, because a longer run helps only in that case. A crash can no
    // longer be detected once its node has returned. With recurring crashes, even a longer run would end with the
    // latest crashes undetected.
    return kind === 'crash' && meanWait === undefined && !hasRecoveries(experiment) ? from : [];
  });
  const { runs, timedKind } = experiment;
  const unsettled = runs.filter((run) =>
    isAgreement ? run.agreed_ms === null : (run.detected ?? 1) < 1,
  );
  if (!timedKind?.views || moments.length === 0 || unsettled.length === 0) return null;
  const since = Math.max(...moments);
  const { duration } = readWorkload(experiment);
  const isDecided =
    claim.dimension === 'time'
      ? claim.below !== undefined || (claim.above ?? Infinity) <= duration - since
      : claim.above !== undefined;
  if (isDecided) return null;
  const wait = Math.max(60_000, 2 * (claim.above ?? 0), 4 * (duration - since));
  return {
    problem: `${unsettled.length} of ${runs.length} runs ended at ${timeText(duration)}, before ${isAgreement ? 'views agreed' : 'all nodes knew of each crash'}`,
    fix: msg`use ${setting({ duration: minutesText(since + wait) })}`,
  };
}
