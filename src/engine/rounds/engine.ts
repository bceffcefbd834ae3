import { reverseEdges } from '../../graph/index.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { createFaults, type RoundFaults } from '../../model/faults/faults.ts';
import { createLosses, type Losses } from '../../model/faults/message-loss.ts';
import { type Damage, damageOf } from '../../model/faults/sum-balance.ts';
import { type Behavior, createBehavior } from '../../model/node/behavior.ts';
import { createEnding } from '../../model/node/ending.ts';
import {
  type Beginning,
  beginningOf,
  countHolding,
  type Progress,
  progressOf,
} from '../../model/node/progress.ts';
import { createChoice, resetChoice } from '../../model/partners/choice.ts';
import { createOrder, type Order } from '../../model/schedule/turns.ts';
import type { Nodes } from './fast/exchange.ts';
import { chooseLoop } from './loops.ts';

/** All nodes of a graph in this process, and the order of their turns. */
export interface Engine {
  readonly nodes: Nodes;
  readonly order: Order;
  /** What nodes do beyond the plain exchange; null if they do nothing else. */
  readonly behavior: Behavior | null;
  /** reverse[slot] is the slot of the same edge at the partner. Empty without a behavior or memory. */
  readonly reverse: Uint32Array;
  /** The draws of lost messages if there is a fast loop for them, else null. */
  readonly losses: Losses | null;
  /** Begins a run (repetition counts from 1). */
  reset(repetition: number): Progress;
  /** Begins a round and returns its faults; null if none are simulated. */
  beginFaults(round: number): RoundFaults | null;
  /** Returns the progress after a round. Must be called once per round. */
  progress(): Progress;
  /** Returns what faults have done to the nodes. */
  damage(): Damage;
}

/**
 * Creates the nodes, without a run.
 *
 * @param hasBehavior whether the general loop plays, which needs the nodes' behavior
 */
export function createEngine(
  configuration: HostConfiguration,
  hasBehavior = chooseLoop(configuration, 1) === 'general',
): Engine {
  const { graph, aggregate } = configuration;
  const { nodeCount } = graph;
  const reverse =
    hasBehavior || configuration.memory !== 'none' ? reverseEdges(graph) : new Uint32Array(0);
  const choice = createChoice(graph, configuration, () => reverse);
  const behavior = hasBehavior ? createBehavior(configuration, choice) : null;
  const nodes: Nodes = {
    choice,
    aggregate,
    values: behavior?.values ?? new Float64Array(nodeCount),
    participations: new Uint32Array(nodeCount),
    final: 0,
    holding: 0,
  };
  const order = createOrder(configuration);
  const faults = createFaults(configuration);
  const loss = hasBehavior ? undefined : configuration.faults?.loss;
  const losses = loss === undefined ? null : createLosses(loss, configuration);
  const ending = createEnding(configuration);
  let ofRound: RoundFaults | null = null;
  let beginning: Beginning = { values: nodes.values, final: 0, allowed: 0 };

  function countSpreading(): number | null {
    if (behavior === null || !configuration.behavior?.interest) return null;
    let spreading = 0;
    for (let node = 0; node < nodeCount; node++) {
      if (behavior.isSpreading(node) && !ofRound?.isDown(node)) spreading++;
    }
    return spreading;
  }

  function isStuck(): boolean {
    if (behavior === null || !configuration.behavior?.interest) return false;
    for (let node = 0; node < nodeCount; node++) if (!behavior.isStuck(node, ofRound)) return false;
    return true;
  }

  /** Returns the progress by the default rule: a run ends when all nodes that are up agree. */
  function progressByDefault(): Progress {
    if (behavior !== null) {
      return progressOf(aggregate, nodes.values, beginning, countSpreading(), ofRound);
    }
    if (aggregate !== 'mean') {
      return { converged: nodes.holding === nodeCount, holding: nodes.holding };
    }
    return progressOf(aggregate, nodes.values, beginning);
  }

  return {
    nodes,
    order,
    behavior,
    reverse,
    losses,
    progress() {
      const progress = progressByDefault();
      if (ending === null) return progress;
      const { values } = nodes;
      return ending.judge(progress, { values, beginning, faults: ofRound, isStuck: isStuck() });
    },
    damage: () => damageOf(ofRound, behavior?.balance ?? null, nodeCount),
    beginFaults(round) {
      ofRound = faults?.ofRound(round) ?? null;
      return ofRound;
    },
    reset(repetition) {
      order.reset(repetition);
      faults?.begin(repetition);
      losses?.begin(repetition);
      ending?.begin();
      ofRound = null;
      beginning = beginningOf(configuration, repetition);
      if (behavior === null) nodes.values.set(beginning.values);
      else behavior.begin(repetition, beginning.values, beginning.final);
      nodes.participations.fill(0);
      nodes.final = beginning.final;
      nodes.holding = countHolding(nodes.values, nodes.final);
      resetChoice(nodes.choice);
      return progressByDefault();
    },
  };
}
