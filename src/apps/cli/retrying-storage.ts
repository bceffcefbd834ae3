import { GossipError } from '../../base/errors/index.ts';
import { retry } from '../../base/runtime/index.ts';
import type { StorageTrouble } from '../../cluster/index.ts';
import { delayOf, openStorage, type Storage } from '../../simulation/storage/index.ts';

/** How long to retry an unreachable storage at startup, in milliseconds. */
const PATIENCE = 300_000;

/**
 * Opens a storage, and retries while its server is unreachable.
 *
 * @param onTrouble called with the first error and its time, and with undefined once the storage is open
 * @throws GossipError the errors of `openStorage`, or `failed` if the server stays unreachable. If the signal aborts,
 * throws its reason.
 */
export async function openWithRetries(
  where: string,
  {
    notice,
    onTrouble = () => {},
    signal,
  }: {
    readonly notice: (text: string) => void;
    readonly onTrouble?: (trouble: StorageTrouble | undefined) => void;
    readonly signal: AbortSignal;
  },
): Promise<Storage> {
  let isAway = false;
  const onRetry = (error: unknown) => {
    const { message, reason } = error as GossipError;
    notice(message);
    if (!isAway) onTrouble({ message, reason, since: new Date().toISOString() });
    isAway = true;
  };
  const passing = (error: unknown) => (error instanceof GossipError ? delayOf(error.cause) : null);
  try {
    const storage = await retry(() => openStorage(where, process.env, { notice, signal }), {
      delayOf: passing,
      patience: PATIENCE,
      firstPause: 500,
      longestPause: 5000,
      onRetry,
      signal,
    });
    onTrouble(undefined);
    return storage;
  } catch (error) {
    if (passing(error) === null) throw error;
    const { message, reason } = error as GossipError;
    throw new GossipError('failed', message, { reason: reason ?? undefined, cause: error });
  }
}
