import { useEffect, useState } from 'preact/hooks';
import { roundAfterKey } from '../../charts/lines.ts';
import { isHandledElsewhere, useKeyDown, useKeyHelp } from '../../keys.ts';
import { useInUrl } from '../../place.ts';
import { parseIntegerParam } from './executions.ts';

/** The speeds offered, in rounds per second. */
const SPEEDS = [1, 2, 5, 10, 30];

/** The playback state that all graphs share. */
interface RoundPlayback {
  readonly round: number;
  readonly last: number;
  readonly isPlaying: boolean;
  /** Rounds per second. */
  readonly speed: number;
  /** Shows a round and pauses. */
  show(round: number): void;
  /** Pauses or resumes playback. Restarts from round 0 if the last round is shown. */
  toggle(): void;
  setSpeed(speed: number): void;
}

/** An upper bound for rounds in URLs. */
const MAX_ROUNDS = 1e9;

/**
 * Controls playback of rounds 0 to `last`. The current round is stored in the URL, which is updated once the round has
 * stopped changing.
 */
export function usePlayback(params: URLSearchParams, last: number): RoundPlayback {
  const inUrl = parseIntegerParam(params.get('round'), 0, MAX_ROUNDS, 0);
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

const KEYS = {
  title: 'Compare',
  keys: [
    ['Space', 'play or pause'],
    ['← →', 'previous or next round'],
    ['Home End', 'first or last round'],
  ],
} as const;

/** Playback controls for all graphs. Their keyboard shortcuts work unless the focused element handles the same keys. */
export function Controls({ playback }: { playback: RoundPlayback }) {
  const { round, last, isPlaying, speed } = playback;
  useKeyHelp(KEYS);
  useKeyDown((event) => {
    const { target } = event;
    const isOnButton = target instanceof Element && target.closest('button, a, summary') !== null;
    if (isHandledElsewhere(event) || event.shiftKey) return;
    const next = roundAfterKey(event.key, round, last);
    if (event.key === ' ' && !isOnButton) playback.toggle();
    else if (next !== null && !VERTICAL.test(event.key)) playback.show(next);
    else return;
    event.preventDefault();
  });
  return (
    <section class="row controls" aria-label="Playback">
      <button type="button" class="main" onClick={playback.toggle} disabled={last === 0}>
        {isPlaying ? 'Pause' : 'Play'}
      </button>
      <button
        type="button"
        aria-label="Previous round"
        onClick={() => playback.show(round - 1)}
        disabled={round === 0}
      >
        ◀
      </button>
      <button
        type="button"
        aria-label="Next round"
        onClick={() => playback.show(round + 1)}
        disabled={round >= last}
      >
        ▶
      </button>
      <label class="row grow">
        <span class="counter">
          Round {round} of {last}
        </span>
        <input
          type="range"
          class="grow"
          min={0}
          max={last}
          value={round}
          aria-label="Round"
          onInput={({ currentTarget }) => playback.show(Number(currentTarget.value))}
        />
      </label>
      <label class="row">
        Rounds per second
        <select
          value={speed}
          onChange={({ currentTarget }) => playback.setSpeed(Number(currentTarget.value))}
        >
          {SPEEDS.map((choice) => (
            <option key={choice} value={choice}>
              {choice}
            </option>
          ))}
        </select>
      </label>
    </section>
  );
}

/** Keys that scroll the page. */
const VERTICAL = /^(ArrowUp|ArrowDown|PageUp|PageDown)$/;

/**
 * An input that selects the run number to show for all compared executions. Runs with the same number use the same
 * random draws.
 */
export function RunChoice({
  run,
  runs,
  onChoose,
}: {
  run: number;
  /** The run numbers of the first execution. */
  runs: readonly number[];
  onChoose: (run: number) => void;
}) {
  const chosen = (text: string) => {
    const next = Math.trunc(Number(text));
    if (next >= 1 && next !== run) onChoose(next);
  };
  return (
    <label class="row tight">
      Run
      <input
        type="number"
        min={1}
        max={runs.at(-1)}
        value={run}
        onChange={({ currentTarget }) => chosen(currentTarget.value)}
      />
      of {runs.at(-1)}
    </label>
  );
}
