import { useMemo } from 'preact/hooks';
import { formatCount } from '../../../../../../base/text/index.ts';
import type { LoadedHistory } from '../../../calls/history.ts';
import { Curve, Timeline } from '../../../playback/timeline.tsx';
import { computeRoundPoints, exchangePoints, toCurvePath } from './curve-points.ts';
import type { Exchanges } from './exchanges.ts';
import { lastKnownRound, type Moments } from './use-moments.ts';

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

interface RunTimelineProps {
  readonly moments: Moments;
  readonly runs: readonly TimelineRun[];
  /** A description of the moment, for screen readers. */
  readonly text: string;
}

/** Shows the progress curves of one or two runs and lets the user select a moment. */
export function RunTimeline({ moments: { clock, time, last }, runs, text }: RunTimelineProps) {
  return (
    <Timeline
      clock={clock}
      time={time}
      text={text}
      snap={(to) => snapToRound(to, last)}
      rows={runs.length > 1 && <Legend runs={runs} />}
    >
      {runs.map((run, index) => (
        <RunCurve key={index} run={run} last={last} isSecond={index > 0} />
      ))}
      <span class="unit">{runs[0]?.isMean ? 'agreement' : 'share of nodes'}</span>
    </Timeline>
  );
}

function RunCurve({ run, last, isSecond }: { run: TimelineRun; last: number; isSecond: boolean }) {
  const { known, isMean, exchangesOf, size } = run;
  const line = useMemo(() => {
    const fine =
      exchangesOf === undefined || isMean ? null : exchangePoints(known.decoder, exchangesOf);
    return toCurvePath(fine ?? computeRoundPoints(known.decoder, isMean), last);
  }, [known, isMean, size, last]);
  return <Curve line={line} isSecond={isSecond} />;
}

/** Names the curves of two runs, with their last rounds. */
function Legend({ runs }: Pick<RunTimelineProps, 'runs'>) {
  return (
    <div class="ends">
      {runs.map(({ label, known }, index) => (
        <span key={index} class={index > 0 ? 'end second' : 'end'}>
          {label}: {formatCount(lastKnownRound(known), 'round')}
        </span>
      ))}
    </div>
  );
}

/** Snaps a time to a nearby round boundary, so that whole rounds are easy to select. */
function snapToRound(time: number, last: number): number {
  const round = Math.round(time);
  return Math.abs(time - round) < Math.max(0.05, last / 400) ? round : time;
}
