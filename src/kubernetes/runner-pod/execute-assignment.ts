import { inputError } from '../../base/errors/index.ts';
import {
  type Assignment,
  alignPart,
  computeBlockSize,
  resolveHistory,
} from '../../simulator/manifests/index.ts';
import { generateNodesGraph, withNodes } from '../../simulator/networks/nodes-graph.ts';
import {
  indexOfRun,
  type Part,
  partOfAllRuns,
  partOfGraph,
  partOfWorker,
  planOn,
  type SimulationPlan,
  sizeOfPart,
  summarizeReadGraphs,
} from '../../simulator/plan/index.ts';
import { withDefaultRedraw } from '../../simulator/plan/redraw.ts';
import { withCanonicalAlgorithm } from '../../simulator/requests/algorithm-lists.ts';
import { loadSimulation } from '../../simulator/requests/overrides.ts';
import { csvRecords, type RunRow, runsCsvKey } from '../../simulator/results/index.ts';
import { createMeasurer } from '../../simulator/run/measures.ts';
import { runSimulations } from '../../simulator/run/run.ts';
import { repeatsStoredRuns } from '../../simulator/run/stored-runs.ts';
import type { Storage } from '../../storage/index.ts';
import { LATE_FIX } from '../operator/runner-messages.ts';
import type { AssignmentDependencies } from './dependencies.ts';
import { readAssignedGraphs } from './graphs.ts';
import { waitForHosts } from './hosts.ts';
import { createLeases, type Leases } from './leases.ts';
import { createFinishedRunCounter } from './progress.ts';

export interface AssignmentResult {
  /** The simulation's folder in the results storage. */
  readonly folder: string;
  /** Number of finished runs in the share of this runner or worker, including any that other workers took over. */
  readonly runs: number;
  /**
   * Number of runs in the whole simulation that were cut off, meaning that permanently unreachable nodes kept them from
   * converging. Absent if there are no such runs, or if the simulation is not complete yet.
   */
  readonly cutOff?: number;
  /** Number of live runs in which a host fell behind its clock. Absent until the simulation is complete. */
  readonly late?: number;
  /** Present if all runs were stored already, so that nothing ran on the hosts or node services. */
  readonly idle?: true;
}

const DEFAULT_LEASE_TIMEOUT_MS = 5000;

/**
 * Executes an assignment, either as a runner or as a worker.
 *
 * A runner executes the runs of one graph on hosts or node services, whose pods start while it computes the graph
 * measures. A worker executes runs in memory, and shares the runs of all graphs with the other workers. For a worker,
 * this function returns when all runs are finished, regardless of which workers executed them.
 *
 * Runs that are already finished are skipped. If this function throws, finished runs remain in the storage.
 *
 * @throws GossipError, or the signal's reason if the signal aborts
 */
export async function executeAssignment(
  assignment: Assignment,
  dependencies: AssignmentDependencies,
): Promise<AssignmentResult> {
  const { storage, progress, notice, jobs } = dependencies;
  const { tableFiles } = assignment;
  const plan = { ...(await planAssignment(assignment, dependencies)), tableFiles };
  const part = computeAssignedRange(assignment, plan, dependencies.worker);
  progress.update({ runs: sizeOfPart(part), folder: plan.folder });
  const failed = new AbortController();
  const signal = AbortSignal.any([dependencies.signal, failed.signal]);
  const fail = (error: unknown) => failed.abort(error);
  const { play, simulation } = assignment;
  const hosts =
    play.on === 'hosts' && play.nodeServices
      ? (await import('./node-pods.ts')).openNodePods(play, simulation.namespace, dependencies)
      : waitForHosts(assignment, plan, { ...dependencies, signal }, fail);
  const finished = createFinishedRunCounter(partOfAllRuns(plan).end, part);
  const onFound = (found: Part) => {
    finished.add(found);
    const { all: runsKnown, ofShare: runsDone } = finished.now();
    progress.update({ runsKnown, runsDone });
  };
  const leases = createWorkerLeases(assignment, plan, { ...dependencies, signal }, onFound);
  let isComplete = false;
  let hasExecuted = false;
  try {
    const [{ repeated }] = await runSimulations([plan], {
      storage,
      // Compute the graph measures exactly, even if that takes long. The Simulation explicitly requested the algorithm
      // that needs them, and there is no user here to ask for confirmation.
      measurer: createMeasurer({ jobs, exact: true, sample: null, signal, notice }),
      jobs,
      processes: hosts?.executors ?? null,
      history: null,
      sample: null,
      timestamp: assignment.timestamp,
      signal,
      notice,
      partOf: () => part,
      partsOf: leases && ((_, size) => leases.parts(size)),
      onMeasured: () => progress.update({ measured: true }),
      onRun(row, wasExecuted) {
        hasExecuted ||= wasExecuted;
        const first = indexOfRun(plan, row);
        onFound({ first, end: first + 1 });
        if (row.is_late) notice(describeLateRun(row, plan));
      },
    });
    isComplete = true;
    const { folder } = plan;
    const cutOff = plan.endsCutOff ? await countRunsWith('cut_off', storage, folder) : 0;
    const late = plan.spec.live ? await countRunsWith('is_late', storage, folder) : undefined;
    const runs = finished.now().ofShare;
    const idle =
      hosts !== null && !hasExecuted && repeated === undefined && !repeatsStoredRuns(plan);
    if (idle) notice(`all runs were already finished, so ${hosts.executors.idleText}`);
    return {
      folder,
      runs,
      ...(cutOff && { cutOff }),
      ...(late !== undefined && { late }),
      ...(idle && { idle }),
    };
  } finally {
    failed.abort(new Error('the executor is closed'));
    await hosts?.end();
    await leases
      ?.end(isComplete)
      .catch((error) => notice(`cannot delete leases: ${error.message}`));
  }
}

