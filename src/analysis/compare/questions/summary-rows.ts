import {
  type Interval,
  MIN_VALUES_FOR_INTERVAL,
  mean,
  meanInterval,
} from '../../../base/statistics/index.ts';
import type { CompletedSimulation } from '../../../simulator/index.ts';
import { findsMean } from '../../../simulator/model/protocols/builtin-protocols.ts';
import type { SimulationSpec } from '../../../simulator/model/settings.ts';
import { describeFields } from '../../../simulator/model/settings.ts';
import type { Connection } from '../../../simulator/networks/index.ts';
import type { SimulationPlan } from '../../../simulator/plan/index.ts';
import { describeEnd } from '../../../simulator/plan/model/until.ts';
import { OUTCOME } from '../../../simulator/record/outcomes.ts';
import type { Objection } from '../data/claim.ts';
import type { BehaviorTexts } from '../data/combination.ts';
import { conditionsKey } from '../data/conditions.ts';
import { ratioOverGraphs } from '../data/contrast.ts';
import { otherConditions } from '../data/read-conditions.ts';
import { buildCompletedSamples, type ComparedRun, type Sample } from '../data/samples.ts';
import { describeStart, type StartTexts } from '../data/start-texts.ts';
import { comparisonsOver, groupIntoSeries } from './compared-series.ts';
import { findMissingGraphs } from './findings/support.ts';
import { type GroupMember, groupSamples, resolveBaseline } from './groups.ts';
import { type Estimates, type RunsSummary, summarizeSamples } from './summarize.ts';

/** The results of one algorithm and execution, on one graph or over all graphs of a simulation. */
export interface SummaryRow extends RunsSummary, StartTexts {
  /** The graph's name or, for a row over several graphs, a text such as "all 5 graphs". */
  readonly graph: string;
  /**
   * The number of nodes. Null if the row summarizes graphs of different sizes. Such a row has no mean, median or lower
   * bound of rounds either.
   */
  readonly nodes: number | null;
  /**
   * How a disconnected input graph was made connected. Absent if no such change was made, or if the row summarizes
   * several graphs.
   */
  readonly connection?: Connection;
  /**
   * The population that `interval` generalizes to: further runs on this graph (`runs`), or other graphs similar to the
   * simulated ones (`graphs`).
   */
  readonly population: 'runs' | 'graphs';
  readonly simulation: string;
  readonly algorithm: string;
  /** Parameters of the execution: "factor=1.5 favor=inside". */
  readonly parameters: string;
  readonly schedule: string;
  /** What nodes do in an exchange: protocol, fan-out and interest. */
  readonly behavior: BehaviorTexts;
  /** How many turns each node takes per round: "1", "degree", or the name of a node attribute. */
  readonly clock: string;
  readonly aggregate: string;
  /** Simulated faults, such as "loss 0.05", or "none" if there are no faults. */
  readonly faults: string;
  /** The other conditions that the simulation sets, keyed by readable name. Absent if there are none. */
  readonly conditions?: Readonly<Record<string, string>>;
  /** Faults that began after some runs had ended. */
  readonly lateFaults: readonly LateFault[];
  readonly seed: number;
  /** When runs end, such as "until all nodes agree". */
  readonly end: string;
  /** Maximum number of rounds of a run. */
  readonly maxRounds: number;
  /** Whether the other rows are compared with this one. */
  readonly isBaseline: boolean;
  /**
   * The baseline's mean rounds divided by this row's mean rounds. Null in any of these cases:
   * - the baseline has no runs on this graph under the same conditions
   * - a run did not converge
   * - nodes can lose interest
   * - the row summarizes several graphs, but fewer than 5
   */
  readonly speedUp: SpeedUp | null;
  /** Why the runs do not support a comparison. Absent if they do. */
  readonly objection?: Objection;
  /**
   * The network size as estimated from the nodes' values at the end. Set only if nodes compute the mean, the sources
   * start with 1, and all other nodes start with 0.
   */
  readonly size?: SizeEstimate | null;
  /** The lowest and highest per-graph values. Null if the row is for a single graph. */
  readonly ranges: Ranges | null;
  /**
   * The row's sample. If the row summarizes several graphs, this is the sample of the first graph. Omitted from the
   * JSON output.
   */
  readonly sample: Sample;
}

/** The lowest and the highest value over several graphs. A field is null if any graph lacks the value. */
interface Ranges {
  readonly meanRounds: Interval | null;
  readonly t99: Interval | null;
  readonly maxLoad: Interval | null;
  readonly speedUp: Interval | null;
}

/**
 * A ratio of mean rounds with its 95 % confidence interval. The interval is null if there are fewer than 5 runs or the
 * runs do not vary.
 */
interface SpeedUp {
  readonly ratio: number;
  readonly interval: Interval | null;
  /** Present only if the baseline has a different seed, so that the runs are compared as independent samples. */
  readonly isPaired?: false;
}

