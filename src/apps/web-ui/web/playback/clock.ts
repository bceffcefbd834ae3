import { useEffect, useRef, useState } from 'preact/hooks';
import { isHandledElsewhere, type KeyGroup, useKeyDown, useKeyHelp } from '../keys.ts';
import type { Scale } from './scales.ts';

/** The direction of a step: forward or back. */
export type Direction = 1 | -1;

/** What a clock plays back. The view keeps the current time, so that it can store it in the URL. */
export interface Playable {
  readonly scale: Scale;
  /** The end of the timeline. Like all times, it is in the unit of the scale. */
  readonly length: number;
  /** Whether `length` can still grow. Playback then waits at the end instead of stopping. */
  readonly isGrowing?: boolean;
  /** The length of a short part that users must be able to watch slowly. Default: `length`. */
  readonly detail?: number;
  now(): number;
  seek(time: number): void;
  /** Moves by one step. With the Shift key, the step can have another size. */
  step(direction: Direction, hasShift: boolean): void;
  /** Whether playback must wait at this time, because what follows is still loading. */
  isWaiting?(time: number): boolean;
}

/** Controls playback. */
export interface Clock extends Pick<Playable, 'scale' | 'length'> {
  readonly isPlaying: boolean;
  readonly speed: number;
  readonly speeds: readonly number[];
  setSpeed(speed: number): void;
  play(from: number): void;
  pause(): void;
  /** Plays or pauses. At the end, plays from the beginning. */
  toggle(): void;
  /** Seeks to a time and pauses. */
  goTo(time: number): void;
  /** Moves by one step and pauses. */
  step(direction: Direction, hasShift?: boolean): void;
}

const KEYS: KeyGroup = {
  title: 'Playback',
  keys: [
    ['Space', 'play or pause'],
    ['← →', 'step by a round, or by 1 % of a timed run'],
    ['Shift ← →', 'step by an exchange of a single run in rounds, or by 10 % of a timed run'],
    ['Home End', 'go to the beginning or the end'],
  ],
};

/** A hidden tab gets no animation frames. A frame counts at most this long, so that playback does not jump later. */
const MAX_FRAME_MS = 250;

/** Returns a playback clock, and binds the keys that control it. */
export function useClock(playable: Playable): Clock {
  const { scale, length, isGrowing = false, detail } = playable;
  const [isPlaying, setPlaying] = useState(false);
  const [chosen, setSpeed] = useState<number | null>(null);
  const { offered, fitting } = scale.listSpeeds(length, isGrowing, detail || length);
  const speed = chosen !== null && offered.includes(chosen) ? chosen : fitting;
  const latest = useRef({ ...playable, speed });
  latest.current = { ...playable, speed };
  // The time that playback has reached; null while it is paused. The view may round the time that it is given.
  const reached = useRef<number | null>(null);

  function pause(): void {
    reached.current = null;
    setPlaying(false);
  }

  function play(from: number): void {
    reached.current = from;
    latest.current.seek(from);
    setPlaying(true);
  }

  useEffect(() => {
    if (!isPlaying) return;
    let before: number | undefined;
    let frame = requestAnimationFrame(function advance(now) {
      const { scale, length, isGrowing, speed, seek, isWaiting } = latest.current;
      const elapsed = Math.min(isGrowing ? Infinity : MAX_FRAME_MS, now - (before ?? now));
      before = now;
      frame = requestAnimationFrame(advance);
      if (reached.current === null || isWaiting?.(reached.current)) return;
      const passed = (elapsed / 1000) * speed * scale.unitsPerSecond;
      reached.current = Math.min(length, reached.current + passed);
      seek(reached.current);
      if (reached.current >= length && !isGrowing) pause();
    });
    return () => cancelAnimationFrame(frame);
  }, [isPlaying]);

  const clock: Clock = {
    scale,
    length,
    isPlaying,
    speed,
    speeds: offered,
    setSpeed,
    play,
    pause,
    toggle() {
      const time = playable.now();
      if (reached.current !== null) pause();
      else play(time < length || isGrowing ? time : 0);
    },
    goTo(time) {
      pause();
      latest.current.seek(Math.max(0, Math.min(latest.current.length, time)));
    },
    step(direction, hasShift = false) {
      pause();
      playable.step(direction, hasShift);
    },
  };
  useKeyHelp(KEYS);
  useKeyDown((event) => {
    const { key, shiftKey } = event;
    if (isHandledElsewhere(event)) return;
    if (key === ' ' && !shiftKey && !isActivatedBySpace(event.target)) clock.toggle();
    else if (key === 'Home' || key === 'End') clock.goTo(key === 'End' ? length : 0);
    else if (key === 'ArrowLeft' || key === 'ArrowRight')
      clock.step(key === 'ArrowLeft' ? -1 : 1, shiftKey);
    else return;
    event.preventDefault();
  });
  return clock;
}

function isActivatedBySpace(target: EventTarget | null): boolean {
  return target instanceof Element && target.closest('button, a, summary, [role=slider]') !== null;
}
