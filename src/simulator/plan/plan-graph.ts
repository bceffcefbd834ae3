/** Plans a simulation on one graph: the connected component to run on, the start values, the network and the faults. */

import {
  inputError,
  type Message,
  msg,
  type Place,
  setting,
  withErrorPlace,
} from '../../base/errors/index.ts';
import { wordsOfHash } from '../../base/random/seeds.ts';
import { formatCount } from '../../base/text/index.ts';
import { contentHash, sourceHash } from '../../graph/content-hash.ts';
import { degreeOf } from '../../graph/graph.ts';
import { type GraphSource, useAttributes } from '../../graph/index.ts';
import type { UsedAttributes } from '../../graph/source.ts';
import { changeFaults, listFaults } from '../model/faults/fault-list.ts';
import type { FaultSpec } from '../model/faults/fault-spec.ts';
import type { FaultSettings, Start } from '../model/index.ts';
import { isMembership } from '../model/protocols/timed-protocol.ts';
import { inferMode, isTimed, MAX_FAN_OUT, type SimulationSpec } from '../model/settings.ts';
import type { Latency } from '../model/time/settings.ts';
import {
  listComponentWarnings,
  prepareSimulatedGraph,
  withComponentHint,
} from '../networks/connected-graph.ts';
import type { Connection } from '../networks/connection.ts';
import { loadEdgeAttributes } from '../networks/edge-attributes.ts';
import { graphError } from '../networks/graph-error.ts';
import { latencyAttributes, planLatency } from '../networks/latency/latency.ts';
import { faultSelections, sourceSelection } from '../networks/named-nodes.ts';
import {
  loadNodeAttributes,
  namedAttributes,
  resolveClockRates,
} from '../networks/node-attributes.ts';
import { oncePerSource } from '../networks/per-source.ts';
import { parsePlantedCommunities, withPlanted } from '../networks/planted.ts';
import { type Selectable, selectedAttribute, selectNodes } from '../networks/selection.ts';
import { resolveStart, storedValues, withStartValues } from '../networks/start.ts';
import { findUploadAttribute, readUploads } from '../networks/uploads.ts';
import { executionFolder } from '../results/layout.ts';
import type { SimulationCode } from './model/executions.ts';
import { resolveFaults } from './model/faults.ts';

/** A graph of a simulation, with the start values of its nodes. */
export interface PlannedGraph {
  /** The graph to simulate, with its nodes in turn order. */
  readonly source: GraphSource;
  /** The graph as it was read, with the requested communities. */
  readonly given: GraphSource;
  /** What was removed from or added to a disconnected graph to connect it; null if nothing was changed. */
  readonly connection: Connection | null;
  /** SHA-256 of everything in the graph that results depend on. */
  readonly sha256: string;
  /**
   * Like `sha256`, but it excludes all edge attributes. It also excludes the node attributes that supply latencies,
   * upload rates and node selections. Absent if the simulation uses no such attributes.
   */
  readonly unweightedSha256?: string;
  /** The hash of the graph's edges and labels, split into integers. They are an input to every random draw. */
  readonly words: readonly number[];
  readonly start: Start;
  /** Each node's mean number of turns per round, for `schedule: asynchronous`. Null if every node has the rate 1. */
  readonly rates: Float64Array | null;
  /** The numeric node attributes that the simulation uses, by name. Each array is indexed by node. */
  readonly attributes: Readonly<Record<string, Float64Array>>;
  /**
   * The edge attributes that the simulation uses, by name. Each array is indexed by slot (position in the graph's
   * `neighbors`).
   */
  readonly edgeAttributes: Readonly<Record<string, Float64Array>>;
  /** The simulated faults; null if there are none. */
  readonly faults: FaultSettings | null;
  /** The delays between nodes; null in a round-based simulation. */
  readonly latency: Latency | null;
  /**
   * Describes which graph data the delays come from. This text is appended to the summary line that is printed for the
   * graph's file.
   */
  readonly latencySummary?: Message;
  /** The range of the delays as text, if they come from the edges. */
  readonly latencyRange?: string;
  /** Each node's upload rate, in bits per second. Present only with the setting `upload: nodes`. */
  readonly uploads?: Float64Array;
  /**
   * How many nodes each node selection matches. The key is `source` for the selection of sources, and the fault's path
   * for the `where` selection of a fault.
   */
  readonly selected: Readonly<Record<string, number>>;
  /** Number of decimal places that measures are rounded to; null for full precision. */
  readonly decimals: number | null;
  /** The planted community of each node; null if the Louvain method detects the communities. */
  readonly communities: Uint32Array | null;
}

