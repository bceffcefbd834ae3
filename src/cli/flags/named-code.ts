import { openProtocols } from '../../protocols/files/index.ts';
import { openStrategies, type Strategies } from '../../strategies/index.ts';
import { type CodeFlags, codeFolders } from './code-folders.ts';

/**
 * Finds the strategies and protocols in the folders that the user has named. Throws the errors of openStrategies and
 * openProtocols.
 */
export function openNamedCode(flags: CodeFlags): Strategies {
  const { strategies, protocols } = codeFolders(flags);
  return openStrategies(strategies, openProtocols(protocols));
}
