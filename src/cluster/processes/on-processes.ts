import { inputError } from '../../base/errors/index.ts';
import { processesFor, type SimulationPlan } from '../../simulation/plan/index.ts';
import type { RemoteHosts } from '../../simulation/run/run-options.ts';
import { refuseWithoutFiles } from './open-files.ts';
import type { ProcessSettings } from './process-player.ts';

/** Returns hosts in processes for the runner. */
export function onProcesses(settings: ProcessSettings): RemoteHosts {
  return {
    refuse: (plans) => refuseOnProcesses(plans, settings),
    async createPlayer() {
      // Loaded on demand: loading the host client takes longer than playing many simulations in memory.
      const { createProcessPlayer } = await import('./process-player.ts');
      return createProcessPlayer(settings);
    },
  };
}

/**
 * Refuses plans that cannot be played on processes, before anything is started or written.
 *
 * @throws GossipError `input`
 */
export function refuseOnProcesses(
  plans: readonly SimulationPlan[],
  settings: ProcessSettings,
): void {
  for (const { name, algorithm, aggregate, schedule, graphs } of plans) {
    const isFixed = algorithm.memory === 'none' && algorithm.strategy.learning === undefined;
    if (schedule === 'synchronous' && aggregate === 'mean' && !isFixed) {
      throw inputError(
        `${name}: hosts in several processes cannot play ${algorithm.name} with schedule synchronous and aggregate mean: its picks depend on contacts, so no host can count the contacts of a round. Choose another schedule or aggregate, or --on memory`,
      );
    }
    for (const { source } of graphs) {
      const count = processesFor(source.graph.nodeCount, settings);
      if (settings.start === undefined) refuseWithoutFiles(count);
    }
  }
}
