// Keeps the state of a node in Deno KV, which needs no permission. A value there may have 64 KiB, localStorage
// 10 MiB in all, and a node's entries 16 MiB.
import type { NodeStorage } from 'gossip/service';

type Key = (string | number)[];
type Part = { key: Key; value: Uint8Array<ArrayBuffer> };

/** The parts of Deno's API that the example uses. */
declare const Deno: {
  openKv(): Promise<{
    get(key: Key): Promise<{ value: number | null }>;
    list(range: { prefix: Key }, order?: { reverse: true; limit: 1 }): AsyncIterable<Part>;
    set(key: Key, value: number): Promise<unknown>;
    delete(key: Key): Promise<void>;
    atomic(): { set(key: Key, value: Uint8Array): unknown; commit(): Promise<unknown> };
  }>;
};

const PART_BYTES = 64 * 1024;
/** Each transaction waits for the disk, and may have 800 KiB. */
const BATCH_BYTES = 12 * PART_BYTES;

/**
 * Returns a storage that splits the state among the keys [name, slot, part]. No transaction can hold all parts, so a save
 * fills the slot that is not in use, and then points the key [name] to it.
 */
export async function openKvStorage(name: string): Promise<NodeStorage> {
  const kv = await Deno.openKv();
  const readSlot = async (): Promise<number> => (await kv.get([name])).value ?? 0;
  const readParts = (slot: number, order?: { reverse: true; limit: 1 }): Promise<Part[]> =>
    Array.fromAsync(kv.list({ prefix: [name, slot] }, order));

  async function extend(slot: number, text: string): Promise<void> {
    // Filling up the last part keeps the keys few, and so the next save quick.
    const [last] = await readParts(slot, { reverse: true, limit: 1 });
    const bytes = await new Blob([last?.value ?? '', text]).bytes();
    let part = Number(last?.key[2] ?? 0);
    for (let from = 0; from < bytes.length; from += BATCH_BYTES) {
      const batch = kv.atomic();
      const end = Math.min(from + BATCH_BYTES, bytes.length);
      for (let start = from; start < end; start += PART_BYTES)
        batch.set([name, slot, part++], bytes.slice(start, start + PART_BYTES));
      await batch.commit();
    }
  }

  async function clear(slot: number): Promise<void> {
    await Promise.all((await readParts(slot)).map(({ key }) => kv.delete(key)));
  }

  async function save(state: string): Promise<void> {
    const current = await readSlot();
    const next = 1 - current;
    // A save that was cut short may have left parts there.
    await clear(next);
    await extend(next, state);
    await kv.set([name], next);
    await clear(current);
  }

  async function load(): Promise<string | null> {
    const parts = await readParts(await readSlot());
    if (parts.length > 0) return new Blob(parts.map(({ value }) => value)).text();
    // The example of Gossip 0.2.0 has saved there.
    const state = localStorage.getItem(name);
    if (state === null) return null;
    await save(state);
    localStorage.removeItem(name);
    return state;
  }

  return { load, save, append: async (text) => extend(await readSlot(), text) };
}
