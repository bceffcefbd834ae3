import {
  collectErrors,
  GossipError,
  inputError,
  type Message,
  withErrorPlace,
} from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { parseNodeTable } from '../../graph/node-data/node-table.ts';
import { SETTINGS } from '../../model/settings.ts';
import type { Strategies } from '../../model/strategies/index.ts';
import type { Regions } from '../../model/time/regions.ts';
import { MAX_FILE_NAME_LENGTH } from '../manifests/manifest.ts';
import { withNodeLabels } from '../networks/named-nodes.ts';
import { generateNodesGraph, withNodes } from '../networks/nodes-graph.ts';
import { type LabeledGraph, selectGraphs } from '../networks/select-graphs.ts';
import { withNodeTable } from '../networks/with-node-table.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { drawSeed } from './draw-seed.ts';
import { drawMeasurement } from './measurement.ts';
import { findOwnWork, type OwnWork, type SharedWork } from './model/shared-work.ts';
import {
  type LoadedSimulation,
  NO_OVERRIDES,
  type Overrides,
  rejectDuplicateParameter,
  rejectUnusedParameters,
  unusedFields,
  withOverrides,
  withUsedParameters,
} from './overrides.ts';
import { planOn, type SimulationPlan, withMeasurement } from './plan.ts';

/** The resources to plan, and the strategies for them. */
export interface PlanRequest {
  readonly resources: {
    readonly graphs: readonly GraphSource[];
    readonly simulations: readonly SimulationSource[];
    /** Graphs that exist but cannot be loaded by this process. They are left out of the resulting plans. */
    readonly unread?: readonly LabeledGraph[];
  };
  readonly strategies: Strategies;
  readonly overrides?: Overrides;
  /**
   * The seed for Simulations that do not specify a seed. Set it if several requests must share a seed. Default: a
   * random seed.
   */
  readonly drawnSeed?: number;
  /**
   * The measurement token for live Simulations that do not specify a token. Set it if several requests must share a
   * token. Default: a new token.
   */
  readonly drawnMeasurement?: string;
  /**
   * Adds data that was provided separately, such as a file of communities, to a selected graph. Throws GossipError
   * `input` if the data does not match the graph.
   */
  readonly complete?: (graph: GraphSource) => GraphSource;
  /**
   * Latency tables that were read from files, keyed by the value of `latency` that names the file. The planner itself
   * opens no files.
   */
  readonly tables?: ReadonlyMap<string, Regions>;
  /** Node tables that were read from files, keyed by the value of `nodeTable`. */
  readonly nodeTables?: ReadonlyMap<string, string>;
  /** Returns the settings that give a Simulation the same work as the other rows of its sweep. See `shareWork`. */
  readonly shareWork?: (row: OwnWork, simulation: SimulationSource) => SharedWork;
  /** Memory limit for the graph that is generated from `nodes`, in bytes. Default: no limit. */
  readonly maxBytes?: number;
}

/** A planned Simulation that is ready to run. */
export interface PlannedSimulation {
  /**
   * The Simulation with its overrides applied. It refers to nodes by label and does not include a generated seed or
   * measurement token.
   */
  readonly simulation: SimulationSource;
  readonly plan: SimulationPlan;
  /** Whether the seed was chosen at random because none was given. */
  readonly drawn: boolean;
  /** The settings that were added only so that all rows of a sweep do the same work. */
  readonly shared?: SharedWork;
}

/** A problem that prevents a Simulation from running. */
export interface PlanProblem {
  readonly error: GossipError;
  /** The affected Simulation; null if the problem affects all Simulations. */
  readonly simulation: SimulationSource | null;
}

/** The result of planning resources. */
export interface Planning {
  readonly planned: readonly PlannedSimulation[];
  /** General warnings. Each plan also has its own `warnings`. */
  readonly warnings: readonly Message[];
  /** All problems that were found. If there is room to show only one problem, show the first. */
  readonly problems: readonly PlanProblem[];
}

