import { GossipError, inputError } from '../../base/errors/index.ts';
import type { PlayRequest, ResetRequest } from '../../base/gen/gossip/v1/host_pb.ts';
import { createShards, type ShardRound, type Shards } from '../../simulator/engine/index.ts';
import type { Message } from '../../simulator/model/index.ts';
import {
  createDuplicateFilter,
  type ExchangeReply,
  type ExchangeRequest,
  type ExchangeResult,
  type RefusalReason,
  refused,
  type Transport,
  TransportError,
} from '../transport/index.ts';
import type { Configured } from './configuration.ts';
import { linkToPeers, readInto, toExchangePayload } from './peers.ts';
import { createRoundHistory, type HostRound, joinRound } from './rounds.ts';
import { createTrafficMeter, type RunTraffic } from './run-traffic.ts';

/** Completed rounds, with the network traffic that they caused. */
export interface RoundsWithTraffic {
  readonly rounds: readonly HostRound[];
  readonly traffic: RunTraffic;
}

/**
 * A slot for one of the runs that a process executes concurrently. When the run ends, the same object is reused for a
 * later repetition. Requests identify the slot by its index, in the field `lane`.
 */
export interface ConcurrentRun {
  /** The repetition of the current run, or 0 before the first run. */
  readonly repetition: number;
  /** The last completed round, or null if the run has not completed any. */
  readonly last: HostRound | null;
  /** The nodes of this process in the current run. */
  readonly shards: Shards;
  /** Begins a run. Throws GossipError `input` if the request is invalid. */
  begin(request: Pick<ResetRequest, 'repetition' | 'start'>): void;
  /** Runs the requested rounds. If the request has start values, begins the run first. Rejects if an exchange fails. */
  runRounds(request: PlayRequest): Promise<RoundsWithTraffic>;
  /** Returns the values of a node of this process after each round. See `SimulationHost.history`. */
  history(node: number): Float64Array;
  answer(request: ExchangeRequest): ExchangeResult | Promise<ExchangeResult>;
  /** Fails the rounds in progress, and rejects the peers' exchange requests that are waiting for their turn. */
  abandon(reason: RefusalReason, message: string): void;
}

export interface ConcurrentRunSettings {
  readonly configured: Configured;
  readonly transport: Transport;
  readonly onBegin: () => void;
}

const MAX_ROUNDS = 1024;
/** The maximum number of exchange requests that may wait for a run to begin. */
const MAX_EARLY_EXCHANGES = 100_000;

/**
 * Creates a concurrent run that has not begun.
 *
 * @param index the run's lane, from 0
 */
