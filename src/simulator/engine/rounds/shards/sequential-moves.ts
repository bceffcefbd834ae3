import { isIdle, type Message } from '../../../model/node/message.ts';
import { UNDECIDED } from './round-plan.ts';
import type { Meeting } from './shard.ts';
import type { Moves, ShardNodes } from './shard-nodes.ts';

/**
 * Creates the `Moves` for schedules in which exchanges happen in turn order. There is no global signal for whose turn
 * it is. Instead, each node looks up its own exchanges in the round's plan and performs them in order. For each
 * exchange, it waits until the other node has finished its earlier exchanges.
 *
 * This makes the run deterministic, regardless of the order in which messages arrive. Nodes that do not exchange with
 * each other can proceed in parallel, even into later rounds.
 */
export function createSequentialMoves(nodes: ShardNodes): Moves {
  const { first, last, behavior, plan, roundOf, announcing, holds, slotOf } = nodes;
  const { values, hasReplies, balance } = behavior;
  /** Per node: the number of completed exchanges in its current round. */
  const passed = new Uint32Array(last - first);
  /** Per node: whether it has sent a request and is waiting for the reply. */
  const sent = new Uint8Array(last - first);

  /** Checks whether the given exchange is the next one that a local node is waiting for. */
  function isAt(node: number, round: number, turn: number): boolean {
    if (roundOf[node - first] !== round) return false;
    const { begin, exchanges } = plan(round);
    const position = begin[node] + passed[node - first];
    return position < begin[node + 1] && exchanges[position] === turn;
  }

  function ask({ round, initiator, partner }: Meeting): Message {
    const request = behavior.createMessage();
    behavior.ask(initiator, slotOf(initiator, partner), round, request);
    return request;
  }

  /** Performs the partner's side of an exchange and returns the reply. */
  function answer({ round, turn, initiator, partner }: Meeting, request: Message): Message {
    const reply = behavior.createMessage();
    passed[partner - first]++;
    if (isIdle(request)) return reply;
    const before = values[partner];
    const slot = slotOf(partner, initiator);
    behavior.answer(partner, slot, round, request, reply);
    const fate = nodes.drawFate(round, turn);
    const held = balance?.heldBy(partner) ?? 0;
    behavior.receive(partner, slot, round, false, request, reply, 0);
    balance?.answer(partner, held, request.content, fate === 'reply lost' ? null : reply.content);
    behavior.completeAsPartner(partner, request, reply);
    const side = {
      turn,
      isInitiator: false,
      other: initiator,
      sent: reply,
      received: request,
      fate,
    };
    nodes.record(partner, before, [side], 0);
    return fate === 'delivered' ? reply : behavior.acknowledge(reply);
  }

  /** Completes the initiator's side of an exchange. `reply` is null if the request was lost. */
  function settle(meeting: Meeting, request: Message, reply: Message | null): void {
    const { round, turn, initiator, partner } = meeting;
    passed[initiator - first]++;
    if (isIdle(request)) return;
    const before = values[initiator];
    const fate = nodes.drawFate(round, turn);
    const isDelivered = fate === 'delivered';
    if (reply === null) balance?.loseRequest(initiator, request.content);
    const slot = slotOf(initiator, partner);
    const isUseful = reply !== null && behavior.isUseful(initiator, slot, reply, isDelivered);
    if (reply !== null && isDelivered && hasReplies) {
      behavior.receive(initiator, slot, round, true, reply, request, 0);
    }
    behavior.completeAsInitiator(initiator, round, turn, request, isDelivered ? reply : null);
    const side = { turn, isInitiator: true, other: partner, sent: request, received: reply, fate };
    nodes.record(initiator, before, [side], isUseful ? 1 : 0);
  }

  return {
    advance(node, round) {
      const index = node - first;
      const { begin, exchanges, initiators, partners } = plan(round);
      while (begin[node] + passed[index] < begin[node + 1]) {
        const turn = exchanges[begin[node] + passed[index]];
        const initiator = initiators[turn];
        if (partners[turn] === UNDECIDED) {
          // A node picks its next partner only after its previous pick has been announced, so that announcements arrive
          // in order.
          if (initiator !== node || announcing[index] === 1) return false;
          nodes.announce(node, round, turn);
        }
        const partner = partners[turn];
        const meeting = { round, turn, initiator, partner };
        const isLost = nodes.drawFate(round, turn) === 'request lost';
        if (initiator === node && isLost) settle(meeting, ask(meeting), null);
        else if (isLost || (initiator !== node && partner !== node)) passed[index]++;
        else if (holds(initiator) && holds(partner)) {
          const other = initiator === node ? partner : initiator;
          if (!isAt(other, round, turn)) return false;
          nodes.enter(other);
          const request = ask(meeting);
          settle(meeting, request, answer(meeting, request));
          nodes.wake(other);
        } else if (initiator === node) {
          if (sent[index] === 1) return false;
          const request = ask(meeting);
          sent[index] = 1;
          nodes.send(meeting, request, (reply) => {
            sent[index] = 0;
            settle(meeting, request, reply);
          });
          return false;
        } else {
          const arrival = nodes.takeArrival(round, turn);
          if (arrival === undefined) return false;
          arrival.reply(answer(meeting, arrival.request));
        }
      }
      passed[index] = 0;
      return true;
    },
    notify: nodes.wake,
  };
}
