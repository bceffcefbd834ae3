import { ArchiveConflictError, unpackSimulation } from '../../analysis/results/archive/index.ts';
import { inputError, type Message, msg, setting } from '../../base/errors/index.ts';
import { runsCsvKey } from '../../simulator/results/index.ts';
import type { Storage } from '../../storage/index.ts';

/** The results come from the user's own cluster, so their size has no limit. */
const NO_LIMIT = Number.POSITIVE_INFINITY;
const FIX = msg`to download the cluster's files, repeat the command with another folder in ${setting('results')}`;

/**
 * Stores the downloaded archive of a simulation. If the same simulation has run locally, its files differ at least in
 * their timestamps. They are then kept, provided that all runs had the same outcomes.
 *
 * @throws GossipError `input` if the folder has other results
 */
export async function storeDownload(
  file: string,
  storage: Storage,
  { signal, notice }: { readonly signal?: AbortSignal; readonly notice: (text: Message) => void },
): Promise<void> {
  try {
    await unpackSimulation(file, storage, NO_LIMIT, signal);
  } catch (error) {
    if (!(error instanceof ArchiveConflictError)) throw error;
    const place = `${storage.describe()}/${error.folder}`;
    const runs = runsCsvKey(error.folder);
    if (error.keys.includes(runs) || (await storage.get(runs)) === null) {
      throw inputError(
        msg`${place} already has unfinished or different runs of this simulation, and nothing was overwritten: ${FIX}`,
      );
    }
    notice(msg`kept ${place}, whose runs have the same outcomes as those in the cluster; ${FIX}`);
  }
}
