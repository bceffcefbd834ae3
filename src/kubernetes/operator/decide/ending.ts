import { microseconds } from '../../../base/schema/units.ts';
import { cutOffText } from '../../../simulator/record/outcomes.ts';
import { listPodAccessCommands } from '../../submit/kubectl.ts';
import {
  graphIndexOf,
  hasEnded,
  isComplete,
  isDeleting,
  isFailed,
  listGraphIndexes,
  readRunnerSettings,
} from '../jobs.ts';
import { createObjectNames } from '../names.ts';
import { onHosts } from '../objects/blueprint.ts';
import { isEncrypted } from '../objects/secret.ts';
import type { Decision, Observation } from '../observation.ts';
import { describeSkippedGraphs, LATE_FIX, type RunnerProblem } from '../runner-messages.ts';
import { NEXT_GRAPH, type SimulationStatus } from '../status.ts';
import {
  createDecision,
  type DecisionContext,
  elapsedSince,
  needsLookup,
  removalExceptLogs,
  removalOfAll,
} from './decision.ts';
import { buildStatus, NO_STORAGE, readStateReason, type StateReason } from './next-status.ts';

/** Decides what to do when the Jobs of a graph have completed or failed. Returns null if they are still running. */
export function ending(context: DecisionContext): Decision | null {
  const { observed, hosts, executor, noun } = context;
  const { ending, missing, crash } = observed.lookups;
  if (executor !== undefined && isComplete(executor)) {
    // Only the pod's termination message has the numbers of cut-off runs and late runs, and says whether the hosts were
    // idle. Look up that message if the Simulation can have any of these.
    const isNeeded =
      context.onHosts || context.status.results === undefined || mayBeCutOff(observed);
    if (ending === undefined && isNeeded) return needsLookup('ending');
    return decideGraphDone(context);
  }
  if (executor !== undefined && isFailed(executor)) {
    if (ending === undefined) return needsLookup('ending');
    if (ending === null || !('error' in ending)) {
      if (crash === undefined) return needsLookup('crash');
      const who = context.onHosts ? 'the runner' : noun;
      return markFailed(context, { reason: 'RunnerFailed', message: `${who} failed: ${crash}` });
    }
    const isInput = ending.code === 'input';
    const message = withStorageSecret({ message: ending.error, reason: ending.reason }, observed);
    if (message !== null)
      return markFailed(context, { reason: isInput ? 'StorageRefused' : NO_STORAGE, message });
    const reason = isInput ? 'InvalidInput' : 'RunFailed';
    return markFailed(context, { reason, message: ending.error });
  }
  if (hosts !== undefined && isFailed(hosts)) {
    if (missing === undefined) return needsLookup('missing');
    return markFailed(context, { reason: 'HostsFailed', message: `${noun} failed: ${missing}` });
  }
  return null;
}

/**
 * Whether runs may be cut off, that is, end because some nodes are permanently unreachable. The check is conservative:
 * it covers all crash faults, and both ways to keep a graph disconnected (`connect: none`, or setting `maxRounds`).
 */
function mayBeCutOff({ simulation: { requested } }: Observation): boolean {
  if (typeof requested === 'string') return false;
  const { faults, connect, maxRounds } = requested.spec;
  return (faults?.crash ?? maxRounds) !== undefined || connect === 'none';
}

function decideGraphDone(context: DecisionContext): Decision {
  const { observed, status, graph } = context;
  const { graphs, runs } = status;
  const done = context.onHosts ? graph + 1 : graphs.total;
  const runCounts = runs && {
    done: Math.round((runs.total * done) / graphs.total),
    total: runs.total,
  };
  const { ending } = observed.lookups;
  const isSkipped = ending && 'idle' in ending && ending.idle;
  const skippedGraphs = isSkipped ? (status.skippedGraphs ?? 0) + 1 : status.skippedGraphs;
  const changes: Partial<SimulationStatus> = {
    ...(skippedGraphs && { skippedGraphs }),
    graphs: { done, total: graphs.total },
    runs: runCounts,
    hosts: undefined,
    results: resolveResultsLocation(observed) ?? status.results,
    runner: readRunnerSettings(context.executor),
  };
  const removals = [removalExceptLogs(graph, context.onHosts, true)];
  if (done < graphs.total) {
    const why = { reason: NEXT_GRAPH, message: `graph ${done + 1} of ${graphs.total} is next` };
    return createDecision(observed, buildStatus(observed, 'Queued', why, changes), {
      removals,
      again: 0,
    });
  }
  const many = graphs.total === 1 ? 'a graph' : `${graphs.total} graphs`;
  const what = runCounts === undefined ? many : `${runCounts.total} runs on ${many}`;
  const where = changes.results === undefined ? '' : `; results in ${changes.results}`;
  const skipped = skippedGraphs
    ? `; ${describeSkippedGraphs(skippedGraphs, graphs.total, context.deployment)}`
    : '';
  const cutOff = ending && 'cutOff' in ending ? ending.cutOff : 0;
  const note = cutOff && runCounts ? `; ${cutOffText(cutOff, runCounts.total)}` : '';
  const lateRuns = ending && 'late' in ending ? ending.late : undefined;
  const late = lateRuns ? `; ${describeLateRuns(lateRuns)}` : '';
  const why = { reason: 'Complete', message: `completed ${what}${skipped}${note}${late}${where}` };
  const completionTime = observed.now.toISOString();
  const { keep } = context.deployment;
  const kept =
    keep === undefined
      ? undefined
      : {
          until: new Date(observed.now.getTime() + microseconds(keep) / 1000).toISOString(),
          commands: `${listPodAccessCommands(observed.simulation, status.accepted, { ...context.deployment, isEncrypted: isEncrypted(context) }).join('\n')}\n`,
        };
  const over = buildStatus(observed, 'Complete', why, {
    ...changes,
    lateRuns,
    completionTime,
    kept,
  });
  return createDecision(observed, over, { removals: kept ? [] : removals, again: 0 });
}

