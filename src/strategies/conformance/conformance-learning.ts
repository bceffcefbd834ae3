import type { LearningNode, Parameters, Strategy, View } from '../strategy.ts';
import { findOverrun } from './conformance-bounds.ts';

/** Reports a violated rule, with a description of the problem. */
type Report = (
  check: 'runs' | 'numbers finite' | 'writes within its arrays' | 'view unchanged',
  message: string,
) => void;

/** Calls one of the strategy's functions. */
type Hook = (view: View, told: Float64Array) => void;

/** The result of a test case's exchanges: the node's state, and every value that the strategy wrote. */
export interface Learned {
  readonly node: LearningNode;
  readonly numbers: readonly number[];
}

/**
 * The node values in the simulated exchanges. In exchange i, the two nodes hold entries i and i + 1, wrapping around.
 */
const VALUES = [3, -2.5, 0, 1e6, 7, 7];

/**
 * Simulates exchanges between a node and its neighbors, which run the same strategy.
 *
 * @param view the node's view, without its learning state
 * @param report called for each violated rule
 */
export function simulateLearning(
  strategy: Strategy & Required<Pick<Strategy, 'learning'>>,
  parameters: Parameters,
  view: Omit<View, 'node'>,
  exchanges: number,
  report: Report,
): Learned {
  const { numbers, begin, tell, hear } = strategy.learning;
  const { degree } = view;
  const written: number[] = [];
  const create = (number: number) => ({
    number,
    value: VALUES[0],
    round: 0,
    neighbors: Float64Array.from({ length: degree }, (_, k) => 2 * k + 1),
    lastMet: new Float64Array(degree),
    unanswered: Float64Array.from({ length: degree }, (_, k) => (exchanges === 0 ? 0 : k % 3)),
    kept: new Float64Array(numbers.node),
    keptForNeighbors: new Float64Array(degree * numbers.neighbor),
  });
  const self = create(degree);
  const other = create(2 * degree + 1);

  /** Calls one of the strategy's hooks, and validates what it wrote. */
  function call(name: string, node: typeof self, told: Float64Array, use: Hook) {
    checkBounds(name, { ...view, node }, told, use, report);
    const before = { ...node, neighbors: node.neighbors.slice(), lastMet: node.lastMet.slice() };
    const keptBefore = [...node.kept, ...node.keptForNeighbors];
    try {
      use(Object.freeze({ ...view, node: Object.freeze({ ...node }) }), told);
    } catch (thrown) {
      report(
        'runs',
        `the function "${name}" throws "${thrown}"; it must not throw for any valid "view" argument`,
      );
    }
    const isSame = (a: ArrayLike<number>, b: ArrayLike<number>) =>
      Array.from(a).every((value, i) => Object.is(value, b[i]));
    if (!isSame(node.neighbors, before.neighbors) || !isSame(node.lastMet, before.lastMet)) {
      report(
        'view unchanged',
        `the function "${name}" changes "neighbors" or "lastMet"; it must treat these arrays as read-only`,
      );
    }
    if (name === 'tell' && !isSame(keptBefore, [...node.kept, ...node.keptForNeighbors])) {
      report(
        'view unchanged',
        'the function "tell" changes "kept" or "keptForNeighbors"; only the functions "begin" and "hear" may modify these arrays',
      );
    }
    const arrays = { kept: node.kept, keptForNeighbors: node.keptForNeighbors, told };
    for (const [array, values] of Object.entries(arrays)) {
      const entries = [...values];
      written.push(...entries);
      const wrong = entries.findIndex((value) => !Number.isFinite(value));
      if (wrong !== -1) {
        report(
          'numbers finite',
          `the function "${name}" sets ${array}[${wrong}] to ${entries[wrong]}; this entry must be a finite number`,
        );
      }
    }
  }

  const callTell = (node: typeof self) => {
    const told = new Float64Array(numbers.told);
    if (tell) call('tell', node, told, (seen, out) => tell(seen, parameters, out));
    return told;
  };
  const nothing = new Float64Array(numbers.told);
  for (const node of [self, other]) {
    if (begin) call('begin', node, nothing, (seen) => begin(seen, parameters));
  }
  for (let exchange = 0; exchange < exchanges; exchange++) {
    const round = 1 + (exchange >> 1);
    const neighbor = (3 * exchange) % degree;
    for (const node of [self, other]) {
      node.round = round;
      node.value = VALUES[(exchange + +(node === other)) % VALUES.length];
    }
    const told = [callTell(self), callTell(other)];
    const after = Math.min(self.value, other.value);
    for (const [index, node] of [other, self].entries()) {
      const use: Hook = (seen, heard) => hear?.(seen, parameters, neighbor, heard, after);
      call('hear', node, told[index], use);
      node.lastMet[neighbor] = round;
      node.unanswered[neighbor] = 0;
    }
  }
  self.round++;
  const weigh: Hook = (seen) => strategy.weigh(seen, parameters, new Float64Array(degree));
  checkBounds('weigh', { ...view, node: self }, nothing, weigh, report);
  return { node: self, numbers: written };
}

/** Reports a function that reads or writes beyond the entries that `learning.numbers` declares. */
function checkBounds(
  name: string,
  view: View,
  told: Float64Array,
  use: Hook,
  report: Report,
): void {
  const { kept, keptForNeighbors } = view.node;
  // The function gets copies, so that it changes nothing before its real call.
  const node = structuredClone(view.node);
  const overrun = findOverrun({ kept, keptForNeighbors, told }, ({ told: watched, ...state }) =>
    use({ ...view, node: { ...node, ...state } }, watched),
  );
  if (overrun === null) return;
  report(
    'writes within its arrays',
    `the function "${name}" uses ${overrun}; learning.numbers must declare enough entries for everything that the strategy stores and sends`,
  );
}
