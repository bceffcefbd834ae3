import { firstAbove } from '../../../../graph/index.ts';
import { isIdle, type Message } from '../../../model/node/message.ts';
import { UNDECIDED } from './round-plan.ts';
import type { Moves, ShardNodes, Side } from './shard-nodes.ts';

/**
 * A node's state during a synchronous round. The arrays have one entry for each planned exchange that may involve the
 * node.
 */
interface NodeRoundState {
  /** Number of exchanges that the node is still waiting for. */
  missing: number;
  /** The index of the next exchange that the node may have to initiate. */
  next: number;
  /**
   * Whether a request of this node is in flight. If so, the next request must wait, so that it cannot overtake the
   * earlier request.
   */
  isSending: boolean;
  /**
   * The node's requests, built from its state at the start of the round. The entry is undefined for an exchange that
   * another node initiates.
   */
  readonly requests: readonly (Message | undefined)[];
  /**
   * The completed exchanges. An entry is undefined while pending, and null if the exchange turned out not to involve
   * the node.
   */
  readonly sides: (Side | null | undefined)[];
}

/**
 * Creates the `Moves` for synchronous rounds. All messages are built from the nodes' state at the start of the round,
 * so exchanges can happen in any order. A node finishes the round once all its exchanges are complete. It then
 * processes the received messages in turn order, as an in-memory run does.
 *
 * If the choice of partners depends on earlier exchanges, each node announces its choices to its neighbors' hosts, and
 * finishes only when it knows the choices of all its neighbors. The mean aggregate is not supported in that case,
 * because averaging needs to know how many exchanges the other node has in the round.
 */
export function createSynchronousMoves(nodes: ShardNodes): Moves {
  const { first, last, behavior, plan, roundOf, announcing, holds, slotOf } = nodes;
  /** Per node: its state in the current round, or null until it enters the round. */
  const entered: (NodeRoundState | null)[] = new Array(last - first).fill(null);

  /**
   * Returns the state of a local node in the given round, or null if the node has not entered that round or has already
   * left it.
   */
  function findState(node: number, round: number): NodeRoundState | null {
    return roundOf[node - first] === round ? entered[node - first] : null;
  }

  function enter(node: number, round: number): NodeRoundState {
    const { begin, exchanges, initiators } = plan(round);
    const turns = exchanges.subarray(begin[node], begin[node + 1]);
    const requests = Array.from(turns, (turn) => {
      if (initiators[turn] !== node) return undefined;
      const request = behavior.createMessage();
      behavior.ask(node, slotOf(node, nodes.partnerOf(node, round, turn)), round, request);
      return request;
    });
    const sides = new Array(turns.length).fill(undefined);
    const state = { missing: turns.length, next: 0, isSending: false, requests, sides };
    entered[node - first] = state;
    for (const turn of turns) handleExchange(node, round, turn);
    return state;
  }

  /** Handles an exchange that may involve a node in its current round. Requests to other hosts are left to `send`. */
  function handleExchange(node: number, round: number, turn: number): void {
    const { initiators, partners } = plan(round);
    const initiator = initiators[turn];
    const partner = partners[turn];
    if (partner === UNDECIDED) return;
    const fate = nodes.drawFate(round, turn);
    if (fate === 'request lost' && initiator === node) {
      const sent = findState(node, round)!.requests[findPosition(node, round, turn)]!;
      end(node, round, turn, initiatorSide(turn, partner, sent, null, fate));
    } else if (fate === 'request lost' || (initiator !== node && partner !== node)) {
      end(node, round, turn, null);
    } else if (holds(initiator) && holds(partner)) {
      const asking = findState(initiator, round);
      if (asking === null || findState(partner, round) === null) return;
      const request = asking.requests[findPosition(initiator, round, turn)]!;
      const reply = answer(partner, initiator, round, turn, request);
      end(initiator, round, turn, initiatorSide(turn, partner, request, reply, fate));
    } else if (partner === node) {
      const arrival = nodes.takeArrival(round, turn);
      if (arrival === undefined) return;
      arrival.reply(answer(partner, initiator, round, turn, arrival.request));
    }
  }

  function answer(
    partner: number,
    initiator: number,
    round: number,
    turn: number,
    request: Message,
  ): Message {
    const reply = behavior.createMessage();
    if (!isIdle(request)) {
      behavior.answer(partner, slotOf(partner, initiator), round, request, reply);
    }
    const fate = nodes.drawFate(round, turn);
    const side = {
      turn,
      isInitiator: false,
      other: initiator,
      sent: reply,
      received: request,
      fate,
    };
    end(partner, round, turn, side);
    return fate === 'delivered' ? reply : behavior.acknowledge(reply);
  }

  function findPosition(node: number, round: number, turn: number): number {
    const { begin, exchanges } = plan(round);
    return firstAbove(exchanges, turn, begin[node] + 1, begin[node + 1]) - 1 - begin[node];
  }

  /** Marks an exchange as complete for a node. `side` is null if the exchange does not involve the node. */
  function end(node: number, round: number, turn: number, side: Side | null): void {
    const state = findState(node, round)!;
    const position = findPosition(node, round, turn);
    if (state.sides[position] !== undefined) return;
    state.sides[position] = side;
    if (--state.missing === 0) nodes.wake(node);
  }

  /** Announces a node's picks and sends its requests to other hosts, one at a time. */
  function send(node: number, round: number, state: NodeRoundState): void {
    const { begin, exchanges, partners } = plan(round);
    for (; state.next < state.requests.length; state.next++) {
      const request = state.requests[state.next];
      if (request === undefined) continue;
      if (state.isSending || announcing[node - first] === 1) return;
      const turn = exchanges[begin[node] + state.next];
      if (partners[turn] === UNDECIDED) nodes.announce(node, round, turn);
      const partner = partners[turn];
      const fate = nodes.drawFate(round, turn);
      // If the request is lost, no reply will arrive to complete the exchange, so complete it here. `enter` could not
      // complete the exchange if the partner had not been picked yet when the node entered the round.
      if (fate === 'request lost') handleExchange(node, round, turn);
      if (holds(partner) || fate === 'request lost') continue;
      state.isSending = true;
      nodes.send({ round, turn, initiator: node, partner }, request, (reply) => {
        state.isSending = false;
        end(node, round, turn, initiatorSide(turn, partner, request, reply, fate));
      });
    }
  }

  return {
    advance(node, round) {
      const state = entered[node - first] ?? enter(node, round);
      send(node, round, state);
      if (state.missing > 0 || announcing[node - first] === 1) return false;
      receiveAll(nodes, node, round, state);
      entered[node - first] = null;
      return true;
    },
    notify(node, round, turn) {
      if (findState(node, round) !== null) handleExchange(node, round, turn);
    },
  };
}

