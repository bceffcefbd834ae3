import { deriveKey, deriveStreamKey, integer, Purpose } from '../../base/random/index.ts';
import { withDefaultSignals } from '../../base/runtime/index.ts';
import {
  createChoice,
  exchange,
  learn,
  pickOne,
  RANDOM_START_MAXIMUM,
  resetChoice,
} from '../../model/index.ts';
import { drawSeed } from '../../simulation/plan/draw-seed.ts';
import type { NodeEnvironment } from './environment.ts';
import { loadWeights } from './weights.ts';

/**
 * A node compatible with the original Python implementation. It picks partners and keeps the smaller of two values. It
 * does no I/O.
 */
export interface PublishedNode {
  readonly name: string;
  /** The node's random seed: the value of `SEED`, or a randomly drawn seed. */
  readonly seed: number;
  /** Returns the current value, an int32. */
  value(): number;
  /** Returns the start value, and the value after each exchange since the last reset. */
  history(): readonly number[];
  /** Whether NEIGHBORS contains this name. */
  isNeighbor(name: string): boolean;
  /** Takes the next turn of the run, and returns the name of the picked neighbor. */
  pick(): string;
  /**
   * Applies an exchange with a partner that has the given value, and returns this node's new value. A partner that is
   * not a neighbor can also change the value, but has no selection weight for an algorithm with memory to lower.
   */
  meet(partner: string, value: number): number;
  /**
   * Starts the next run, restoring the start value and the original weights. After `REPETITIONS` runs, the node
   * advances to the next combination of parameters. After the last combination, it keeps using that combination.
   */
  reset(): void;
}

/**
 * Creates the node that the environment variables describe.
 *
 * The node uses src/engine for partner selection and memory, on a graph that consists only of its own neighbors. The
 * neighbors have the indexes 0 to degree - 1, in the order of NEIGHBORS. As in an in-memory simulation, each random
 * draw depends on (seed, graph, repetition, round, node), and each call to `pick` counts as one round. The node
 * therefore has the same start value and picks the same partners as in an in-memory simulation, provided that:
 *
 * - SEED and GRAPH_HASH are set,
 * - NODE_INDEX is set, or the graph's node ids are 0, 1, 2 … so that the number in HOSTNAME is the index,
 * - NEIGHBORS is in ascending order, and
 * - each node has one turn per round.
 *
 * There is one exception. If all nodes of a graph have uniform weights, an in-memory simulation uses fewer random bits
 * per draw. A single node cannot detect that case, because it knows only its own weights. With a strategy that uses
 * graph measures and has no memory, the node may then pick a different partner than the in-memory simulation does. The
 * probability of that is degree / 2^32 per draw.
 *
 * @param warn logs warnings about the settings
 * @throws GossipError that names the invalid variable, if the algorithm does not match the neighbors and parameters
 */
export async function createPublishedNode(
  environment: NodeEnvironment,
  warn: (text: string) => void = () => {},
): Promise<PublishedNode> {
  const { name, neighbors, repetitions, index } = environment;
  const { memory, executions, weigh } = await withDefaultSignals(() =>
    loadWeights(environment, warn),
  );
  const degree = neighbors.length;
  const row = {
    nodeCount: 1,
    edgeCount: degree,
    offsets: Uint32Array.of(0, degree),
    neighbors: Uint32Array.from(neighbors.keys()),
    numbers: null,
    labels: null,
  };
  const slots = new Map(neighbors.map((neighbor, slot) => [neighbor, slot]));
  const seed = environment.seed ?? drawSeed();
  const simulation = { seed, graphWords: environment.graphWords };
  const first = environment.start === 'random' ? drawFirst() : environment.start;

  let execution = 0;
  let repetition = 1;
  let round = 0;
  let choice = createExecutionChoice(execution);
  let runKey = deriveStreamKey(simulation, Purpose.choice, repetition);
  let history = [first];

  function drawFirst(): number {
    const { k0, k1 } = deriveStreamKey(simulation, Purpose.start);
    return integer(k0, k1, index, RANDOM_START_MAXIMUM + 1);
  }

  function createExecutionChoice(execution: number) {
    const weights = weigh(execution);
    const factor = executions[execution].priorPartnerFactor;
    const priorPartnerFactor = typeof factor === 'number' ? factor : 1;
    // Pass a placeholder for the table of reverse edges. That table is needed only to update other nodes, and this
    // graph has just one node.
    return createChoice(
      row,
      { weights, memory, priorPartnerFactor },
      () => new Uint32Array(degree),
    );
  }

  return {
    name,
    seed,
    value: () => history[history.length - 1],
    history: () => history,
    isNeighbor: (name) => slots.has(name),

    pick() {
      return neighbors[pickOne(choice, 0, index, deriveKey([++round], runKey))];
    },

    meet(partner, value) {
      const current = history[history.length - 1];
      const [result] = exchange('minimum', current, value);
      history.push(result);
      if (choice.memory !== null) {
        const slot = slots.get(partner);
        const met = slot === undefined ? [] : [slot];
        learn(choice.memory, 0, degree, result !== current, met);
      }
      return result;
    },

    reset() {
      repetition++;
      if (repetition > repetitions && execution + 1 < executions.length) {
        execution++;
        repetition = 1;
        choice = createExecutionChoice(execution);
      } else {
        if (repetition === repetitions + 1)
          warn(
            'Reset was called after the last run: running the last combination of parameters again',
          );
        resetChoice(choice);
      }
      round = 0;
      runKey = deriveStreamKey(simulation, Purpose.choice, repetition);
      history = [first];
    },
  };
}
