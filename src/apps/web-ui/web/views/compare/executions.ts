import type { Compared } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { formatCount } from '../../../../../base/text/index.ts';
import type { HistoryPlace } from '../../calls/history.ts';
import { seriesStyle } from '../../charts/colors.ts';
import { endVerbOf } from '../../simulation-titles.ts';
import { selectedParam, watchLink } from '../simulations/selection.ts';
import { createExecutionLabels, findRunResult } from './words.ts';

/** The display data for one execution of a simulation on one graph. */
export interface ShownExecution {
  readonly compared: Compared;
  /** The key that identifies the execution in the URL. */
  readonly key: string;
  /** A label that is unique among the compared executions. */
  readonly label: string;
  readonly color: string;
  readonly dashed: boolean;
  /** The selected run. */
  readonly place: HistoryPlace;
  /** The last round of the selected run, or null if the run has not finished. */
  readonly last: number | null;
  standing(round: number): Standing;
  /** Returns a link that opens the selected run at the given round. */
  runLink(round: number): string;
}

/** Returns the display data for each execution, with run number `run` selected. */
export function toShownExecutions(all: readonly Compared[], run: number): ShownExecution[] {
  const labels = createExecutionLabels(all);
  return all.map((compared, index) => {
    const { folder = '', graph = '', execution = 1 } = compared.contestant ?? {};
    const ended = findRunResult(compared, run);
    const place = { folder, graph, execution, run };
    const verb = endVerbOf(compared);
    const standing = (round: number) =>
      standingAt(round, ended?.last ?? null, `${ended?.converged ? '' : 'not '}${verb}`);
    return {
      compared,
      key: selectedParam(place),
      label: labels[index],
      ...seriesStyle(index),
      place,
      last: ended?.last ?? null,
      standing,
      runLink: (round) => `${watchLink(place, false, run)}&round=${standing(round).round}`,
    };
  });
}

/** Describes the state of all runs after a round, for screen readers. */
export function standingsText(all: readonly ShownExecution[], round: number): string {
  return all.map(({ label, standing }) => `${label}: ${standingText(standing(round))}`).join('; ');
}

/** The state of one run at the round that the shared playback has reached. */
interface Standing {
  /** The round to show: the playback round, capped at the run's last round. */
  readonly round: number;
  /** The run's last round, or null if it is unknown. */
  readonly last: number | null;
  /** How the run ended, such as "converged". */
  readonly ending: string;
}

/** Returns the state of a run after a round. */
export function standingAt(round: number, last: number | null, ending: string): Standing {
  return { round: last === null ? round : Math.min(round, last), last, ending };
}

/** Describes the state of a run. */
export function standingText({ round, last, ending }: Standing): string {
  return last === null || round < last
    ? `round ${round}`
    : `${ending} after ${formatCount(last, 'round')}`;
}

/** Returns the last round of the longest run, or 0 if no run's length is known. */
export function maxLastRound(lasts: readonly (number | null)[]): number {
  return lasts.reduce<number>((max, last) => Math.max(max, last ?? 0), 0);
}

/**
 * Parses a non-negative integer from a URL parameter and clamps it to a range. Returns `fallback` if the text is not
 * such an integer.
 */
export function parseIntegerParam(
  text: string | null,
  min: number,
  max: number,
  fallback: number,
): number {
  if (text === null || !/^\d{1,9}$/.test(text)) return fallback;
  return Math.min(Math.max(Number(text), min), Math.max(min, max));
}
