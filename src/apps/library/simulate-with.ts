import { defaultStatistic } from '../../analysis/compare/statistic.ts';
import { findObjection } from '../../analysis/compare/support/support.ts';
import {
  distinctMessages,
  inputError,
  type Message,
  render,
  spellOption,
} from '../../base/errors/index.ts';
import { sequence } from '../../base/random/index.ts';
import { toRecord } from '../../base/schema/record.ts';
import { createHost } from '../../engine/index.ts';
import { labelOf } from '../../graph/index.ts';
import { betweenness } from '../../graph/measures/betweenness/betweenness.ts';
import { eigenvector } from '../../graph/measures/eigenvector.ts';
import { hubScore } from '../../graph/measures/hub-score.ts';
import { communities } from '../../graph/measures/louvain.ts';
import type { HostConfiguration } from '../../model/index.ts';
import { settingValues } from '../../model/setting-values.ts';
import { SWEEPS } from '../../model/settings.ts';
import { rejectTooLarge } from '../../simulation/estimate/threads.ts';
import type { Measurer } from '../../simulation/index.ts';
import { createManifest } from '../../simulation/manifests/create-manifest.ts';
import type { Manifest } from '../../simulation/manifests/index.ts';
import { nodesName } from '../../simulation/networks/nodes-graph.ts';
import type { Overrides, Planning, SimulationPlan } from '../../simulation/plan/index.ts';
import { planResources } from '../../simulation/plan/plan-resources.ts';
import { summarizeReadGraphs } from '../../simulation/plan/read-summary.ts';
import {
  createRunRecord,
  listRunOutcomes,
  toConfiguredAlgorithm,
} from '../../simulation/record/create-record.ts';
import { describeRuns } from '../../simulation/record/describe-runs.ts';
import { type CommonOutcomeCells, cutOffText, OUTCOME } from '../../simulation/record/outcomes.ts';
import { plainSimulation } from '../../simulation/requests/simulation.ts';
import { executeRun, executeTimedRun } from '../../simulation/run/executors/execute-run.ts';
import { definedScores, estimateNotice, measureNodes } from '../../simulation/run/node-measures.ts';
import { createRunSetup } from '../../simulation/run/run-setup.ts';
import { rowOfRecord } from '../../simulation/storage/run-record.ts';
import { checkOptions, FIELDS, validateName } from './check-options.ts';
import { nodeTableText, withNodeData } from './node-data.ts';
import type { SimulateOptions, TimedOptions } from './options.ts';
import { strategiesWith } from './plugins.ts';
import { type GraphInput, readGraph } from './read-graph.ts';
import type { Row, Simulation, SimulationWithRounds } from './simulation.ts';

/** A placeholder for the graph argument, used when a simulation has `nodes` instead of a graph. */
export const NO_GRAPH = Symbol();

/**
 * Splits the arguments of a call into the graph and the options. If there is no graph, the first argument is the
 * options.
 */
export function splitArguments<Options extends object>(
  first: GraphInput | Options,
  options: Options | undefined,
): [graph: GraphInput | typeof NO_GRAPH, options: Options] {
  const { nodes, nodeTable, latency, period, protocol } = toRecord(first);
  // The first argument is an options object if its `nodes` is a number. Graphs can have `nodes` too: it is a function
  // in a graphology Graph, and an array of objects in graphology JSON.
  const hasOption =
    typeof [nodes].flat()[0] === 'number' ||
    (nodeTable ?? latency ?? period ?? protocol) !== undefined;
  if (options === undefined && hasOption) return [NO_GRAPH, first as Options];
  return [first as GraphInput, options === undefined ? ({} as Options) : options];
}

/**
 * Implements `simulate`, with an additional callback.
 *
 * @param onSetup called once for each combination of algorithm and parameters. It receives the configuration that is
 * needed to replay the runs of that combination.
 */
export async function simulateWith(
  graph: GraphInput | typeof NO_GRAPH,
  options: TimedOptions & Pick<SimulateOptions, 'rounds'>,
  onSetup: RunPlanSettings['onSetup'],
): Promise<Simulation | SimulationWithRounds> {
  checkOptions(options);
  return simulateOn(await loadInputGraphs(graph, options), options, onSetup);
}

/**
 * Like `simulateWith`, but for a number of `nodes` instead of a graph. A bundle that imports only this function
 * contains no graph file parsers.
 *
 * @param onRows called after each run with the rows so far
 */
export async function simulateNodes(
  options: TimedOptions & { readonly nodes: number },
  onSetup: RunPlanSettings['onSetup'],
  onRows?: (rows: readonly Row[]) => void,
): Promise<Simulation> {
  checkOptions(options);
  return simulateOn({ graphs: [], notices: [], implied: {} }, options, onSetup, onRows);
}

async function simulateOn(
  given: Graphs,
  options: TimedOptions & Pick<SimulateOptions, 'rounds'>,
  onSetup: RunPlanSettings['onSetup'],
  onRows?: (rows: readonly Row[]) => void,
): Promise<Simulation | SimulationWithRounds> {
  const planning = await planResources(createPlanRequest(given, options));
  const { played: _, ...simulation } = await runPlanning(planning, given, options, onSetup, onRows);
  return simulation;
}