function describeLateRun(row: RunRow, { executions }: SimulationPlan): string {
  const execution = executions.length > 1 ? `, execution ${row.execution},` : '';
  return `run ${row.run} on ${row.graph}${execution} was late: timers fired up to ${row.lateness_max_ms} ms late (p99: ${row.lateness_p99_ms} ms); ${LATE_FIX}`;
}

/**
 * Counts the rows of the simulation's runs.csv in which the column named `outcome` is greater than 0. Returns undefined
 * until the simulation is complete.
 */
async function countRunsWith(outcome: string, storage: Storage, folder: string) {
  const table = await storage.get(runsCsvKey(folder));
  if (table === null) return undefined;
  const records = csvRecords(new TextDecoder().decode(table));
  const column = records.next().value?.indexOf(outcome) ?? -1;
  let runs = 0;
  for (const record of records) if (Number(record?.[column]) > 0) runs++;
  return runs;
}

/** Creates the leases through which workers share the runs. Returns undefined if there are no other workers. */
function createWorkerLeases(
  { play }: Assignment,
  plan: SimulationPlan,
  { storage, worker, patience = DEFAULT_LEASE_TIMEOUT_MS, signal }: AssignmentDependencies,
  onFound: (part: Part) => void,
): Leases | undefined {
  if (play.on === 'hosts' || play.workers === 1) return undefined;
  const { workers } = play;
  return createLeases({ plan, storage, worker, workers, patience, signal, onFound });
}

async function planAssignment(
  assignment: Assignment,
  { readGraph, storage, strategies, notice }: AssignmentDependencies,
): Promise<SimulationPlan> {
  const { simulation, spec, hasDefaultRedraw } = assignment;
  const place = `Simulation ${simulation.namespace}/${simulation.name}`;
  const given = withCanonicalAlgorithm(
    { name: simulation.name, spec, place, hasDefaultRedraw },
    strategies,
  );
  const { simulation: source, shape } = await withNodes(given, strategies);
  const graphs = shape
    ? [generateNodesGraph(shape, spec.seed)]
    : await readAssignedGraphs(assignment, readGraph, storage);
  const loaded = await loadSimulation(source, strategies);
  const whole = withDefaultRedraw(source, loaded, graphs, [loaded]);
  const plan = await planOn(whole, graphs, strategies, spec.seed);
  summarizeReadGraphs(graphs, [plan]).forEach(notice);
  for (const { warnings } of [...graphs, plan]) warnings.forEach(notice);
  return plan;
}

function computeAssignedRange({ play }: Assignment, plan: SimulationPlan, worker: number): Part {
  const [what, index, count] =
    play.on === 'hosts'
      ? ['graph', play.graph, plan.graphs.length]
      : ['worker', worker, play.workers];
  if (index >= count) {
    throw inputError(
      `the assignment has no ${what} ${index}: its ${what} count is ${count}, and numbering starts at 0`,
    );
  }
  if (play.on === 'hosts') return partOfGraph(plan, index);
  return alignPart(
    plan,
    partOfWorker(plan, index, play.workers),
    computeBlockSize(plan, resolveHistory(plan, null)),
  );
}
