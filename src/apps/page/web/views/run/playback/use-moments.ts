import { useEffect, useRef, useState } from 'preact/hooks';
import type { HistoryPlace, LoadedHistory } from '../../../calls/history.ts';
import type { Position } from '../run-params.ts';
import { type LoadedExchanges, useExchangesNear } from './exchanges.ts';
import {
  type CountExchanges,
  clampPosition,
  type Direction,
  positionAt,
  positionToTime,
  stepExchange,
  type Time,
} from './stepping.ts';

/** The selected moment of a run, and functions that change the selection. */
export interface Moments {
  readonly position: Position;
  /** The selected moment as a fractional number of rounds. Unlike `position`, it advances smoothly during playback. */
  readonly time: Time;
  /** The highest round number known so far. If two runs are shown side by side, this is the maximum over both. */
  readonly last: number;
  /** Selects a moment and pauses playback. */
  go(position: Position): void;
  /** Selects a time and pauses playback. */
  goTo(time: Time): void;
  /**
   * Steps to the next or previous exchange. If the round's exchanges are not loaded yet, the step is deferred until
   * they are.
   */
  goWithin(direction: Direction): void;
  readonly playback: RunPlayback;
  readonly countOf: CountExchanges;
  readonly exchanges: LoadedExchanges;
  /** Whether playback is paused or slow enough to animate individual messages. */
  readonly isSlow: boolean;
}

interface MomentsSettings {
  readonly known: LoadedHistory;
  readonly place: HistoryPlace;
  /** The last round of the run that is shown side by side with this run, or 0 if there is none. */
  readonly lastBeside?: number;
  readonly named: Position;
  readonly move: (position: Position) => void;
}

/** The highest speed at which individual messages are animated, in rounds per second. */
const MAX_ANIMATED_SPEED = 4;

/** Manages the selected moment of a run and its playback. */
export function useMoments(settings: MomentsSettings): Moments {
  const { known, place, lastBeside = 0, named, move } = settings;
  const { isWhole } = known;
  const lastOfThisRun = lastKnownRound(known);
  const last = Math.max(lastOfThisRun, lastBeside);
  // How far playback has advanced beyond `position`, in rounds. This is local state, because the URL stores only the
  // position.
  const [since, setSince] = useState(0);
  // A step that was requested but must wait until the round's number of exchanges is known.
  const [pending, setPending] = useState<Direction | null>(null);
  const latest = useRef<PlaybackSettings | null>(null);
  const playback = usePlayback(last, latest);
  const isSlow = !playback.isPlaying || playback.speed <= MAX_ANIMATED_SPEED;
  const exchanges = useExchangesNear(place, known, isSlow ? named.round : null);
  const countExchanges = (round: number) => exchanges.of(round)?.initiators.length ?? null;
  const position = isWhole ? clampPosition(named, last, countExchanges) : named;
  const time = Math.min(last, positionToTime(position, countExchanges) + since);
  const seek = (next: Time) => {
    const reached = positionAt(next, countExchanges);
    move(reached);
    setSince(isSlow ? next - positionToTime(reached, countExchanges) : 0);
  };
  const isWaiting = (round: number) =>
    isSlow &&
    exchanges.problem === undefined &&
    round <= lastOfThisRun &&
    exchanges.of(round) === undefined;
  latest.current = { time, seek, isWhole, isWaiting };

  const canStep = exchanges.problem === undefined;
  const step = (direction: Direction) =>
    canStep ? stepExchange(position, direction, lastOfThisRun, countExchanges) : position;
  useEffect(() => {
    const next = pending === null ? null : step(pending);
    if (next === null) return;
    setPending(null);
    move(next);
  });
  const go = (next: Position) => {
    playback.pause();
    setSince(0);
    move(next);
  };
  return {
    position,
    time,
    last,
    go,
    goTo(next) {
      playback.pause();
      seek(next);
    },
    goWithin(direction) {
      const next = step(direction);
      if (next !== null) return go(next);
      playback.pause();
      setPending(direction);
    },
    playback,
    countOf: countExchanges,
    exchanges,
    isSlow,
  };
}

/** Returns the run's last round or, if that is not known yet, the latest round loaded so far. */
export function lastKnownRound({ decoder }: LoadedHistory): number {
  return decoder.beginning?.lastRound ?? decoder.rounds.at(-1)?.round ?? 0;
}

/** The speeds offered, in rounds per second. */
export const SPEEDS = [0.25, 0.5, 1, 2, 4, 8, 16, 60] as const;

/**
 * The target for how long the playback of a whole run takes, in seconds. The default speed is the slowest speed that
 * finishes within this time. If no speed does, the default is the fastest speed.
 */
const TARGET_PLAYBACK_SECONDS = 12;

interface RunPlayback {
  readonly isPlaying: boolean;
  /** Starts or pauses playback. At the end of the run, restarts from the beginning. */
  toggle(): void;
  pause(): void;
  readonly speed: number;
  setSpeed(speed: number): void;
}

interface PlaybackSettings {
  readonly time: Time;
  readonly seek: (time: Time) => void;
  /** Whether the whole run is loaded, which means that no more rounds will arrive. */
  readonly isWhole: boolean;
  /** Returns whether playback must wait because the exchanges of the given round are still loading. */
  readonly isWaiting: (round: number) => boolean;
}

/**
 * Manages playback, which advances through a run at the selected speed.
 *
 * @param last the number of the last round
 * @param latest a ref to the current playback settings. They are passed by ref because they depend on this hook's
 * result. The caller updates the ref on every render, after calling the hook.
 */
function usePlayback(
  last: number,
  latest: { readonly current: PlaybackSettings | null },
): RunPlayback {
  const [isPlaying, setPlaying] = useState(false);
  const [chosen, setSpeed] = useState<number | null>(null);
  const speed = chosen ?? defaultSpeed(last);
  const end = useRef(last);
  end.current = last;

  useEffect(() => {
    if (!isPlaying) return;
    let before = performance.now();
    let { time } = latest.current!;
    let frame = requestAnimationFrame(function next(now) {
      const { seek, isWhole, isWaiting } = latest.current!;
      // Cap the elapsed time, so that playback does not jump ahead when a hidden tab is shown again. Also keep the
      // elapsed time from being negative, because the first frame's timestamp can be earlier than `before`.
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

function defaultSpeed(last: number): number {
  return (
    SPEEDS.find((speed) => last / speed <= TARGET_PLAYBACK_SECONDS) ?? SPEEDS[SPEEDS.length - 1]
  );
}
