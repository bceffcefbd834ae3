import {
  GossipError,
  inputError,
  type Message,
  render,
  spellResource,
} from '../../../../base/errors/index.ts';
import { getMemoryLimits } from '../../../../base/runtime/memory.ts';
import { type GraphSource, shareGraph } from '../../../../graph/index.ts';
import {
  computeSimulationSizes,
  estimateNeeds,
  type Needs,
} from '../../../../simulator/estimate/index.ts';
import { announceBetweenness, countRuns } from '../../../../simulator/index.ts';
import { SETTING_DEFAULTS } from '../../../../simulator/model/notation/setting-defaults.gen.ts';
import type { SimulatedGraph } from '../../../../simulator/networks/index.ts';
import {
  type PlanInput,
  type PlannedSimulation,
  type SimulationPlan,
  summarizeReadGraphs,
} from '../../../../simulator/plan/index.ts';
import { openProtocols, openStrategies } from '../../../../simulator/plugins/index.ts';
import { listRunOutcomes } from '../../../../simulator/record/create-record.ts';
import {
  type NamedBytes,
  openInMemory,
  parseResources,
  rejectDuplicateNames,
  type SimulationSource,
} from '../../../../simulator/requests/index.ts';
import { toYaml } from '../../../../simulator/requests/to-yaml.ts';
import { spellLabel } from '../../web/labels.ts';
import { exampleFile } from './examples.ts';
import { type Problem, toProblems } from './problems.ts';
import { planWithSettings, SETTINGS_PLACE } from './settings.ts';

/** The input for preparing simulations. */
export interface PrepareRequest {
  readonly files: readonly NamedBytes[];
  /** `settings` and `tables` are as in StartSimulationsRequest. */
  readonly settings?: string;
  readonly tables?: readonly NamedBytes[];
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
  /** The planned schedule. An epidemic and a running cluster refuse the default that their spec has instead. */
  readonly schedule: SimulationPlan['schedule'];
  /** The protocol of a timed simulation. Absent for a simulation in rounds. */
  readonly protocol?: string;
  /** The names of the outcomes of a timed simulation. Absent for a simulation in rounds. */
  readonly timedOutcomes?: readonly string[];
  /** The estimated time that it takes in one thread. */
  readonly seconds: number;
}

/** A prepared request with the notes for its user, or its problems. */
export type Preparation<Prepared = { readonly simulations: readonly PreparedSimulation[] }> =
  | (Prepared & {
      readonly warnings: readonly string[];
      /** Lines for the user that summarize what was read from the uploaded files. */
      readonly read: readonly string[];
    })
  | { readonly problems: readonly Problem[] };

/** The maximum total size of the files after decompression, in bytes. */
export const MAX_UNPACKED_BYTES = 64 * 2 ** 20;

/**
 * Reads the files of a request and plans the Simulation resources in them, as the command `gossip run` does. If there
 * are problems, it returns all of them instead of stopping at the first.
 */
