import { deriveStreamKey, Purpose } from '../../../base/random/index.ts';
import type { Choice } from '../../../strategies/partners/choice.ts';
import { createContacts } from '../../../strategies/partners/contacts.ts';
import type { Learner } from '../../../strategies/partners/learner.ts';
import { createPartners, type Partners } from '../../../strategies/partners/partners.ts';
import type { HostConfiguration } from '../configuration.ts';
import type { RoundFaults } from '../faults/faults.ts';
import { type Balance, createBalance } from '../faults/sum-balance.ts';
import { createArrays, hasBalance, type NodeArrays } from './arrays.ts';
import { createCounters, type RoundCounters } from './counters.ts';
import { createCoins, createInterests, type Interests } from './interest.ts';
import { createMessage, EMPTY, IDLE, KNOWS, type Message, NEWS } from './message.ts';
import { createParticipants } from './participants.ts';
import { createRecovery } from './recovery.ts';
import { hasReplies, PLAIN } from './settings.ts';

/**
 * The state and logic of a graph's nodes during a run: their values, the messages they send in an exchange, and how
 * they handle the messages they receive.
 */
export interface Behavior {
  /** The current values by node. */
  readonly values: Float64Array;
  readonly partners: Partners;
  /** null unless the strategy learns from exchanges. */
  readonly learner: Learner | null;
  /** Whether the partners picked in a round are independent of that round's exchanges. */
  readonly picksAreFixed: boolean;
  /**
   * Whether the methods need the `slot` argument, which identifies the neighbor in an exchange. If false, callers can
   * pass any slot.
   */
  readonly readsSlots: boolean;
  /** null without a rule of interest, except in an epidemic. */
  readonly interests: Interests | null;
  /** Whether partners send a reply. */
  readonly hasReplies: boolean;
  /**
   * Tracks how much of the sum of all values has been lost. null if there are no faults, or if the protocol does not
   * conserve the sum.
   */
  readonly balance: Balance | null;
  /** The per-round counters of exchanges and messages. */
  readonly counters: RoundCounters;
  createMessage(): Message;
  /** Starts a run with the given start values. `final` is the value that the nodes should converge to. */
  begin(repetition: number, start: Float64Array, final: number): void;
  /** Does the same in a cluster that is already running, whose strategy keeps what it has learned. */
  replaceValues(repetition: number, start: Float64Array, final: number): void;
  /**
   * Resets a node to its start value and clears its other state, except for its neighbors' weights and what its
   * strategy has learned.
   */
  restart(node: number): void;
  /**
   * Whether a node still spreads the rumor, so that the run must go on. A node that is down counts only in an epidemic,
   * where it stops even without exchanges. Always false without `interests`.
   */
  isActive(node: number, faults: RoundFaults | null): boolean;
  /**
   * Whether the rumor is stuck at a node. This is the case if the node is permanently down, or is not spreading the
   * rumor. It is also the case if all of the node's neighbors are permanently down, unless its unanswered requests
   * still count toward losing interest.
   */
  isStuck(node: number, faults: RoundFaults | null): boolean;
  /**
   * Fills in `request`, the message that a node sends to the neighbor in `slot`. The request gets the `IDLE` flag if
   * the node has nothing to pull or push.
   */
  ask(node: number, slot: number, round: number, request: Message): void;
  /**
   * Fills in `reply`, the message that `node` sends back to the neighbor in `slot`. The reply is based on the node's
   * state before the request is applied.
   */
  answer(node: number, slot: number, round: number, request: Message, reply: Message): void;
  /**
   * Whether an exchange gives either node new information. Call this before the initiator applies the reply.
   * `isDelivered` is whether the reply reaches the initiator.
   */
  isUseful(initiator: number, slot: number, reply: Message, isDelivered: boolean): boolean;
  /**
   * Updates a node's state with a message that it received from the neighbor in `slot`.
   *
   * @param exchanges passed to the protocol as `Participant.exchanges`
   * @returns whether the node's value changed
   */
  receive(
    node: number,
    slot: number,
    round: number,
    isInitiator: boolean,
    received: Message,
    sent: Message,
    exchanges: number,
  ): boolean;
  /**
   * Completes an exchange on the initiator's side, after `ask`. `exchange` is the position of the exchange in the
   * round.
   *
   * @param reply the partner's reply; null if the request or the reply was lost
   */
  completeAsInitiator(
    node: number,
    round: number,
    exchange: number,
    request: Message,
    reply: Message | null,
  ): void;
  /** Completes an exchange on the partner's side. */
  completeAsPartner(node: number, request: Message, reply: Message): void;
  /**
   * Returns a placeholder message that the initiator gets in place of a lost reply. The placeholder has no content,
   * only the reply's flags, which are needed to update the counters for the exchange.
   */
  acknowledge(reply: Message): Message;
  /** Whether a message counts for `Counts.rumors`. `value` is the value of its sender when it wrote the message. */
  carriesRumor(message: Message, value: number): boolean;
  /** Finishes the round for the nodes in [first, end). */
  endRound(first: number, end: number, round: number): void;
}

