/**
 * The learning loop: plain push-pull with any strategy that learns from exchanges. It calls the strategy exactly as the
 * general loop does, but applies exchanges directly to the values, without messages or a protocol.
 */
import { reverseEdges } from '../../graph/index.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import { ZERO_COUNTS } from '../../model/node/counters.ts';
import { createEngine, createNodes, type Engine, type ExecuteRound, type Nodes } from './engine.ts';

/** Creates an engine for a simulation that `chooseLoop` assigns to the `learning` loop. */
export function createLearning(configuration: HostConfiguration): Engine {
  const nodes = createNodes(configuration);
  return createEngine(configuration, nodes, (behavior) =>
    createLoop(configuration, nodes, behavior),
  );
}

function createLoop(
  { graph, aggregate }: HostConfiguration,
  { order, values, participations }: Nodes,
  behavior: Behavior,
): ExecuteRound {
  const { offsets, neighbors } = graph;
  const { draw, drawsByPlace, hasClocks } = order;
  const { partners } = behavior;
  const { slots } = partners;
  const learner = behavior.learner!;
  const reverse = reverseEdges(graph);
  const request = new Float64Array(learner.piggybackLength);
  const reply = new Float64Array(learner.piggybackLength);
  const isMean = aggregate === 'mean';
  const isMinimum = aggregate === 'minimum';

  return ({ round, turns, faults, final }) => {
    const nodes = draw(round);
    // No value equals NaN.
    const rumor = isMean ? Number.NaN : +final;
    const arrivals: number[] = [];
    let exchanges = 0;
    let useful = 0;
    let rumors = 0;
    let lostRequests = 0;
    let lostReplies = 0;
    let arrived = 0;
    for (let turn = 0; turn < nodes.length; turn++) {
      const node = nodes[turn];
      if (offsets[node] === offsets[node + 1] || faults?.isDown(node)) continue;
      const counter = drawsByPlace ? turn : node;
      const chosen = partners.choose(node, values[node], round, counter, turns.key);
      for (let index = 0; index < chosen; index++) {
        const slot = slots[index];
        const partner = neighbors[slot];
        const own = values[node];
        const other = values[partner];
        const fate = faults === null ? 'delivered' : faults.drawFate(exchanges, node, partner);
        exchanges++;
        participations[node]++;
        rumors += +(own === rumor);
        learner.piggyback(node, own, round, request);
        learner.call(slot);
        if (fate === 'request lost') {
          lostRequests++;
          continue;
        }
        participations[partner]++;
        rumors += +(other === rumor);
        learner.piggyback(partner, other, round, reply);
        learner.receive(partner, reverse[slot], other, round, request);
        if (fate === 'delivered') learner.receive(node, slot, own, round, reply);
        else lostReplies++;
        if (isMean) {
          if (own === other) continue;
          values[node] = own + (other - own) / 2;
          values[partner] = own + other - values[node];
          useful++;
          continue;
        }
        const result = isMinimum ? Math.min(own, other) : Math.max(own, other);
        values[partner] = result;
        if (fate === 'delivered') values[node] = result;
        if (result === other && values[node] === own) continue;
        useful++;
        if (result !== rumor) continue;
        arrived++;
        if (hasClocks) arrivals.push(counter);
      }
    }
    const messages = 2 * exchanges - lostRequests;
    const lost = lostRequests + lostReplies;
    return {
      activity: { ...ZERO_COUNTS, exchanges, useful, messages, rumors, lost, arrivals },
      arrived,
    };
  };
}
