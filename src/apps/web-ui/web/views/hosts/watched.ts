import { equals } from '@bufbuild/protobuf';
import {
  type GraphPicture,
  GraphPictureSchema,
  type WatchedNodes,
  type WatchHostsResponse,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import {
  createHistoryDecoder,
  type HistoryDecoder,
  type RoundFigures,
} from '../../../replay/history-decoder.ts';
import { count } from '../../format.ts';

/** The state received so far from a WatchHosts stream. */
export interface HostsState {
  /** The hosts' graph, or null if it is not known yet. */
  readonly picture: GraphPicture | null;
  /** The rounds of the current run. Empty before the first round. */
  readonly decoder: HistoryDecoder;
  /** The node services among the addresses. Absent if none has answered yet. */
  readonly nodeServices?: WatchedNodes;
  /** Messages about current problems with the hosts, such as a host that does not respond. */
  readonly problems: readonly string[];
}

/** Returns the state before the first message. */
export function initialHostsState(): HostsState {
  return { picture: null, decoder: createHistoryDecoder(), problems: [] };
}

/**
 * Applies a WatchHosts message to the state, and returns the new state. If the message contains a new graph, the rounds
 * received so far are discarded.
 */
export function withMessage(
  before: HostsState,
  {
    graph,
    part,
    problems,
    nodeServices = before.nodeServices,
  }: Omit<WatchHostsResponse, '$typeName'>,
): HostsState {
  const decoder = graph === undefined ? before.decoder : createHistoryDecoder();
  if (part !== undefined) decoder.add(part);
  return {
    picture: graph ?? before.picture,
    decoder,
    problems,
    nodeServices: nodeServices && keepGraph(nodeServices, before.nodeServices?.graph),
  };
}

/** Each report has the graph. A new object would make the view draw it from scratch, and lose the zoom. */
function keepGraph(report: WatchedNodes, graph?: GraphPicture): WatchedNodes {
  const isSame = graph && report.graph && equals(GraphPictureSchema, graph, report.graph);
  return isSame ? { ...report, graph } : report;
}

/** Describes the state of all nodes after a round. */
export function roundText(run: number, { round, distinct, holding }: RoundFigures, nodes: number) {
  const values = formatCount(distinct, 'distinct value');
  return `Run ${run}, round ${round}: ${count(nodes)} nodes hold ${values}, and ${count(holding)} of the nodes ${holding === 1 ? 'holds' : 'hold'} the final value`;
}
