import { inputError, msg, setting } from '../../base/errors/index.ts';
import { VERSION } from '../../base/runtime/version.ts';
import { attributeHashes } from '../../graph/content-hash.ts';
import { edgeCountOf } from '../../graph/source.ts';
import { knowledge } from '../../strategies/describe-strategy.ts';
import { oncePerSource } from '../networks/per-source.ts';
import { storedValues } from '../networks/start.ts';
import { countEarlierRounds, isIdleBeforeNews } from '../plan/model/running-cluster.ts';
import { type Part, partOfGraph } from '../plan/part.ts';
import type { SimulationPlan } from '../plan/plan.ts';
import { shortenPath } from './file-names.ts';
import { type Manifest, PICTURE_STYLE } from './manifest.ts';

/** The properties of a graph that the runner computes and the manifest records. */
export interface MeasuredGraph {
  readonly communities: Uint32Array | null;
  readonly betweennessSample: number | null;
  /** The path of its file, if the graph is not stored with the results and so must be read from there again. */
  readonly path?: string;
}

const hashAttributes = oncePerSource(attributeHashes);

/** Returns the manifest of a plan whose graphs have been measured. */
export function createManifest(
  plan: SimulationPlan,
  measured: readonly MeasuredGraph[],
  history: HistoryKind,
  timestamp: string,
): Manifest {
  const { isExecutable } = plan.protocol;
  const strategy = describeCode(plan.algorithm);
  const code = describeCode(plan.protocol);
  const protocol = code && { ...code, ...(isExecutable && { isExecutable }) };
  const earlierRounds = isIdleBeforeNews(plan.spec, plan.protocol)
    ? 0
    : countEarlierRounds(plan.spec, plan.algorithm);
  return {
    format: 2,
    rules: plan.rules,
    ...(plan.endsCutOff && { endsCutOff: true }),
    ...(plan.runGraphs && { runGraphs: plan.runGraphs }),
    ...(plan.limitsDatagrams && { limitsDatagrams: true }),
    ...(plan.algorithm.memory === 'complex' && !plan.underflows && { rescalesWeights: true }),
    ...(earlierRounds > 0 && { earlierRounds }),
    ...(plan.addedOutcomes && { addedOutcomes: [...plan.addedOutcomes] }),
    ...(plan.spec.visualize && { pictureStyle: PICTURE_STYLE }),
    ...(plan.timedKind && { timedKind: plan.timedKind }),
    versions: VERSION,
    simulation: plan.name,
    id: plan.id,
    timestamp,
    seed: plan.seed,
    schedule: plan.schedule,
    history,
    runsPerBlock: computeBlockSize(plan, history),
    spec: plan.spec,
    executions: plan.executions.map((parameters) => ({ ...parameters })),
    strategy: strategy && { ...strategy, knows: knowledge(plan.algorithm.strategy) },
    ...(protocol && { protocol }),
    ...(plan.tableFiles && { tableFiles: plan.tableFiles }),
    graphs: plan.graphs.map(
      ({ source, connection, sha256, unweightedSha256, decimals, start }, index) => ({
        name: source.name,
        // Released manifests have this text for a generated graph.
        file:
          plan.spec.nodes === undefined
            ? (measured[index].path ?? shortenPath(source.file))
            : `--nodes ${plan.spec.nodes}`,
        sha256,
        nodes: source.graph.nodeCount,
        edges: edgeCountOf(source),
        reading: source.reading,
        origin: source.origin,
        connection: connection ?? undefined,
        attributes: source.usedAttributes && [...source.usedAttributes],
        edgeAttributes: source.usedEdgeAttributes && [...source.usedEdgeAttributes],
        attributeHashes:
          (source.usedAttributes ?? source.usedEdgeAttributes) && hashAttributes(source),
        unweightedSha256,
        measureDecimals: decimals,
        communities: measured[index].communities?.join(' ') ?? null,
        betweennessSample: measured[index].betweennessSample,
        start: start.kind,
        values: storedValues(source, plan.graphs.length),
      }),
    ),
  };
}

