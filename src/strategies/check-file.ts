import { checkCodeFile } from '../program/index.ts';
import type { Finding } from './conformance.ts';

/**
 * Checks the strategy in a file as checkStrategy does.
 *
 * @param limit maximum duration of the check, in seconds
 * @throws the errors of checkCodeFile
 */
export function checkStrategyFile(file: string, limit?: number): Promise<readonly Finding[]> {
  const module = 'src/strategies/check-file.worker';
  return checkCodeFile(file, { kind: 'strategy', functions: 'weigh', module, limit });
}
