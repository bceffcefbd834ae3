import { useEffect, useRef, useState } from 'preact/hooks';
import type { Time } from './time.ts';

/** The speeds offered, in rounds per second. */
export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8, 16, 60] as const;

/** Duration of a whole run at the initial speed, in seconds, if a speed is close to it. */
const SHOW = 12;

export interface Playback {
  readonly isPlaying: boolean;
  /** Plays or pauses; starts again from the beginning at the end of the run. */
  toggle(): void;
  pause(): void;
  readonly speed: number;
  setSpeed(speed: number): void;
}

export interface PlaybackSettings {
  readonly time: Time;
  readonly seek: (time: Time) => void;
  /** Whether the whole run is loaded, so that no rounds follow the last one. */
  readonly isWhole: boolean;
  /** Whether playback must wait for the exchanges of the next round. */
  readonly isWaiting: (round: number) => boolean;
}

/**
 * Moves through a run at the selected speed.
 *
 * @param last the last round
 * @param latest settings that depend on the playback, so the caller sets them afterwards, in every render
 */
export function usePlayback(
  last: number,
  latest: { readonly current: PlaybackSettings | null },
): Playback {
  const [isPlaying, setPlaying] = useState(false);
  const [chosen, setSpeed] = useState<number | null>(null);
  const speed = chosen ?? usualSpeed(last);
  const end = useRef(last);
  end.current = last;

  useEffect(() => {
    if (!isPlaying) return;
    let before = performance.now();
    let { time } = latest.current!;
    let frame = requestAnimationFrame(function next(now) {
      const { seek, isWhole, isWaiting } = latest.current!;
      // Limited, so that a hidden tab does not catch up when it is shown again. The first frame may have begun before.
      const passed = Math.min(0.1, Math.max(0, (now - before) / 1000));
      before = now;
      frame = requestAnimationFrame(next);
      if (isWaiting(Math.floor(time) + 1)) return;
      time = Math.min(end.current, time + passed * speed);
      seek(time);
      if (time >= end.current && isWhole) setPlaying(false);
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying, speed]);

  return {
    isPlaying,
    toggle() {
      const { time, seek } = latest.current!;
      if (!isPlaying && time >= last) seek(0);
      setPlaying(!isPlaying);
    },
    pause: () => setPlaying(false),
    speed,
    setSpeed,
  };
}

function usualSpeed(last: number): number {
  return SPEEDS.find((speed) => last / speed <= SHOW) ?? SPEEDS[SPEEDS.length - 1];
}
