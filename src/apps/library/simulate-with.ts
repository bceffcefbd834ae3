/** Translates the arguments of `simulate` and `compare` to a request, and plans it. */
import type * as z from 'zod';
import {
  inputError,
  joinErrors,
  joinMessages,
  type Message,
  render,
  spellOption,
} from '../../base/errors/index.ts';
import { type Settings, toRecord } from '../../base/schema/record.ts';
import type { GraphSource } from '../../graph/index.ts';
import { nodesName } from '../../simulator/networks/nodes-graph.ts';
import { fileOrderNotices } from '../../simulator/plan/notices.ts';
import { planResources } from '../../simulator/plan/plan-resources.ts';
import { summarizeReadGraphs } from '../../simulator/plan/read-summary.ts';
import { parseRequest } from '../../simulator/requests/parse-request.ts';
import { plainSimulation } from '../../simulator/requests/simulation.ts';
import { checkOptions } from './check-options.ts';
import { nodeTableText, withNodeData } from './node-data.ts';
import type { SimulateOptions, SweepOptions } from './options.ts';
import { strategiesWith } from './plugins.ts';
import { type GraphInput, readGraph } from './read-graph.ts';
import { type PlannedCall, type RunOptions, runPlans } from './run-plans.ts';
import type { Simulation, SimulationWithRounds } from './simulation.ts';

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
  // The first argument is an options object if its `nodes` is a number or a range. Graphs can have `nodes` too:
  // it is a function in a graphology Graph, and an array of objects in graphology JSON.
  const hasOption =
    ['number', 'string'].includes(typeof [nodes].flat()[0]) ||
    (nodeTable ?? latency ?? period ?? protocol) !== undefined;
  if (options === undefined && hasOption) return [NO_GRAPH, first as Options];
  return [first as GraphInput, options === undefined ? ({} as Options) : options];
}

/** Implements `simulate`, with an additional callback. */
export async function simulateWith(
  graph: GraphInput | typeof NO_GRAPH,
  options: SweepOptions & Pick<SimulateOptions, 'rounds'>,
  onSetup?: RunOptions['onSetup'],
): Promise<Simulation | SimulationWithRounds> {
  return (await runPlans(await planCall(graph, options), { ...options, onSetup })).simulation;
}

/**
 * Like `simulateWith`, but for a number of `nodes` instead of a graph. A bundle that imports only this function
 * contains no file parsers, so a `nodeTable` must be CSV.
 */
export async function simulateNodes(
  options: SweepOptions & { readonly nodes: number },
  onSetup: RunOptions['onSetup'],
  onRows?: RunOptions['onRows'],
): Promise<Simulation> {
  const planned = await planOptions(options, checkOptions(options));
  return (await runPlans(planned, { ...options, onSetup, onRows })).simulation;
}

/**
 * Reads the graph of a call, if it has one, and plans its options.
 *
 * @param further the schemas of the options that only the caller has
 * @throws GossipError `input` if the graph or an option is invalid
 */
export async function planCall(
  graph: GraphInput | typeof NO_GRAPH,
  options: SweepOptions,
  further?: z.ZodRawShape,
): Promise<PlannedCall> {
  const known = checkOptions(options, further);
  const nodeTable = nodeTableText(options.nodeTable);
  if (graph === NO_GRAPH) return planOptions({ ...options, nodeTable }, known);
  const { source, notices, implied } = withNodeData(await readGraph(graph), options);
  return planOptions({ ...options, ...implied, nodeTable }, known, source, notices);
}

async function planOptions(
  options: SweepOptions & { readonly baseline?: string },
  known: readonly string[],
  graph?: GraphSource,
  notices: readonly Message[] = [],
): Promise<PlannedCall> {
  const request = parseRequest(toSettings(options, graph), { known });
  if (graph === undefined) checkWithoutGraph(options);
  const graphs = graph === undefined ? [] : [graph];
  const [nodes] = request.lists.nodes ?? [];
  const name = nodes === undefined ? 'node-table' : nodesName(Number(nodes));
  const { planned, warnings, problems } = await planResources({
    resources: { graphs, simulations: [plainSimulation(name, '')] },
    strategies: strategiesWith(options),
    request,
    baseline: options.baseline,
  });
  if (problems.length > 0) throw joinErrors(problems.map(({ error }) => error));
  const plans = planned.map(({ plan }) => plan);
  return {
    plans,
    read: render(joinMessages(summarizeReadGraphs(graphs, plans), ''), spellOption),
    warnings: [
      ...(graph?.warnings ?? []),
      ...notices,
      ...warnings,
      ...fileOrderNotices(plans),
      ...plans.flatMap((plan) => plan.warnings),
    ],
  };
}

function toSettings(options: SweepOptions, graph?: GraphSource): Settings {
  const { name = graph?.name, source } = options;
  // Here, a list of nodes is one value. Only a list of such lists is several.
  const isNodeList = Array.isArray(source) && !source.some(Array.isArray);
  return {
    ...options,
    name,
    source: isNodeList ? [source] : source,
  };
}

function checkWithoutGraph({ nodes, nodeTable, values }: SweepOptions): void {
  if ((nodes ?? nodeTable) === undefined) {
    throw inputError(
      'nodes: specify a number of nodes or a nodeTable, or pass a graph as the first argument',
    );
  }
  if (values !== undefined) {
    throw inputError(
      'values: this option requires a graph: pass a graph instead of the option "nodes"',
    );
  }
}
