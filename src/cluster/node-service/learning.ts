/**
 * Strategies that learn from exchanges, on a node service. The peer wire carries only a name and a value, so a strategy
 * must not send data, and a node derives the round of an incoming call from the order of turns.
 */
import { bytesToHex } from '@noble/hashes/utils.js';
import { createSha256 } from '../../base/runtime/sha256.ts';
import type { Graph } from '../../graph/index.ts';
import type { Learner } from '../../model/index.ts';
import { parseNodeNumber } from './names.ts';
import type { NodeSettings } from './settings.ts';

/** Returns the ids of a node and its neighbors from names such as sim-n5, unless some lack one or share one. */
export function parseNumbers({ name, neighbors }: NodeSettings): number[] | undefined {
  const numbers = [{ name }, ...neighbors].flatMap((node) => parseNodeNumber(node.name) ?? []);
  return new Set(numbers).size === neighbors.length + 1 ? numbers : undefined;
}

/**
 * Returns the round of a neighbor's call. A neighbor with a lower id calls before this node's turn of that round.
 *
 * @param numbers the ids of the node and of its neighbors
 * @param turns the number of the node's turns in this run
 */
export function inferRound(numbers: readonly number[], slot: number, turns: number): number {
  return numbers[slot + 1] < numbers[0] ? turns + 1 : Math.max(turns, 1);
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
export function reportErrors(learner: Learner, report: (error: unknown) => void): Learner {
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

/**
 * Returns `NodeState.learningHash`.
 *
 * @param numbers the ids of the node and of its neighbors
 * @param measures those that the strategy declares, in its order, each with one number per neighbor
 */
export function hashLearningInputs(
  numbers: readonly number[],
  measures: readonly Iterable<number>[],
): string {
  const hash = createSha256();
  hash.update(JSON.stringify([numbers, ...measures.map((measure) => [...measure])]));
  return bytesToHex(hash.digest());
}
