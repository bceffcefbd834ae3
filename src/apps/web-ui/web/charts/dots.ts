/** The number of rounds of each run. */
export interface RunRounds {
  readonly rounds: readonly number[];
  /** For each entry of `rounds`, whether the run converged rather than reaching the round limit. */
  readonly converged: readonly boolean[];
}

/** A dot that represents one run, or several runs if there is not enough space. */
export interface Dot {
  /** The horizontal position of the stack that contains this dot: the number of rounds at the center of the stack. */
  readonly at: number;
  /** The dot's horizontal offset from the center of the stack, in dot diameters. */
  readonly across: number;
  /** The number of dots below this dot. */
  readonly level: number;
  readonly converged: boolean;
  /** The indices of the runs that the dot represents. */
  readonly runs: readonly number[];
}

/** The space available for dots. */
export interface DotLayoutLimits {
  /** The bin width: how many consecutive round counts share one stack. */
  readonly step: number;
  /** The maximum width of a stack, in dots. */
  readonly widest: number;
  /**
   * Limits on the height of a stack, in dots. Up to `comfortable` dots fit without overlapping, and up to `highest`
   * dots fit if they overlap.
   */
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
 * Stacks the dots of several rows (L. Wilkinson, Dot plots, The American Statistician 53, 1999). All stacks in all rows
 * have the same width, which is as small as possible. Runs that did not converge are placed on top.
 */
export function stackDots(rows: readonly RunRounds[], limits: DotLayoutLimits): Dots[] {
  const stacks = rows.map((row) => groupIntoStacks(row, limits.step));
  const largest = Math.max(1, ...stacks.map(maxStackSize));
  const width = Math.min(Math.max(1, limits.widest), Math.ceil(largest / limits.comfortable));
  return rows.map(({ rounds }, index) => {
    const each = computeRunsPerDot(
      maxStackSize(stacks[index]),
      rounds.length,
      width * limits.highest,
      limits.dots,
    );
    return { each, dots: stacks[index].flatMap((stack) => layOutStack(stack, width, each)) };
  });
}

/**
 * Returns how many runs each dot must represent for the dots to fit. The largest stack may have at most `maxStackDots`
 * dots, and the whole row at most about `maxRowDots` dots.
 */
function computeRunsPerDot(
  largest: number,
  runs: number,
  maxStackDots: number,
  maxRowDots: number,
): number {
  if (largest <= maxStackDots && runs <= maxRowDots) return 1;
  // Reserve two dots per stack. A stack's converged runs and its unconverged runs are grouped into dots separately, so
  // each of the two kinds can need an extra dot for its leftover runs.
  return Math.ceil(Math.max(largest / Math.max(1, maxStackDots - 2), runs / maxRowDots));
}

/** The indices of the runs in one stack: `ended` for runs that converged, and `endless` for runs that did not. */
interface Stack {
  readonly at: number;
  readonly ended: number[];
  readonly endless: number[];
}

function groupIntoStacks({ rounds, converged }: RunRounds, step: number): Stack[] {
  const stacks = new Map<number, Stack>();
  for (const [run, round] of rounds.entries()) {
    const place = Math.floor(round / step);
    const stack = stacks.get(place) ?? {
      at: place * step + (step - 1) / 2,
      ended: [],
      endless: [],
    };
    stacks.set(place, stack);
    (converged[run] ? stack.ended : stack.endless).push(run);
  }
  return [...stacks.values()];
}

function maxStackSize(stacks: readonly Stack[]): number {
  return Math.max(0, ...stacks.map(({ ended, endless }) => ended.length + endless.length));
}

function layOutStack({ at, ended, endless }: Stack, width: number, each: number): Dot[] {
  const parts = [
    ...chunkRuns(ended, each).map((runs) => ({ runs, converged: true })),
    ...chunkRuns(endless, each).map((runs) => ({ runs, converged: false })),
  ];
  return parts.map((dot, index) => {
    const level = Math.floor(index / width);
    const inLevel = Math.min(width, parts.length - level * width);
    return { ...dot, at, level, across: (index % width) - (inLevel - 1) / 2 };
  });
}

function chunkRuns(runs: readonly number[], each: number): number[][] {
  return Array.from({ length: Math.ceil(runs.length / each) }, (_, part) =>
    runs.slice(part * each, (part + 1) * each),
  );
}
