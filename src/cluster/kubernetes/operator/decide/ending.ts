import { cutOffText } from '../../../../simulation/record/outcomes.ts';
import {
  graphOf,
  graphsOf,
  hasEnded,
  isComplete,
  isDeleting,
  isFailed,
  runnerOf,
} from '../jobs.ts';
import { namesOf } from '../names.ts';
import { onHosts } from '../objects/blueprint.ts';
import type { Decision, Observation } from '../observation.ts';
import { LATE_FIX, type Trouble } from '../runner-messages.ts';
import { isLive } from '../simulation.ts';
import { NEXT_GRAPH, type SimulationStatus } from '../status.ts';
import { allOf, decided, exceptLogs, needsLookup, type Play, since } from './decision.ts';
import { NO_STORAGE, statusIn, type Why, whyOf } from './next-status.ts';

/** Decides what to do when the Jobs of a graph have completed or failed. Returns null if they are still running. */
export function ending(play: Play): Decision | null {
  const { observed, hosts, player, noun } = play;
  const { ending, missing, crash } = observed.lookups;
  if (player !== undefined && isComplete(player)) {
    // Only a pod's termination message reports how many runs were cut off or late.
    const isNeeded =
      play.status.results === undefined || mayBeCutOff(observed) || isLive(observed.simulation);
    if (ending === undefined && isNeeded) return needsLookup('ending');
    return graphDone(play);
  }
  if (player !== undefined && isFailed(player)) {
    if (ending === undefined) return needsLookup('ending');
    if (ending === null || !('error' in ending)) {
      if (crash === undefined) return needsLookup('crash');
      const who = play.onHosts ? 'the runner' : noun;
      return failed(play, { reason: 'RunnerFailed', message: `${who} failed: ${crash}` });
    }
    const isInput = ending.code === 'input';
    const message = withStorageSecret({ message: ending.error, reason: ending.reason }, observed);
    if (message !== null)
      return failed(play, { reason: isInput ? 'StorageRefused' : NO_STORAGE, message });
    const reason = isInput ? 'InvalidInput' : 'RunFailed';
    return failed(play, { reason, message: ending.error });
  }
  if (hosts !== undefined && isFailed(hosts)) {
    if (missing === undefined) return needsLookup('missing');
    return failed(play, { reason: 'HostsFailed', message: `${noun} failed: ${missing}` });
  }
  return null;
}

/** Whether runs may be cut off: the spec has crash faults or `maxRounds`, or leaves a disconnected graph as it is. */
function mayBeCutOff({ simulation: { requested } }: Observation): boolean {
  if (typeof requested === 'string') return false;
  const { faults, connect, maxRounds } = requested.spec;
  return (faults?.crash ?? maxRounds) !== undefined || connect === 'none';
}

function graphDone(play: Play): Decision {
  const { observed, status, graph } = play;
  const { graphs, runs } = status;
  const done = play.onHosts ? graph + 1 : graphs.total;
  const played = runs && {
    done: Math.round((runs.total * done) / graphs.total),
    total: runs.total,
  };
  const changes: Partial<SimulationStatus> = {
    graphs: { done, total: graphs.total },
    runs: played,
    hosts: undefined,
    results: resultsOf(observed) ?? status.results,
    runner: runnerOf(play.player),
  };
  const removals = [exceptLogs(graph, play.onHosts, true)];
  if (done < graphs.total) {
    const why = { reason: NEXT_GRAPH, message: `graph ${done + 1} of ${graphs.total} is next` };
    return decided(observed, statusIn(observed, 'Queued', why, changes), { removals, again: 0 });
  }
  const many = graphs.total === 1 ? 'a graph' : `${graphs.total} graphs`;
  const what = played === undefined ? many : `${played.total} runs on ${many}`;
  const where = changes.results === undefined ? '' : `; results in ${changes.results}`;
  const { ending } = observed.lookups;
  const cutOff = ending && 'cutOff' in ending ? ending.cutOff : 0;
  const note = cutOff && played ? `; ${cutOffText(cutOff, played.total)}` : '';
  const lateRuns = ending && 'late' in ending ? ending.late : undefined;
  const late = lateRuns ? `; ${lateText(lateRuns)}` : '';
  const why = { reason: 'Complete', message: `completed ${what}${note}${late}${where}` };
  const completionTime = observed.now.toISOString();
  const over = statusIn(observed, 'Complete', why, { ...changes, lateRuns, completionTime });
  return decided(observed, over, { removals, again: 0 });
}

