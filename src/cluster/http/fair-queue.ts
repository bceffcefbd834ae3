/** Schedules work for an address. */
export type InTurn = (address: string, work: () => void) => void;

/**
 * Creates a scheduler that does one task at a time, and handles other events in between. The address with the fewest tasks
 * is next, with its newest task. So an address with many tasks cannot delay others, which wait for at most one task of each
 * address.
 */
export function takeTurns(): InTurn {
  const waiting = new Map<string, (() => void)[]>();

  function next(): void {
    let [address, least] = waiting.entries().next().value!;
    for (const [other, works] of waiting) {
      if (works.length < least.length) [address, least] = [other, works];
    }
    const work = least.pop()!;
    if (least.length === 0) waiting.delete(address);
    if (waiting.size > 0) setImmediate(next);
    work();
  }

  return (address, work) => {
    const works = waiting.get(address) ?? [];
    works.push(work);
    waiting.set(address, works);
    if (waiting.size === 1 && works.length === 1) setImmediate(next);
  };
}
