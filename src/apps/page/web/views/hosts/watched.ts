import type {
  GraphPicture,
  WatchHostsResponse,
} from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import {
  createHistoryDecoder,
  type HistoryDecoder,
  type RoundFigures,
} from '../../../replay/index.ts';

/** The state received so far from a WatchHosts stream. */
export interface Watched {
  /** Null: the hosts' graph is not known yet. */
  readonly picture: GraphPicture | null;
  /** The rounds of the current run; empty before the first one. */
  readonly decoder: HistoryDecoder;
  /** Messages about hosts that do not respond. */
  readonly problems: readonly string[];
}

/** Returns the state before the first message. */
export function nothingWatched(): Watched {
  return { picture: null, decoder: createHistoryDecoder(), problems: [] };
}

/** Returns the state after a message. Keeps the decoder unless the message has a new graph. */
export function withMessage(
  before: Watched,
  { graph, part, problems }: Pick<WatchHostsResponse, 'graph' | 'part' | 'problems'>,
): Watched {
  const decoder = graph === undefined ? before.decoder : createHistoryDecoder();
  if (part !== undefined) decoder.add(part);
  return { picture: graph ?? before.picture, decoder, problems };
}

/** Returns a figure by round, from round 0; null for rounds that were not received. */
export function byRound(
  rounds: readonly RoundFigures[],
  figure: 'distinct' | 'spread',
): (number | null)[] {
  const values: (number | null)[] = new Array((rounds.at(-1)?.round ?? -1) + 1).fill(null);
  for (const figures of rounds) values[figures.round] = figures[figure];
  return values;
}

/** Describes the state of all nodes after a round. */
export function roundText(run: number, { round, distinct, holding }: RoundFigures, nodes: number) {
  const values = distinct === 1 ? '1 distinct value' : `${distinct} distinct values`;
  return `Run ${run}, round ${round}: ${nodes} nodes hold ${values}, ${holding} of them the final value`;
}
