import { useEffect, useRef, useState } from 'preact/hooks';
import type { HistoryPlace, KnownHistory } from '../../../calls/history.ts';
import type { Position } from '../run-params.ts';
import { type CountOf, inRange, stepExchange, type Way } from './stepping.ts';
import { positionAt, type Time, timeOf } from './time.ts';
import { type KnownExchanges, useExchangesNear } from './use-exchanges.ts';
import { type Playback, type PlaybackSettings, usePlayback } from './use-playback.ts';

/** The selected moment of a run, and functions that select another. */
export interface Moments {
  readonly position: Position;
  /** The same moment as a number, which moves evenly during playback. */
  readonly time: Time;
  /** The last known round of all runs shown. */
  readonly last: number;
  /** Selects a moment and pauses playback. */
  go(position: Position): void;
  /** Selects a time and pauses playback. */
  goTo(time: Time): void;
  /** Steps to the next or previous exchange, once the number of exchanges is known. */
  goWithin(way: Way): void;
  readonly playback: Playback;
  readonly countOf: CountOf;
  readonly exchanges: KnownExchanges;
  /** Whether messages are slow enough to be seen. */
  readonly isSlow: boolean;
}

export interface MomentsSettings {
  readonly known: KnownHistory;
  readonly place: HistoryPlace;
  /** The last round of a run beside it; 0: none. */
  readonly lastBeside?: number;
  readonly named: Position;
  readonly move: (position: Position) => void;
}

/** Up to this speed, in rounds per second, messages can be seen. */
const SLOW = 4;

/** Manages the selected moment of a run and its playback. */
export function useMoments(settings: MomentsSettings): Moments {
  const { known, place, lastBeside = 0, named, move } = settings;
  const { isWhole } = known;
  const own = lastRoundOf(known);
  const last = Math.max(own, lastBeside);
  // The time since the position, which the URL does not contain.
  const [since, setSince] = useState(0);
  // A step that waits until the number of exchanges is known.
  const [pending, setPending] = useState<Way | null>(null);
  const latest = useRef<PlaybackSettings | null>(null);
  const playback = usePlayback(last, latest);
  const isSlow = !playback.isPlaying || playback.speed <= SLOW;
  const exchanges = useExchangesNear(place, known, isSlow ? named.round : null);
  const countOf = (round: number) => exchanges.of(round)?.initiators.length ?? null;
  const position = isWhole ? inRange(named, last, countOf) : named;
  const time = Math.min(last, timeOf(position, countOf) + since);
  const seek = (next: Time) => {
    const reached = positionAt(next, countOf);
    move(reached);
    setSince(isSlow ? next - timeOf(reached, countOf) : 0);
  };
  const isWaiting = (round: number) =>
    isSlow && exchanges.problem === undefined && round <= own && exchanges.of(round) === undefined;
  latest.current = { time, seek, isWhole, isWaiting };

  const canStep = exchanges.problem === undefined;
  const step = (way: Way) => (canStep ? stepExchange(position, way, own, countOf) : position);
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
    goWithin(way) {
      const next = step(way);
      if (next !== null) return go(next);
      playback.pause();
      setPending(way);
    },
    playback,
    countOf,
    exchanges,
    isSlow,
  };
}

/** Returns the last round of a history, or the last one loaded so far. */
export function lastRoundOf({ decoder }: KnownHistory): number {
  return decoder.beginning?.lastRound ?? decoder.rounds.at(-1)?.round ?? 0;
}
