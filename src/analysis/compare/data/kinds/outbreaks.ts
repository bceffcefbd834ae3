/**
 * Finds the two groups into which the runs of an epidemic often fall: the rumor either dies out near its sources or
 * reaches a large part of the graph. The mean final size then describes no run.
 */
import { mean } from '../../../../base/statistics/index.ts';
import type { ComparedRun } from '../samples.ts';

/** The number of runs in a group, and their mean outcomes. */
export interface OutbreakGroup {
  readonly runs: number;
  readonly finalSize: number;
  readonly peak: number;
  readonly rounds: number;
}

/** The two groups of runs. */
export interface Outbreaks {
  /** The smallest final size of a large outbreak, in nodes. */
  readonly threshold: number;
  readonly small: OutbreakGroup;
  readonly large: OutbreakGroup;
}

/** The runs whose sources went down before they had told anybody. They say nothing about how the rumor spreads. */
export interface SourceDown {
  readonly runs: number;
  /** The number of sources in each run. */
  readonly sources: number;
  /** The other runs, if there are any. */
  readonly others?: OutbreakGroup;
  /** Set only if the other runs fall into two groups. */
  readonly outbreaks?: Outbreaks;
}

/** The cells of a run that decide its group. */
export type OutbreakRun = Pick<ComparedRun, 'converged' | 'final_size' | 'peak' | 'num_rounds'>;

/** A smaller group consists of outliers. */
const MIN_GROUP_SHARE = 0.05;
const MIN_GROUP_RUNS = 2;
/** Closer groups, in nodes, may be apart only because sizes are integers. */
const MIN_DISTANCE = 4;
/** In standard errors. A stricter limit would miss half of the real valleys in 30 runs. */
const MIN_VALLEY_DEPTH = 1.5;

/** Splits the runs of an epidemic by their final size. Returns null if they form one group, or if one is unfinished. */
export function findOutbreaks(runs: readonly OutbreakRun[]): Outbreaks | null {
  if (!runs.every((run) => run.converged && run.final_size !== undefined)) return null;
  const sorted = runs.toSorted((a, b) => a.final_size! - b.final_size!);
  const sizes = sorted.map((run) => run.final_size!);
  const split = findSplit(sizes);
  const minRuns = Math.max(MIN_GROUP_RUNS, MIN_GROUP_SHARE * runs.length);
  if (Math.min(split, runs.length - split) < minRuns) return null;
  const small = summarizeGroup(sorted.slice(0, split));
  const large = summarizeGroup(sorted.slice(split));
  const isDistant = large.finalSize - small.finalSize >= Math.max(MIN_DISTANCE, small.finalSize);
  const isApart = hasGap(sizes, split) || hasValley(sizes, small.finalSize, large.finalSize);
  return isDistant && isApart ? { threshold: sizes[split], small, large } : null;
}

/**
 * Finds the runs in which the rumor reached no further node, and the nodes that were up at the end agreed that there is
 * none. Returns null if there is no such run.
 *
 * @param rumor the value of a node that has the rumor
 */
export function findSourceDown(runs: readonly ComparedRun[], rumor: number): SourceDown | null {
  const isDown = (run: ComparedRun) =>
    run.final_size !== undefined && run.useful === 0 && run.value === 1 - rumor;
  const down = runs.filter(isDown);
  if (down.length === 0) return null;
  const others = runs.filter((run) => !isDown(run));
  const outbreaks = findOutbreaks(others);
  return {
    runs: down.length,
    sources: down[0].final_size!,
    ...(others.length > 0 && { others: summarizeGroup(others) }),
    ...(outbreaks && { outbreaks }),
  };
}

/** Returns the index that splits ascending sizes with the largest variance between the parts; 0 if all are equal. */
function findSplit(sizes: readonly number[]): number {
  const center = mean(sizes);
  let best = { split: 0, variance: 0 };
  let deviation = 0;
  for (let split = 1; split < sizes.length; split++) {
    deviation += sizes[split - 1] - center;
    const variance = deviation ** 2 / (split * (sizes.length - split));
    if (variance > best.variance) best = { split, variance };
  }
  return best.split;
}

/** Whether two thirds of the range lie empty between the groups. A few runs suffice to show that. */
function hasGap(sizes: readonly number[], split: number): boolean {
  return sizes[split] - sizes[split - 1] >= (2 / 3) * (sizes[sizes.length - 1] - sizes[0]);
}

/**
 * Whether runs are less than half as frequent midway between the groups' means as around each, by more than
 * `MIN_VALLEY_DEPTH`. Below the epidemic threshold, few runs are near the mean too, but their long tail has no valley.
 */
function hasValley(sizes: readonly number[], low: number, high: number): boolean {
  const countNear = (center: number) =>
    sizes.filter((size) => Math.abs(size - center) <= (high - low) / 4).length;
  const valley = countNear((low + high) / 2);
  const hill = Math.min(countNear(low), countNear(high));
  return 2 * valley < hill && hill - valley > MIN_VALLEY_DEPTH * Math.sqrt(hill + valley);
}

function summarizeGroup(runs: readonly OutbreakRun[]): OutbreakGroup {
  const meanOf = (name: Exclude<keyof OutbreakRun, 'converged'>) =>
    mean(runs.map((run) => run[name]!));
  return {
    runs: runs.length,
    finalSize: meanOf('final_size'),
    peak: meanOf('peak'),
    rounds: meanOf('num_rounds'),
  };
}
