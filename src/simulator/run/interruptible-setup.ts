import { withDefaultSignals } from '../../base/runtime/index.ts';
import type { Manifest } from '../manifests/index.ts';
import type { SimulationPlan } from '../plan/index.ts';
import type { RecordingSetup } from './executors/recording-executor.ts';
import { createRunSetup, type SetupOptions } from './run-setup.ts';

/**
 * Like `createRunSetup`, but restores the default signal handling while the strategy's code runs, so that a signal can
 * terminate the process.
 */
export function createInterruptibleSetup(
  plan: SimulationPlan,
  manifest: Pick<Manifest, 'history'>,
  graph: number,
  execution: number,
  options: SetupOptions,
  share = false,
): Promise<RecordingSetup> {
  return createRunSetup(plan, manifest, graph, execution, options, share, withDefaultSignals);
}
