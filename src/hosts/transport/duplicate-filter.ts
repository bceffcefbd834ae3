import {
  type ExchangeHandler,
  type ExchangeReply,
  type ExchangeRequest,
  type ExchangeResult,
  refused,
  TransportError,
} from './transport.ts';

/**
 * Ensures that the receiving side applies each exchange exactly once, even if the request is retried. The filter stores
 * the last exchange of each initiating node, and the reply to it. That is enough, because a node initiates one exchange
 * at a time and so can retry only its last exchange.
 */
export interface DuplicateFilter {
  /**
   * Clears the filter. From now on, it accepts only requests with the given epoch, which is the number that identifies
   * the hosts' current configuration.
   *
   * @param nodeCount number of nodes in the graph; initiators with this index or higher are refused as unknown
   */
  begin(epoch: number, nodeCount: number): void;
  /**
   * Handles a request. A new exchange is passed to `apply`. A retry of the initiator's last exchange gets the stored
   * reply, and any older exchange is refused. If `apply` refuses an exchange or fails, the exchange is treated as if it
   * had never been sent.
   */
  answer(
    request: ExchangeRequest,
    apply: ExchangeHandler,
  ): ExchangeResult | Promise<ExchangeResult>;
}

interface Entry {
  repetition: number;
  round: number;
  turn: number;
  /** null until the exchange is applied. */
  reply: ExchangeReply | Promise<ExchangeResult> | null;
}

/** Creates a duplicate filter that refuses all requests until `begin`. */
export function createDuplicateFilter(): DuplicateFilter {
  const entries = new Map<number, Entry>();
  let epoch = -1;
  let nodes = 0;

  function findRefusal(request: ExchangeRequest): TransportError | null {
    if (request.epoch < epoch) {
      return refused('old-epoch', `epoch ${request.epoch} is over: the current epoch is ${epoch}`);
    }
    if (request.epoch > epoch) {
      return refused('not-configured', `epoch ${request.epoch} has not begun on this host`);
    }
    if (request.initiator >= nodes) {
      return refused(
        'unknown-node',
        `node ${request.initiator} is not one of the ${nodes} nodes of the graph`,
      );
    }
    return null;
  }

  function applyOnce(
    entry: Entry,
    request: ExchangeRequest,
    apply: ExchangeHandler,
  ): ExchangeResult | Promise<ExchangeResult> {
    const result = apply(request);
    if (result instanceof TransportError) return result;
    entry.reply = result;
    if (!('then' in result)) return result;
    const settle = (reply: ExchangeReply | null) => {
      // The entry may have been replaced in the meantime, by a later exchange of the same initiator or by a new epoch.
      if (entry.reply === result) entry.reply = reply;
    };
    result.then(
      (settled) => settle(settled instanceof TransportError ? null : settled),
      () => settle(null),
    );
    return result;
  }

  return {
    begin(newEpoch, nodeCount) {
      epoch = newEpoch;
      nodes = nodeCount;
      entries.clear();
    },
    answer(request, apply) {
      const refusalError = findRefusal(request);
      if (refusalError !== null) return refusalError;
      let entry = entries.get(request.initiator);
      if (entry === undefined) {
        entry = { repetition: 0, round: 0, turn: 0, reply: null };
        entries.set(request.initiator, entry);
      }
      const order = compare(request, entry);
      if (order < 0) {
        return refused(
          'stale',
          `node ${request.initiator} has made a later exchange than ${request.repetition}/${request.round}/${request.turn} (repetition/round/turn)`,
        );
      }
      if (order === 0 && entry.reply !== null) return entry.reply;
      const { repetition, round, turn, reply } = entry;
      resetEntry(entry, request);
      const result = applyOnce(entry, request, apply);
      // Restore the previous entry, because a refused exchange is treated as if it had never been sent.
      if (result instanceof TransportError)
        Object.assign(entry, { repetition, round, turn, reply });
      return result;
    },
  };
}

function resetEntry(entry: Entry, { repetition, round, turn }: ExchangeRequest): void {
  entry.repetition = repetition;
  entry.round = round;
  entry.turn = turn;
  entry.reply = null;
}

function compare(a: ExchangeRequest, b: Entry): number {
  return a.repetition - b.repetition || a.round - b.round || a.turn - b.turn;
}
