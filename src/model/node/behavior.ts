import type { HostConfiguration } from '../configuration.ts';
import type { RoundFaults } from '../faults/faults.ts';
import { type Balance, createBalance } from '../faults/sum-balance.ts';
import type { Choice } from '../partners/choice.ts';
import { createPartners, type Partners } from '../partners/partners.ts';
import { createArrays, hasBalance, type NodeArrays } from './arrays.ts';
import { createCounters, type RoundCounters } from './counters.ts';
import { createInterests, type Interests } from './interest.ts';
import { createMessage, EMPTY, IDLE, KNOWS, type Message, NEWS } from './message.ts';
import { createParticipants } from './participants.ts';
import { hasReplies, PLAIN } from './settings.ts';

/** What the nodes of a graph hold and keep in a run, what they say in an exchange, and what they do with what they hear. */
export interface Behavior {
  /** The current values by node. */
  readonly values: Float64Array;
  readonly partners: Partners;
  /** Whether the partners of a round do not depend on its exchanges. */
  readonly picksAreFixed: boolean;
  /** Whether a node tells its neighbors apart in an exchange. If not, any slot stands for all. */
  readonly readsSlots: boolean;
  /** null if nodes cannot lose interest. */
  readonly interests: Interests | null;
  /** Whether partners send a reply. */
  readonly hasReplies: boolean;
  /** What is missing of the sum of all values; null without faults, or if the protocol does not keep it. */
  readonly balance: Balance | null;
  /** What the nodes count in each round. */
  readonly counters: RoundCounters;
  createMessage(): Message;
  /** Begins a run with these start values, at whose end all nodes hold `final`. */
  begin(repetition: number, start: Float64Array, final: number): void;
  /**
   * Gives a node its start value and forgets everything else that it keeps, except for the weights of its neighbors and
   * what its strategy has learned.
   */
  restart(node: number): void;
  /** Whether a node still spreads the rumor; always false without interest. */
  isSpreading(node: number): boolean;
  /**
   * Whether the rumor is stuck at a node for good: the node is gone or does not spread it, or it can neither tell it to
   * anybody nor lose interest.
   */
  isStuck(node: number, faults: RoundFaults | null): boolean;
  /** Writes the request of a node to the neighbor in `slot`. It is IDLE if the node has nothing to ask or tell. */
  ask(node: number, slot: number, round: number, request: Message): void;
  /** Writes the reply of a partner to the neighbor in `slot`, by its state before it hears the request. */
  answer(node: number, slot: number, round: number, request: Message, reply: Message): void;
  /**
   * Checks whether an exchange brings one of its nodes news, for the initiator before it hears the reply. `isHeard` tells whether it
   * will hear it.
   */
  isUseful(initiator: number, slot: number, reply: Message, isHeard: boolean): boolean;
  /**
   * Changes a node by what it hears from the neighbor in `slot`.
   *
   * @param exchanges see Participant
   * @returns whether its value changed
   */
  hear(
    node: number,
    slot: number,
    round: number,
    isInitiator: boolean,
    heard: Message,
    said: Message,
    exchanges: number,
  ): boolean;
  /**
   * Concludes an exchange for its initiator, after `ask`. `exchange` is its place in the round.
   *
   * @param reply the partner's reply; null if the initiator did not get one because a message was lost
   */
  concludeAsked(
    node: number,
    round: number,
    exchange: number,
    request: Message,
    reply: Message | null,
  ): void;
  /** Concludes an exchange for its partner. */
  concludeAnswered(node: number, request: Message, reply: Message): void;
  /** Returns what an initiator gets instead of a lost reply: its flags, with which exchanges are counted. */
  acknowledge(reply: Message): Message;
  /**
   * Counts the messages of an exchange that contain a rumor; 0 if nodes cannot lose interest in it.
   *
   * @param reply null if the request was lost
   */
  countRumors(request: Message, reply: Message | null): number;
  /** Ends the round of the nodes first..end - 1. */
  endRound(first: number, end: number, round: number): void;
}

/**
 * Creates the behavior of the nodes of a graph.
 *
 * @param choice has the weights that contacts lower
 * @param counters by default, all nodes count together
 */
