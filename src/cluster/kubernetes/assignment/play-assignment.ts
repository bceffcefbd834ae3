import { inputError } from '../../../base/errors/index.ts';
import { graphOfNodes, withNodes } from '../../../simulation/plan/graphs/of-nodes.ts';
import {
  type Assignment,
  alignPart,
  blockSizeOf,
  historyOf,
  type Part,
  partOfGraph,
  placeOfRun,
  planOn,
  readLines,
  type SimulationPlan,
  shareOf,
  sizeOfPart,
  wholeOf,
} from '../../../simulation/plan/index.ts';
import { createMeasurer } from '../../../simulation/run/measures.ts';
import { runSimulations } from '../../../simulation/run/run.ts';
import {
  csvRecords,
  type RunRow,
  runsCsvKey,
  type Storage,
} from '../../../simulation/storage/index.ts';
import { onProcesses } from '../../processes/on-processes.ts';
import { LATE_FIX } from '../operator/runner-messages.ts';
import type { AssignmentDependencies } from './dependencies.ts';
import { readAssignedGraphs } from './graphs.ts';
import { waitForHosts } from './hosts.ts';
import { createLeases, type Leases } from './leases.ts';
import { countFinishedRuns } from './progress.ts';

/** The result of an assignment. */
export interface PlayedAssignment {
  /** The simulation's folder in the results. */
  readonly folder: string;
  /** Number of finished runs of this runner's share, whichever worker played them. */
  readonly runs: number;
  /** Number of runs of the whole simulation that were cut off, once it is complete; absent: none. */
  readonly cutOff?: number;
  /** Number of late runs of a live simulation, once it is complete. */
  readonly late?: number;
}

const PATIENCE = 5000;

/**
 * Plays an assignment: either the runs on one graph, on hosts that start while the graphs are measured; or all runs in
 * memory, together with other workers. A worker returns when all runs are finished, whichever worker played them. Runs
 * that are already finished are not played again, and finished runs stay in the storage if it throws.
 *
 * @throws GossipError, and the signal's reason if it aborts
 */
export async function playAssignment(
  assignment: Assignment,
  dependencies: AssignmentDependencies,
): Promise<PlayedAssignment> {
  const { storage, progress, notice, jobs } = dependencies;
  const plan = await planOf(assignment, dependencies);
  const part = partOf(assignment, plan, dependencies.worker);
  progress.update({ runs: sizeOfPart(part), folder: plan.folder });
  const failed = new AbortController();
  const signal = AbortSignal.any([dependencies.signal, failed.signal]);
  const fail = (error: unknown) => failed.abort(error);
  const hosts = waitForHosts(assignment, plan, { ...dependencies, signal }, fail);
  const finished = countFinishedRuns(wholeOf(plan).end, part);
  const onFound = (found: Part) => {
    finished.add(found);
    const { all: runsKnown, ofShare: runsDone } = finished.now();
    progress.update({ runsKnown, runsDone });
  };
  const leases = leasesOf(assignment, plan, { ...dependencies, signal }, onFound);
  let isComplete = false;
  try {
    await runSimulations([plan], {
      storage,
      // `exact` is set because the Simulation asked for this algorithm, and no user can confirm a long computation
      // here.
      measurer: createMeasurer({ jobs, exact: true, sample: null, signal, notice }),
      jobs,
      processes: hosts && onProcesses(hosts.settings),
      history: null,
      sample: null,
      timestamp: assignment.timestamp,
      signal,
      notice,
      partOf: () => part,
      partsOf: leases && ((_, size) => leases.parts(size)),
      onMeasured: () => progress.update({ measured: true }),
      onRun(row) {
        const first = placeOfRun(plan, row);
        onFound({ first, end: first + 1 });
        if (row.is_late) notice(lateText(row, plan));
      },
    });
    isComplete = true;
    const { folder } = plan;
    const cutOff = plan.endsCutOff ? await countRunsWith('cut_off', storage, folder) : 0;
    const late = plan.spec.live ? await countRunsWith('is_late', storage, folder) : undefined;
    const runs = finished.now().ofShare;
    return { folder, runs, ...(cutOff && { cutOff }), ...(late !== undefined && { late }) };
  } finally {
    failed.abort(new Error('the player is closed'));
    await hosts?.end();
    await leases
      ?.end(isComplete)
      .catch((error) => notice(`cannot delete leases: ${error.message}`));
  }
}

function lateText(row: RunRow, { executions }: SimulationPlan): string {
  const execution = executions.length > 1 ? `, execution ${row.execution},` : '';
  return `run ${row.run} on ${row.graph}${execution} was late: timers fired up to ${row.lateness_max_ms} ms late, and 99 % within ${row.lateness_p99_ms} ms; ${LATE_FIX}`;
}

/** Counts the runs in which an outcome is above 0, whoever played them; undefined until the simulation is complete. */
async function countRunsWith(outcome: string, storage: Storage, folder: string) {
  const table = await storage.get(runsCsvKey(folder));
  if (table === null) return undefined;
  const records = csvRecords(new TextDecoder().decode(table));
  const column = records.next().value?.indexOf(outcome) ?? -1;
  let runs = 0;
  for (const record of records) if (Number(record?.[column]) > 0) runs++;
  return runs;
}

/** Creates the leases by which workers share the runs; undefined if there are no other workers. */
function leasesOf(
  { play }: Assignment,
  plan: SimulationPlan,
  { storage, worker, patience = PATIENCE, signal }: AssignmentDependencies,
  onFound: (part: Part) => void,
): Leases | undefined {
  if (play.on === 'hosts' || play.workers === 1) return undefined;
  const { workers } = play;
  return createLeases({ plan, storage, worker, workers, patience, signal, onFound });
}

async function planOf(
  assignment: Assignment,
  { readGraph, storage, strategies, notice }: AssignmentDependencies,
): Promise<SimulationPlan> {
  const { simulation, spec } = assignment;
  const place = `Simulation ${simulation.namespace}/${simulation.name}`;
  const given = { name: simulation.name, spec, place };
  const { simulation: source, shape } = await withNodes(given, strategies);
  const graphs = shape
    ? [graphOfNodes(shape, spec.seed)]
    : await readAssignedGraphs(assignment, readGraph, storage);
  const plan = await planOn(source, graphs, strategies, spec.seed);
  readLines(graphs, [plan]).forEach(notice);
  for (const { warnings } of [...graphs, plan]) warnings.forEach(notice);
  return plan;
}

function partOf({ play }: Assignment, plan: SimulationPlan, worker: number): Part {
  const [what, index, count] =
    play.on === 'hosts'
      ? ['graph', play.graph, plan.graphs.length]
      : ['worker', worker, play.workers];
  if (index >= count) {
    throw inputError(`the assignment has no ${what} ${index}: it has ${count}, numbered from 0`);
  }
  if (play.on === 'hosts') return partOfGraph(plan, index);
  return alignPart(
    plan,
    shareOf(plan, index, play.workers),
    blockSizeOf(plan, historyOf(plan, null)),
  );
}