/**
 * Returns the rows that `gossip run` shows. Each execution of each simulation gets one row per graph, plus a row over
 * all graphs if there are several. The speed-ups are the same as in `compare`. Ranks are omitted, because they need
 * pairwise tests of all samples.
 *
 * @param baseline the algorithm that the others are compared with
 */
export function summaryRows(
  simulations: readonly CompletedSimulation[],
  baseline = resolveBaseline(simulations.map(({ plan }) => plan)),
): SummaryRow[] {
  const samples = simulations.flatMap(buildCompletedSamples);
  const groups = groupSamples(samples, { baseline, outcome: OUTCOME.num_rounds });
  const members = new Map<string, GroupMember & { readonly comparisons: number }>();
  for (const series of groupIntoSeries(groups).map((indices) =>
    indices.map((index) => groups[index]),
  )) {
    const comparisons = comparisonsOver(series);
    for (const member of series.flatMap((group) => group.members)) {
      const { folder, execution, conditions } = member.sample;
      members.set(`${folder} ${execution} ${conditions.graph}`, { ...member, comparisons });
    }
  }
  const executions = Map.groupBy(samples, ({ folder, execution }) => `${folder} ${execution}`);
  const objections = findMissingGraphs([...executions.values()]);
  const gaps = new Map(Array.from(executions.keys(), (key, index) => [key, objections[index]]));
  return simulations.flatMap(({ plan }) =>
    plan.executions.flatMap((_, index) => {
      const graphMembers = plan.graphs.map(
        ({ source }) => members.get(`${plan.folder} ${index + 1} ${source.name}`)!,
      );
      const rows = graphMembers.map((member, graph) => createSummaryRow(plan, graph, member));
      if (rows.length < 2) return rows;
      const graphSamples = graphMembers.map(({ sample }) => sample);
      const overGraphs = createAllGraphsRow(rows, graphSamples, graphMembers[0].comparisons);
      const objection = gaps.get(`${plan.folder} ${index + 1}`);
      return [...rows, objection ? { ...overGraphs, ...NOT_COMPARABLE, objection } : overGraphs];
    }),
  );
}

/** Puts the rows of each graph and set of conditions together, the one with the fewest rounds first. */
export function sortByRounds(rows: readonly SummaryRow[]): SummaryRow[] {
  const groups = Map.groupBy(rows, (row) => `${row.graph} ${conditionsKey(row.sample.conditions)}`);
  const roundsOf = ({ meanRounds }: SummaryRow) => meanRounds ?? Number.MAX_VALUE;
  return [...groups.values()].flatMap((group) => group.sort((a, b) => roundsOf(a) - roundsOf(b)));
}

function createSummaryRow(
  plan: SimulationPlan,
  graph: number,
  { sample, summary, baseline, contrast, objection }: GroupMember,
): SummaryRow {
  const { parameters, behavior, runs } = sample;
  const { source, connection, start } = plan.graphs[graph];
  const conditions = otherConditions(plan.spec);
  return {
    ...summary,
    ...describeStart(start, plan.spec),
    graph: source.name,
    nodes: source.graph.nodeCount,
    ...(connection && { connection }),
    population: 'runs',
    simulation: plan.name,
    algorithm: plan.algorithm.name,
    parameters,
    schedule: plan.schedule,
    behavior,
    clock: String(plan.spec.clock?.rate ?? 1),
    aggregate: plan.aggregate,
    faults: plan.spec.faults === undefined ? 'none' : describeFields(plan.spec.faults),
    ...(Object.keys(conditions).length > 0 && { conditions }),
    lateFaults: findLateFaults(plan.spec.faults, runs),
    seed: plan.seed,
    end: describeEnd(plan.spec, plan.endsCutOff),
    maxRounds: plan.maxRounds,
    ...(start.kind === 'source' &&
      plan.aggregate === 'mean' &&
      findsMean(plan.spec.protocol) && {
        size: estimateNetworkSize(runs, start.count ?? 1, plan.spec.tolerance),
      }),
    speedUp: contrast && {
      ratio: contrast.ratio,
      interval: contrast.interval,
      ...(baseline?.seed !== sample.seed && { isPaired: false }),
    },
    ...(objection && { objection }),
    ranges: null,
    sample,
    isBaseline: baseline === sample,
  };
}

/**
 * Returns the row that summarizes all graphs of one execution.
 *
 * Graphs of the same size may be a random sample of similar graphs, so the row shows means across them. If the graphs
 * differ in size, the sizes were chosen deliberately and a mean of their rounds would be meaningless. Speed-ups are
 * ratios, so they can be averaged in either case.
 */
