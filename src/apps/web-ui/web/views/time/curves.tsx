import { memo } from 'preact/compat';
import { Curve } from '../../playback/timeline.tsx';
import type { Progress } from './progress.ts';

interface CurvesProps {
  /** One or two recordings, each with the time up to which its curve is known. */
  readonly sides: readonly { readonly progress: Progress; readonly end: number }[];
  /** The length of the timeline, in milliseconds. */
  readonly length: number;
}

/** The progress curves of recordings, for the timeline. Memoized, because playback rerenders it on every frame. */
export const Curves = memo(({ sides, length }: CurvesProps) => {
  const [{ progress, end }] = sides;
  const doubts = sides.length === 1 && progress.doubts;
  // A node may be considered dead in one run, and known to have left in the other.
  const units = new Set(sides.map((side) => side.progress.unit));
  return (
    <>
      {sides.map((side, index) => (
        <Curve
          key={index}
          line={toStepPath(side.progress.curve, side.end, length)}
          isSecond={index > 0}
        >
          {doubts && <path class="doubts" d={`${toStepPath(doubts, end, length)}V100H0Z`} />}
        </Curve>
      ))}
      <span class="unit">
        {[...units].join(' / ')}
        {doubts && '; amber: suspect it'}
      </span>
    </>
  );
});

/**
 * Returns the SVG path of a step curve, scaled to a box of 1000 by 100. Points that round to the same x coordinate are
 * merged into one step.
 */
function toStepPath(curve: Progress['curve'], end: number, length: number): string {
  const across = (time: number) => Math.round((1000 * Math.max(0, time)) / (length || 1));
  const steps = new Map([[0, 0], ...curve.map(([time, share]) => [across(time), share] as const)]);
  const parts = [...steps].map(
    ([x, share]) => `${x === 0 ? 'M0 ' : `H${x}V`}${(100 - 100 * share).toFixed(1)}`,
  );
  return `${parts.join('')}H${across(end)}`;
}
