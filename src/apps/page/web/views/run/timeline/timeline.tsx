import './timeline.css';
import { useMemo } from 'preact/hooks';
import type { LoadedHistory } from '../../../calls/history.ts';
import type { Exchanges } from '../playback/exchanges.ts';
import { stepRound } from '../playback/stepping.ts';
import { lastKnownRound, type Moments, SPEEDS } from '../playback/use-moments.ts';
import { computeRoundPoints, exchangePoints, labeledRounds, toCurvePath } from './curve-points.ts';
import { PlayButtons } from './play-buttons.tsx';

/** A run on the timeline. */
export interface TimelineRun {
  readonly label: string;
  readonly known: LoadedHistory;
  readonly isMean: boolean;
  /** Returns the exchanges of a round. Only set if exchanges take effect one after another. */
  readonly exchangesOf?: (round: number) => Exchanges | undefined;
  /** The number of rounds whose exchanges are loaded. */
  readonly size: number;
}

export interface TimelineProps {
  readonly moments: Moments;
  readonly runs: readonly TimelineRun[];
  /** A description of the moment, for screen readers. */
  readonly text: string;
}

/** Shows the progress curves of one or two runs and lets the user select a moment. */
export function Timeline({ moments, runs, text }: TimelineProps) {
  const { time, last, playback, position, go, goTo } = moments;
  const passed = `${(100 * time) / Math.max(1, last)}%`;
  const end = runs[0]?.isMean ? 'agreement' : 'share of nodes';
  return (
    <fieldset class="timeline">
      <legend class="unseen">Playback</legend>
      <PlayButtons
        isPlaying={playback.isPlaying}
        onToggle={playback.toggle}
        step="round"
        onStep={(steps) => go(stepRound(position, steps, last))}
      />
      <div class="track" style={{ '--passed': passed }}>
        {runs.map((run, index) => (
          <Curve key={index} run={run} last={last} isSecond={index > 0} />
        ))}
        {runs.length > 1 &&
          runs.map((run, index) => (
            <EndMarker key={index} run={run} last={last} isSecond={index > 0} />
          ))}
        <span class="unit">{end}</span>
        <span class="playhead" />
        <input
          type="range"
          aria-label="Round"
          aria-valuetext={text}
          min={0}
          max={last}
          step="any"
          value={time}
          onInput={(event) => goTo(snapToRound(Number(event.currentTarget.value), last))}
        />
        <div class="rounds" aria-hidden="true">
          {labeledRounds(last).map((round) => (
            <span key={round} style={{ left: `${(100 * round) / Math.max(1, last)}%` }}>
              {round}
            </span>
          ))}
        </div>
      </div>
      <select
        aria-label="Speed"
        title="Rounds per second"
        value={playback.speed}
        onChange={(event) => playback.setSpeed(Number(event.currentTarget.value))}
      >
        {SPEEDS.map((speed) => (
          <option key={speed} value={speed}>
            {speed}/s
          </option>
        ))}
      </select>
    </fieldset>
  );
}

function Curve({ run, last, isSecond }: { run: TimelineRun; last: number; isSecond: boolean }) {
  const { known, isMean, exchangesOf, size } = run;
  const line = useMemo(() => {
    const fine =
      exchangesOf === undefined || isMean ? null : exchangePoints(known.decoder, exchangesOf);
    return toCurvePath(fine ?? computeRoundPoints(known.decoder, isMean), last);
  }, [known, isMean, size, last]);
  const end = (1000 * lastKnownRound(known)) / Math.max(1, last);
  const area = line === '' ? '' : `${line}L${end} 100L0 100Z`;
  return (
    <svg
      class={isSecond ? 'second' : ''}
      viewBox="0 0 1000 100"
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <path class="area" d={area} />
      <path class="area passed" d={area} />
      <path class="line" d={line} />
    </svg>
  );
}

/** Marks the last round of a run when two runs are shown side by side. */
function EndMarker({ run, last, isSecond }: { run: TimelineRun; last: number; isSecond: boolean }) {
  const end = lastKnownRound(run.known);
  return (
    <span
      class={isSecond ? 'end second' : 'end'}
      style={{ left: `${(100 * end) / Math.max(1, last)}%` }}
    >
      {run.label}: {end}
    </span>
  );
}

/** Snaps a time to a nearby round boundary, so that whole rounds are easy to select. */
function snapToRound(time: number, last: number): number {
  const round = Math.round(time);
  return Math.abs(time - round) < Math.max(0.05, last / 400) ? round : time;
}
