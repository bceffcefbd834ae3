import { inputError } from '../../base/errors/index.ts';
import { processesFor, type Sharing, type SimulationPlan } from '../../simulation/plan/index.ts';
import { refuseWithoutFiles } from './open-files.ts';
import type { Processes } from './processes.ts';

/** How nodes are distributed over local processes. */
export interface ProcessSettings extends Sharing {
  /** How often a failed run is played again. */
  readonly retries: number;
  readonly notice: (text: string) => void;
  /** Further arguments for the hosts that this program starts, such as folders with custom code. */
  readonly hostArguments?: readonly string[];
  /** Starts the processes; by default runs this program. */
  readonly start?: (count: number, signal: AbortSignal) => Promise<Processes>;
  /** How long a host may take to answer a check that it is alive, in milliseconds. */
  readonly signOfLife?: number;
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
