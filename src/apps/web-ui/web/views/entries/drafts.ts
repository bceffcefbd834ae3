/** What the visitor has typed and not saved. It stays in memory only, because a value may be secret. */
import type { Write } from './use-writes.ts';

/** By the key that is edited; null for a new entry. */
export const drafts = new Map<string | null, Write>();

globalThis.addEventListener?.('beforeunload', (event) => {
  if (drafts.size > 0) event.preventDefault();
});
