import { useEffect, useRef, useState } from 'preact/hooks';
import { isHandledElsewhere, type KeyGroup, useKeyDown, useKeyHelp } from '../../keys.ts';

/**
 * The clock that controls the playback of one or two recordings. Times are in milliseconds since the start of the
 * recordings.
 */
export interface Clock {
  readonly time: number;
  readonly length: number;
  readonly isPlaying: boolean;
  /** `speed` is the ratio of recorded time to real time. `speeds` lists the speeds that the user can select. */
  readonly speed: number;
  readonly speeds: readonly number[];
  setSpeed(speed: number): void;
  toggle(): void;
  /** Seeks to a time and pauses. */
  goTo(time: number): void;
  /** Seeks forward or backward by a number of steps and pauses. */
  step(steps: number): void;
}

const SPEEDS = [1e-5, 1e-4, 1e-3, 1 / 300, 0.01, 1 / 30, 0.1, 1 / 3, 1, 3, 10, 30, 100, 1e3, 1e4];
/** The maximum duration of playback at the default speed, in milliseconds. */
const MAX_DEFAULT_PLAYBACK_MS = 20_000;
const STEPS = 100;

const KEYS: KeyGroup = {
  title: 'Timed run',
  keys: [
    ['Space', 'play or pause'],
    ['← →', 'step back or forward by 1 % of the timeline; with Shift, by 10 %'],
    ['Home End', 'beginning, end'],
  ],
};

/**
 * Returns a playback clock, and binds the keyboard shortcuts that control it.
 *
 * @param requestedTime the time to show. If null, playback starts from the beginning, except that users who prefer
 * reduced motion see the end of the recording instead
 * @param subject identifies what is being played back. Playback restarts when this value changes
 * @param isGrowing whether `length` keeps growing because a live run is in progress. If so, playback follows the run in
 * real time
 */
export function useClock(
  length: number,
  requestedTime: number | null,
  subject: unknown,
  isGrowing: boolean,
): Clock {
  const [state, setState] = useState({ time: requestedTime ?? 0, isPlaying: false });
  const [chosen, setSpeed] = useState<number | null>(null);
  const fitting = SPEEDS.find((speed) => length / speed <= MAX_DEFAULT_PLAYBACK_MS) ?? 1;
  const defaultSpeed = isGrowing ? 1 : fitting;
  const speeds = SPEEDS.filter(
    (speed) => speed === 1 || (speed >= defaultSpeed / 40 && speed <= defaultSpeed * 11),
  );
  const speed = chosen !== null && speeds.includes(chosen) ? chosen : defaultSpeed;
  const latest = useRef({ length, speed, isGrowing });
  latest.current = { length, speed, isGrowing };

  const goTo = (time: number) =>
    setState({ time: Math.max(0, Math.min(length, time)), isPlaying: false });
  useEffect(() => {
    if (requestedTime !== null) goTo(requestedTime);
  }, [requestedTime]);
  useEffect(() => {
    if (requestedTime !== null) return;
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) goTo(length);
    else setState({ time: isGrowing ? Math.max(0, length - 1000) : 0, isPlaying: true });
  }, [subject]);
  useEffect(() => {
    if (!state.isPlaying) return;
    let before: number | undefined;
    let frame = requestAnimationFrame(function advance(now) {
      const { length, speed, isGrowing } = latest.current;
      // A hidden tab gets no animation frames. Cap the elapsed time so that playback does not jump when the tab is
      // visible again.
      const passed = Math.min(isGrowing ? Infinity : 250, now - (before ?? now)) * speed;
      before = now;
      setState((previous) => {
        const time = Math.min(length, previous.time + passed);
        return previous.isPlaying ? { time, isPlaying: isGrowing || time < length } : previous;
      });
      frame = requestAnimationFrame(advance);
    });
    return () => cancelAnimationFrame(frame);
  }, [state.isPlaying]);

  const time = Math.min(state.time, length);
  const clock: Clock = {
    time,
    length,
    isPlaying: state.isPlaying,
    speed,
    speeds,
    setSpeed,
    goTo,
    toggle: () =>
      setState({ time: time < length || isGrowing ? time : 0, isPlaying: !state.isPlaying }),
    step: (steps) => goTo(time + (steps * length) / STEPS),
  };
  useKeyHelp(KEYS);
  useKeyDown((event) => {
    const { key, shiftKey, target } = event;
    const isOnTrack = target instanceof Element && target.matches('.track input');
    const isPress = key === ' ' && target instanceof Element && target.matches('button, summary');
    if ((isHandledElsewhere(event) && !isOnTrack) || isPress) return;
    if (key === ' ') clock.toggle();
    else if (key === 'Home' || key === 'End') goTo(key === 'End' ? length : 0);
    else if (key === 'ArrowLeft' || key === 'ArrowRight')
      clock.step((key === 'ArrowLeft' ? -1 : 1) * (shiftKey ? 10 : 1));
    else return;
    event.preventDefault();
  });
  return clock;
}
