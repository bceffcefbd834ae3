import { useEffect, useState } from 'preact/hooks';
import type { HistoryPlace, LoadedHistory } from '../../../calls/history.ts';
import { type Clock, type Direction, useClock } from '../../../playback/clock.ts';
import { ROUNDS } from '../../../playback/scales.ts';
import type { Position } from '../run-params.ts';
import { type LoadedExchanges, useExchangesNear } from './exchanges.ts';
import {
  clampPosition,
  positionAt,
  positionToTime,
  stepExchange,
  stepRound,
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
  readonly clock: Clock;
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
  // What is loaded depends on the clock's speed, so the clock gets functions that use the values below when called.
  const clock: Clock = useClock({
    scale: ROUNDS,
    length: last,
    isGrowing: !isWhole,
    now: () => time,
    seek(next) {
      const reached = positionAt(next, countExchanges);
      move(reached);
      setSince(isSlow ? next - positionToTime(reached, countExchanges) : 0);
    },
    step(direction, hasShift) {
      const next = hasShift ? step(direction) : stepRound(position, direction, last);
      if (next === null) setPending(direction);
      else go(next);
    },
    isWaiting: (at) =>
      isSlow &&
      exchanges.problem === undefined &&
      at < lastOfThisRun &&
      exchanges.of(Math.floor(at) + 1) === undefined,
  });
  const isSlow = !clock.isPlaying || clock.speed <= MAX_ANIMATED_SPEED;
  const exchanges = useExchangesNear(place, known, isSlow ? named.round : null);
  const countExchanges = (round: number) => exchanges.of(round)?.initiators.length ?? null;
  const position = isWhole ? clampPosition(named, last, countExchanges) : named;
  const time = Math.min(last, positionToTime(position, countExchanges) + since);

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
    clock.pause();
    setSince(0);
    move(next);
  };
  return { position, time, last, go, clock, exchanges, isSlow };
}

/** Returns the run's last round or, if that is not known yet, the latest round loaded so far. */
export function lastKnownRound({ decoder }: LoadedHistory): number {
  return decoder.beginning?.lastRound ?? decoder.rounds.at(-1)?.round ?? 0;
}
