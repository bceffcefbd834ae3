/** The entries that users see, in the order of their keys. The store also holds some that are hidden for now. */
import { BTree } from './btree.ts';
import type { Owners } from './owners.ts';
import type { Store } from './store.ts';
import { isEntry, isLapse, type Slot } from './write.ts';

export interface Entry {
  readonly key: string;
  readonly value: string;
  /** The milliseconds that it has left, if it expires. */
  readonly ttlMs?: number;
  /** The member to which it is bound, or an empty string. */
  readonly owner: string;
  /** What it counts toward the limit of the store, and toward the size of a page. */
  readonly bytes: number;
}

/** It has no value if the entry is gone. */
export interface Change {
  readonly key: string;
  readonly value?: string;
}

export interface View {
  size(): number;
  countHidden(): number;
  get(key: string): Entry | undefined;
  /** Yields the entries whose keys begin with a prefix and come after a key. Write nothing meanwhile. */
  list(prefix: string, after?: string): Generator<Entry>;
  /** Returns the keys with a prefix that have a value, which may be hidden. */
  listHeld(prefix: string): string[];
  /** Calls a listener for each change, until the returned function is called. It must neither write nor throw. */
  watch(listener: (change: Change) => void): () => void;
}

export function createView(store: Store, owners: Owners): View {
  const shown = new BTree<string, Slot>(undefined, (a, b) => (a < b ? -1 : Number(a > b)));
  const hidden = new Set<string>();
  const listeners = new Set<(change: Change) => void>();

  function isShown({ write, timer }: Slot): boolean {
    if (write.value === undefined || (timer && timer.hidesAt <= performance.now())) return false;
    return write.owner === '' || owners.isRunning(write);
  }

  /** @param isNew whether the slot has just arrived. A delete is reported even if it finds nothing */
  function update(slot: Slot, isNew = false): void {
    const { key, value } = slot.write;
    const shows = isShown(slot);
    if (shows || value === undefined) hidden.delete(key);
    else hidden.add(key);
    const hasChanged = shows ? shown.set(key, slot) || isNew : shown.delete(key);
    if (!hasChanged && !(isNew && value === undefined)) return;
    const change = { key, value: shows ? value : undefined };
    for (const listener of listeners) listener(change);
  }

  function* listShown(prefix: string, after = ''): Generator<Slot> {
    for (const slot of shown.values(after > prefix ? after : prefix)) {
      if (!slot.write.key.startsWith(prefix)) return;
      if (slot.write.key !== after) yield slot;
    }
  }

  for (const slot of store.slots.values()) if (isEntry(slot)) update(slot);
  store.subscribe((slot, replaced) => {
    if (isEntry(slot)) update(slot, !isLapse(slot, replaced));
  });
  store.expiry.onHide(update);
  owners.onChange(update);
  return {
    size: () => shown.size,
    countHidden: () => hidden.size,
    get(key) {
      const slot = shown.get(key);
      return slot && toEntry(slot);
    },
    *list(prefix, after) {
      for (const slot of listShown(prefix, after)) {
        const entry = toEntry(slot);
        if (entry !== undefined) yield entry;
      }
    },
    listHeld: (prefix) => [
      ...listShown(prefix).map(({ write }) => write.key),
      ...hidden.values().filter((key) => key.startsWith(prefix)),
    ],
    watch(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}

/** Returns nothing if its time is up, which the store may take a moment to notice. */
function toEntry({ write: { key, value, owner }, timer, bytes }: Slot): Entry | undefined {
  const ttlMs = timer && Math.ceil(timer.hidesAt - performance.now());
  return ttlMs !== undefined && ttlMs <= 0
    ? undefined
    : { key, value: value!, ttlMs, owner, bytes };
}
