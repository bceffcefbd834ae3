import { inputError } from '../base/errors/index.ts';
import { type Key, word } from '../base/random/index.ts';
import type { Graph } from '../graph/index.ts';
import type { LearningOrigin } from './learning-origin.ts';
import type { Learner } from './partners/learner.ts';
import type { Learning, Strategy, View } from './strategy.ts';
import { diagnoseHook } from './undeclared.ts';

/** A node's view with writable fields. The learner updates them, and the strategy only reads them. */
type MutableView = Omit<View, 'node'> & {
  readonly node: { -readonly [Field in keyof View['node']]: View['node'][Field] };
};

/**
 * Returns a function that creates a `Learner`, which holds the state of a learning strategy for all nodes of a graph.
 * Each node's view is created on first use and then reused, so exchanges do not allocate.
 *
 * @throws GossipError `input` if the strategy does not learn. The learner also throws later if the strategy produces a
 * negative or non-finite weight.
 */
export function createLearnerFactory(
  strategy: Strategy,
  origin: Omit<LearningOrigin, 'strategy'>,
): (graph: Graph) => Learner {
  const { learning } = strategy;
  if (learning === undefined) throw inputError('the strategy does not learn from exchanges');
  return (graph) => createLearner(strategy, learning, origin, graph);
}

function createLearner(
  strategy: Strategy,
  { numbers, picks, begin, tell, hear }: Learning,
  {
    parameters,
    measures,
    attributes,
    edgeAttributes = {},
    numbers: ids,
  }: Omit<LearningOrigin, 'strategy'>,
  { nodeCount, offsets, neighbors }: Graph,
): Learner {
  const idOf = (node: number) => (ids === null ? node : ids[node]);
  const neighborNumbers = listNeighborIds(neighbors, ids);
  const lastMet = new Float64Array(neighbors.length);
  const unanswered = new Float64Array(neighbors.length);
  const kept = new Float64Array(nodeCount * numbers.node);
  const keptForNeighbors = new Float64Array(neighbors.length * numbers.neighbor);
  const views: MutableView[] = new Array(nodeCount);
  const state = { lastMet, unanswered, kept, keptForNeighbors };
  const ranks = picks === 'highest' ? new Int32Array(neighbors.length) : null;
  let earlierRounds = 0;

  function createView(node: number): MutableView {
    const first = offsets[node];
    const end = offsets[node + 1];
    const ofNeighbors = (arrays: LearningOrigin['measures']) =>
      Object.fromEntries(
        Object.entries(arrays).map(([name, values]) => [name, values.subarray(first, end)]),
      );
    return {
      degree: end - first,
      measures: ofNeighbors(measures) as View['measures'],
      attributes: ofNeighbors(attributes),
      edgeAttributes: ofNeighbors(edgeAttributes),
      node: {
        number: idOf(node),
        neighbors: neighborNumbers.subarray(first, end),
        value: 0,
        round: 0,
        lastMet: lastMet.subarray(first, end),
        unanswered: unanswered.subarray(first, end),
        kept: kept.subarray(node * numbers.node, (node + 1) * numbers.node),
        keptForNeighbors: keptForNeighbors.subarray(
          first * numbers.neighbor,
          end * numbers.neighbor,
        ),
      },
    };
  }

  /** Returns a node's view, updated with its current value and round. */
  function getView(node: number, value: number, round: number): MutableView {
    views[node] ??= createView(node);
    const view = views[node];
    view.node.value = value;
    view.node.round = earlierRounds + round;
    return view;
  }

  return {
    piggybackLength: numbers.told,
    state,
    ranks,
    begin(values, key, runningFor = 0) {
      earlierRounds = runningFor;
      if (ranks !== null) drawRanks(neighborNumbers, key, ranks);
      for (const array of Object.values(state)) array.fill(0);
      if (begin === undefined) return;
      for (let node = 0; node < nodeCount; node++) {
        const view = getView(node, values[node], -earlierRounds);
        try {
          begin(view, parameters);
        } catch (error) {
          throw diagnoseHook(error, 'begin', begin, view, parameters);
        }
      }
    },
    weigh(node, value, round, out) {
      const view = getView(node, value, round);
      try {
        strategy.weigh(view, parameters, out);
      } catch (error) {
        throw diagnoseHook(error, 'weigh', strategy.weigh.bind(strategy), view, parameters, out);
      }
      for (let k = 0, { degree } = view; k < degree; k++) {
        const weight = out[k];
        if (!(weight >= 0 && weight < Infinity)) throw createWeightError(view, k, weight);
      }
    },
    call(slot) {
      unanswered[slot]++;
    },
    piggyback(node, value, round, piggybacked) {
      if (tell === undefined) return;
      // Clear the array first: it is reused, so it still holds another node's data.
      for (let i = 0; i < numbers.told; i++) piggybacked[i] = 0;
      const view = getView(node, value, round);
      try {
        tell(view, parameters, piggybacked);
      } catch (error) {
        throw diagnoseHook(error, 'tell', tell, view, parameters, piggybacked);
      }
    },
    receive(node, slot, value, round, piggybacked, after) {
      if (hear !== undefined) {
        const view = getView(node, value, round);
        const partner = slot - offsets[node];
        try {
          hear(view, parameters, partner, piggybacked, after);
        } catch (error) {
          throw diagnoseHook(error, 'hear', hear, view, parameters, partner, piggybacked, after);
        }
      }
      lastMet[slot] = earlierRounds + round;
      unanswered[slot] = 0;
    },
  };
}

/** Returns the id of the neighbor in each slot. `ids` is as `LearningOrigin.numbers`. */
export function listNeighborIds(neighbors: Uint32Array, ids: Float64Array | null): Float64Array {
  const bySlot = new Float64Array(neighbors);
  if (ids === null) return bySlot;
  for (let slot = 0; slot < bySlot.length; slot++) bySlot[slot] = ids[neighbors[slot]];
  return bySlot;
}

/** A rank depends only on the neighbor's id, so nodes that know only their own neighbors still agree on the order. */
export function drawRanks(ids: Float64Array, { k0, k1 }: Key, ranks: Int32Array): void {
  for (let slot = 0; slot < ids.length; slot++)
    ranks[slot] = word(k0, k1, ids[slot] | 0, (ids[slot] * 2 ** -32) | 0);
}

function createWeightError({ node }: View, k: number, weight: number): Error {
  return inputError(
    `the strategy gives neighbor ${node.neighbors[k]} of node ${node.number} the weight ${weight} in round ${node.round}: weights must be finite and not negative (to test the strategy further, run "gossip strategies check")`,
  );
}
