import { equals } from '@bufbuild/protobuf';
import {
  type GraphPicture,
  GraphPictureSchema,
  type WatchedNodes,
  type WatchHostsResponse,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { emptyHistory, type LoadedHistory } from '../../calls/history.ts';
import type { Services } from './node-states.ts';

export interface WatchedState {
  /** The hosts' graph, or null if it is not known yet. */
  readonly picture: GraphPicture | null;
  /** The rounds of the current run, as a new object after each change. Empty before the first round. */
  readonly history: LoadedHistory;
  /** The node services among the addresses, or null if none is known. */
  readonly services: Services | null;
  /** Messages about current problems with the hosts, such as a host that does not respond. */
  readonly problems: readonly string[];
}

export function initialWatchedState(): WatchedState {
  return { picture: null, history: emptyHistory(), services: null, problems: [] };
}

/**
 * Applies a WatchHosts message to the state, and returns the new state. If the message contains a new graph, the rounds
 * received so far are discarded.
 */
export function withMessage(
  before: WatchedState,
  { graph, part, problems, nodeServices }: Omit<WatchHostsResponse, '$typeName'>,
): WatchedState {
  const history = graph === undefined ? before.history : emptyHistory();
  if (part !== undefined) history.decoder.add(part);
  return {
    picture: graph ?? before.picture,
    history: part === undefined ? history : { ...history },
    problems,
    services: nodeServices ? withReport(before.services, nodeServices) : before.services,
  };
}

function withReport(services: Services | null, report: WatchedNodes): Services | null {
  if (report.graph === undefined) return null;
  const before = services?.report ?? null;
  // Each report has the graph. A new object would make the view draw it from scratch, and lose the zoom.
  const isSame = before !== null && equals(GraphPictureSchema, before.graph!, report.graph);
  return { report: isSame ? { ...report, graph: before.graph } : report, before };
}
