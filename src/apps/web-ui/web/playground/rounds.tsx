import type { SideResult } from './experiment.ts';

/** For each side of an experiment, shows how many rounds its runs took: one dot per run, and the mean as a number. */
export function Rounds({ sides }: { sides: readonly SideResult[] }) {
  const counts = sides.map(({ rows }) => rows.map((row) => row.num_rounds));
  const stacks = counts.map(stacked);
  const highest = Math.max(...stacks.flat().map(([, height]) => height));
  const step = Math.min(0.42, 3.1 / Math.max(1, highest));
  const max = Math.max(...counts.flat());
  const min = Math.min(...counts.flat());
  const place = (rounds: number) => `${(100 * (rounds - min)) / Math.max(1, max - min)}%`;
  return (
    <dl class="rounds-of-runs">
      {sides.map(({ label }, side) => (
        <div key={side} class={side === 1 ? 'second' : ''}>
          <dt>{label}</dt>
          <dd>
            <b>{meanRounds(sides[side]).toFixed(1)}</b> rounds
          </dd>
          <dd class="strip" aria-hidden="true">
            {stacks[side].map(([rounds, height], run) => (
              <span key={run} style={{ left: place(rounds), bottom: `${step * height}rem` }} />
            ))}
          </dd>
          <dd class="scale" aria-hidden="true">
            <span>{min}</span>
            <span>{max > min ? max : ''}</span>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Returns the mean number of rounds of all runs. */
export function meanRounds({ rows }: SideResult): number {
  return rows.reduce((sum, row) => sum + row.num_rounds, 0) / rows.length;
}

/** Returns the height at which each run's dot is drawn, so that runs with equal round counts are stacked. */
function stacked(counts: readonly number[]): (readonly [rounds: number, height: number])[] {
  const heights = new Map<number, number>();
  return counts.map((rounds) => {
    const height = heights.get(rounds) ?? 0;
    heights.set(rounds, height + 1);
    return [rounds, height];
  });
}