/**
 * The result of `loadInputGraphs`: the input graph (if any), notices about that graph, and the options that follow from
 * its node data.
 */
export type Graphs = Awaited<ReturnType<typeof loadInputGraphs>>;

/** Converts the options to a planning request. */
export function createPlanRequest({ graphs, implied }: Graphs, options: TimedOptions) {
  const {
    name = graphs[0]?.name ??
      (options.nodes === undefined ? 'node-table' : nodesName(options.nodes)),
    algorithm = 'default',
  } = options;
  if (graphs.length > 0 || options.name !== undefined) validateName(name);
  return {
    resources: { graphs, simulations: [plainSimulation(name, 'simulate')] },
    strategies: strategiesWith(options),
    overrides: toOverrides({ ...options, ...implied }, [algorithm].flat()),
  };
}

/** Runs the planned simulations. The field `played` of the result lists each plan with its manifest and its rows. */
export async function runPlanning(
  planning: Planning,
  { graphs, notices }: Graphs,
  options: Pick<SimulateOptions, 'rounds' | 'sample' | 'signal'>,
  onSetup: RunPlanSettings['onSetup'] = () => {},
  onRows?: (rows: readonly Row[]) => void,
) {
  if (planning.problems.length > 0) throw planning.problems[0].error;
  const { rounds: keepRounds = false, sample, signal } = options;
  const plans = planning.planned.map(({ plan }) => plan);
  if (keepRounds && plans[0].timedKind !== undefined) {
    throw inputError('rounds: a timed simulation has no rounds: remove this option');
  }
  rejectTooLarge(plans);
  const planWarnings = plans.flatMap((plan) => plan.warnings);
  const warnings = [...notices, ...planning.warnings, ...planWarnings];
  const rows: Row[] = [];
  const rounds: (readonly Float64Array[])[] = [];
  const notice = (text: Message) => void warnings.push(text);
  const measurer = createMeasurer(options, notice);
  function onRun(row: Row, values: readonly Float64Array[]) {
    rows.push(row);
    rounds.push(values);
    onRows?.(rows);
  }
  const completed = [];
  for (const plan of plans) {
    const first = rows.length;
    const manifest = await runPlan(plan, {
      sample,
      signal,
      keepRounds,
      notice,
      measurer,
      onSetup,
      onRun,
    });
    completed.push({ plan, manifest, rows: rows.slice(first) });
    if (plan.timedKind !== undefined) warnAboutProblems(plan, rows.slice(first), notice);
  }
  const cutOff = rows.filter((row) => row.cut_off).length;
  if (cutOff > 0)
    notice(
      `${cutOffText(cutOff, rows.length)}; in the rows of these runs, the column cut_off is above 0`,
    );
  const simulation = {
    rows: rows.map(omitUnknownDuplicates),
    read: summarizeReadGraphs(graphs, plans).join(''),
    warnings: distinctMessages(warnings).map((text) => render(text, spellOption)),
    played: completed,
  };
  if (!keepRounds) return simulation;
  const { graph } = plans[0].graphs[0].source;
  const nodes = Array.from({ length: graph.nodeCount }, (_, node) => labelOf(graph, node));
  return { ...simulation, nodes, rounds };
}

/** Keeps a row within the type `TimedRow`, whose field `duplicates` may be absent but not null. */
function omitUnknownDuplicates(row: Row): Row {
  const { duplicates, ...others } = row;
  return duplicates === null ? (others as Row) : row;
}

/** Reads the given graph, if there is one, and adds the node data that the options specify. */
export async function loadInputGraphs(graph: GraphInput | typeof NO_GRAPH, options: TimedOptions) {
  if (graph !== NO_GRAPH) {
    const { source, notices, implied } = withNodeData(await readGraph(graph), options);
    return { graphs: [source], notices: [...source.warnings, ...notices], implied };
  }
  if ((options.nodes ?? options.nodeTable) === undefined) {
    throw inputError(
      'nodes: specify a number of nodes or a nodeTable, or pass a graph as the first argument',
    );
  }
  if (options.values !== undefined) {
    throw inputError(
      'values: this option requires a graph: pass a graph instead of the option "nodes"',
    );
  }
  return { graphs: [], notices: [], implied: {} };
}

function toOverrides(options: TimedOptions, algorithms: readonly string[]): Overrides {
  const given: Readonly<Record<string, unknown>> = {
    ...options,
    nodeTable: nodeTableText(options.nodeTable),
  };
  const fields = FIELDS.filter((name) => given[name] !== undefined).map((name) => [
    name,
    SWEEPS.includes(name) ? [given[name]].flat() : given[name],
  ]);
  return {
    algorithms,
    fields: Object.fromEntries(fields),
    parameters: options.parameters ?? {},
    written: (field) => field,
  };
}

