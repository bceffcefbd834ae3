import { GossipError } from '../../base/errors/index.ts';
import type { Storage } from '../../simulation/storage/index.ts';

/** Returns an object from a listing. Throws GossipError `failed` if it was removed in the meantime. */
export async function objectOf(storage: Storage, key: string): Promise<Uint8Array> {
  const bytes = await storage.get(key);
  if (bytes !== null) return bytes;
  throw new GossipError(
    'failed',
    `${storage.describe()}/${key} does not exist or was removed in the meantime; try again`,
  );
}
