import { GossipError, type Message } from '../../base/errors/index.ts';
import { retry } from '../../base/runtime/index.ts';
import type { StorageProblem } from '../../kubernetes/runner-pod/progress.ts';
import { getRetryDelay, openStorage, type Storage } from '../../storage/index.ts';

/** How long to retry an unreachable storage at startup, in milliseconds. */
const RETRY_TIMEOUT_MS = 300_000;

/**
 * Opens a storage, and retries while its server is unreachable.
 *
 * @param onTrouble called when the first attempt fails, with the error and the time of the failure. It is called with
 * undefined once the storage is open.
 * @throws GossipError the errors of `openStorage`, or `failed` if the server stays unreachable. If `signal` is aborted,
 * the abort reason is thrown.
 */
export async function openWithRetries(
  where: string,
  {
    notice,
    onProblem = () => {},
    signal,
  }: {
    readonly notice: (text: Message) => void;
    readonly onProblem?: (problem: StorageProblem | undefined) => void;
    readonly signal: AbortSignal;
  },
): Promise<Storage> {
  let isUnreachable = false;
  const onRetry = (error: unknown) => {
    const { message, reason } = error as GossipError;
    notice(message);
    if (!isUnreachable) onProblem({ message, reason, since: new Date().toISOString() });
    isUnreachable = true;
  };
  const retryDelay = (error: unknown) =>
    error instanceof GossipError ? getRetryDelay(error.cause) : null;
  try {
    const storage = await retry(() => openStorage(where, process.env, { notice, signal }), {
      delayOf: retryDelay,
      patience: RETRY_TIMEOUT_MS,
      initialBackoffMs: 500,
      maxBackoffMs: 5000,
      onRetry,
      signal,
    });
    onProblem(undefined);
    return storage;
  } catch (error) {
    if (retryDelay(error) === null) throw error;
    const { message, reason } = error as GossipError;
    throw new GossipError('failed', message, { reason: reason ?? undefined, cause: error });
  }
}
