import type { Strategies } from '../../../model/strategies/index.ts';
import { openProtocols, openStrategies } from '../../../simulation/plugins/index.ts';
import { type CodeFlags, codeFolders } from './code-folders.ts';

/**
 * Finds the strategies and protocols in the folders that the user has named. Throws the errors of openStrategies and
 * openProtocols.
 */
export function openNamedCode(flags: CodeFlags): Strategies {
  const { strategies, protocols } = codeFolders(flags);
  return openStrategies(strategies, openProtocols(protocols));
}
