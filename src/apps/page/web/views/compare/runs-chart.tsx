import { memo } from 'preact/compat';
import { useMemo } from 'preact/hooks';
import { Distribution } from '../../charts/distribution.tsx';
import { goTo, placeLink } from '../../place.ts';
import type { Shown } from './contestant.ts';
import { distributionRow } from './words.ts';

/**
 * A dot for each run, the fastest strategy first. A click on a dot opens its run; the list of runs on the overview offers the
 * same by keyboard. Memoized, since playback renders the view at each round.
 */
export const RunsChart = memo(
  ({ all, run, title }: { all: readonly Shown[]; run: number; title: string }) => {
    const ranked = useMemo(
      () => all.toSorted((a, b) => a.compared.place - b.compared.place),
      [all],
    );
    const rows = useMemo(
      () => ranked.map(({ compared, label, color }) => distributionRow(compared, label, color)),
      [ranked],
    );
    const open = (next: number, row: number) => {
      const { folder, graph, execution } = ranked[row].place;
      goTo(placeLink('run', { simulation: folder, graph, execution, run: next }));
    };
    return (
      <Distribution
        title="Rounds of each run"
        rows={rows}
        marked={run}
        onPick={open}
        fileName={`${title}-rounds`}
      />
    );
  },
);
