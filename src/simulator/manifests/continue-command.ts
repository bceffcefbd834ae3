import { shellPath } from '../../base/text/index.ts';
import type { Storage } from '../../storage/index.ts';
import { manifestKey } from '../results/index.ts';

/** Returns the command that finishes a stored simulation as it began, whichever version of Gossip started it. */
export function formatContinueCommand(storage: Storage, folder: string): string {
  const results = storage.describe();
  return `gossip run --from ${shellPath(`${results}/${manifestKey(folder)}`)} --results ${shellPath(results)}`;
}
