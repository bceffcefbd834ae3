import { meanInterval, quantile } from '../../../../base/statistics/summary.ts';
import { Distribution } from '../charts/distribution.tsx';
import type { SideResult } from './experiment.ts';

/** For each side of an experiment, shows how many rounds its runs took. */
export function Rounds({ sides }: { sides: readonly SideResult[] }) {
  const rows = sides.map((side, at) => {
    const rounds = side.rows.map((row) => row.num_rounds);
    const converged = side.rows.map((row) => row.converged);
    // A run that did not converge has only a lower bound for its rounds.
    const isKnown = converged.every(Boolean);
    return {
      label: isKnown ? `${side.label}: ${meanRounds(side).toFixed(1)} rounds` : side.label,
      color: `var(--series-${at + 1})`,
      runs: rounds.map((_, index) => index + 1),
      rounds,
      converged,
      quartiles: isKnown ? [0, 0.25, 0.5, 0.75, 1].map((share) => quantile(rounds, share)) : [],
      mean: isKnown ? meanRounds(side) : null,
      interval: isKnown ? meanInterval(rounds) : null,
    };
  });
  return <Distribution title="Rounds of each run" rows={rows} />;
}

/** Returns the mean number of rounds of all runs. */
export function meanRounds({ rows }: SideResult): number {
  return rows.reduce((sum, row) => sum + row.num_rounds, 0) / rows.length;
}