/** The simulation that a graph is planned for. */
interface GraphContext extends SimulationCode {
  readonly spec: SimulationSpec;
  readonly place: Place | string;
  /** Receives warnings for the user. */
  readonly warnings: Message[];
  readonly graphCount: number;
}

/** By default, measures are rounded on graphs of up to this many nodes, to match the published experiments. */
const MAX_NODES_FOR_ROUNDING = 1000;
const PUBLISHED_DECIMALS = 4;

/** Returns the hashes of a graph, memoized per graph. */
export const computeGraphHashes = oncePerSource((source) => ({
  words: wordsOfHash(contentHash(source.graph)),
  sha256: sourceHash(source),
}));

/**
 * Plans a simulation on one graph.
 *
 * @param connection how an earlier plan made the graph connected. Pass it if `read` is the graph that the earlier plan
 * actually simulated.
 * @throws GossipError `input` if the spec does not match the graph
 */
export async function planGraph(
  read: GraphSource,
  context: GraphContext,
  connection?: Connection | null,
): Promise<PlannedGraph> {
  const { spec, algorithm, protocol, place, warnings } = context;
  const named = namedAttributes(spec, algorithm.strategy);
  const usedAttributes = named.map(({ name }) => name);
  const used = { usedAttributes, usedEdgeAttributes: algorithm.strategy.edgeAttributes };
  // Connected components are irrelevant to a membership protocol, which ignores the edges.
  const connectSpec = isMembership(protocol.protocol)
    ? { ...spec, connect: spec.connect ?? 'none' }
    : spec;
  const planted = withPlanted(read, spec);
  const { source: given, notices } = withStartValues(planted.source, spec);
  const simulated = {
    ...prepareSimulatedGraph(given, connectSpec),
    ...(connection !== undefined && { connection }),
  };
  warnings.push(...planted.notices, ...notices, ...listComponentWarnings(simulated, connectSpec));
  const usedByNetwork = networkAttributes(spec, simulated.source);
  const source = useAttributes(simulated.source, used, usedByNetwork);
  checkGraphName(source);
  if (spec.fanOut === MAX_FAN_OUT) warnings.push(...warnOfHubs(source));
  const needsAllPairs = isMembership(protocol.protocol);
  const network = isTimed(spec)
    ? await withErrorPlace(place, () =>
        planLatency(spec, { ...simulated, source }, needsAllPairs, warnings),
      )
    : null;
  const latency = network?.latency ?? null;
  const selectable: Selectable =
    latency?.kind === 'regions'
      ? { ...source, placement: { names: spec.regions!.names, regionOf: latency.regionOf } }
      : source;
  const start = withComponentHint(simulated, () => resolveStart(selectable, spec, warnings));
  if (source.hasAddedValues && storedValues(source, context.graphCount) === undefined) {
    warnings.push(
      `${source.name}: its start values are too long for the manifest, so "gossip verify" and "gossip run --from" will work only if the graph itself is small enough to be stored; to shorten the values, write them with fewer digits`,
    );
  }
  const communities = parsePlantedCommunities(source, spec);
  const attributes = loadNodeAttributes(source, named);
  const isUsedByNetwork = (name: string) => usedByNetwork.usedAttributes!.includes(name);
  return {
    ...simulated,
    source,
    given: useAttributes(given, used, usedByNetwork),
    ...computeGraphHashes(source),
    ...((source.usedEdgeAttributes || source.usedAttributes?.some(isUsedByNetwork)) && {
      unweightedSha256: computeGraphHashes(useAttributes(simulated.source, { usedAttributes }))
        .sha256,
    }),
    start,
    rates: resolveClockRates(source, spec, attributes),
    attributes,
    edgeAttributes: loadEdgeAttributes(simulated, algorithm, spec, warnings),
    decimals:
      spec.measureDecimals ??
      (source.graph.nodeCount <= MAX_NODES_FOR_ROUNDING ? PUBLISHED_DECIMALS : null),
    communities,
    faults: await withErrorPlace(place, () =>
      withComponentHint(simulated, () =>
        resolveFaults(selectable, spec.faults, communities, isTimed(spec)),
      ),
    ),
    latency,
    latencySummary: network?.summary,
    latencyRange: network?.range,
    uploads: spec.upload === 'nodes' ? readUploads(source) : undefined,
    selected: countSelected(selectable, spec),
  };
}

