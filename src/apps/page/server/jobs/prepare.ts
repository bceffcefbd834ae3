import { GossipError, inputError } from '../../../../base/errors/index.ts';
import { type GraphSource, shareGraph } from '../../../../graph/index.ts';
import { announceBetweenness, countRuns } from '../../../../simulation/index.ts';
import {
  type NamedBytes,
  type PlannedSimulation,
  parseResources,
  planResources,
  rejectDuplicateNames,
  type SimulatedGraph,
  type SimulationPlan,
  type SimulationSource,
  summarizeReadGraphs,
  withoutOrderNotice,
} from '../../../../simulation/plan/index.ts';
import { openProtocols, openStrategies } from '../../../../simulation/plugins/index.ts';
import { exampleFile } from './examples.ts';
import { type Problem, requestProblem, toProblems } from './problems.ts';

/** The input for preparing simulations. */
export interface PrepareRequest {
  readonly files: readonly NamedBytes[];
  /** The names of the built-in examples to include. */
  readonly examples: readonly string[];
  /** Graphs of stored simulations. */
  readonly graphs: readonly GraphSource[];
  /** Folders with custom strategies. */
  readonly strategies: readonly string[];
  /** Folders with custom protocols. */
  readonly protocols: readonly string[];
  /** Number of threads that compute betweenness. */
  readonly jobs: number;
}

export interface PreparedGraph extends SimulatedGraph {
  /** The hash that identifies the graph in manifests. */
  readonly sha256: string;
}

/**
 * A validated Simulation resource, together with a summary of its plan, such as the results folder and the number of
 * runs.
 */
export interface PreparedSimulation {
  readonly simulation: SimulationSource;
  readonly seed: number;
  /** The selected graphs, in shared memory. */
  readonly graphs: readonly PreparedGraph[];
  readonly name: string;
  readonly folder: string;
  readonly algorithm: string;
  readonly runs: number;
  readonly maxRounds: number;
}

export type Preparation =
  | {
      readonly simulations: readonly PreparedSimulation[];
      readonly warnings: readonly string[];
      /** Lines for the user that summarize what was read from the uploaded files. */
      readonly read: readonly string[];
    }
  | { readonly problems: readonly Problem[] };

/** The maximum total size of the files after decompression, in bytes. */
const MAX_UNPACKED_BYTES = 64 * 2 ** 20;

/**
 * Reads the files of a request and plans the Simulation resources in them, as the command `gossip run` does. If there
 * are problems, it returns all of them instead of stopping at the first.
 */
export async function prepare(request: PrepareRequest): Promise<Preparation> {
  const files = [...request.files];
  for (const example of new Set(request.examples)) {
    const file = await exampleFile(example);
    if (file === null)
      return { problems: [requestProblem(`unknown example ${JSON.stringify(example)}`)] };
    files.push(file);
  }
  try {
    const { graphs, simulations, warnings } = await parseResources(files, MAX_UNPACKED_BYTES);
    const resources = { graphs: [...graphs, ...request.graphs], simulations };
    rejectDuplicateNames(resources.graphs);
    if (simulations.length === 0)
      throw inputError('these files contain no Simulation resource, so there is nothing to run');
    const strategies = openStrategies(request.strategies, openProtocols(request.protocols));
    const planning = await planResources({ resources, strategies, maxBytes: MAX_UNPACKED_BYTES });
    const problems = planning.problems.flatMap(({ error, simulation }) =>
      toProblems(error, simulation?.place),
    );
    const notices = new Set(planning.warnings);
    const uploaded = graphs.filter(({ file }) => request.files.some(({ name }) => name === file));
    const read = summarizeReadGraphs(
      uploaded,
      planning.planned.map(({ plan }) => plan),
    );
    const isUploaded = uploaded.length === resources.graphs.length;
    for (const { simulation, plan } of planning.planned) {
      const error =
        checkNotTimed(plan) ??
        checkMeasureDuration(plan, request.jobs, (text) => notices.add(text));
      if (error !== null) problems.push(...toProblems(error, simulation.place));
      for (const warning of isUploaded ? withoutOrderNotice(plan).warnings : plan.warnings)
        notices.add(warning);
    }
    if (problems.length > 0) return { problems };
    return {
      simulations: planning.planned.map(toPreparedSimulation),
      warnings: [...warnings, ...notices],
      read,
    };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    return { problems: toProblems(error) };
  }
}

/** Returns an error if the plan is for a timed simulation, which the web UI cannot start. Otherwise returns null. */
function checkNotTimed({ name, timedKind }: SimulationPlan): GossipError | null {
  if (timedKind === undefined) return null;
  return inputError(
    `${name} is a timed simulation, which the web UI can show but not start: start it with the command gossip run`,
  );
}

/** Returns an error if computing betweenness for the plan's graphs would take too long. Otherwise returns null. */
function checkMeasureDuration(
  { algorithm, graphs }: SimulationPlan,
  jobs: number,
  notice: (text: string) => void,
): GossipError | null {
  if (!algorithm.strategy.measures.includes('betweenness')) return null;
  for (const { source } of graphs) {
    try {
      announceBetweenness(source, { jobs, exact: false, notice });
    } catch (cause) {
      return inputError(
        `computing the betweenness of the ${source.graph.nodeCount} nodes of ${source.name} would take over ten minutes: choose another algorithm, or use the command gossip run with --exact or --sample`,
        { field: 'spec.algorithm', cause },
      );
    }
  }
  return null;
}

function toPreparedSimulation({ simulation, plan }: PlannedSimulation): PreparedSimulation {
  const { name, folder, algorithm, maxRounds, seed } = plan;
  return {
    simulation,
    seed,
    graphs: plan.graphs.map(({ source, connection, sha256 }) => ({
      source: toSharedSource(source),
      connection,
      sha256,
    })),
    name,
    folder,
    algorithm: algorithm.name,
    runs: countRuns([plan]),
    maxRounds,
  };
}

function toSharedSource(source: GraphSource): GraphSource {
  return { ...source, graph: shareGraph(source.graph) };
}