function lateText(runs: number): string {
  const [were, their] = runs === 1 ? ['run was', 'its'] : ['runs were', 'their'];
  return `${runs} ${were} late, so ${their} timings reflect overloaded hosts, not just the protocol: ${LATE_FIX}`;
}

/** Marks a Simulation as Failed. Removes running pods, and keeps finished ones for their logs. */
export function failed(play: Play, why: Why): Decision {
  const { observed, player, graph, onHosts } = play;
  const removals = [exceptLogs(graph, onHosts, player !== undefined && hasEnded(player))];
  const completionTime = observed.now.toISOString();
  const over = statusIn(observed, 'Failed', why, { completionTime, hosts: undefined });
  return decided(observed, over, { removals, again: 0 });
}

/**
 * Cleans up after a Simulation has ended: removes running pods immediately, and all other objects after
 * `ttlSecondsAfterFinished`.
 */
export function afterEnd(observed: Observation): Decision {
  const { simulation, jobs, now } = observed;
  const { status, requested } = simulation;
  const { completionTime = now.toISOString(), state = 'Complete' } = status;
  const deployment = typeof requested === 'string' ? {} : requested.deployment;
  const { ttlSecondsAfterFinished: ttl } = deployment;
  const next = statusIn(observed, state, whyOf(status), { completionTime });
  const left = ttl === undefined ? undefined : ttl * 1000 - since(completionTime, now);
  if (left !== undefined && left <= 0) {
    return decided(observed, next, { removals: graphsOf(jobs).map(allOf) });
  }
  const hosted = onHosts(deployment);
  const removals = graphsOf(jobs).flatMap((graph) => {
    const { hosts, runner } = namesOf(simulation, graph);
    const own = jobs.filter((job) => graphOf(job) === graph && !isDeleting(job));
    const player = own.find(({ metadata }) => metadata?.name === (hosted ? runner : hosts));
    const keepsLogs = player !== undefined && hasEnded(player);
    return keepsLogs && own.length === 1 ? [] : [exceptLogs(graph, hosted, keepsLogs)];
  });
  return decided(observed, next, { removals, ...(left !== undefined && { again: left }) });
}

/** Returns the location of the results, if the runner has reported it. */
export function resultsOf({ lookups, progress, results }: Observation): string | undefined {
  const reported = lookups.ending && 'folder' in lookups.ending ? lookups.ending.folder : null;
  const folder = reported ?? progress?.folder ?? null;
  if (folder === null || folder === '') return undefined;
  return folder.includes('://') ? folder : `${results}/${folder}`;
}

/**
 * How long to wait for storage that has never responded, in milliseconds. The hosts hold their resources during this
 * time. Once any run has been stored, the runner decides how long to wait instead.
 */
const STORAGE_GRACE = 60_000;
const STORAGE_CHECK = 2000;

/** Decides what to do if the runner cannot reach the storage. Returns null if it can, or has not tried yet. */
export function withoutStorage(play: Play, changes: Partial<SimulationStatus>): Decision | null {
  const { observed, status } = play;
  const trouble = observed.progress?.trouble;
  if (trouble === undefined) return null;
  const message = withStorageSecret(trouble, observed) ?? trouble.message;
  const why = { reason: NO_STORAGE, message };
  const isNew = (status.runs?.done ?? 0) === 0;
  if (isNew && since(trouble.since, observed.now) >= STORAGE_GRACE) return failed(play, why);
  const state = status.state ?? 'Starting';
  return decided(observed, statusIn(observed, state, why, changes), { again: STORAGE_CHECK });
}

/**
 * If a runner's error is about a storage setting, returns its message followed by the name of the Secret that holds the
 * storage settings. Returns null for any other error.
 */
function withStorageSecret(
  { message, reason }: Trouble,
  { storageSecret }: Observation,
): string | null {
  return reason === 'StorageSettings' ? `${message} (in the Secret ${storageSecret})` : null;
}
