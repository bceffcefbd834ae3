import { resolve } from 'node:path';
import type { CodeFolders } from '../../../simulator/plugins/index.ts';

/** Returns the arguments with which `gossip serve` finds the results and the custom code of a command, from any folder. */
export function listServeArguments(
  results: string,
  { strategies, protocols }: CodeFolders,
): string[] {
  // A flag takes one folder. A second one comes from the environment, which the user's shell still has.
  const name = (flag: string, [folder]: readonly string[] = []): string[] =>
    folder === undefined ? [] : [flag, resolve(folder)];
  return [
    '--results',
    results.startsWith('s3://') ? results : resolve(results),
    ...name('--strategies', strategies),
    ...name('--protocols', protocols),
  ];
}
