import './timeline.css';
import type { ComponentChildren } from 'preact';
import { useWidth } from '../use-element.ts';
import type { Clock } from './clock.ts';

interface TimelineProps {
  readonly clock: Clock;
  /** The current time, in the unit of the clock's scale. */
  readonly time: number;
  /** Describes the current time, for screen readers. */
  readonly text: string;
  /** Adjusts a time that the user has dragged to. */
  readonly snap?: (time: number) => number;
  /** What to draw on the track, such as a `Curve`. */
  readonly children?: ComponentChildren;
  /** Further rows of the timeline's grid, whose third column is the track. */
  readonly rows?: ComponentChildren;
}

/** The controls of a clock: buttons, a track on which users select a time, and the speed. */
export function Timeline(props: TimelineProps) {
  const { clock, time, text, snap = (same) => same, children, rows } = props;
  const { scale, length, isPlaying } = clock;
  const [width, track] = useWidth();
  const place = (at: number) => `${(100 * at) / (length || 1)}%`;
  return (
    <fieldset class="timeline" style={{ '--passed': place(time) }}>
      <legend class="unseen">Playback</legend>
      <button
        type="button"
        class="main play"
        aria-label={isPlaying ? 'Pause' : 'Play'}
        title={isPlaying ? 'Pause (space)' : 'Play (space)'}
        onClick={clock.toggle}
      >
        <PlayIcon isPlaying={isPlaying} />
      </button>
      <div class="steps">
        {STEPS.map(([direction, name, key, symbol]) => (
          <button
            key={name}
            type="button"
            aria-label={`${name} ${scale.step}`}
            title={`${name} ${scale.step} (${key})`}
            onClick={() => clock.step(direction)}
          >
            {symbol}
          </button>
        ))}
      </div>
      <div class="track" ref={track}>
        {children}
        <span class="playhead" />
        <input
          type="range"
          aria-label={scale.name}
          aria-valuetext={text}
          min={0}
          max={length}
          step="any"
          value={time}
          onInput={(event) => clock.goTo(snap(Number(event.currentTarget.value)))}
        />
        <div class="ticks" aria-hidden="true">
          {scale.listTicks(length, width).map(([at, label]) => (
            <span key={at} style={{ left: place(at) }}>
              {label}
            </span>
          ))}
        </div>
      </div>
      <select
        aria-label="Speed"
        title={scale.speedTitle}
        value={clock.speed}
        onChange={(event) => clock.setSpeed(Number(event.currentTarget.value))}
      >
        {clock.speeds.map((speed) => (
          <option key={speed} value={speed}>
            {scale.formatSpeed(speed)}
          </option>
        ))}
      </select>
      {rows}
    </fieldset>
  );
}

/** The symbol of a button that plays or pauses. */
export function PlayIcon({ isPlaying }: { isPlaying: boolean }) {
  return (
    <svg viewBox="0 0 20 20" aria-hidden="true">
      <path d={isPlaying ? 'M5 3h4v14H5zM11 3h4v14h-4z' : 'M6 3l11 7-11 7z'} />
    </svg>
  );
}

const STEPS = [
  [-1, 'Previous', '←', '‹'],
  [1, 'Next', '→', '›'],
] as const;

interface CurveProps {
  /** An SVG path in a box of 1000 by 100. Empty while the run is loading. */
  readonly line: string;
  readonly isSecond: boolean;
  /** Further paths, drawn behind the curve. */
  readonly children?: ComponentChildren;
}

/** The progress of one of two runs, on the track of a `Timeline`. */
export function Curve({ line, isSecond, children }: CurveProps) {
  const area = line && `${line}V100H0Z`;
  return (
    <svg
      class={isSecond ? 'second' : ''}
      viewBox="0 0 1000 100"
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      {children}
      <path class="area" d={area} />
      <path class="area passed" d={area} />
      <path class="line" d={line} />
    </svg>
  );
}