/**
 * Plans Simulations on the graphs that they select. The command line, the web UI and clusters all use this function.
 * Graphs are sorted by name, because their order affects the simulation id. Simulations without a seed share one random
 * seed, and live Simulations without a measurement token share one new token.
 */
export async function planResources(request: PlanRequest): Promise<Planning> {
  const { resources, strategies, overrides = NO_OVERRIDES, complete = (graph) => graph } = request;
  const problems: PlanProblem[] = [];

  /** Returns the result of `make`. If it throws a GossipError, records the problem and returns undefined. */
  async function attempt<T>(simulation: SimulationSource | null, make: () => T | Promise<T>) {
    try {
      return await make();
    } catch (error) {
      if (!(error instanceof GossipError)) throw error;
      problems.push({ error, simulation });
      return undefined;
    }
  }

  const all: LoadedSimulation[] = [];
  const requested = await attempt(null, () =>
    resources.simulations.flatMap((simulation) => withOverrides(simulation, overrides)),
  );
  for (const simulation of requested ?? []) {
    const chosen = await attempt(simulation, () => loadSimulationCode(simulation, strategies));
    if (chosen !== undefined) all.push(chosen);
  }
  if (problems.length === 0) await attempt(null, () => rejectUnusedParameters(overrides, all));
  const warnings = problems.length === 0 ? unusedFields(all, overrides) : [];

  const graphs = resources.graphs.toSorted(({ name: a }, { name: b }) => (a < b ? -1 : 1));
  const { drawnSeed = drawSeed(), drawnMeasurement = drawMeasurement() } = request;
  const planned = new Map<string, PlannedSimulation>();
  for (const given of all.flatMap((chosen) => withUsedParameters(chosen, overrides))) {
    const { seed = drawnSeed } = given.spec;
    await attempt(given, async () => {
      if (overrides.fields.nodes !== undefined && graphs.length > 0) {
        throw inputError(
          `${overrides.written('nodes')} generates a graph, but the graph ${graphs[0].name} is also given: remove one of the two`,
          { field: 'spec.nodes' },
        );
      }
      const shared = await findSharedWork(given, request);
      const { simulation, shape } = await withNodes(
        withTableNodes(
          withLatencyTable({ ...given, spec: { ...given.spec, ...shared } }, request),
          request,
        ),
        strategies,
        overrides.fields.redraw !== undefined,
      );
      const { unread = [] } = resources;
      const generated =
        shape && (unread.length > 0 ? [] : [generateNodesGraph(shape, seed, request.maxBytes)]);
      const selected = (generated ?? selectGraphs(simulation, graphs, unread)).map((graph) =>
        complete(withNodeTable(graph, simulation)),
      );
      const { measurement = drawnMeasurement } = simulation.spec;
      const plan = withMeasurement(
        {
          ...(await planOn(simulation, selected, strategies, seed)),
          ...findTableFiles(given, request),
        },
        measurement,
      );
      if (planned.has(plan.folder)) throw createDuplicateError(plan);
      if (request.nodeTables?.has(given.spec.nodeTable ?? ''))
        warnings.push(
          `${given.spec.nodeTable} is called ${SETTINGS.nodeTable.text(plan.spec.nodeTable)} in results`,
        );
      const { spec } = withNodeLabels(simulation, selected);
      const drawn = spec.seed === undefined;
      planned.set(plan.folder, { simulation: { ...simulation, spec }, plan, drawn, shared });
    });
  }
  return { planned: [...planned.values()], warnings, problems };
}

/**
 * Returns the work that each row of a request would do alone. Invalid rows are left out, because `planResources`
 * reports them.
 */
export async function listOwnWork({
  resources,
  strategies,
  overrides = NO_OVERRIDES,
}: PlanRequest): Promise<{ readonly simulation: SimulationSource; readonly work: OwnWork }[]> {
  const rows: { simulation: SimulationSource; work: OwnWork }[] = [];
  for (const given of resources.simulations) {
    await collectErrors([], async () => {
      for (const overridden of withOverrides(given, overrides)) {
        const loaded = await loadSimulationCode(overridden, strategies);
        const [simulation] = withUsedParameters(loaded, overrides);
        const work = findOwnWork(simulation.spec, loaded.protocol);
        if (work !== null) rows.push({ simulation, work });
      }
    });
  }
  return rows;
}

