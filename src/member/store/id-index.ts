/** Slots in the order of their ids. Neighbors share an array, so that few writes change the tree. */
import { BTree } from './btree.ts';
import { compareIds, type WriteId } from './spans.ts';
import type { Slot } from './write.ts';

/** How many consecutive seqs share an array. */
const BLOCK = 64;

export interface IdIndex {
  find(id: WriteId): Slot | undefined;
  /** Returns up to so many slots from one id to before another. */
  list(from: WriteId, to: WriteId, limit?: number): Slot[];
  add(slot: Slot): void;
  remove(slot: Slot): void;
}

export function createIdIndex(): IdIndex {
  const blocks = new BTree<WriteId, Slot[]>(undefined, compareIds);
  return {
    find(id) {
      const block = blocks.get(toBlockId(id));
      const slot = block?.[countBefore(block, id)];
      return slot?.write.seq === id.seq ? slot : undefined;
    },
    list(from, to, limit) {
      const slots: Slot[] = [];
      blocks.forRange(toBlockId(from), to, false, (_, block) => {
        for (const slot of block) {
          if (compareIds(slot.write, from) < 0) continue;
          if (compareIds(slot.write, to) >= 0 || slots.push(slot) === limit) return { break: true };
        }
      });
      return slots;
    },
    add(slot) {
      const id = toBlockId(slot.write);
      const block = blocks.get(id);
      if (block === undefined) return void blocks.set(id, [slot]);
      const index = countBefore(block, slot.write);
      if (index === block.length) block.push(slot);
      else block.splice(index, 0, slot);
    },
    remove(slot) {
      const id = toBlockId(slot.write);
      const block = blocks.get(id)!;
      if (block.length === 1) blocks.delete(id);
      else block.splice(block.indexOf(slot), 1);
    },
  };
}

function toBlockId({ origin, seq }: WriteId): WriteId {
  return { origin, seq: Math.floor(seq / BLOCK) * BLOCK };
}

/** It looks from the end, where new writes belong. */
function countBefore(block: readonly Slot[], { seq }: WriteId): number {
  let count = block.length;
  while (count > 0 && block[count - 1].write.seq >= seq) count--;
  return count;
}