interface RunPlanSettings extends Pick<SimulateOptions, 'sample' | 'signal'> {
  readonly measurer: Measurer;
  /** Called with each warning. */
  readonly notice: (text: Message) => void;
  /**
   * Called before the runs of each combination of parameters, with the host configuration and round limit of those
   * runs.
   */
  readonly onSetup: (host: HostConfiguration, maxRounds: number) => void;
  /** Called after each run with its row and, if `keepRounds` is set, the values of all nodes by round. */
  readonly onRun: (row: Row, rounds: readonly Float64Array[]) => void;
  readonly keepRounds: boolean;
}

/**
 * Warns about each execution whose runs ended too early or missed a simulated fault. The command `gossip run` prints
 * the same warnings.
 */
function warnAboutProblems(
  plan: SimulationPlan,
  rows: readonly Row[],
  notice: (text: Message) => void,
): void {
  const settings = settingValues(plan.spec);
  const conditions = { nodes: plan.graphs[0].source.graph.nodeCount };
  for (const runs of Map.groupBy(rows, ({ execution }) => execution).values()) {
    const experiment = { settings, conditions, timedKind: plan.timedKind, runs };
    const finding = findObjection([experiment], defaultStatistic(OUTCOME.bytes_per_item));
    if (finding !== null) notice(`${plan.name}: ${finding.problem}`);
  }
}

/** Executes all runs of a single-graph plan on the current thread. Returns the plan's manifest. */
async function runPlan(plan: SimulationPlan, settings: RunPlanSettings): Promise<Manifest> {
  const { sample = null, signal, onRun, keepRounds } = settings;
  const { algorithm, protocol, aggregate, seed } = plan;
  const isMeasured = algorithm.strategy.measures.includes('betweenness');
  const measured = { communities: null, betweennessSample: isMeasured ? sample : null };
  const manifest = createManifest(plan, [measured], 'none', '');
  const { cellsOf } = describeRuns(manifest);
  const origin = {
    aggregate,
    seed,
    outcomes: listRunOutcomes(plan),
    isBroadcast: plan.timedKind?.isBroadcast,
    rules: plan.rules,
  };
  const graph = plan.graphs[0].source.name;
  const host = createHost();
  for (const [index, parameters] of plan.executions.entries()) {
    const setup = await createRunSetup(plan, manifest, 0, index, settings, false, (work) => work());
    if (setup.host.time === undefined) await host.configure(setup.host);
    settings.onSetup(setup.host, setup.run.maxRounds);
    const execution = index + 1;
    const place = { simulation: plan.name, graph, execution };
    const configuredAlgorithm = toConfiguredAlgorithm(algorithm.name, parameters);
    // A simulation's id is derived in part from the hashes of its custom code files. Custom code that is passed to the
    // library as an object or function has no file to hash, so set the id to null.
    const described = {
      ...cellsOf(graph, execution),
      ...((algorithm.sha256 ?? protocol.sha256) !== null && { id: null }),
    };
    for (let run = 1; run <= plan.spec.repetitions; run++) {
      // Check for an abort before each run, because a short run finishes without ever checking the signal.
      signal?.throwIfAborted();
      const rounds: Float64Array[] = [];
      const keep = (_round: number, values: Float64Array) => void rounds.push(values.slice());
      const outcome = await (setup.host.time === undefined
        ? executeRun(host, setup.run, run, signal, keepRounds ? keep : undefined)
        : executeTimedRun(setup.host, run, { signal }));
      const record = createRunRecord(
        { ...origin, place, played: configuredAlgorithm },
        run,
        outcome,
      );
      onRun({ ...rowOfRecord(record), ...described } as Row satisfies CommonOutcomeCells, rounds);
    }
  }
  return manifest;
}

/** Creates a measurer that computes graph measures on the current thread. It caches each measure by graph and seed. */
function createMeasurer(
  { sample, signal }: Pick<SimulateOptions, 'sample' | 'signal'>,
  notice: (text: Message) => void,
): Measurer {
  const known = new Map<string, unknown>();
  return {
    measure(planned, measures, seed) {
      const { graph, name } = planned.source;
      function once<T>(measure: string, compute: () => T): T {
        const key = `${planned.words} ${seed} ${measure}`;
        if (!known.has(key)) known.set(key, compute());
        return known.get(key) as T;
      }
      const leading = () => once('eigenvector', () => eigenvector(graph));
      return measureNodes(planned, measures, seed, {
        communities: (key) => once('communities', () => communities(graph, sequence(key))),
        betweenness: async (key) => {
          const pivots = sample === undefined ? sample : { count: sample, draw: sequence(key) };
          const options = { signal, sample: pivots };
          const found = await once('betweenness', () => betweenness(graph, options));
          if (sample !== undefined)
            notice(estimateNotice(planned.source, sample, found.errorBound));
          return found.scores;
        },
        eigenvector: () => definedScores(name, 'eigenvector centrality', leading()),
        hubScore: () => definedScores(name, 'the hub score', hubScore(graph, leading())),
      });
    },
  };
}
