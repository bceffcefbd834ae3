/**
 * Defines what a node is owed, for both the outcome `delivered_to_survivors` and the checks. A node that is up when a run
 * ends is owed every published item, even one that was published while the node was down or had not yet joined. If items
 * supersede each other, a newer item from the same source does as well.
 */
import type { TimedFaults } from '../../model/time/faults.ts';
import type { TimeSettings } from '../../model/time/settings.ts';

/** An item whose source was up when it was due. */
export interface Publication {
  readonly item: number;
  readonly source: number;
}

/** Returns the nodes that are owed items, in ascending order. A paused node is among them. */
export function listRecipients(faults: TimedFaults, { warmUp, duration }: TimeSettings): number[] {
  return [...faults.goneAt.keys()].filter((node) => !faults.isAbsent(node, warmUp + duration - 1));
}

/**
 * Yields each item with what the nodes have of it, or of the items that supersede it.
 *
 * @param publications in the order of their times. The items of each source are yielded in the reverse order
 * @param readCopies returns a number for each node: 0 if it never got the item, and the higher the better its copy is
 */
export function* listOwed<Item extends Publication>(
  publications: readonly Item[],
  supersedes: boolean,
  readCopies: (item: number) => Uint8Array | Uint32Array,
): Iterable<readonly [publication: Item, copies: ArrayLike<number>]> {
  for (const ofSource of Map.groupBy(publications, ({ source }) => source).values()) {
    let newer: ArrayLike<number> | undefined;
    for (const publication of ofSource.reverse()) {
      const own = readCopies(publication.item);
      const copies = newer ? own.map((copy, node) => Math.max(copy, newer![node])) : own;
      if (supersedes) newer = copies;
      yield [publication, copies];
    }
  }
}
