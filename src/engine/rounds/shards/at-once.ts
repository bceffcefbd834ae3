import { firstAbove } from '../../../graph/index.ts';
import { isIdle, type Message } from '../../../model/node/message.ts';
import { UNDECIDED } from './round-plan.ts';
import type { Moves, ShardNodes, Side } from './shard-nodes.ts';

/** A node in a synchronous round. Its lists are parallel to the exchanges that may concern it. */
interface Entered {
  /** Number of exchanges that it is waiting for. */
  missing: number;
  /** The position of the next exchange that it may have to start. */
  next: number;
  /** Whether one of its requests is on the way. A later one could overtake it. */
  isSending: boolean;
  /** Its requests, by its state at the start of the round; undefined for exchanges that others initiate. */
  readonly requests: readonly (Message | undefined)[];
  /** The exchanges that are over: null if one does not concern the node. */
  readonly sides: (Side | null | undefined)[];
}

/**
 * Creates the moves for synchronous rounds. All messages are written by the state of nodes at the start of the round, so
 * exchanges happen in any order, and a node finishes the round when it has all of them. It then hears them in the order
 * of turns, as in memory. If picks depend on exchanges, a node announces its picks to the hosts of its neighbors, and
 * finishes when it knows all of theirs. A mean cannot be played this way, since it needs the number of exchanges of the
 * other node.
 */
export function createMovesAtOnce(nodes: ShardNodes): Moves {
  const { first, last, behavior, plan, roundOf, telling, holds, slotOf } = nodes;
  /** By node: its round, once it has entered it. */
  const entered: (Entered | null)[] = new Array(last - first).fill(null);

  /** Returns a node of the shard in its round; null if it has not entered this round, or has left it. */
  function findIn(node: number, round: number): Entered | null {
    return roundOf[node - first] === round ? entered[node - first] : null;
  }

  function enter(node: number, round: number): Entered {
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
    for (const turn of turns) look(node, round, turn);
    return state;
  }

  /** Handles an exchange that may concern a node in its current round, except for requests to other hosts. */
  function look(node: number, round: number, turn: number): void {
    const { initiators, partners } = plan(round);
    const [initiator, partner] = [initiators[turn], partners[turn]];
    if (partner === UNDECIDED) return;
    const fate = nodes.fateOf(round, turn);
    if (fate === 'request lost' && initiator === node) {
      const said = findIn(node, round)!.requests[positionOf(node, round, turn)]!;
      end(node, round, turn, { turn, isInitiator: true, other: partner, said, heard: null, fate });
    } else if (fate === 'request lost' || (initiator !== node && partner !== node)) {
      end(node, round, turn, null);
    } else if (holds(initiator) && holds(partner)) {
      const asking = findIn(initiator, round);
      if (asking === null || findIn(partner, round) === null) return;
      const request = asking.requests[positionOf(initiator, round, turn)]!;
      const reply = answer(partner, initiator, round, turn, request);
      const side = { turn, isInitiator: true, other: partner, said: request, heard: reply, fate };
      end(initiator, round, turn, side);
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
    const fate = nodes.fateOf(round, turn);
    const side = { turn, isInitiator: false, other: initiator, said: reply, heard: request, fate };
    end(partner, round, turn, side);
    return fate === 'delivered' ? reply : behavior.acknowledge(reply);
  }

  function positionOf(node: number, round: number, turn: number): number {
    const { begin, exchanges } = plan(round);
    return firstAbove(exchanges, turn, begin[node] + 1, begin[node + 1]) - 1 - begin[node];
  }

  /** Ends an exchange for a node; null: it does not concern the node. */
  function end(node: number, round: number, turn: number, side: Side | null): void {
    const state = findIn(node, round)!;
    const position = positionOf(node, round, turn);
    if (state.sides[position] !== undefined) return;
    state.sides[position] = side;
    if (--state.missing === 0) nodes.wake(node);
  }

  /** Announces the picks of a node and sends its requests to other hosts, one after the other. */
  function send(node: number, round: number, state: Entered): void {
    const { begin, exchanges, partners } = plan(round);
    for (; state.next < state.requests.length; state.next++) {
      const request = state.requests[state.next];
      if (request === undefined) continue;
      if (state.isSending || telling[node - first] === 1) return;
      const turn = exchanges[begin[node] + state.next];
      if (partners[turn] === UNDECIDED) nodes.announce(node, round, turn);
      const partner = partners[turn];
      const fate = nodes.fateOf(round, turn);
      // The partner was unknown when the node entered the round, and no message will end this exchange.
      if (fate === 'request lost') look(node, round, turn);
      if (holds(partner) || fate === 'request lost') continue;
      state.isSending = true;
      nodes.send({ round, turn, initiator: node, partner }, request, (reply) => {
        state.isSending = false;
        end(node, round, turn, {
          turn,
          isInitiator: true,
          other: partner,
          said: request,
          heard: reply,
          fate,
        });
      });
    }
  }

  return {
    play(node, round) {
      const state = entered[node - first] ?? enter(node, round);
      send(node, round, state);
      if (state.missing > 0 || telling[node - first] === 1) return false;
      hearAll(nodes, node, round, state);
      entered[node - first] = null;
      return true;
    },
    hear(node, round, turn) {
      if (findIn(node, round) !== null) look(node, round, turn);
    },
  };
}

/** Makes a node hear all messages of its round, in order. */
function hearAll(nodes: ShardNodes, node: number, round: number, { sides }: Entered): void {
  const { behavior, plan, slotOf } = nodes;
  const { values, hasReplies, balance } = behavior;
  const { begin } = plan(round);
  const sizeOf = (of: number) => begin[of + 1] - begin[of];
  const before = values[node];
  const own = sides.filter(
    (side): side is Side => side != null && !isIdle(side.isInitiator ? side.said : side.heard!),
  );
  const isUseful = ({ isInitiator, other, heard, fate }: Side) =>
    isInitiator &&
    heard !== null &&
    behavior.isUseful(node, slotOf(node, other), heard, fate === 'delivered');
  const useful = own.filter(isUseful).length;
  for (const { isInitiator, other, said, heard, fate } of own) {
    if (heard === null) balance?.loseRequest(node, said.content);
    if (heard === null || (isInitiator && (!hasReplies || fate === 'reply lost'))) continue;
    const busier = Math.max(sizeOf(node), sizeOf(other));
    const held = balance?.heldBy(node) ?? 0;
    behavior.hear(node, slotOf(node, other), round, isInitiator, heard, said, busier);
    if (isInitiator) continue;
    balance?.answer(node, held, heard.content, fate === 'reply lost' ? null : said.content);
  }
  for (const { turn, isInitiator, said, heard, fate } of own) {
    const reply = fate === 'delivered' ? heard : null;
    if (isInitiator) behavior.concludeAsked(node, round, turn, said, reply);
    else behavior.concludeAnswered(node, heard!, said);
  }
  nodes.record(node, before, own, useful);
}
