/** The number of rounds of each run. */
export interface RunRounds {
  readonly rounds: readonly number[];
  /** Parallel to `rounds`: whether the run converged, instead of reaching its limit of rounds. */
  readonly converged: readonly boolean[];
}

/** A dot for one run, or for several if there is not enough space. */
export interface Dot {
  /** The center of its stack, in rounds. */
  readonly at: number;
  /** Its horizontal distance from the center, in dots. */
  readonly across: number;
  /** The number of dots below it. */
  readonly level: number;
  readonly converged: boolean;
  /** The indexes of its runs. */
  readonly runs: readonly number[];
}

/** The space available for dots. */
export interface DotsRoom {
  /** The number of rounds that share a stack. */
  readonly step: number;
  /** The maximum width of a stack, in dots. */
  readonly widest: number;
  /** The maximum height of a stack in dots: without overlap, and (`highest`) with overlap. */
  readonly comfortable: number;
  readonly highest: number;
  /** Maximum number of dots per row. */
  readonly dots: number;
}

/** The dots of a row. */
export interface Dots {
  readonly dots: readonly Dot[];
  /** Maximum number of runs per dot. */
  readonly each: number;
}

/**
 * Arranges the dots of several rows (L. Wilkinson, Dot plots, The American Statistician 53, 1999). The stacks of all
 * rows have the same width, which is as small as possible. Runs that did not converge are on top.
 */
export function heapDots(rows: readonly RunRounds[], room: DotsRoom): Dots[] {
  const heaps = rows.map((row) => heapsOf(row, room.step));
  const largest = Math.max(1, ...heaps.map(largestOf));
  const width = Math.min(Math.max(1, room.widest), Math.ceil(largest / room.comfortable));
  return rows.map(({ rounds }, index) => {
    const each = runsOfDot(largestOf(heaps[index]), rounds.length, width * room.highest, room.dots);
    return { each, dots: heaps[index].flatMap((heap) => dotsOf(heap, width, each)) };
  });
}

/** Returns the runs per dot, so that the largest stack has at most `most` dots and the row about `all`. */
function runsOfDot(largest: number, runs: number, most: number, all: number): number {
  if (largest <= most && runs <= all) return 1;
  // Rounding can add a dot to each of a stack's two parts.
  return Math.ceil(Math.max(largest / Math.max(1, most - 2), runs / all));
}

/** The indexes of the runs in one stack: those that converged, and the others. */
interface Heap {
  readonly at: number;
  readonly ended: number[];
  readonly endless: number[];
}

function heapsOf({ rounds, converged }: RunRounds, step: number): Heap[] {
  const heaps = new Map<number, Heap>();
  for (const [run, round] of rounds.entries()) {
    const place = Math.floor(round / step);
    const heap = heaps.get(place) ?? { at: place * step + (step - 1) / 2, ended: [], endless: [] };
    heaps.set(place, heap);
    (converged[run] ? heap.ended : heap.endless).push(run);
  }
  return [...heaps.values()];
}

function largestOf(heaps: readonly Heap[]): number {
  return Math.max(0, ...heaps.map(({ ended, endless }) => ended.length + endless.length));
}

function dotsOf({ at, ended, endless }: Heap, width: number, each: number): Dot[] {
  const parts = [
    ...inParts(ended, each).map((runs) => ({ runs, converged: true })),
    ...inParts(endless, each).map((runs) => ({ runs, converged: false })),
  ];
  return parts.map((dot, index) => {
    const level = Math.floor(index / width);
    const inLevel = Math.min(width, parts.length - level * width);
    return { ...dot, at, level, across: (index % width) - (inLevel - 1) / 2 };
  });
}

function inParts(runs: readonly number[], each: number): number[][] {
  return Array.from({ length: Math.ceil(runs.length / each) }, (_, part) =>
    runs.slice(part * each, (part + 1) * each),
  );
}
