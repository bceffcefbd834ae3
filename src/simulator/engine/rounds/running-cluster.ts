/** The rounds before the start values appear. They change only what nodes know about their partners. */

import { forget } from '../../../strategies/partners/memory.ts';
import type { HostConfiguration } from '../../model/configuration.ts';
import type { Faults } from '../../model/faults/faults.ts';
import type { Behavior } from '../../model/node/behavior.ts';
import type { RunStart } from '../../model/node/progress.ts';
import { chooseOldNews } from '../../model/node/start.ts';
import { clusterOf } from '../../model/schedule/turns.ts';
import type { ExecuteRound, LoopLearning, Nodes, Pause } from './nodes.ts';

/** The parts of an engine. */
interface Parts {
  readonly nodes: Nodes;
  readonly behavior: Behavior;
  readonly learning: LoopLearning | undefined;
  readonly faults: Faults | null;
  readonly executeRound: ExecuteRound;
}

/**
 * Returns a function that lets the start values of a run appear in a running cluster. The order of turns and the faults
 * must be reset afterward, because the earlier rounds can be those of another run.
 */
export function createRunningCluster(
  configuration: HostConfiguration,
  { nodes, behavior, learning, faults, executeRound }: Parts,
): (repetition: number, start: RunStart, pause?: Pause) => Promise<void> {
  const { aggregate, graph, runningFor = 0, runsPerCluster = 1 } = configuration;
  const { values, order } = nodes;
  const { memory, offsets } = nodes.choice;
  /** All that nodes know about their partners. */
  const known = [
    ...(learning?.state ?? Object.values(behavior.learner?.state ?? {})),
    ...(memory === null ? [] : [memory.weights]),
  ];
  /** A copy of `known` after the latest earlier rounds, for the other runs of their cluster. */
  let saved: { cluster: number; old: number; known: ArrayLike<number>[] } | undefined;

  async function runEarlierRounds(cluster: number, older: number, old: number, pause?: Pause) {
    // No value equals NaN, so no node has a rumor to spread.
    const final = Number.NaN;
    saved = undefined;
    order.reset(cluster);
    faults?.begin(cluster);
    behavior.begin(cluster, new Float64Array(graph.nodeCount).fill(older), final);
    learning?.begin(cluster, values);
    behavior.replaceValues(cluster, new Float64Array(graph.nodeCount).fill(old), final);
    for (let round = 1 - runningFor; round <= 0; round++) {
      const turns = order.turnsOf(round);
      executeRound({ turns, round, faults: faults?.ofRound(round) ?? null, final });
      await pause?.();
    }
    if (runsPerCluster > 1) saved = { cluster, old, known: known.map((array) => array.slice()) };
  }

  return async (repetition, start, pause) => {
    const cluster = clusterOf(configuration, repetition);
    const { older, old } = chooseOldNews(aggregate, start.values);
    if (saved?.cluster === cluster && saved.old === old) {
      for (const [index, array] of known.entries()) array.set(saved.known[index]);
    } else {
      await runEarlierRounds(cluster, older, old, pause);
    }
    behavior.replaceValues(repetition, start.values, start.final);
    if (memory === null) return;
    for (let node = 0; node < graph.nodeCount; node++)
      if (values[node] !== old) forget(memory, offsets[node], offsets[node + 1]);
  };
}
