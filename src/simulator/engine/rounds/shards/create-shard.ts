import type { DeliveryResult } from '../../../model/faults/faults.ts';
import { createPicks } from './picks.ts';
import { createRecords } from './records.ts';
import { createRounds, type Rounds } from './rounds.ts';
import type { Meeting, Shard } from './shard.ts';
import type { Arrival, Moves, ShardNodes, ShardSettings } from './shard-nodes.ts';

/** Creates a shard. */
export function createShard(
  settings: ShardSettings,
  createMoves: (nodes: ShardNodes) => Moves,
): Shard {
  const { choice, behavior, first, last, link, plan } = settings;
  const { offsets, neighbors } = choice;
  const { values, balance } = behavior;
  const nodeCount = last - first;
  const roundOf = new Uint32Array(nodeCount);
  /** Per node: the last round that it has begun. */
  const begun = new Uint32Array(nodeCount);
  const announcing = new Uint8Array(nodeCount);
  const picks = createPicks(settings);
  const records = createRecords(settings, picks, roundOf);
  const arrivals = new Map<string, Arrival>();
  const { add: wake, run, begin } = createWakeQueue(advance);
  let rounds: Rounds | null = null;
  let lastRound = -1;

  const holds = (node: number) => node >= first && node < last;
  const toArrivalKey = (round: number, turn: number) => `${round} ${turn}`;

  /** Notifies all local nodes that may be waiting for the initiator's pick. */
  function notifyNeighbors({ round, turn, initiator }: Meeting): void {
    for (let slot = offsets[initiator]; slot < offsets[initiator + 1]; slot++) {
      if (holds(neighbors[slot])) moves.notify(neighbors[slot], round, turn);
    }
  }

  function learnPick(meeting: Meeting): void {
    plan(meeting.round).partners[meeting.turn] = meeting.partner;
    notifyNeighbors(meeting);
  }

  function drawFate(round: number, turn: number): DeliveryResult {
    const { faults, initiators, partners } = plan(round);
    return faults?.drawFate(turn, initiators[turn], partners[turn]) ?? 'delivered';
  }

  const moves = createMoves({
    ...settings,
    roundOf,
    announcing,
    holds,
    wake,
    enter,
    slotOf: picks.slotOf,
    partnerOf: picks.partnerOf,
    drawFate,
    announce(initiator, round, turn) {
      const meeting = { round, turn, initiator, partner: picks.partnerOf(initiator, round, turn) };
      plan(round).partners[turn] = meeting.partner;
      announcing[initiator - first] = 1;
      const isRequestDelivered = drawFate(round, turn) !== 'request lost';
      link.announce(meeting, isRequestDelivered, () =>
        run(() => {
          announcing[initiator - first] = 0;
          wake(initiator);
        }),
      );
      notifyNeighbors(meeting);
    },
    send(meeting, request, onReply) {
      link.exchange(meeting, request, (reply) =>
        run(() => {
          onReply(reply);
          wake(meeting.initiator);
        }),
      );
    },
    takeArrival(round, turn) {
      const name = toArrivalKey(round, turn);
      const arrival = arrivals.get(name);
      if (arrival !== undefined) arrivals.delete(name);
      return arrival;
    },
    record: (node, before, sides, useful) => records.add(rounds!, node, before, sides, useful),
  });

  function enter(node: number): void {
    const index = node - first;
    const round = roundOf[index];
    if (begun[index] === round) return;
    begun[index] = round;
    if (plan(round).faults?.isRestarted(node)) behavior.restart(node);
  }

  /** Ends the current round of a node. */
  function leave(node: number): void {
    const index = node - first;
    const round = roundOf[index]++;
    behavior.endRound(node, node + 1, round);
    const { faults } = plan(round);
    rounds!.leave(index, round, {
      value: values[node],
      participations: records.participations[index],
      isSpreading: behavior.isActive(node, faults),
      isStuck: behavior.isStuck(node, faults),
      held: balance?.heldBy(node) ?? 0,
      missing: balance?.missingAt(node) ?? 0,
    });
  }

  function advance(node: number): void {
    while (roundOf[node - first] <= lastRound) {
      enter(node);
      if (!moves.advance(node, roundOf[node - first])) return;
      leave(node);
    }
  }

  return {
    runRounds(from, to) {
      return new Promise((resolve, reject) => {
        begin(reject);
        const takeCounts = (round: number) => behavior.counters.take(first, round);
        rounds = createRounds(nodeCount, from, to, balance !== null, takeCounts, resolve);
        lastRound = to;
        roundOf.fill(from);
        run(() => {
          for (let node = last - 1; node >= first; node--) wake(node);
        });
      });
    },
    receive(meeting, request, reply) {
      const { round, turn, partner } = meeting;
      run(() => {
        arrivals.set(toArrivalKey(round, turn), { request, reply });
        if (picks.areFixed) moves.notify(partner, round, turn);
        else learnPick(meeting);
      });
    },
    receivePick(meeting) {
      run(() => learnPick(meeting));
    },
    inspect(node) {
      const index = node - first;
      return {
        value: values[node],
        participations: records.participations[index],
        last: records.last.of(index),
        initiated: records.initiated.of(index),
        pickedBy: picks.pickedBy(node),
      };
    },
  };
}

/** The queue of a shard's nodes that may be able to advance. */
interface WakeQueue {
  add(node: number): void;
  /**
   * Calls `handleMessage`, then advances all queued nodes. If a strategy or protocol throws, the error goes to the
   * callback that was passed to `begin`. The error is not rethrown, because the caller may be a socket handler that
   * knows nothing about the rounds in progress.
   */
  run(handleMessage: () => void): void;
  /** Sets the callback that receives any error thrown while the next rounds are simulated. */
  begin(fail: (error: unknown) => void): void;
}

/** Creates the queue. It calls `advance` on each queued node, to let the node proceed until it has to wait. */
function createWakeQueue(advance: (node: number) => void): WakeQueue {
  const nodes: number[] = [];
  let isRunning = false;
  let fail: (error: unknown) => void = () => {};
  return {
    add: (node) => void nodes.push(node),
    begin(onError) {
      fail = onError;
    },
    run(handleMessage) {
      try {
        handleMessage();
        // Replies may arrive while nodes are being advanced. Such a nested call only adds nodes to the queue.
        if (isRunning) return;
        isRunning = true;
        while (nodes.length > 0) advance(nodes.pop()!);
        isRunning = false;
      } catch (error) {
        fail(error);
      }
    },
  };
}
