import type { MessageLimits } from '../server/http/gate/limits.ts';
import { EXCHANGE_PATH } from '../transport/http.ts';
import { MAX_SEALED_BYTES } from '../transport/transport.ts';
import type { NodeSettings } from './settings.ts';

export const MAX_BATCH_BYTES = 4 * 1024 * 1024;

/** Returns the methods that carry entries. In JSON, the largest value can take six times its size, which fits too. */
export function listMessageLimits({ period }: NodeSettings): MessageLimits {
  if (period === undefined) return {};
  return {
    [EXCHANGE_PATH]: MAX_SEALED_BYTES,
    '/gossip.v1.EntryService/Put': MAX_SEALED_BYTES,
    '/gossip.v1.EntryService/Write': MAX_BATCH_BYTES,
  };
}
