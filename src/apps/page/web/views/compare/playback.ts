import { useEffect, useState } from 'preact/hooks';
import { useInUrl } from '../../place.ts';
import { numberIn } from './in-step.ts';

/** The speeds offered, in rounds per second. */
export const SPEEDS = [1, 2, 5, 10, 30];

/** The playback state that all graphs share. */
export interface Playback {
  readonly round: number;
  readonly last: number;
  readonly isPlaying: boolean;
  /** Rounds per second. */
  readonly speed: number;
  /** Shows a round and pauses. */
  show(round: number): void;
  /** Pauses or resumes; starts again if the last round is shown. */
  toggle(): void;
  setSpeed(speed: number): void;
}

/** An upper bound for rounds in URLs. */
const MOST_ROUNDS = 1e9;

/** Plays rounds 0 to `last`. The current round is kept in the URL, which is updated once playback rests. */
export function usePlayback(params: URLSearchParams, last: number): Playback {
  const inUrl = numberIn(params.get('round'), 0, MOST_ROUNDS, 0);
  const [wanted, setWanted] = useInUrl('compare', inUrl, (round) => ({
    round: round === 0 ? null : `${round}`,
  }));
  const [isPlaying, setPlaying] = useState(false);
  const [speed, setSpeed] = useState(2);
  const round = Math.min(wanted, last);

  useEffect(() => {
    if (!isPlaying) return;
    if (round >= last) {
      setPlaying(false);
      return;
    }
    const timer = setTimeout(() => setWanted(round + 1), 1000 / speed);
    return () => clearTimeout(timer);
  }, [isPlaying, round, last, speed]);

  return {
    round,
    last,
    isPlaying,
    speed,
    show(next) {
      setPlaying(false);
      setWanted(Math.min(last, Math.max(0, next)));
    },
    toggle() {
      if (!isPlaying && round >= last) setWanted(0);
      setPlaying(!isPlaying && last > 0);
    },
    setSpeed,
  };
}
