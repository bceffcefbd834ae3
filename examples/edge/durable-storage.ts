// Keeps the state of a node in a Durable Object. A value there may have 2 MB, and a node's entries 16 MiB.
import type { NodeStorage } from 'gossip/service';

/** The parts of Cloudflare's storage API that the example uses. `wrangler types` generates all of them. */
export interface DurableStorage {
  readonly kv: {
    get(key: string): string | undefined;
    put(key: string, value: string): void;
    delete(key: string): boolean;
  };
  transactionSync(write: () => void): void;
  getAlarm(): Promise<number | null>;
  setAlarm(time: number): Promise<void>;
}

/** A stored character takes up to two bytes. */
const PART_LENGTH = 900_000;

const keyOf = (part: number): string => (part === 0 ? 'state' : `state ${part}`);

/** Returns a storage that splits the state among as many keys as it needs. */
export function createSplitStorage(storage: DurableStorage): NodeStorage {
  const { kv } = storage;

  function load(part = 0): string | undefined {
    return kv.get(keyOf(part))?.concat(load(part + 1) ?? '');
  }

  function write(state: string): void {
    let part = 0;
    for (let start = 0; start < state.length; start += PART_LENGTH)
      kv.put(keyOf(part++), state.slice(start, start + PART_LENGTH));
    // The state before may have been longer.
    while (kv.delete(keyOf(part))) part++;
  }

  return { load, save: (state) => storage.transactionSync(() => write(state)) };
}
