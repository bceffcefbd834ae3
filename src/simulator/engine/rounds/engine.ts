import { resetChoice } from '../../../strategies/partners/choice.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import { createFaults, type RoundFaults } from '../../model/faults/faults.ts';
import { computeDamage, type Damage } from '../../model/faults/sum-balance.ts';
import { type Behavior, createBehavior } from '../../model/node/behavior.ts';
import {
  computeProgress,
  computeRunStart,
  countHolding,
  excusedNodes,
  type Progress,
  type RoundActivity,
  type RunStart,
} from '../../model/node/progress.ts';
import { canStop, PLAIN } from '../../model/node/settings.ts';
import { createStoppingRules } from '../../model/node/stopping-rules.ts';
import type { ExecuteRound, LoopLearning, Nodes, Pause } from './nodes.ts';
import { createRunningCluster } from './running-cluster.ts';

/**
 * Simulates all nodes of a graph in this process. The engine handles the start and end of each run and round, and
 * delegates the exchanges to a loop.
 */
export interface Engine {
  readonly nodes: Nodes;
  readonly behavior: Behavior;
  /** Begins a run. See `Host.reset`. */
  reset(repetition: number, pause?: Pause): Promise<Progress>;
  /** Executes one round (counted from 1). */
  runRound(round: number): RoundActivity & Progress;
  /** Returns the effects of faults on the nodes. */
  damage(): Damage;
  /** Returns the faults of the latest round; null if there are none. */
  faults(): RoundFaults | null;
}

/** Creates an engine. Call `reset` to begin a run. */
export function createEngine(
  configuration: HostConfiguration,
  nodes: Nodes,
  createLoop: (behavior: Behavior) => ExecuteRound,
  learning?: LoopLearning,
): Engine {
  const { aggregate, graph, runningFor = 0 } = configuration;
  const { nodeCount } = graph;
  const { values, order } = nodes;
  const hasInterest = Boolean(configuration.behavior?.interest);
  const isEpidemic = (configuration.behavior ?? PLAIN).beta !== null;
  const behavior = createBehavior(configuration, nodes.choice, undefined, nodes);
  const executeRound = createLoop(behavior);
  const doPicksChange = !behavior.picksAreFixed || learning !== undefined;
  const allFaults = createFaults(configuration);
  const parts = { nodes, behavior, learning, faults: allFaults, executeRound };
  const beginInCluster =
    runningFor > 0 && doPicksChange && createRunningCluster(configuration, parts);
  const ending = createStoppingRules(configuration);
  let faults: RoundFaults | null = null;
  let beginning: RunStart = { values, final: 0, allowed: 0 };
  /**
   * Number of nodes that hold the final value, which is the true minimum or maximum. Not maintained if the aggregate is
   * the mean.
   */
  let holding = 0;
  /**
   * The node that was most recently found to be spreading the rumor. The next search for a spreading node starts at
   * this node. Usually this node, or a node with a slightly higher index, is still spreading, so the search ends early.
   */
  let spreader = 0;

  function isAnyNodeSpreading(): boolean {
    for (let step = 0; step < nodeCount; step++, spreader = (spreader + 1) % nodeCount) {
      if (behavior.isActive(spreader, faults)) return true;
    }
    return false;
  }

  /** Ends the round of all nodes. Returns `Progress.active`. */
  function endRound(round: number): number | undefined {
    behavior.endRound(0, nodeCount, round);
    if (!isEpidemic) return undefined;
    let active = 0;
    for (let node = 0; node < nodeCount; node++) active += +behavior.isActive(node, faults);
    return active;
  }

  function isStuck(): boolean {
    if (!hasInterest || !behavior.isStuck(spreader, faults)) return false;
    for (let node = 0; node < nodeCount; node++) if (!behavior.isStuck(node, faults)) return false;
    return true;
  }

  /**
   * Returns the run's progress according to the default convergence rule. `known` is the number of nodes that hold the
   * final value, if the caller knows it. Otherwise, this function counts them.
   */
  function progress(known?: number, active?: number): Progress {
    if (aggregate !== 'mean') holding = known ?? countHolding(values, beginning.final);
    const spreading = canStop(configuration.behavior) ? (active ?? +isAnyNodeSpreading()) : null;
    return computeProgress(
      aggregate,
      values,
      beginning,
      spreading,
      excusedNodes(configuration, faults),
      holding,
    );
  }

  return {
    nodes,
    behavior,
    damage: () => computeDamage(faults, behavior.balance, nodeCount),
    faults: () => faults,
    async reset(repetition, pause) {
      ending?.begin();
      faults = null;
      beginning = computeRunStart(configuration, repetition);
      resetChoice(nodes.choice);
      if (beginInCluster) {
        await beginInCluster(repetition, beginning, pause);
      } else {
        behavior.begin(repetition, beginning.values, beginning.final);
        learning?.begin(repetition, values);
      }
      order.reset(repetition);
      allFaults?.begin(repetition);
      nodes.participations.fill(0);
      return progress();
    },
    runRound(round) {
      const { final } = beginning;
      faults = allFaults?.ofRound(round) ?? null;
      for (const node of faults?.restarted ?? []) {
        holding += +(beginning.values[node] === final) - +(values[node] === final);
        behavior.restart(node);
      }
      const {
        activity,
        arrived,
        active = endRound(round),
      } = executeRound({
        turns: order.turnsOf(round),
        round,
        faults,
        final,
      });
      const byDefault = progress(arrived === undefined ? undefined : holding + arrived, active);
      const state = { values, beginning, faults, isStuck: ending !== null && isStuck() };
      return Object.assign(
        activity,
        ending?.judge(byDefault, state) ?? byDefault,
        isEpidemic && { active },
      );
    },
  };
}