export async function prepare(request: PrepareRequest): Promise<Preparation> {
  try {
    const { resources, uploaded, warnings } = await readRequest(request);
    const { settings = '', tables = [] } = request;
    const strategies = openStrategies(request.strategies, openProtocols(request.protocols));
    const notices = [...warnings];
    const tableSummaries: Message[] = [];
    const planning = await planWithSettings(
      settings,
      { resources, strategies, maxBytes: MAX_UNPACKED_BYTES },
      {
        pathOf: (name) => name,
        open: openInMemory(tables, MAX_UNPACKED_BYTES),
        onRead: (line) => tableSummaries.push(line),
        warn: (text) => notices.push(text),
      },
    );
    // Only the form sends settings. Without them, the user wrote the Simulations.
    const spell = settings === '' ? spellResource : spellLabel;
    const problems = planning.problems.flatMap(({ error, simulation }) =>
      toProblems(error, simulation?.place ?? SETTINGS_PLACE, spell),
    );
    notices.push(...planning.warnings.map((text) => render(text, spell)));
    const prepared = planning.planned.map((planned) => {
      const { simulation, plan } = planned;
      const sizes = computeSimulationSizes(plan);
      const needs = estimateNeeds(sizes, { on: 'memory', jobs: 1 }, getMemoryLimits());
      const error =
        checkTimed(plan, needs) ??
        checkMeasureDuration(plan, request.jobs, (text) => notices.push(text));
      if (error !== null) problems.push(...toProblems(error, simulation.place, spell));
      notices.push(...plan.warnings.map((text) => render(text, spell)));
      return toPreparedSimulation(planned, needs);
    });
    if (problems.length > 0)
      return {
        problems: [
          ...new Map(problems.map((problem) => [JSON.stringify(problem), problem])).values(),
        ],
      };
    const plans = planning.planned.map(({ plan }) => plan);
    const read = [...summarizeReadGraphs(uploaded, plans), ...tableSummaries].map((line) =>
      render(line, spellLabel),
    );
    return {
      simulations: prepared,
      warnings: [...new Set(notices.map((text) => render(text, spellLabel)))],
      read,
    };
  } catch (error) {
    if (!(error instanceof GossipError)) throw error;
    return { problems: toProblems(error) };
  }
}

/**
 * Reads the files, examples and stored graphs of a request. `uploaded` has the graphs of its files.
 *
 * @throws GossipError `input` if a file is invalid, or an example is unknown
 */
export async function readRequest(request: PrepareRequest): Promise<{
  readonly resources: PlanInput['resources'];
  readonly uploaded: readonly GraphSource[];
  readonly warnings: readonly Message[];
}> {
  const files = [...request.files];
  for (const example of new Set(request.examples)) {
    const file = await exampleFile(example);
    if (file === null) throw inputError(`unknown example ${JSON.stringify(example)}`);
    files.push(file);
  }
  const { graphs, simulations, warnings } = await parseResources(files, MAX_UNPACKED_BYTES);
  const resources = { graphs: [...graphs, ...request.graphs], simulations };
  rejectDuplicateNames(resources.graphs);
  const uploaded = graphs.filter(({ file }) => request.files.some(({ name }) => name === file));
  return { resources, uploaded, warnings };
}

/** Returns an error if a timed simulation cannot run in the memory of this server. Otherwise returns null. */
function checkTimed(
  { name, spec, timedKind }: SimulationPlan,
  { problems }: Needs,
): GossipError | null {
  if (spec.live)
    return inputError(`${name} is live, so it needs hosts: start it with the command gossip run`);
  return timedKind && problems.length > 0 ? inputError(problems[0], { field: 'spec.nodes' }) : null;
}

/** Returns an error if computing betweenness for the plan's graphs would take too long. Otherwise returns null. */
function checkMeasureDuration(
  { algorithm, graphs }: SimulationPlan,
  jobs: number,
  notice: (text: Message) => void,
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

function toPreparedSimulation(
  { simulation, plan }: PlannedSimulation,
  { time }: Needs,
): PreparedSimulation {
  const { name, folder, algorithm, maxRounds, schedule, seed } = plan;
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
    schedule,
    protocol: plan.timedKind && (plan.spec.protocol ?? SETTING_DEFAULTS.protocol),
    timedOutcomes: plan.timedKind && listRunOutcomes(plan).map(({ name }) => name),
    seconds: time.total,
  };
}

/** Writes prepared simulations as a YAML file of Simulation resources. Each must have one graph. */
export function formatResources(simulations: readonly PreparedSimulation[]): string {
  return toYaml(
    simulations.map(({ simulation: { name, spec }, graphs, schedule }) => ({
      name,
      spec: { ...spec, schedule },
      graph: spec.nodes ? undefined : graphs[0].source.name,
    })),
  );
}

/** Moves a graph into shared memory, so that threads need no copies. */
export function toSharedSource(source: GraphSource): GraphSource {
  return { ...source, graph: shareGraph(source.graph) };
}
