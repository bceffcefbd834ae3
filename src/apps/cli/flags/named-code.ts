import type { Strategies } from '../../../simulator/model/strategies.ts';
import {
  openProtocols,
  openStrategies,
  reportSkippedCode,
} from '../../../simulator/plugins/index.ts';
import { notice } from '../terminal/print.ts';
import { type CodeFlags, codeFolders } from './code-folders.ts';

/**
 * Finds the custom strategies and protocols in the folders and files that the user has specified. Throws the same errors as
 * `openStrategies` and `openProtocols`.
 */
export function openCustomCode(flags: CodeFlags): Strategies {
  const { strategies, protocols, programs } = codeFolders(flags);
  return openStrategies(strategies, openProtocols(protocols, programs));
}

/** Prints a notice for each file in the folders of custom code that is skipped, perhaps against the user's intent. */
export function printSkippedCode(flags: CodeFlags): void {
  for (const text of reportSkippedCode(codeFolders(flags))) notice(text);
}
