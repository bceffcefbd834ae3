import {
  distinctMessages,
  type GossipError,
  inputError,
  type Message,
  msg,
  setting,
} from '../../base/errors/index.ts';
import { drawSeed } from '../../base/random/seeds.ts';
import type { Graph, GraphSource } from '../../graph/index.ts';
import { eigenvector } from '../../graph/measures/eigenvector.ts';
import type { Scores } from '../../graph/measures/finding.ts';
import { parseNodeTable } from '../../graph/node-data/node-table.ts';
import { shortenPath } from '../manifests/file-names.ts';
import { MAX_FILE_NAME_LENGTH } from '../manifests/manifest.ts';
import { SETTINGS } from '../model/settings.ts';
import type { Strategies } from '../model/strategies.ts';
import type { Regions } from '../model/time/regions.ts';
import { withNodeLabels } from '../networks/named-nodes.ts';
import { generateNodesGraph, withNodes } from '../networks/nodes-graph.ts';
import { type LabeledGraph, selectGraphs } from '../networks/select-graphs.ts';
import { withNodeTable } from '../networks/with-node-table.ts';
import { attempt, expand, type Problem } from '../requests/expand.ts';
import { parseRequest, type Request } from '../requests/parse-request.ts';
import type { SharedWork } from '../requests/shared-work.ts';
import type { SimulationSource } from '../requests/simulation.ts';
import { drawMeasurement } from './measurement.ts';
import { createMismatchFinder, judgeMismatches, type Mismatch } from './mismatches.ts';
import { findProtocolMismatch } from './model/behavior.ts';
import { manyItemsNotices } from './notices.ts';
import { planOn, type SimulationPlan, withMeasurement } from './plan.ts';
import { withDefaultRedraw } from './redraw.ts';
import { describeSweep, withoutRepeatedWarnings } from './sweep-notices.ts';

