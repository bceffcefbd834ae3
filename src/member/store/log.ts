/** The slots of a store in the order of their positions. Positions only count up, so two arrays do instead of a tree. */
import type { Slot } from './write.ts';

export interface SlotLog {
  /** Appends a slot, or puts it in the place of the one with its position that was just removed. */
  add(slot: Slot): void;
  remove(slot: Slot): void;
  /** Add nothing meanwhile. */
  after(position: number): Generator<Slot>;
}

export function createSlotLog(): SlotLog {
  let positions: number[] = [];
  let slots: (Slot | undefined)[] = [];
  let holes = 0;

  /** Returns the number of places before a position. */
  function find(position: number): number {
    let begin = 0;
    let end = positions.length;
    while (begin < end) {
      const middle = (begin + end) >>> 1;
      if (positions[middle] < position) begin = middle + 1;
      else end = middle;
    }
    return begin;
  }

  function closeHoles(): void {
    positions = positions.filter((_, index) => slots[index] !== undefined);
    slots = slots.filter((slot) => slot !== undefined);
    holes = 0;
  }

  return {
    add(slot) {
      if (slot.position <= (positions.at(-1) ?? 0)) {
        slots[find(slot.position)] = slot;
        holes--;
        return;
      }
      if (2 * holes > slots.length) closeHoles();
      positions.push(slot.position);
      slots.push(slot);
    },
    remove({ position }) {
      slots[find(position)] = undefined;
      holes++;
    },
    *after(position) {
      for (let index = find(position + 1); index < slots.length; index++) {
        const slot = slots[index];
        if (slot !== undefined) yield slot;
      }
    },
  };
}
