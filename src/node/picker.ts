import { deriveKey, deriveStreamKey, type Key, Purpose } from '../base/random/index.ts';
import { mapValues } from '../base/schema/record.ts';
import type { Graph } from '../graph/index.ts';
import { createChoice, resetChoice } from '../strategies/partners/choice.ts';
import type { Learner } from '../strategies/partners/learner.ts';
import { learn } from '../strategies/partners/memory.ts';
import { createPartners, type PickWeights } from '../strategies/partners/partners.ts';
import type { NodeSettings } from './settings.ts';
import type { RowWeights } from './weights.ts';

/** What exchanges have changed about a node's picks. */
export interface PickerSnapshot {
  /** The current weights; null unless its algorithm has memory. */
  readonly weights: readonly number[] | null;
  /** The arrays of `Learner.state`; absent unless its strategy learns. */
  readonly learned?: Readonly<Record<string, readonly number[]>>;
}

/** An exchange, as one of its nodes sees it. */
interface Meeting {
  /** The partner's position among the neighbors; undefined if it is not a neighbor. */
  readonly slot: number | undefined;
  readonly isInitiator: boolean;
  /** The number of the node's turns in this run. */
  readonly turns: number;
  readonly hasChanged: boolean;
  /** The value with which the node entered the exchange, and the one that both nodes took from it. */
  readonly own: number;
  readonly shared: number;
}

/** A turn's partner, by its position among the neighbors, and the weights by which it was picked. */
interface LastPick {
  readonly neighbor: number;
  readonly weights: PickWeights;
}

/** Picks the partners of one node, for one combination of parameters. Neighbors are given by their positions. */
export interface Picker {
  /** Starts a run, in which the node has this start value. */
  begin(repetition: number, value: number): void;
  /** Takes a turn, counted from 1. `value` is the node's. */
  pick(turn: number, value: number): number;
  /** Returns the latest `pick` of this run. A snapshot lacks it. */
  lastPick(): LastPick | undefined;
  /** Returns the neighbor of a later turn, or undefined if an exchange before it could change the weights. */
  predict(turn: number): number | undefined;
  weights(turn: number, value: number): PickWeights;
  meet(meeting: Meeting): void;
  /** Lowers the weight of a neighbor that did not answer, if the algorithm has memory. */
  miss(slot: number): void;
  /** Describes the first error of the strategy in this run. Empty if there was none. */
  failure(): string;
  snapshot(): PickerSnapshot;
  restore(snapshot: PickerSnapshot): void;
}

/** What identifies the draws of a node. */
interface Draws {
  readonly seed: number;
  readonly graphWords: readonly number[];
  readonly index: number;
  /** Whether each node of the graph weights all its neighbors equally. Default: a guess. */
  readonly isUniform?: boolean;
}

const NOTHING_TOLD = new Float64Array(0);

/** Creates a picker with the same code as the simulator, on a graph that consists only of the node's own neighbors. */
export function createPicker(
  {
    name,
    neighbors: { length: degree },
    period,
    log,
  }: Omit<NodeSettings, 'neighbors'> & { readonly neighbors: readonly unknown[] },
  { memory, executions, weigh, numbers, createLearner }: RowWeights,
  execution: number,
  draws: Draws,
): Picker {
  const weights = weigh(execution, draws.isUniform);
  const factor = executions[execution].priorPartnerFactor;
  const priorPartnerFactor = typeof factor === 'number' ? factor : 1;
  // Reverse edges are needed only to update other nodes, so a placeholder will do.
  const reverse = () => new Uint32Array(degree);
  const row = createRow(degree);
  const choice = createChoice(row, { weights, memory, priorPartnerFactor }, reverse);
  const learner = createLearner && reportErrors(createLearner(execution, row), fail);
  const partners = createPartners(choice, weights, 1, learner);
  let runKey: Key;
  let failure = '';
  let lastPick: LastPick | undefined;

  function fail(error: unknown): void {
    if (failure !== '') return;
    failure = `the strategy of ${name} failed: ${error instanceof Error ? error.message : error}`;
    log(failure);
  }

  function choose(turn: number, value: number): number {
    partners.choose(0, value, turn, draws.index, deriveKey([turn], runKey));
    return partners.slots[0];
  }

  /**
   * Returns the round of a neighbor's call, which the peer wire does not carry. On the node's own clock, a round is the
   * time up to its next turn. Under a runner, only a neighbor with a lower id calls before the node's turn of a round.
   */
  function inferRound(slot: number, turns: number): number {
    if (period !== undefined || numbers![slot + 1] < numbers![0]) return turns + 1;
    return Math.max(turns, 1);
  }

  return {
    begin(repetition, value) {
      failure = '';
      lastPick = undefined;
      runKey = deriveStreamKey(draws, Purpose.choice, repetition);
      resetChoice(choice);
      learner?.begin(Float64Array.of(value), deriveStreamKey(draws, Purpose.rank, repetition));
    },
    pick(turn, value) {
      lastPick = { weights: partners.weightsOf(0, value, turn), neighbor: choose(turn, value) };
      learner?.call(lastPick.neighbor);
      return lastPick.neighbor;
    },
    lastPick: () => lastPick,
    predict: (turn) => (choice.memory === null && learner === null ? choose(turn, 0) : undefined),
    weights: (turn, value) => partners.weightsOf(0, value, turn),
    meet({ slot, isInitiator, turns, hasChanged, own, shared }) {
      if (choice.memory !== null)
        learn(choice.memory, 0, hasChanged, slot === undefined ? [] : [slot]);
      if (learner === null || slot === undefined) return;
      const round = isInitiator ? turns : inferRound(slot, turns);
      learner.receive(0, slot, own, round, NOTHING_TOLD, shared);
    },
    miss(slot) {
      if (choice.memory !== null) learn(choice.memory, 0, false, [slot]);
    },
    failure: () => failure,
    snapshot: () => ({
      weights: choice.memory && [...choice.memory.weights],
      ...(learner && { learned: mapValues(learner.state, (array) => [...array]) }),
    }),
    restore(snapshot) {
      choice.memory?.weights.set(snapshot.weights ?? []);
      for (const [key, array] of Object.entries(learner?.state ?? {}))
        array.set(snapshot.learned?.[key] ?? []);
    },
  };
}

/** Creates the graph whose only node has the neighbors 1 to `degree`. */
export function createRow(degree: number): Graph {
  return {
    nodeCount: 1,
    edgeCount: degree,
    offsets: Uint32Array.of(0, degree),
    neighbors: Uint32Array.from({ length: degree }, (_, slot) => slot + 1),
    numbers: null,
    labels: null,
  };
}

/**
 * Returns a learner that reports the errors of its strategy instead of throwing them, because a neighbor's message must
 * not end the process. If `weigh` fails, all weights are 1.
 */
function reportErrors(learner: Learner, report: (error: unknown) => void): Learner {
  function succeeds(call: () => void): boolean {
    try {
      call();
      return true;
    } catch (error) {
      report(error);
      return false;
    }
  }
  return {
    ...learner,
    begin: (...args) => succeeds(() => learner.begin(...args)),
    receive: (...args) => succeeds(() => learner.receive(...args)),
    weigh(node, value, round, out) {
      if (!succeeds(() => learner.weigh(node, value, round, out))) out.fill(1);
    },
  };
}
