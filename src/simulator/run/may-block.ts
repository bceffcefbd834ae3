import { isModuleFile } from '../../base/plugins/index.ts';
import type { SimulationPlan } from '../plan/index.ts';

/**
 * Whether a plan's runs call custom JavaScript, whose endless loop would block its thread. A module cannot do that,
 * because its fuel runs out.
 */
export function mayBlock({ algorithm, protocol }: SimulationPlan): boolean {
  const isScript =
    protocol.sha256 !== null && !protocol.isExecutable && !isModuleFile(protocol.file);
  return isScript || (algorithm.sha256 !== null && algorithm.strategy.learning !== undefined);
}
