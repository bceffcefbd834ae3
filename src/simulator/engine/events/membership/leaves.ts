import type { Membership } from '../measurements.ts';

/**
 * Measures how the members learn that nodes have left. Times are microseconds since the nodes started. `know`,
 * `mistake` and `drop` ignore a node that has not left.
 */
export interface Leaves {
  add(node: number, time: number): void;
  /** Records that no member has the node in its view anymore. */
  know(node: number, time: number): void;
  /** Records that a member has declared the node dead. */
  mistake(node: number): void;
  /** Stops tracking a node that has come back. */
  drop(node: number): void;
  end(): Pick<Membership, 'leaves'>;
}

interface Leave {
  readonly at: number;
  knownAfter: number | null;
  isMistaken: boolean;
}

/** Creates the tracker for a run, with no leaves yet. */
export function createLeaves(): Leaves {
  const all: Leave[] = [];
  const current = new Map<number, Leave>();
  return {
    add(node, at) {
      all.push({ at, knownAfter: null, isMistaken: false });
      current.set(node, all.at(-1)!);
    },
    know(node, time) {
      const leave = current.get(node);
      if (leave !== undefined) leave.knownAfter ??= time - leave.at;
    },
    mistake(node) {
      const leave = current.get(node);
      if (leave !== undefined) leave.isMistaken = true;
    },
    drop: (node) => void current.delete(node),
    end() {
      // As with crashes, there was nothing to learn about a node that no remaining member had in its view.
      const counted = all.filter(({ knownAfter }) => knownAfter !== 0);
      if (counted.length === 0) return {};
      const times = counted.flatMap(({ knownAfter }) => knownAfter ?? []);
      const total = times.reduce((sum, time) => sum + time, 0);
      return {
        leaves: {
          count: counted.length,
          known: times.length,
          time: times.length === 0 ? null : total / times.length / 1000,
          mistaken: counted.filter(({ isMistaken }) => isMistaken).length,
        },
      };
    },
  };
}
