import { checkCodeFile } from '../../../base/plugins/index.ts';
import type { Finding } from '../../../model/strategies/conformance.ts';

/**
 * Checks the strategy in a file as checkStrategy does.
 *
 * @param limit maximum duration of the check, in seconds
 * @throws the errors of checkCodeFile
 */
export function checkStrategyFile(file: string, limit?: number): Promise<readonly Finding[]> {
  const module = 'src/simulation/plugins/strategies/check-file.worker';
  return checkCodeFile(file, { kind: 'strategy', functions: 'weigh', module, limit });
}