export function createConcurrentRun(index: number, settings: ConcurrentRunSettings): ConcurrentRun {
  const { configured, transport, onBegin } = settings;
  const { graph } = configured;
  const completed = createRoundHistory(configured);
  const filter = createDuplicateFilter();
  filter.begin(Number(configured.epoch), graph.nodeCount);
  let repetition = 0;
  /** A counter that increases whenever a run ends. It is used to ignore late replies that belong to an earlier run. */
  let run = 0;
  /** The first round of the batch that is in progress or has failed. It is 0 if there is no such batch. */
  let unfinished = 0;
  let fail: (error: unknown) => void = () => {};
  /** Callbacks for exchange requests whose run has begun on the sending host, but not yet on this host. */
  let early: ((refusal?: TransportError) => void)[] = [];
  /** Exchanges that are waiting for their turn. */
  const waiting = new Set<(result: ExchangeResult) => void>();
  let meter = createTrafficMeter(1, 0);
  const link = linkToPeers(transport, configured, {
    lane: index,
    run: () => run,
    repetition: () => repetition,
    createMessage: () => shards.createMessage(),
    meter: () => meter,
    fail: (error) => fail(error),
  });
  const shards: Shards = createShards(configured, link);

  /** Aborts the current run: fails its rounds, and rejects the waiting exchange requests from peers. */
  function end(reason: RefusalReason, message: string): void {
    run++;
    fail(new GossipError('failed', message));
    for (const answer of waiting) answer(refused(reason, message));
    waiting.clear();
    unfinished = 0;
  }

  function begin(request: Pick<ResetRequest, 'repetition' | 'start'>): void {
    if (request.start.length !== graph.nodeCount || !request.start.every(Number.isFinite)) {
      throw inputError(
        `the field "start" must have ${graph.nodeCount} finite values, one per node`,
      );
    }
    if (request.repetition <= repetition) {
      throw inputError(
        `repetition ${request.repetition} must be greater than the previous repetition, ${repetition}; to start over, call Configure with a later epoch`,
      );
    }
    end('stale', 'a new run has begun');
    repetition = request.repetition;
    const start = Float64Array.from(request.start);
    completed.begin(start);
    shards.reset(repetition, start);
    onBegin();
    const begun = early;
    early = [];
    for (const answer of begun) answer();
  }

  function apply(first: ExchangeRequest): ExchangeResult | Promise<ExchangeResult> {
    if (first.lane !== index) {
      return refused('unknown-node', `lane ${first.lane} does not exist on this host`);
    }
    if (first.repetition > repetition) {
      if (early.length >= MAX_EARLY_EXCHANGES)
        return refused('overloaded', 'too many exchanges are waiting for a run to begin');
      return new Promise((resolve) => early.push((refusal) => resolve(refusal ?? apply(first))));
    }
    if (first.repetition < repetition) {
      return refused('stale', `repetition ${first.repetition} is over`);
    }
    const shard = shards.shardOf(first.partner);
    if (shard === undefined && !first.pickOnly) {
      return refused('unknown-node', `node ${first.partner} is not on this host`);
    }
    const problem = findExchangeProblem(first, shards, completed.last?.round ?? 0);
    if (problem !== null) return refused('unknown-node', problem);
    if (shard === undefined || first.pickOnly) {
      shards.receivePick(first);
      return { value: 0 };
    }
    const request = readInto(shards.createMessage(), first);
    if (request instanceof TransportError) return request;
    shards.receivePick(first);
    return answerInTurn(waiting, (reply) => shard.receive(first, request, reply));
  }

  return {
    shards,
    get repetition() {
      return repetition;
    },
    get last() {
      return completed.last;
    },
    begin,
    async runRounds(request) {
      const { firstRound, rounds } = request;
      if (rounds < 1 || rounds > MAX_ROUNDS) throw inputError(`rounds must be 1..${MAX_ROUNDS}`);
      if (firstRound === 1 && request.start.length > 0) begin(request);
      const next = (completed.last?.round ?? 0) + 1;
      if (repetition === 0 || request.repetition !== repetition) {
        throw inputError(`repetition ${request.repetition} has not begun: call Reset first`);
      }
      if (unfinished > 0) {
        throw inputError(
          `the rounds starting at round ${unfinished} are in progress or have failed: begin a new run`,
        );
      }
      if (firstRound !== next) throw inputError(`the next round is ${next}, not ${firstRound}`);
      unfinished = firstRound;
      const traffic = createTrafficMeter(firstRound, rounds);
      meter = traffic;
      const parts = await new Promise<ShardRound[][]>((resolve, reject) => {
        fail = reject;
        shards.runRounds(firstRound, firstRound + rounds - 1).then(resolve, reject);
      });
      fail = () => {};
      unfinished = 0;
      const joined = Array.from({ length: rounds }, (_, round) =>
        joinRound(
          configured,
          repetition,
          firstRound + round,
          parts.map((rounds) => rounds[round]),
        ),
      );
      completed.add(joined);
      return { rounds: joined, traffic };
    },
    history: completed.valuesOf,
    answer: (request) => filter.answer(request, apply),
    abandon(reason, message) {
      end(reason, message);
      for (const answer of early) answer(refused(reason, message));
      early = [];
    },
  };
}

/**
 * Returns the reply to an exchange request. If the node must first wait for the exchange's turn in the schedule,
 * returns a promise of the reply instead. The promise's resolver is added to `waiting`, so that the request can be
 * refused if the run is aborted.
 */
function answerInTurn(
  waiting: Set<(result: ExchangeResult) => void>,
  receive: (reply: (reply: Message) => void) => void,
): ExchangeResult | Promise<ExchangeResult> {
  // Create a promise only if necessary. Most exchanges are answered immediately, and a promise would cost more than the
  // exchange itself.
  let answered: ExchangeReply | null = null;
  let resolve: ((result: ExchangeResult) => void) | null = null;
  receive((reply) => {
    answered = toExchangePayload(reply);
    resolve?.(answered);
  });
  if (answered !== null) return answered;
  return new Promise((settle) => {
    waiting.add(settle);
    resolve = (result) => {
      waiting.delete(settle);
      settle(result);
    };
  });
}

/** Returns why an exchange does not belong to this run, or null if it does. `last` is the last completed round. */
function findExchangeProblem(
  { round, turn, initiator, partner }: ExchangeRequest,
  shards: Shards,
  last: number,
): string | null {
  if (round < 1 || round > last + MAX_ROUNDS)
    return `round ${round} is out of range: the last completed round is ${last}`;
  if (shards.isPlanned(round, turn, initiator, partner)) return null;
  return `node ${initiator} does not pick node ${partner} as its partner in turn ${turn} of round ${round}`;
}
