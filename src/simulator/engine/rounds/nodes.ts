/** What an engine and its loop share: the nodes, and the round that the loop simulates. */
import { reverseEdges } from '../../../graph/index.ts';
import { type Choice, createChoice } from '../../../strategies/partners/choice.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { RoundFaults } from '../../model/faults/faults.ts';
import { createArrays, type NodeArrays } from '../../model/node/arrays.ts';
import type { RoundActivity } from '../../model/node/progress.ts';
import { createOrder, type Order, type Turns } from '../../model/schedule/turns.ts';

/** The state of all nodes, and the order of their turns. */
export interface Nodes extends NodeArrays {
  readonly choice: Choice;
  readonly order: Order;
  /** Number of exchanges of this run in which each node took part. */
  readonly participations: Uint32Array;
}

/** Creates the state of all nodes of a graph. */
export function createNodes(configuration: HostConfiguration, choice?: Choice): Nodes {
  const { graph } = configuration;
  return {
    ...createArrays(configuration),
    choice: choice ?? createChoice(graph, configuration, () => reverseEdges(graph)),
    order: createOrder(configuration),
    participations: new Uint32Array(graph.nodeCount),
  };
}

/** The input that a loop needs to simulate a round. */
export interface Round {
  readonly turns: Turns;
  /** Counted from 1. The earlier rounds of a running cluster end with 0. */
  readonly round: number;
  /** Null if no faults are simulated. */
  readonly faults: RoundFaults | null;
  /** The value that all nodes hold in the end. */
  readonly final: number;
}

/**
 * Performs the exchanges of a round. `arrived` is the net number of nodes that acquired the final value in the round;
 * it is absent if the loop does not count them. A loop that returns `active` (see `Progress`) has already done the work
 * of `Behavior.endRound`.
 */
export type ExecuteRound = (round: Round) => {
  readonly activity: RoundActivity;
  readonly arrived?: number;
  readonly active?: number;
};

/** Is called between rounds, so that long work can let the event loop run, or end by throwing. */
export type Pause = () => Promise<void> | undefined;

/** What a strategy learns, if the loop itself keeps that. */
export interface LoopLearning {
  /** Clears it, given the nodes' first values. */
  begin(repetition: number, values: Float64Array): void;
  /** The arrays that exchanges change. */
  readonly state: readonly (Float64Array | Float32Array | Uint32Array)[];
}
