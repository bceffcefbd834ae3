/** Chooses the runs whose membership a report shows over time. Results have no beliefs, so the runs are simulated again. */
import { GossipError, inputError, type Message, msg, withPlace } from '../../base/errors/index.ts';
import { type Graph, labelOf } from '../../graph/index.ts';
import { createAgreement } from '../../simulator/engine/events/agreement.ts';
import { createDeliveries } from '../../simulator/engine/events/deliveries.ts';
import { rulesOf, timedKindOf } from '../../simulator/manifests/index.ts';
import type { HostConfiguration } from '../../simulator/model/index.ts';
import { listPossibleConfigurations } from '../../simulator/plan/rules.ts';
import { listRunOutcomes } from '../../simulator/record/create-record.ts';
import type { PartialRunRow } from '../../simulator/results/index.ts';
import { executeTimedRun } from '../../simulator/run/executors/execute-run.ts';
import type { ComparedRow, Comparison } from '../compare/index.ts';
import { estimateIn } from '../compare/questions/summarize.ts';
import { createLaneRecorder } from '../membership/lanes.ts';
import type { MembershipLanes } from '../membership/marks.ts';
import { matchesStored, readRows } from '../results/index.ts';
import type { FoundSimulation } from './stored-measures.ts';

/** Stored results must not decide how much work a report takes. */
const MAX_RUNS = 4;
const MAX_NODES = 3000;
const MAX_EVENTS = 2 ** 22;

/** One run of a row of a comparison. */
export interface ReplayedRun extends Pick<ComparedRow, 'folder' | 'graph' | 'execution'> {
  readonly run: number;
  readonly membership: MembershipLanes;
  /** The names of the nodes. */
  readonly names: readonly string[];
}

interface ReplayOptions {
  /** Rebuilds a row's execution, using only code that the user has loaded. Throws GossipError `input` if it cannot. */
  rebuild(row: ComparedRow): Promise<FoundSimulation & { host: HostConfiguration; graph: Graph }>;
  /** Receives the reason why a row is left out. */
  readonly notice: (text: Message) => void;
  readonly signal?: AbortSignal;
}

/** Replays the run with the most false deaths, for each of the few rows that have the highest rates of them. */
export async function replayRuns(
  { graphs }: Comparison,
  options: ReplayOptions,
): Promise<ReplayedRun[]> {
  const rateOf = (row: ComparedRow) => estimateIn(row, 'false_deaths')?.value ?? 0;
  const chosen = graphs
    .filter(({ conditions }) => (conditions.nodes ?? Infinity) <= MAX_NODES)
    .flatMap(({ rows }) => rows)
    .filter(({ timedKind }) => timedKind?.views && !timedKind.isLive)
    .sort((a, b) => rateOf(b) - rateOf(a))
    .slice(0, MAX_RUNS);
  const replayed: ReplayedRun[] = [];
  for (const row of chosen) {
    try {
      replayed.push(await replayWorstRun(row, options));
    } catch (error) {
      if (!(error instanceof GossipError && error.code === 'input')) throw error;
      options.notice(msg`no figure of membership over time for ${row.folder}: ${withPlace(error)}`);
    }
  }
  return replayed;
}

async function replayWorstRun(
  row: ComparedRow,
  { rebuild, signal }: ReplayOptions,
): Promise<ReplayedRun> {
  const { folder, execution } = row;
  const { storage, simulation, host, graph } = await rebuild(row);
  const manifest = simulation.manifest!;
  const stored = await Array.fromAsync(readRows(storage, simulation, [row.graph]));
  const [worst] = stored
    .filter((run) => run.execution === execution)
    .sort((a, b) => countFalseDeaths(b) - countFalseDeaths(a) || a.run - b.run);
  const { run } = worst;
  const outcomes = listRunOutcomes({ spec: manifest.spec, timedKind: timedKindOf(manifest)! });
  for (const possible of listPossibleConfigurations(host, manifest, rulesOf(manifest))) {
    const { createViews, until } = createLaneRecorder();
    const meters = { createViews, createDeliveries, createAgreement };
    const measured = await executeTimedRun(possible, run, {
      meters,
      signal,
      maxEvents: MAX_EVENTS,
    });
    if (!outcomes.every(({ name, of }) => matchesStored(worst, name, of(measured as never))))
      continue;
    const membership = until(host.time!.warmUp + host.time!.duration);
    const names = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
    return { folder, graph: row.graph, execution, run, membership, names };
  }
  throw inputError(
    `the replay of run ${run} differs from the stored run. Run gossip verify to check the stored results`,
  );
}

/** Rows store false deaths as a rate. */
function countFalseDeaths({ false_deaths, node_hours }: PartialRunRow): number {
  return Math.round((false_deaths ?? 0) * (node_hours ?? 0));
}