function initiatorSide(
  turn: number,
  other: number,
  sent: Message,
  received: Message | null,
  fate: Side['fate'],
): Side {
  return { turn, isInitiator: true, other, sent, received, fate };
}

/** Makes a node process all messages that it received in the round, in turn order. */
function receiveAll(
  nodes: ShardNodes,
  node: number,
  round: number,
  { sides }: NodeRoundState,
): void {
  const { behavior, plan, slotOf } = nodes;
  const { values, hasReplies, balance } = behavior;
  const { begin } = plan(round);
  const countExchanges = (of: number) => begin[of + 1] - begin[of];
  const before = values[node];
  const activeSides = sides.filter(
    (side): side is Side => side != null && !isIdle(side.isInitiator ? side.sent : side.received!),
  );
  const isUseful = ({ isInitiator, other, received, fate }: Side) =>
    isInitiator &&
    received !== null &&
    behavior.isUseful(node, slotOf(node, other), received, fate === 'delivered');
  const useful = activeSides.filter(isUseful).length;
  for (const { isInitiator, other, sent, received, fate } of activeSides) {
    if (received === null) balance?.loseRequest(node, sent.content);
    if (received === null || (isInitiator && (!hasReplies || fate === 'reply lost'))) continue;
    const busier = Math.max(countExchanges(node), countExchanges(other));
    const held = balance?.heldBy(node) ?? 0;
    behavior.receive(node, slotOf(node, other), round, isInitiator, received, sent, busier);
    if (isInitiator) continue;
    balance?.answer(node, held, received.content, fate === 'reply lost' ? null : sent.content);
  }
  for (const { turn, isInitiator, sent, received, fate } of activeSides) {
    const reply = fate === 'delivered' ? received : null;
    if (isInitiator) behavior.completeAsInitiator(node, round, turn, sent, reply);
    else behavior.completeAsPartner(node, received!, sent);
  }
  nodes.record(node, before, activeSides, useful);
}