/** What the planner needs. */
export interface PlanInput {
  readonly resources: {
    readonly graphs: readonly GraphSource[];
    readonly simulations: readonly SimulationSource[];
    /** Graphs that exist but cannot be loaded by this process. They are left out of the resulting plans. */
    readonly unread?: readonly LabeledGraph[];
  };
  readonly strategies: Strategies;
  /** The settings that override the Simulations. Default: none. */
  readonly request?: Request;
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
  /** Memory limit for the graph that is generated from `nodes`, in bytes. Default: no limit. */
  readonly maxBytes?: number;
  /** The algorithm that the others will be compared with, as the user wrote it. It must apply to some graph. */
  readonly baseline?: string;
  /** Computes eigenvector centralities, which decide where some algorithms apply. Pass it to use a cache. */
  readonly eigenvector?: (graph: Graph) => Scores;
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

/** A simulation to run. One that is repeated from its manifest has only its plan. */
export type SimulationRequest = Pick<PlannedSimulation, 'plan' | 'drawn'> &
  Partial<PlannedSimulation>;

/** The result of planning resources. */
export interface Planning {
  readonly planned: readonly PlannedSimulation[];
  /** General warnings. Each plan also has its own `warnings`. */
  readonly warnings: readonly Message[];
  /** All problems that were found. If there is room to show only one problem, show the first. */
  readonly problems: readonly Problem[];
}

/**
 * Plans Simulations on the graphs that they select, once for each combination of the request's values. Every interface
 * uses this function. Graphs are sorted by name, because their order affects the simulation id. Simulations without a
 * seed share one random seed, so that their runs are paired, and live Simulations without a measurement token share one
 * new token. An algorithm is left out on a graph or with a protocol that it does not apply to, if something else runs
 * on that graph.
 *
 * @throws GossipError `input` if there are too many combinations
 */
export async function planResources(input: PlanInput): Promise<Planning> {
  const { resources, strategies, request = parseRequest({}), complete = (graph) => graph } = input;
  const expansion = await expand(request, resources.simulations, strategies, hasGraphs(resources));
  const warnings = [...expansion.warnings];
  const problems = [...expansion.problems];
  const graphs = resources.graphs.toSorted(({ name: a }, { name: b }) => (a < b ? -1 : 1));
  const drawnSeed = drawSeed();
  const drawnMeasurement = drawMeasurement();
  const hasSeveralAlgorithms =
    new Set(expansion.rows.map(({ algorithm }) => algorithm.name)).size > 1;
  const findMismatch = createMismatchFinder(input.eigenvector ?? eigenvector);
  const mismatches: Mismatch[] = [];
  const planned = new Map<string, PlannedSimulation>();
  for (const row of expansion.rows) {
    const { simulation: given, shared, algorithm } = row;
    const { seed = drawnSeed } = given.spec;
    await attempt(problems, given, async () => {
      if (request.lists.nodes !== undefined && graphs.length > 0) {
        throw inputError(
          msg`${setting('nodes')} generates a graph, but the graph ${graphs[0].name} is also given: remove one of the two`,
          { field: 'spec.nodes' },
        );
      }
      const { simulation: sized, shape } = await withNodes(
        withTableNodes(withLatencyTable(given, input), input),
        strategies,
      );
      const { unread = [] } = resources;
      const generated =
        shape && (unread.length > 0 ? [] : [generateNodesGraph(shape, seed, input.maxBytes)]);
      const candidates = (generated ?? selectGraphs(sized, graphs, unread)).map((graph) =>
        complete(withNodeTable(graph, sized)),
      );
      const reason = findProtocolMismatch(row);
      if (reason !== null && candidates.length > 0) {
        const error = inputError(reason, { place: given.place, field: 'spec.protocol' });
        const mismatch = { error, simulation: given, algorithm, protocol: row.protocol.name };
        mismatches.push(...candidates.map((source) => ({ ...mismatch, source })));
        return;
      }
      const whole = withDefaultRedraw(sized, row, candidates, expansion.rows);
      const selected: GraphSource[] = [];
      for (const source of candidates) {
        const planAlone = () => planOn(whole, [source], strategies, seed);
        const error = hasSeveralAlgorithms && (await findMismatch(algorithm.strategy, planAlone));
        if (error) mismatches.push({ error, simulation: given, algorithm, source });
        else selected.push(source);
      }
      const isPartial = selected.length < candidates.length;
      if (isPartial && selected.length === 0) return;
      const simulation = isPartial ? withoutSelector(whole) : whole;
      const { measurement = drawnMeasurement } = simulation.spec;
      const plan = withMeasurement(
        {
          ...(await planOn(simulation, selected, strategies, seed)),
          ...findTableFiles(given, input),
        },
        measurement,
      );
      if (planned.has(plan.folder)) throw createDuplicateError(plan);
      if (input.nodeTables?.has(given.spec.nodeTable ?? ''))
        warnings.push(
          `${given.spec.nodeTable} is called ${SETTINGS.nodeTable.text(plan.spec.nodeTable)} in results`,
        );
      const { spec } = withNodeLabels(simulation, selected);
      const drawn = spec.seed === undefined;
      planned.set(plan.folder, { simulation: { ...simulation, spec }, plan, drawn, shared });
    });
  }
  const rows = [...planned.values()];
  const leftOut = judgeMismatches(
    mismatches,
    rows.map(({ plan }) => plan),
    input.baseline,
  );
  warnings.push(
    ...leftOut.warnings,
    ...describeSweep(rows, request, resources.simulations),
    ...manyItemsNotices(rows),
  );
  return {
    planned: withoutRepeatedWarnings(rows),
    warnings: distinctMessages(warnings),
    // After another problem, a mismatch may only seem fatal, because the other algorithms have no plans.
    problems: problems.length > 0 ? problems : leftOut.problems,
  };
}

/** Removes the selector, with which a cluster would find the graphs that were left out. */
function withoutSelector(simulation: SimulationSource): SimulationSource {
  return { ...simulation, spec: { ...simulation.spec, graphSelector: { matchLabels: {} } } };
}

/** If `latency` names a file, replaces it with the table that was read from that file. */
function withLatencyTable(simulation: SimulationSource, { tables }: PlanInput): SimulationSource {
  const regions = tables?.get(simulation.spec.latency ?? '');
  if (regions === undefined) return simulation;
  // Drop these settings, because they were already applied when the table was read from its file.
  const { roundTrip: _, latencyUnit: __, latencyColumn: ___, ...rest } = simulation.spec;
  return { ...simulation, spec: { ...rest, latency: 'regions', regions } };
}

/** Returns the names of the files that a Simulation's tables were read from, without their folders. */
function findTableFiles(
  { spec: { latency = '', nodeTable = '' } }: SimulationSource,
  { tables, nodeTables }: PlanInput,
): Pick<SimulationPlan, 'tableFiles'> {
  const nameOf = (path: string) => shortenPath(path).slice(0, MAX_FILE_NAME_LENGTH).toWellFormed();
  const tableFiles = {
    ...(tables?.has(latency) && { latency: nameOf(latency) }),
    ...(nodeTables?.has(nodeTable) && { nodeTable: nameOf(nodeTable) }),
  };
  return Object.keys(tableFiles).length > 0 ? { tableFiles } : {};
}

/** Replaces a file name in `nodeTable` with the file's table. If there are no graphs, the table defines the nodes. */
function withTableNodes(
  simulation: SimulationSource,
  { nodeTables, resources }: PlanInput,
): SimulationSource {
  const { spec } = simulation;
  if (spec.nodeTable === undefined) return simulation;
  const nodeTable = nodeTables?.get(spec.nodeTable) ?? spec.nodeTable;
  const nodes =
    spec.nodes ?? (hasGraphs(resources) ? undefined : parseNodeTable(nodeTable).nodeCount);
  return { ...simulation, spec: { ...spec, nodeTable, ...(nodes !== undefined && { nodes }) } };
}

function hasGraphs({ graphs, unread = [] }: PlanInput['resources']): boolean {
  return graphs.length + unread.length > 0;
}

function createDuplicateError({ name }: SimulationPlan): GossipError {
  return inputError(`${name} is given twice: list each algorithm and each Simulation only once`, {
    field: 'metadata.name',
  });
}
