import '../run/timeline/timeline.css';
import { useMemo } from 'preact/hooks';
import { ticks } from '../../charts/axis.ts';
import { PlayButtons } from '../run/timeline/play-buttons.tsx';
import type { Clock } from './clock.ts';
import type { Progress } from './progress.ts';
import { timeText } from './words.ts';

interface TimelineProps {
  readonly clock: Clock;
  /** One or two recordings, each with the time up to which its curve is known. */
  readonly sides: readonly { readonly progress: Progress; readonly end: number }[];
}

/** Shows the progress curves of one or two recordings and lets the user select a moment. */
export function Timeline({ clock, sides }: TimelineProps) {
  const { time, length, speed, speeds } = clock;
  const place = (at: number) => `${(100 * at) / (length || 1)}%`;
  const fixed = useMemo(
    () => (
      <>
        {sides.map(({ progress: { curve, doubts }, end }, index) => {
          const line = toStepPath(curve, end, length);
          const area = `${line}V100H0Z`;
          return (
            <svg
              key={index}
              class={index > 0 ? 'second' : ''}
              viewBox="0 0 1000 100"
              preserveAspectRatio="none"
              aria-hidden="true"
            >
              {doubts && sides.length === 1 && (
                <path class="doubts" d={`${toStepPath(doubts, end, length)}V100H0Z`} />
              )}
              <path class="area" d={area} />
              <path class="area passed" d={area} />
              <path class="line" d={line} />
            </svg>
          );
        })}
        <span class="unit">
          {sides[0].progress.unit}
          {sides.length === 1 && sides[0].progress.doubts && '; amber: suspect it'}
        </span>
        <div class="rounds" aria-hidden="true">
          {ticks(0, length, 6).map((tick) => (
            <span key={tick} style={{ left: place(tick) }}>
              {timeText(tick, true)}
            </span>
          ))}
        </div>
      </>
    ),
    [sides, length],
  );
  return (
    <fieldset class="timeline">
      <legend class="unseen">Playback</legend>
      <PlayButtons
        isPlaying={clock.isPlaying}
        onToggle={clock.toggle}
        step="moment"
        onStep={clock.step}
      />
      <div class="track" style={{ '--passed': place(time) }}>
        {fixed}
        <span class="playhead" />
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={timeText(time)}
          min={0}
          max={length}
          step="any"
          value={time}
          onInput={(event) => clock.goTo(Number(event.currentTarget.value))}
        />
      </div>
      <select
        aria-label="Speed"
        title="Speed relative to real time"
        value={speed}
        onChange={(event) => clock.setSpeed(Number(event.currentTarget.value))}
      >
        {speeds.map((option) => (
          <option key={option} value={option}>
            {option < 1 ? `1/${Math.round(1 / option)}` : option}×
          </option>
        ))}
      </select>
    </fieldset>
  );
}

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