/** Users take the largest fan-out for "all neighbors", so they must learn if it is not. */
function warnOfHubs({ name, graph }: GraphSource): Message[] {
  let hubs = 0;
  for (let node = 0; node < graph.nodeCount; node++)
    if (degreeOf(graph, node) > MAX_FAN_OUT) hubs++;
  if (hubs === 0) return [];
  return [
    msg`${name}: ${formatCount(hubs, 'node has', 'nodes have')} more than ${MAX_FAN_OUT} neighbors, so ${setting({ fanOut: MAX_FAN_OUT })} leaves some of them out in each turn; with the protocols sir, si and cascade, a node can reach all its neighbors`,
  ];
}

/**
 * Returns the attributes that latencies, uplinks and selections are read from. Runs that differ only in these
 * attributes can be compared.
 */
function networkAttributes(spec: SimulationSpec, source: GraphSource): UsedAttributes {
  const { usedAttributes = [], usedEdgeAttributes } = latencyAttributes(spec, source);
  const selections = [
    sourceSelection(source, spec),
    ...listFaults(spec.faults)
      .flatMap(faultSelections)
      .map(([, text]) => text),
  ];
  const others = [
    spec.upload === 'nodes' ? findUploadAttribute(source) : undefined,
    ...selections.map((selection) => selection && selectedAttribute(source, selection)),
  ];
  return {
    usedAttributes: [...usedAttributes, ...others.filter((name) => name !== undefined)],
    usedEdgeAttributes,
  };
}

function countSelected(source: Selectable, spec: SimulationSpec): Record<string, number> {
  const sourceSelector =
    inferMode(spec) === 'broadcasts' ? undefined : sourceSelection(source, spec);
  const selections = listFaults(spec.faults).flatMap(({ fault, path }) =>
    'where' in fault && fault.where !== undefined ? [[path, fault.where]] : [],
  );
  if (sourceSelector !== undefined) selections.push(['source', sourceSelector]);
  return Object.fromEntries(
    selections.map(([path, text]) => [path, selectNodes(source, text, path).length]),
  );
}

/**
 * Returns a spec's faults with `count` set to the number of nodes that each `where` selection matches. The count is
 * recorded because code that reads a manifest has no graph on which to evaluate the selection.
 *
 * @throws GossipError `input` if the number of selected nodes differs between the graphs
 */
export function withSelectedCounts(
  { faults }: SimulationSpec,
  graphs: readonly PlannedGraph[],
): FaultSpec | undefined {
  const counts = graphs[0]?.selected ?? {};
  for (const [field, count] of Object.entries(counts)) {
    const other = graphs.find(({ selected }) => selected[field] !== count);
    if (other !== undefined) {
      throw inputError(
        msg`${setting(field)} selects ${formatCount(count, 'node')} in ${graphs[0].source.name}, but ${other.selected[field]} in ${other.source.name}, and the number must be the same for all graphs: simulate each graph separately`,
        { field: `spec.${field}` },
      );
    }
  }
  return changeFaults(faults, ({ path }) => (path in counts ? { count: counts[path] } : undefined));
}

function checkGraphName({ name, file }: GraphSource): void {
  try {
    executionFolder({ folder: '', graph: name, execution: 1, executions: 1 });
  } catch (error) {
    throw graphError(file, (error as Error).message, { cause: error });
  }
}