/** Returns the manifest entry for a custom strategy or protocol; null for built-in code. */
function describeCode({
  file,
  sha256,
  imports,
}: SimulationPlan['algorithm' | 'protocol']): Manifest['strategy'] {
  return sha256 === null ? null : { file: shortenPath(file), sha256, ...(imports && { imports }) };
}

/**
 * Which history of node values is stored for each run, in addition to the run's result row and progress curve:
 * - `rounds`: all values in each round
 * - `changes`: only the values that changed
 * - `summaries`: only a summary, in the format of the original Python implementation
 * - `none`: nothing
 */
export type HistoryKind = 'rounds' | 'changes' | 'summaries' | 'none';

/** Maximum number of nodes for which histories are written by default. */
const MAX_NODES_FOR_DEFAULT_HISTORY = 10_000;

/**
 * Returns the kind of history that a simulation writes. The default depends on the size of its largest graph.
 *
 * @throws GossipError `input` if a history is requested for a timed simulation
 */
export function resolveHistory(plan: SimulationPlan, requested: HistoryKind | null): HistoryKind {
  if (plan.timedKind !== undefined) {
    if (requested === null || requested === 'none') return 'none';
    throw inputError(
      msg`${setting({ history: requested })} stores values by round, but ${plan.name} is a timed simulation, which has no rounds: remove the option. To save the messages of a run instead, use gossip run --trace FILE`,
    );
  }
  const largest = Math.max(...plan.graphs.map(({ source }) => source.graph.nodeCount));
  return requested ?? (largest <= MAX_NODES_FOR_DEFAULT_HISTORY ? 'rounds' : 'none');
}

/** The target number of blocks per simulation. A block is a stored object that holds the results of several runs. */
const TARGET_BLOCK_COUNT = 64;
/**
 * Upper limit on nodes × runs in one block. It bounds the work that is lost when a runner is killed before it finishes
 * a block.
 */
const MAX_WORK_PER_BLOCK = 2 ** 25;
const MAX_RUNS_PER_BLOCK = 4096;

/**
 * Returns how many runs on a graph are stored together in one object (a block). Returns null if each run is stored in
 * its own objects, which is necessary for histories and visualizations.
 */
export function computeBlockSize(plan: SimulationPlan, history: HistoryKind): number | null {
  // A timed run can take minutes or throw, so store each run as soon as it finishes.
  if (plan.timedKind !== undefined) return 1;
  if (history !== 'none' || plan.spec.visualize) return null;
  const { graphs, executions, spec } = plan;
  const runs = graphs.length * executions.length * spec.repetitions;
  const nodes = Math.max(...graphs.map(({ source }) => source.graph.nodeCount));
  const wanted = Math.min(
    MAX_RUNS_PER_BLOCK,
    Math.ceil(runs / TARGET_BLOCK_COUNT),
    Math.floor(MAX_WORK_PER_BLOCK / nodes),
  );
  return Math.max(1, wanted);
}

/**
 * Rounds the start and the end of a `Part` (a range of runs) down to block boundaries, so that no stored block is split
 * between two ranges. Ranges that were adjacent stay adjacent. `size` is the number of runs per block.
 */
export function alignPart(plan: SimulationPlan, { first, end }: Part, size: number | null): Part {
  if (size === null) return { first, end };
  const aligned = (place: number): number => {
    for (const graph of plan.graphs.keys()) {
      const of = partOfGraph(plan, graph);
      if (place < of.end) return place - ((place - of.first) % size);
    }
    return place;
  };
  return { first: aligned(first), end: aligned(end) };
}

/** Formats a local time as YYYY-MM-DD-HH-MM-SS, like the original Python implementation. */
export function timestamp(now: Date): string {
  const two = (value: number) => String(value).padStart(2, '0');
  const day = [now.getFullYear(), two(now.getMonth() + 1), two(now.getDate())];
  return [...day, two(now.getHours()), two(now.getMinutes()), two(now.getSeconds())].join('-');
}
