/** Below this ratio of its ends, a logarithmic axis has room for a label on every tick. */
const SHORT = 5;

/** The options of an axis. */
export interface Axis {
  readonly type?: 'linear' | 'log';
  readonly domain: [number, number];
  /** Whether all values are integers. */
  readonly isWhole?: boolean;
}

/** Returns Observable Plot's options for about `count` ticks. */
export function ticksOf({ type, domain: [low, high], isWhole }: Axis, count: number) {
  if (type === 'log') {
    return { ticks: count, text: high / low < SHORT ? shortNumber : firstDigitIn(high / low) };
  }
  if (!isWhole) return { ticks: count };
  return { interval: wholeStep((high - low) / count), text: shortNumber };
}

/** Returns the smallest of 1, 2, 5, 10, 20 … that is at least `step`. */
function wholeStep(step: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, step)));
  return [1, 2, 5, 10].map((factor) => factor * power).find((one) => one >= step)!;
}

/** Formats 1, 2, 3, 5, 10 …, fewer on longer logarithmic axes, and leaves other ticks without a label. */
function firstDigitIn(ratio: number): (value: number) => string {
  const digits = ratio < 20 ? '1235' : ratio < 200 ? '125' : '1';
  return (value) => (digits.includes(value.toExponential(0)[0]) ? shortNumber(value) : '');
}

/** Formats a number without rounding errors. */
function shortNumber(value: number): string {
  return `${Number(value.toPrecision(3))}`;
}
