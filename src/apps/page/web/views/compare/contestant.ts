import type { Compared } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import type { HistoryPlace } from '../../calls/history.ts';
import { seriesStyle } from '../../charts/colors.ts';
import { placeLink } from '../../place.ts';
import { choiceParam } from '../simulations/contestants.ts';
import { type Standing, standingAt, standingText } from './in-step.ts';
import { labelsOf, runOf } from './words.ts';

/** How the page shows a contestant: one execution of a simulation on one graph. */
export interface Shown {
  readonly compared: Compared;
  /** Its name in the URL. */
  readonly key: string;
  /** Unique among the contestants. */
  readonly label: string;
  readonly color: string;
  readonly dashed: boolean;
  /** The selected run. */
  readonly place: HistoryPlace;
  /** The last round of the selected run; null: the run is not finished. */
  readonly last: number | null;
  standing(round: number): Standing;
  /** Returns a link to the run at that round. */
  runLink(round: number): string;
}

/** Returns how to show each contestant when the run of this number is selected. */
export function shownOf(all: readonly Compared[], run: number): Shown[] {
  const labels = labelsOf(all);
  return all.map((compared, index) => {
    const { folder = '', graph = '', execution = 1 } = compared.contestant ?? {};
    const ended = runOf(compared, run);
    const place = { folder, graph, execution, run };
    const standing = (round: number) =>
      standingAt(round, ended?.last ?? null, ended?.converged ?? false);
    return {
      compared,
      key: choiceParam({ folder, graph, execution }),
      label: labels[index],
      ...seriesStyle(index),
      place,
      last: ended?.last ?? null,
      standing,
      runLink: (round) =>
        placeLink('run', {
          simulation: folder,
          graph,
          execution,
          run,
          round: standing(round).round,
        }),
    };
  });
}

/** Describes the state of all runs after a round, for screen readers. */
export function standingsText(all: readonly Shown[], round: number): string {
  return all.map(({ label, standing }) => `${label}: ${standingText(standing(round))}`).join('; ');
}