/**
 * Creates the behavior of the nodes of a graph.
 *
 * @param choice holds the neighbor weights for picking partners. If memory is enabled, exchanges lower these weights.
 * @param counters defaults to one set of counters for all nodes
 */
export function createBehavior(
  configuration: Pick<
    HostConfiguration,
    'graph' | 'graphWords' | 'seed' | 'aggregate' | 'weights' | 'behavior' | 'faults' | 'runningFor'
  >,
  choice: Choice,
  counters = createCounters(configuration.graph.nodeCount),
  arrays: NodeArrays = createArrays(configuration),
): Behavior {
  const { graph, aggregate, weights, behavior } = configuration;
  const { protocol, fanOut, interest, beta, gamma, createLearner } = behavior ?? PLAIN;
  const { speakers, numbers } = protocol;
  const { values } = arrays;
  const learner = createLearner?.(graph) ?? null;
  const participants = createParticipants(graph, aggregate, protocol, arrays);
  const { current, load, store } = participants;
  const balance = hasBalance(configuration)
    ? createBalance(participants, protocol.sum!, graph.offsets, arrays.missing)
    : null;
  let final = 0;

  const createEmpty = () => createMessage(numbers.message, learner?.piggybackLength ?? 0);
  const knows = (node: number) => values[node] === final;
  const interests =
    beta === null
      ? interest && createInterests(interest, arrays, configuration)
      : createRecovery(gamma ?? 0, arrays, createCoins(configuration), knows);
  const isSpreading = (node: number) =>
    interests !== null && knows(node) && !interests.hasLost(node);

  /** Writes a node's outgoing message. `speaks` is whether the protocol sends content in this direction. */
  function writeMessage(
    node: number,
    slot: number,
    round: number,
    speaks: boolean,
    message: Message,
  ): void {
    learner?.piggyback(node, values[node], round, message.piggybacked);
    message.flags = interests !== null && knows(node) ? KNOWS : 0;
    if (!speaks || (interests !== null && !isSpreading(node))) {
      message.flags |= EMPTY;
      return;
    }
    protocol.say(load(node, slot), message.content);
    store(node, slot);
  }

  function restart(node: number): void {
    const before = balance?.heldBy(node) ?? 0;
    participants.restart(node);
    interests?.restart(node);
    balance?.forget(node, before);
  }

  function replaceValues(repetition: number, start: Float64Array, end: number): void {
    final = end;
    counters.clear();
    participants.begin(start);
    balance?.begin();
    interests?.begin(repetition);
  }

  return {
    values,
    partners:
      beta === null
        ? createPartners(choice, weights, fanOut, learner)
        : createContacts(graph.offsets, beta),
    learner,
    picksAreFixed: choice.memory === null && learner === null,
    readsSlots: numbers.neighbor > 0 || learner !== null,
    interests,
    hasReplies: hasReplies({ protocol, interest }),
    balance,
    counters,
    createMessage: createEmpty,
    isActive: (node, faults) => isSpreading(node) && (beta !== null || !faults?.isDown(node)),
    isStuck: (node, faults) => !isSpreading(node) || isStranded(configuration, node, faults),
    restart,
    replaceValues,
    begin(repetition, start, end) {
      replaceValues(repetition, start, end);
      const key = deriveStreamKey(configuration, Purpose.rank, repetition);
      learner?.begin(values, key, configuration.runningFor);
    },
    ask(node, slot, round, request) {
      current.isInitiator = true;
      writeMessage(node, slot, round, speakers !== 'partner', request);
      // In a push-only protocol, a node with no rumor to send has no reason to start an exchange.
      if (speakers === 'initiator' && (request.flags & EMPTY) !== 0) request.flags |= IDLE;
      else learner?.call(slot);
    },
    answer(node, slot, round, request, reply) {
      current.isInitiator = false;
      writeMessage(node, slot, round, speakers !== 'initiator', reply);
      if ((request.flags & EMPTY) !== 0) return;
      if (protocol.isNews(load(node, slot), request.content)) reply.flags |= NEWS;
    },
    isUseful(initiator, slot, reply, isDelivered) {
      if ((reply.flags & NEWS) !== 0) return true;
      if (!isDelivered || (reply.flags & EMPTY) !== 0) return false;
      current.isInitiator = true;
      return protocol.isNews(load(initiator, slot), reply.content);
    },
    receive(node, slot, round, isInitiator, received, sent, exchanges) {
      const before = values[node];
      if ((received.flags & EMPTY) === 0) {
        current.isInitiator = isInitiator;
        current.said = sent.content;
        current.exchanges = exchanges;
        protocol.hear(load(node, slot), received.content);
        store(node, slot);
      }
      learner?.receive(node, slot, before, round, received.piggybacked, values[node]);
      return values[node] !== before;
    },
    completeAsInitiator(node, round, exchange, request, reply) {
      if (interests === null || (request.flags & EMPTY) !== 0) return;
      // With the `feedback` rule, the initiator needs the reply to learn whether the partner knew the rumor. So if a
      // message was lost, the exchange does not count toward losing interest.
      if (reply === null && interest?.after === 'feedback') return;
      interests.countAsInitiator(
        node,
        reply !== null && (reply.flags & KNOWS) === 0,
        round,
        exchange,
      );
    },
    completeAsPartner(node, request, reply) {
      if (interests === null || (reply.flags & EMPTY) !== 0) return;
      interests.recordAsPartner(node, (request.flags & KNOWS) === 0);
    },
    acknowledge: ({ flags }) => ({ ...createEmpty(), flags }),
    carriesRumor: ({ flags }, value) =>
      value === final && (flags & EMPTY) === 0 && aggregate !== 'mean',
    endRound(first, end, round) {
      if (interests === null || (speakers === 'initiator' && beta === null)) return;
      for (let node = first; node < end; node++) interests.endRound(node, round);
    },
  };
}

/** Whether a node that spreads the rumor can neither pass it on nor lose interest anymore. */
function isStranded(
  { graph, behavior = PLAIN }: Pick<HostConfiguration, 'graph' | 'behavior'>,
  node: number,
  faults: RoundFaults | null,
): boolean {
  if (faults?.isGone(node)) return true;
  // With the `blind` rule, unanswered requests also count toward losing interest. A node can then lose interest even if
  // it has no reachable neighbor.
  const isBlind = behavior.interest?.after === 'blind' && behavior.protocol.speakers !== 'partner';
  for (let slot = graph.offsets[node]; slot < graph.offsets[node + 1]; slot++) {
    if (isBlind || !faults?.isGone(graph.neighbors[slot])) return false;
  }
  return true;
}
