/** The part of the store that users read and write, with its limits. */

import { runCallback } from '../../base/log.ts';
import { countBytes, formatCount } from '../../base/text/index.ts';
import { CallError, throwIfStopping } from '../../server/call-error.ts';
import type { MemberSettings } from '../settings.ts';
import { isEntryKey, MEMBER_PREFIX, measureWrite, type Slot, type Store } from './store.ts';

const MAX_KEY_BYTES = 1024;
const MAX_VALUE_BYTES = 64 * 1024;
/** The size of all entries at which a node refuses to grow them. A storage without `append` gets them all for each write. */
export const MAX_STORE_BYTES = 16 * 1024 * 1024;

/** Methods throw `CallError`s. A member that is stopping refuses writes. */
export interface Entries {
  put(key: string, value: string): void;
  delete(key: string): void;
  /** Returns the winning write of a key, which may be a delete. */
  find(key: string): Slot | undefined;
  /** Yields the entries whose keys begin with a prefix and come after a key, in their order. Write nothing meanwhile. */
  list(prefix: string, after?: string): IteratorObject<Slot>;
  /** Calls a listener for each change, until the returned function is called. It must neither write nor throw. */
  watch(listener: (slot: Slot) => void): () => void;
  /** `bytes` is what counts toward the limit. */
  readonly counts: Readonly<Record<'values' | 'tombstones' | 'bytes', number>>;
}

export function isEntry({ write }: Slot): boolean {
  return isEntryKey(write.key);
}

export function createEntries(
  store: Store,
  stopping: AbortSignal,
  { onEntry, log }: MemberSettings,
): Entries {
  const counts = { values: 0, tombstones: 0, bytes: 0 };
  const listeners = new Set<(slot: Slot) => void>();
  let sortedKeys: string[] | null = null;

  function tally(slot: Slot, step: 1 | -1): void {
    counts.bytes += step * slot.bytes;
    if (isEntry(slot)) counts[slot.write.value === undefined ? 'tombstones' : 'values'] += step;
  }

  for (const slot of store.slots.values()) tally(slot, 1);
  if (onEntry !== undefined)
    listeners.add(({ write }) =>
      runCallback('onEntry', () => onEntry(write.key, write.value), log),
    );
  store.subscribe((slot, replaced) => {
    tally(slot, 1);
    if (replaced === undefined) sortedKeys = null;
    else tally(replaced, -1);
    if (isEntry(slot)) for (const listener of listeners) listener(slot);
  });

  return {
    counts,
    put(key, value) {
      throwIfStopping(stopping);
      checkKey(key);
      checkText('value', value, MAX_VALUE_BYTES);
      const growth = measureWrite(key, value) - (store.slots.get(key)?.bytes ?? 0);
      if (growth > 0 && counts.bytes + growth > MAX_STORE_BYTES)
        throw new CallError(
          `the entries would take more than ${formatCount(MAX_STORE_BYTES, 'byte')}: delete or shorten values, or see "Reclaim a full store" in the guide to entries`,
          'ResourceExhausted',
        );
      store.write(key, value);
    },
    delete(key) {
      throwIfStopping(stopping);
      checkKey(key);
      store.write(key);
    },
    find(key) {
      checkKey(key);
      return store.slots.get(key);
    },
    *list(prefix, after = '') {
      sortedKeys ??= [...store.slots.keys()].sort();
      for (const key of sortedKeys) {
        if (key <= after || !key.startsWith(prefix)) continue;
        const slot = store.slots.get(key)!;
        if (isEntry(slot) && slot.write.value !== undefined) yield slot;
      }
    },
    watch(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

function checkKey(key: string): void {
  checkText('key', key, MAX_KEY_BYTES);
  if (key === '') throw invalid('key is missing or empty: give one, such as "color"');
  if (key.includes(MEMBER_PREFIX)) throw invalid('key has the character U+0000: remove it');
}

function checkText(field: string, text: unknown, maxBytes: number): void {
  if (typeof text !== 'string')
    throw invalid(`${field} is ${text === undefined ? 'missing' : 'no string'}: give a text`);
  // UTF-8 cannot carry it, so other nodes would hold another text.
  if (!text.isWellFormed()) throw invalid(`${field} has a lone surrogate: give valid Unicode`);
  const bytes = countBytes(text);
  if (bytes > maxBytes)
    throw invalid(
      `${field} has ${formatCount(bytes, 'byte')}: shorten it to ${formatCount(maxBytes, 'byte')}`,
    );
}

function invalid(message: string): CallError {
  return new CallError(message, 'InvalidArgument');
}
