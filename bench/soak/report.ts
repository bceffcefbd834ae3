/** The memory of a process at one moment, after a garbage collection, in bytes. */
export interface AtRest {
  /** Objects and buffers. */
  readonly heap: number;
  /** All private memory. */
  readonly own: number;
}

/** The measurements of a process at the end. */
export interface Course {
  readonly name: string;
  /** PSS in bytes, evenly over time. */
  readonly memory: readonly number[];
  /** Memory after a quarter of the time, after half of it, and at the end. */
  readonly atRest: readonly AtRest[];
  /** Descriptors before the first watcher and after the last one. */
  readonly descriptors: readonly [number, number];
}

/** Garbage collection causes variation, so a new peak must exceed the previous one by this share to count as growth. */
const MAX_PEAK_GROWTH = 0.15;
/**
 * Tolerance at rest, when there is little garbage, because memory outside the heap is not completely returned to the
 * system.
 */
const MAX_OWN_GROWTH = 0.1;
/** Limit of growth in half of the time, in bytes. A leak per run, call or watcher exceeds it. */
const MAX_HEAP_GROWTH = 2 ** 20;
const MB = 2 ** 20;
const COLUMNS = [
  ['process', 10],
  ['PSS MB, mean, peak: 1st half', 30],
  ['2nd half', 15],
  ['own at rest: 1/4', 18],
  ['1/2', 7],
  ['end', 7],
  ['heap: 1/4', 11],
  ['1/2', 7],
  ['end', 7],
  ['descriptors', 13],
  ['end', 5],
  ['', 10],
] as const;

/** Prints a table of all processes. Returns whether their memory is constant. */
export function report(courses: readonly Course[]): boolean {
  print(COLUMNS.map(([name]) => name));
  const verdicts = courses.map(({ name, memory, atRest, descriptors }) => {
    const middle = memory.length / 2;
    const halves = [memory.slice(0, middle), memory.slice(middle)];
    const [early, late] = halves.map((half) => Math.max(...half));
    const [quarter, half, end] = atRest;
    const isFlat =
      late <= early * (1 + MAX_PEAK_GROWTH) &&
      end.own <= Math.max(quarter.own, half.own) * (1 + MAX_OWN_GROWTH) &&
      end.heap <= Math.max(quarter.heap, half.heap) + MAX_HEAP_GROWTH &&
      descriptors[1] <= descriptors[0];
    print([
      name,
      ...halves.map((half) => `${megabytes(mean(half))}, ${megabytes(Math.max(...half))}`),
      ...atRest.map((moment) => megabytes(moment.own)),
      ...atRest.map((moment) => megabytes(moment.heap)),
      ...descriptors,
      isFlat ? 'flat' : 'NOT FLAT',
    ]);
    return isFlat;
  });
  return !verdicts.includes(false);
}

function mean(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0) / numbers.length;
}

function megabytes(bytes: number): string {
  return (bytes / MB).toFixed(1);
}

function print(cells: readonly (string | number)[]): void {
  console.log(cells.map((cell, index) => String(cell).padStart(COLUMNS[index][1])).join(''));
}
