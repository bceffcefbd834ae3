/**
 * The learning loop: plain push-pull with any strategy that learns from exchanges. It calls the strategy exactly as the
 * general loop does, but applies exchanges directly to the values, without messages or a protocol.
 */
import { reverseEdges } from '../../../graph/index.ts';
import { largestDegree, pickHighest } from '../../../strategies/partners/sampling.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import { createEngine, type Engine } from './engine.ts';
import { createNodes, type ExecuteRound, type Nodes, type Round } from './nodes.ts';

/** Creates an engine for a simulation that `chooseLoop` assigns to the `learning` loop. */
export function createLearning(configuration: HostConfiguration): Engine {
  const nodes = createNodes(configuration);
  return createEngine(configuration, nodes, (behavior) =>
    createLoop(configuration, nodes, behavior),
  );
}

function createLoop(
  { graph, aggregate, behavior: settings }: HostConfiguration,
  { order, values, participations }: Nodes,
  behavior: Behavior,
): ExecuteRound {
  const { offsets, neighbors } = graph;
  const { draw, drawsByPlace, hasClocks } = order;
  const { partners } = behavior;
  const { slots } = partners;
  const learner = behavior.learner!;
  /** Null unless a turn calls the one neighbor with the highest weight, which is faster without `partners`. */
  const ranks = settings!.fanOut === 1 ? learner.ranks : null;
  const weights = new Float64Array(largestDegree(offsets));
  const reverse = reverseEdges(graph);
  const request = new Float64Array(learner.piggybackLength);
  const reply = new Float64Array(learner.piggybackLength);
  const isMean = aggregate === 'mean';
  const isMinimum = aggregate === 'minimum';

  let counts = { ...ZERO_COUNTS };
  let arrivals: number[] = [];
  let arrived = 0;

  function exchange(node: number, slot: number, counter: number, current: Round): void {
    const { round, faults, final } = current;
    const partner = neighbors[slot];
    const own = values[node];
    const other = values[partner];
    // No value equals NaN.
    const rumor = isMean ? Number.NaN : +final;
    const fate = faults === null ? 'delivered' : faults.drawFate(counts.exchanges, node, partner);
    counts.exchanges++;
    counts.rumors += +(own === rumor);
    if (fate !== 'delivered') counts.lost++;
    participations[node]++;
    learner.piggyback(node, own, round, request);
    learner.call(slot);
    if (fate === 'request lost') return;

    counts.messages++;
    counts.rumors += +(other === rumor);
    participations[partner]++;
    learner.piggyback(partner, other, round, reply);
    if (!isMean) {
      values[partner] = isMinimum ? Math.min(own, other) : Math.max(own, other);
      if (fate === 'delivered') values[node] = values[partner];
    } else if (own !== other) {
      values[node] = own + (other - own) / 2;
      values[partner] = own + other - values[node];
    }
    const result = values[partner];
    learner.receive(partner, reverse[slot], other, round, request, result);
    if (fate === 'delivered') learner.receive(node, slot, own, round, reply, values[node]);

    if (isMean ? own === other : result === other && values[node] === own) return;
    counts.useful++;
    if (result !== rumor) return;
    arrived++;
    if (hasClocks) arrivals.push(counter);
  }

  function takeTurns(nodes: Uint32Array, current: Round): void {
    const { round, faults, turns } = current;
    for (let turn = 0; turn < nodes.length; turn++) {
      const node = nodes[turn];
      const begin = offsets[node];
      const degree = offsets[node + 1] - begin;
      if (degree === 0 || faults?.isDown(node)) continue;
      const counter = drawsByPlace ? turn : node;
      if (ranks !== null && degree > 1) {
        learner.weigh(node, values[node], round, weights);
        exchange(node, begin + pickHighest(weights, degree, ranks, begin), counter, current);
        continue;
      }
      const chosen = partners.choose(node, values[node], round, counter, turns.key);
      for (let index = 0; index < chosen; index++) exchange(node, slots[index], counter, current);
    }
  }

  return (current) => {
    counts = { ...ZERO_COUNTS };
    arrivals = [];
    arrived = 0;
    takeTurns(draw(current.round), current);
    // So far, only replies have been counted.
    counts.messages += counts.exchanges;
    return { activity: { ...counts, arrivals }, arrived };
  };
}
