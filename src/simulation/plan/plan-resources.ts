import { GossipError, inputError } from '../../base/errors/index.ts';
import type { GraphSource } from '../../graph/index.ts';
import { parseNodeTable } from '../../graph/node-data/node-table.ts';
import type { TimedDefaults } from '../../model/protocols/timed-protocol.ts';
import { SETTINGS, type SimulationSpec } from '../../model/settings.ts';
import type { Strategies } from '../../model/strategies/index.ts';
import type { Regions } from '../../model/time/regions.ts';
import { drawSeed } from './draw-seed.ts';
import { at } from './error-place.ts';
import { withNodeLabels } from './graphs/named-nodes.ts';
import { graphOfNodes, withNodes } from './graphs/of-nodes.ts';
import { type LabeledGraph, selectGraphs } from './graphs/select-graphs.ts';
import { withNodeTable } from './graphs/with-node-table.ts';
import { drawMeasurement } from './measurement.ts';
import { findSharedWork } from './model/time-of.ts';
import {
  type Chosen,
  NO_OVERRIDES,
  type Overrides,
  refuseTwiceGiven,
  refuseUnused,
  unusedFields,
  withOverrides,
  withUsedParameters,
} from './overrides.ts';
import { planOn, type SimulationPlan, withMeasurement } from './plan.ts';
import type { SimulationSource } from './simulation.ts';

/** The resources to plan, and the strategies for them. */
export interface PlanRequest {
  readonly resources: {
    readonly graphs: readonly GraphSource[];
    readonly simulations: readonly SimulationSource[];
    /** Graphs that exist but cannot be read here. Plans contain only the others. */
    readonly unread?: readonly LabeledGraph[];
  };
  readonly strategies: Strategies;
  readonly overrides?: Overrides;
  /** The seed of Simulations that have none, if several requests must share it. Default: a new one. */
  readonly drawnSeed?: number;
  /** The measurement of live Simulations that name none, if several requests must share it. Default: a new one. */
  readonly drawnMeasurement?: string;
  /**
   * Adds separately given data, such as communities, to a selected graph. Throws GossipError `input` if it does not match.
   */
  readonly complete?: (graph: GraphSource) => GraphSource;
  /** The tables of the files that values of `latency` name, by value. The planner opens no file. */
  readonly tables?: ReadonlyMap<string, Regions>;
  /** The same for `nodeTable`. */
  readonly nodeTables?: ReadonlyMap<string, string>;
  /** Replaces the default items of each protocol, if several must do the same work. */
  readonly defaults?: TimedDefaults;
  /** The memory that the graph of `nodes` may take, in bytes. Default: no limit. */
  readonly mostBytes?: number;
}

/** A planned Simulation, which can be played. */
export interface PlannedSimulation {
  /** The Simulation with its overrides. It names nodes by their labels, and has no drawn seed or measurement. */
  readonly simulation: SimulationSource;
  readonly plan: SimulationPlan;
  /** Whether the seed was drawn, because none was given. */
  readonly drawn: boolean;
  /** The settings that it has only because of the other protocols in its list. */
  readonly shared?: Partial<SimulationSpec>;
}

/** A problem because of which a Simulation cannot be played. */
export interface PlanProblem {
  readonly error: GossipError;
  /** The affected Simulation; null if the problem affects all. */
  readonly simulation: SimulationSource | null;
}

/** The result of planning resources. */
export interface Planning {
  readonly planned: readonly PlannedSimulation[];
  /** Warnings in addition to those of each plan. */
  readonly warnings: readonly string[];
  /** All problems. The first one is the most useful if only one can be shown. */
  readonly problems: readonly PlanProblem[];
}

