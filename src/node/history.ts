/** A value, and the number of exchanges in the run after which the node first had it. */
export type Change = readonly [participations: number, value: number];

export type ValueHistory = ReturnType<typeof createValueHistory>;

/**
 * Creates the run-length encoded list of a node's values in one run: its start value, then one for each exchange.
 *
 * @param maxLength the number of values to keep
 */
export function createValueHistory(
  initial: { readonly participations: number; readonly changes: readonly Change[] },
  maxLength: number,
) {
  let { participations } = initial;
  const changes = [...initial.changes];
  const latest = (): number => changes[changes.length - 1][1];

  function dropOldValues(): void {
    const oldest = participations + 1 - maxLength;
    while (changes.length > 1 && changes[1][0] <= oldest) changes.shift();
    if (changes[0][0] < oldest) changes[0] = [oldest, changes[0][1]];
  }

  dropOldValues();
  return {
    latest,
    participations: () => participations,
    add(value: number): void {
      participations++;
      if (value !== latest()) changes.push([participations, value]);
      dropOldValues();
    },
    list(limit: number): number[] {
      const skipped = Math.max(participations + 1 - limit, changes[0][0]);
      let change = 0;
      return Array.from({ length: participations + 1 - skipped }, (_, offset) => {
        while (change + 1 < changes.length && changes[change + 1][0] <= skipped + offset) change++;
        return changes[change][1];
      });
    },
    snapshot: () => ({ participations, changes: [...changes] }),
  };
}
