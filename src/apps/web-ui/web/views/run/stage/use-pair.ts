import {
  Schedule,
  type Schedule as ScheduleCode,
} from '../../../../../../base/gen/gossip/v1/host_pb.ts';
import type {
  GetSimulationResponse,
  Simulation,
} from '../../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { type HistoryPlace, type LoadedHistory, useHistory } from '../../../calls/history.ts';
import { useCall } from '../../../calls/use-request.ts';
import { useExchangesNear } from '../playback/exchanges.ts';
import type { TimelineRun } from '../playback/run-timeline.tsx';
import { lastKnownRound, type Moments, useMoments } from '../playback/use-moments.ts';
import type { Position } from '../run-params.ts';
import { type Track, useTrack } from './use-track.ts';

/** One of the two runs that can be shown side by side. */
export interface PairedRun {
  readonly place: HistoryPlace;
  readonly known: LoadedHistory;
  /** A label that distinguishes this run from the other run of the pair. */
  readonly label: string;
  /** Whether all exchanges of a round take effect together at the end of the round. */
  readonly isAtOnce: boolean;
}

/** The display state of a single run, or of two runs shown side by side, at the selected moment. */
interface Pair {
  readonly moments: Moments;
  /** Null while a run is loading. */
  readonly track: Track | null;
  readonly beside: Track | null;
  /** The loaded runs, for the timeline. */
  readonly runs: readonly TimelineRun[];
}

/**
 * Returns the state for showing two runs on the same graph side by side, at the same moment. The second run is not
 * drawn while its history is empty.
 *
 * @param names the names of the nodes
 * @param selectedPosition the selected position, which `move` changes
 */
export function usePair(
  names: readonly string[],
  [first, second]: readonly [PairedRun, PairedRun],
  selectedPosition: Position,
  move: (position: Position) => void,
): Pair {
  const { known, place } = first;
  const lastBeside = lastKnownRound(second.known);
  const moments = useMoments({ known, place, lastBeside, named: selectedPosition, move });
  const { time, exchanges, isSlow } = moments;
  const round = isSlow ? Math.floor(time) : null;
  const exchangesBeside = useExchangesNear(second.place, second.known, round);
  const { position } = moments;
  const track = useTrack({ ...first, names, exchanges, time, position });
  const beside = useTrack({ ...second, names, exchanges: exchangesBeside, time });
  const runs: TimelineRun[] = [];
  for (const [run, shown, { of, size }] of [
    [first, track, exchanges],
    [second, beside, exchangesBeside],
  ] as const) {
    if (shown === null) continue;
    const { label, isAtOnce } = run;
    const { isMean } = shown.shown;
    const fine = isAtOnce ? {} : { exchangesOf: of };
    runs.push({ label, known: run.known, isMean, size, ...fine });
  }
  return { moments, track, beside, runs };
}

/**
 * The second run of a side-by-side view. It belongs to another simulation, but has the same graph and run number as the
 * first run.
 */
interface Beside {
  readonly about: GetSimulationResponse | undefined;
  readonly simulation: Simulation | undefined;
  readonly place: HistoryPlace;
  readonly known: LoadedHistory;
  readonly error: string | undefined;
}

/** Loads the second run of a side-by-side view. Loads nothing if `folder` is the empty string. */
export function useBeside(folder: string, { graph, run, exact }: HistoryPlace): Beside {
  const { value, error } = useCall('getSimulation', folder === '' ? null : { folder });
  const place = { folder, graph, execution: 1, run, exact };
  const known = useHistory(folder === '' ? null : place);
  return { about: value, simulation: value?.simulation, place, known, error: error ?? known.error };
}

/** Returns whether all exchanges of a round take effect together at the end of the round. */
export function isAtOnce(schedule: ScheduleCode | undefined): boolean {
  return schedule === Schedule.SYNCHRONOUS;
}