function describeLateRuns(runs: number): string {
  const [were, their] = runs === 1 ? ['run was', 'its'] : ['runs were', 'their'];
  return `${runs} ${were} late, so ${their} timings reflect overloaded hosts, not just the protocol: ${LATE_FIX}`;
}

/**
 * Marks a Simulation as Failed. Removes the pods that are still running, but keeps finished pods so that their logs can
 * be read.
 */
export function markFailed(context: DecisionContext, why: StateReason): Decision {
  const { observed, executor, graph, onHosts } = context;
  const removals = [
    removalExceptLogs(graph, onHosts, executor !== undefined && hasEnded(executor)),
  ];
  const completionTime = observed.now.toISOString();
  const over = buildStatus(observed, 'Failed', why, { completionTime, hosts: undefined });
  return createDecision(observed, over, { removals, again: 0 });
}

/**
 * Cleans up after a Simulation has ended: removes running pods immediately, and all other objects after
 * `ttlSecondsAfterFinished`. Both wait while node services are kept, which suspending the Simulation ends.
 */
export function decideCleanup(observed: Observation): Decision {
  const { simulation, jobs, now } = observed;
  const { status, requested } = simulation;
  const { completionTime = now.toISOString(), state = 'Complete' } = status;
  const deployment = typeof requested === 'string' ? {} : requested.deployment;
  const { ttlSecondsAfterFinished: ttl } = deployment;
  const keptMs =
    status.kept && !deployment.suspend ? Date.parse(status.kept.until) - now.getTime() : 0;
  const kept = keptMs > 0 ? status.kept : undefined;
  const next = buildStatus(observed, state, readStateReason(status), { completionTime, kept });
  if (kept !== undefined) return createDecision(observed, next, { again: keptMs });
  const left = ttl === undefined ? undefined : ttl * 1000 - elapsedSince(completionTime, now);
  if (left !== undefined && left <= 0) {
    return createDecision(observed, next, { removals: listGraphIndexes(jobs).map(removalOfAll) });
  }
  const hosted = onHosts(deployment);
  const removals = listGraphIndexes(jobs).flatMap((graph) => {
    const { hosts, runner } = createObjectNames(simulation, graph);
    const graphJobs = jobs.filter((job) => graphIndexOf(job) === graph && !isDeleting(job));
    const executor = graphJobs.find(({ metadata }) => metadata?.name === (hosted ? runner : hosts));
    const keepsLogs = executor !== undefined && hasEnded(executor);
    return keepsLogs && graphJobs.length === 1 ? [] : [removalExceptLogs(graph, hosted, keepsLogs)];
  });
  return createDecision(observed, next, { removals, ...(left !== undefined && { again: left }) });
}

/** Returns the location of the results, if the runner has reported it. */
export function resolveResultsLocation({
  lookups,
  progress,
  results,
}: Observation): string | undefined {
  const reported = lookups.ending && 'folder' in lookups.ending ? lookups.ending.folder : null;
  const folder = reported ?? progress?.folder ?? null;
  if (folder === null || folder === '') return undefined;
  return folder.includes('://') ? folder : `${results}/${folder}`;
}

/**
 * How long to wait for unreachable storage if no run has been stored yet, in milliseconds. The hosts keep their CPU and
 * memory reserved during this time. After a run has been stored, this limit no longer applies, and the runner decides
 * how long to wait.
 */
const STORAGE_GRACE_MS = 60_000;
const STORAGE_RECHECK_MS = 2000;

/** Decides what to do if the runner cannot reach the storage. Returns null if it can, or has not tried yet. */
export function decideStorageUnreachable(
  context: DecisionContext,
  changes: Partial<SimulationStatus>,
): Decision | null {
  const { observed, status } = context;
  const problem = observed.progress?.trouble;
  if (problem === undefined) return null;
  const message = withStorageSecret(problem, observed) ?? problem.message;
  const why = { reason: NO_STORAGE, message };
  const isNew = (status.runs?.done ?? 0) === 0;
  if (isNew && elapsedSince(problem.since, observed.now) >= STORAGE_GRACE_MS)
    return markFailed(context, why);
  const state = status.state ?? 'Starting';
  return createDecision(observed, buildStatus(observed, state, why, changes), {
    again: STORAGE_RECHECK_MS,
  });
}

/**
 * If the runner's error is about a storage setting, returns the error message followed by the name of the Secret that
 * holds the storage settings. Returns null for any other error.
 */
function withStorageSecret(
  { message, reason }: RunnerProblem,
  { storageSecret }: Observation,
): string | null {
  return reason === 'StorageSettings' ? `${message} (in the Secret ${storageSecret})` : null;
}