async function findSharedWork(
  simulation: SimulationSource,
  { strategies, shareWork }: PlanRequest,
): Promise<SharedWork> {
  if (shareWork === undefined) return {};
  const { protocol } = await loadSimulationCode(simulation, strategies);
  const work = await withErrorPlace(simulation.place, () => findOwnWork(simulation.spec, protocol));
  return work === null ? {} : shareWork(work, simulation);
}

/**
 * If `latency` names a file, replaces it with the table that was read from that file. Otherwise, if `latency` is
 * overridden with a value that does not use regions, removes the Simulation's own `regions` table.
 */
function withLatencyTable(
  simulation: SimulationSource,
  { tables, overrides }: PlanRequest,
): SimulationSource {
  const { regions: specRegions, ...spec } = simulation.spec;
  const regions = tables?.get(spec.latency ?? '');
  if (regions) {
    // Drop these settings, because they were already applied when the table was read from its file.
    const { roundTrip: _, latencyUnit: __, latencyColumn: ___, ...rest } = spec;
    return { ...simulation, spec: { ...rest, latency: 'regions', regions } };
  }
  const { latency, regions: overriding } = overrides?.fields ?? {};
  const isReplaced =
    specRegions && !overriding && latency && !String(latency).startsWith('regions');
  return isReplaced ? { ...simulation, spec } : simulation;
}

/** Returns the names of the files that a Simulation's tables were read from, without their folders. */
function findTableFiles(
  { spec: { latency = '', nodeTable = '' } }: SimulationSource,
  { tables, nodeTables }: PlanRequest,
): Pick<SimulationPlan, 'tableFiles'> {
  const nameOf = (path: string) =>
    path.split(/[/\\]/).at(-1)!.slice(0, MAX_FILE_NAME_LENGTH).toWellFormed();
  const tableFiles = {
    ...(tables?.has(latency) && { latency: nameOf(latency) }),
    ...(nodeTables?.has(nodeTable) && { nodeTable: nameOf(nodeTable) }),
  };
  return Object.keys(tableFiles).length > 0 ? { tableFiles } : {};
}

/** Replaces a file name in `nodeTable` with the file's table. If there are no graphs, the table defines the nodes. */
function withTableNodes(
  simulation: SimulationSource,
  { nodeTables, resources }: PlanRequest,
): SimulationSource {
  const { spec } = simulation;
  if (spec.nodeTable === undefined) return simulation;
  const nodeTable = nodeTables?.get(spec.nodeTable) ?? spec.nodeTable;
  const hasGraphs = resources.graphs.length + (resources.unread?.length ?? 0) > 0;
  const nodes = spec.nodes ?? (hasGraphs ? undefined : parseNodeTable(nodeTable).nodeCount);
  return { ...simulation, spec: { ...spec, nodeTable, ...(nodes !== undefined && { nodes }) } };
}

async function loadSimulationCode(
  simulation: SimulationSource,
  strategies: Strategies,
): Promise<LoadedSimulation> {
  const { place, spec } = simulation;
  const field = () => 'spec.algorithm';
  const algorithm = await withErrorPlace(place, () => strategies.load(spec.algorithm), field);
  rejectDuplicateParameter(simulation);
  const { protocol: name = SETTINGS.protocol.default } = spec;
  const protocol = await withErrorPlace(
    place,
    () => strategies.protocols.load(name),
    () => 'spec.protocol',
  );
  return { simulation, algorithm, protocol };
}

function createDuplicateError({ name }: SimulationPlan): GossipError {
  return inputError(`${name} is given twice: list each algorithm and each Simulation only once`, {
    field: 'metadata.name',
  });
}