export function createBehavior(
  configuration: Pick<
    HostConfiguration,
    'graph' | 'graphWords' | 'seed' | 'aggregate' | 'weights' | 'behavior' | 'faults'
  >,
  choice: Choice,
  counters = createCounters(configuration.graph.nodeCount),
  arrays: NodeArrays = createArrays(configuration),
): Behavior {
  const { graph, aggregate, weights, behavior } = configuration;
  const { protocol, fanOut, interest, createLearner } = behavior ?? PLAIN;
  const { speakers, numbers } = protocol;
  const { values } = arrays;
  const learner = createLearner?.(graph) ?? null;
  const interests = interest === null ? null : createInterests(interest, arrays, configuration);
  const participants = createParticipants(graph, aggregate, protocol, arrays);
  const { current, load, store } = participants;
  const balance = hasBalance(configuration)
    ? createBalance(participants, protocol.sum!, graph.offsets, arrays.missing)
    : null;
  let final = 0;

  const knows = (node: number) => values[node] === final;
  const isSpreading = (node: number) =>
    interests !== null && knows(node) && !interests.hasLost(node);

  /** Writes a message. `speaks` tells whether the protocol gives it content. */
  function say(node: number, slot: number, round: number, speaks: boolean, message: Message): void {
    learner?.tell(node, values[node], round, message.told);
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

  return {
    values,
    partners: createPartners(choice, weights, fanOut, learner),
    picksAreFixed: choice.memory === null && learner === null,
    readsSlots: numbers.neighbor > 0 || learner !== null,
    interests,
    hasReplies: hasReplies({ protocol, interest }),
    balance,
    counters,
    createMessage: () => createMessage(numbers.message, learner?.tells ?? 0),
    isSpreading,
    isStuck(node, faults) {
      if (!isSpreading(node) || faults?.isGone(node)) return true;
      const { offsets, neighbors } = graph;
      // Such a node also counts the requests that nobody answers.
      const isBlind = interest?.after === 'blind' && speakers !== 'partner';
      for (let slot = offsets[node]; slot < offsets[node + 1]; slot++) {
        if (isBlind || !faults?.isGone(neighbors[slot])) return false;
      }
      return true;
    },
    restart,
    begin(repetition, start, end) {
      final = end;
      counters.clear();
      participants.begin(start);
      balance?.begin();
      interests?.begin(repetition);
      learner?.begin(values);
    },
    ask(node, slot, round, request) {
      current.isInitiator = true;
      say(node, slot, round, speakers !== 'partner', request);
      // Without a rumor to tell, a node starts an exchange only to ask for it.
      if (speakers === 'initiator' && (request.flags & EMPTY) !== 0) request.flags |= IDLE;
    },
    answer(node, slot, round, request, reply) {
      current.isInitiator = false;
      say(node, slot, round, speakers !== 'initiator', reply);
      if ((request.flags & EMPTY) !== 0) return;
      if (protocol.isNews(load(node, slot), request.content)) reply.flags |= NEWS;
    },
    isUseful(initiator, slot, reply, isHeard) {
      if ((reply.flags & NEWS) !== 0) return true;
      if (!isHeard || (reply.flags & EMPTY) !== 0) return false;
      current.isInitiator = true;
      return protocol.isNews(load(initiator, slot), reply.content);
    },
    hear(node, slot, round, isInitiator, heard, said, exchanges) {
      learner?.hear(node, slot, values[node], round, heard.told);
      if ((heard.flags & EMPTY) !== 0) return false;
      const before = values[node];
      current.isInitiator = isInitiator;
      current.said = said.content;
      current.exchanges = exchanges;
      protocol.hear(load(node, slot), heard.content);
      store(node, slot);
      return values[node] !== before;
    },
    concludeAsked(node, round, exchange, request, reply) {
      if (interests === null || (request.flags & EMPTY) !== 0) return;
      // Without feedback, a node does not notice that a message was lost.
      if (reply === null && interest?.after === 'feedback') return;
      interests.countAsked(node, reply !== null && (reply.flags & KNOWS) === 0, round, exchange);
    },
    concludeAnswered(node, request, reply) {
      if (interests === null || (reply.flags & EMPTY) !== 0) return;
      interests.noteAnswered(node, (request.flags & KNOWS) === 0);
    },
    acknowledge({ flags }) {
      const message = createMessage(numbers.message, learner?.tells ?? 0);
      message.flags = flags;
      return message;
    },
    countRumors(request, reply) {
      if (interests === null) return 0;
      const rumors = (message: Message) => +((message.flags & EMPTY) === 0);
      return rumors(request) + (reply === null ? 0 : rumors(reply));
    },
    endRound(first, end, round) {
      if (interests === null || speakers === 'initiator') return;
      for (let node = first; node < end; node++) interests.endRound(node, round);
    },
  };
}