/**
 * Plans Simulations on the graphs that they select, in the same way for the command line, the page and a cluster. Graphs are
 * sorted by name, because their order affects the id of a simulation. Simulations without a seed share a drawn one,
 * and live ones without a measurement likewise.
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

  const all: Chosen[] = [];
  const asked = await attempt(null, () =>
    resources.simulations.flatMap((simulation) => withOverrides(simulation, overrides)),
  );
  for (const simulation of asked ?? []) {
    const chosen = await attempt(simulation, () => choose(simulation, strategies));
    if (chosen !== undefined) all.push(chosen);
  }
  if (problems.length === 0) await attempt(null, () => refuseUnused(overrides, all));
  const warnings = problems.length === 0 ? unusedFields(all, overrides) : [];

  const graphs = resources.graphs.toSorted(({ name: a }, { name: b }) => (a < b ? -1 : 1));
  const { drawnSeed = drawSeed(), drawnMeasurement = drawMeasurement() } = request;
  const planned = new Map<string, PlannedSimulation>();
  for (const given of all.flatMap((chosen) => withUsedParameters(chosen, overrides))) {
    const { seed = drawnSeed } = given.spec;
    await attempt(given, async () => {
      if (overrides.fields.nodes !== undefined && graphs.length > 0) {
        throw inputError(
          `${overrides.written('nodes')} generates a graph, but the graph ${graphs[0].name} is given: remove one of them`,
          { field: 'spec.nodes' },
        );
      }
      const shared = await sharedSettings(given, request);
      const { simulation, shape } = await withNodes(
        withTableNodes(
          withTable({ ...given, spec: { ...given.spec, ...shared } }, request),
          request,
        ),
        strategies,
        overrides.fields.redraw !== undefined,
      );
      const { unread = [] } = resources;
      const own =
        shape && (unread.length > 0 ? [] : [graphOfNodes(shape, seed, request.mostBytes)]);
      const selected = (own ?? selectGraphs(simulation, graphs, unread)).map((graph) =>
        complete(withNodeTable(graph, simulation)),
      );
      const { measurement = drawnMeasurement } = simulation.spec;
      const plan = withMeasurement(
        await planOn(simulation, selected, strategies, seed),
        measurement,
      );
      if (planned.has(plan.folder)) throw twice(plan);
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

async function sharedSettings(
  { place, spec }: SimulationSource,
  { strategies, defaults }: PlanRequest,
): Promise<Partial<SimulationSpec>> {
  if (defaults === undefined) return {};
  const protocol = await strategies.protocols.load(spec.protocol!);
  return at(place, () => findSharedWork(spec, protocol, defaults));
}

/** Replaces the name of a file by its table. An overriding latency replaces the table of a Simulation too. */
function withTable(
  simulation: SimulationSource,
  { tables, overrides }: PlanRequest,
): SimulationSource {
  const { regions: own, ...spec } = simulation.spec;
  const regions = tables?.get(spec.latency ?? '');
  if (regions) {
    // These settings were applied when the file was read.
    const { roundTrip: _, latencyUnit: __, latencyColumn: ___, ...rest } = spec;
    return { ...simulation, spec: { ...rest, latency: 'regions', regions } };
  }
  const { latency, regions: overriding } = overrides?.fields ?? {};
  const isReplaced = own && !overriding && latency && !String(latency).startsWith('regions');
  return isReplaced ? { ...simulation, spec } : simulation;
}

/** Replaces the name of a file by its node table. Without graphs, the table has the nodes. */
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

async function choose(simulation: SimulationSource, strategies: Strategies): Promise<Chosen> {
  const { place, spec } = simulation;
  const field = () => 'spec.algorithm';
  const algorithm = await at(place, () => strategies.load(spec.algorithm), field);
  refuseTwiceGiven(simulation);
  const { protocol: name = SETTINGS.protocol.default } = spec;
  const protocol = await at(
    place,
    () => strategies.protocols.load(name),
    () => 'spec.protocol',
  );
  return { simulation, algorithm, protocol };
}

function twice({ name }: SimulationPlan): GossipError {
  return inputError(`${name} is given twice: name each algorithm and Simulation once`, {
    field: 'metadata.name',
  });
}