function createAllGraphsRow(
  rows: readonly SummaryRow[],
  samples: readonly Sample[],
  comparisons: number,
): SummaryRow {
  const { nodes } = rows[0];
  const isOneSize = rows.every((row) => row.nodes === nodes);
  const means = rows.map(({ meanRounds }) => meanRounds ?? Number.NaN);
  const joined = (texts: readonly string[]) => [...new Set(texts)].join(', ');
  const summary = summarizeSamples(samples);
  const interval = isOneSize ? meanInterval(means) : null;
  return {
    ...rows[0],
    ...summary,
    estimates: overGraphEstimates(summary, interval),
    ...(!isOneSize && NO_MEANS),
    graph: `all ${rows.length} graphs`,
    objection: rows.find((row) => row.objection)?.objection,
    size: undefined,
    connection: undefined,
    nodes: isOneSize ? nodes : null,
    population: 'graphs',
    start: joined(rows.map(({ start }) => start)),
    furtherRuns: joined(rows.map(({ furtherRuns }) => furtherRuns)),
    interval,
    isBaseline: rows.every(({ isBaseline }) => isBaseline),
    speedUp: commonSpeedUp(rows, comparisons),
    ranges: {
      meanRounds: computeRange(rows.map(({ meanRounds }) => meanRounds)),
      t99: computeRange(rows.map(({ t99 }) => t99)),
      maxLoad: computeRange(rows.map(({ maxLoad }) => maxLoad)),
      speedUp: computeRange(rows.map(({ speedUp }) => speedUp?.ratio ?? null)),
    },
  };
}

/**
 * Removes the confidence intervals computed from the pooled runs, because they would not generalize to other graphs.
 * Only the rounds keep an interval: the given `interval`, which is computed from the per-graph means.
 */
function overGraphEstimates({ estimates }: RunsSummary, interval: Interval | null): Estimates {
  return Object.fromEntries(
    Object.entries(estimates).map(([name, estimate]) => [
      name,
      { ...estimate!, interval: name === 'rounds' ? interval : null, isAlike: false },
    ]),
  );
}

const NO_MEANS = {
  estimates: {},
  meanRounds: null,
  medianRounds: null,
  lowerBound: null,
  t99: null,
  maxLoad: null,
  messages: null,
  rumor: undefined,
  time: undefined,
  reached: undefined,
  outcomes: undefined,
} as const;

/** Empties a row over only some of the graphs, which would look comparable with the rows over all. */
const NOT_COMPARABLE = {
  ...NO_MEANS,
  interval: null,
  speedUp: null,
  ranges: { meanRounds: null, t99: null, maxLoad: null, speedUp: null },
} as const;

/**
 * Returns the geometric mean of the per-graph speed-ups. Returns null if there are fewer than 5 graphs; the table then
 * shows only the range of the speed-ups.
 */
function commonSpeedUp(rows: readonly SummaryRow[], comparisons: number): SpeedUp | null {
  const ratios = rows.flatMap(({ speedUp }) => speedUp?.ratio ?? []);
  if (ratios.length < Math.max(MIN_VALUES_FOR_INTERVAL, rows.length)) return null;
  const { ratio, interval } = ratioOverGraphs(ratios, comparisons);
  return { ratio, interval };
}

function computeRange(values: readonly (number | null)[]): Interval | null {
  const known = values.filter((value) => value !== null);
  if (known.length < values.length) return null;
  return { low: Math.min(...known), high: Math.max(...known) };
}

/**
 * The network size that nodes can estimate from their values. If the sources start with 1 and all other nodes with 0,
 * the mean value equals the number of sources divided by the number of nodes.
 */
interface SizeEstimate {
  /** The size computed from the mean of all values at the end. */
  readonly size: number;
  /** The lowest and highest estimate that a single node can have at the end. `high` is null if unbounded. */
  readonly low: number;
  readonly high: number | null;
}

/**
 * Estimates the network size from several runs. Returns null if a run did not converge, or ended with the value 0.
 *
 * @param sources the number of nodes that start with 1
 * @param tolerance the maximum difference between two values at the end
 */
export function estimateNetworkSize(
  runs: readonly Pick<ComparedRun, 'value'>[],
  sources: number,
  tolerance: number,
): SizeEstimate | null {
  const values = runs.flatMap(({ value }) => value ?? []);
  if (values.length < runs.length || values.some((value) => value <= 0)) return null;
  const lowest = Math.min(...values) - tolerance;
  return {
    size: mean(values.map((value) => sources / value)),
    low: sources / (Math.max(...values) + tolerance),
    high: lowest > 0 ? sources / lowest : null,
  };
}

/** A fault that began after some runs had ended, and so had no effect on those runs. */
interface LateFault {
  /** The fault's field name in `faults`. */
  readonly fault: 'crash' | 'partition' | 'pause';
  /** The round in which it begins. */
  readonly round: number;
  /** Number of runs that ended before this round, at least 1. */
  readonly runs: number;
}

/** Returns the faults that began too late for some of the runs. */
function findLateFaults(
  { crash, partition, pause }: NonNullable<SimulationSpec['faults']> = {},
  runs: readonly Pick<ComparedRun, 'num_rounds'>[],
): LateFault[] {
  const rounds = { crash: crash?.at, partition: partition?.from, pause: pause?.from };
  return Object.entries(rounds).flatMap(([fault, round]) => {
    if (typeof round !== 'number') return [];
    const late = runs.filter(({ num_rounds }) => num_rounds! < round).length;
    return late === 0 ? [] : [{ fault: fault as LateFault['fault'], round, runs: late }];
  });
}
