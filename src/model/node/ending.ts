import type { Until } from '../configuration.ts';
import { type Aggregate, spread } from './aggregate.ts';
import type { Beginning, Progress } from './progress.ts';

/** Applies the rule for the end of runs. */
export interface Ending {
  begin(): void;
  /** Returns the progress after the next round. `progress` is that of the default rule. */
  judge(progress: Progress, values: Float64Array, beginning: Beginning): Progress;
}

/** Creates the rule. */
export function createEnding(until: Until, aggregate: Aggregate): Ending {
  let round = 0;
  /** Number of rounds in a row after which nodes agreed. */
  let agreed = 0;

  function isOver({ converged, holding }: Progress, values: Float64Array, allowed: number) {
    if (until.kind === 'rounds') return round >= until.rounds;
    if (until.kind === 'coverage') return holding / values.length >= until.share;
    const most = aggregate === 'mean' ? allowed : 0;
    const agree = until.among === 'up' ? converged : spread(values) <= most;
    agreed = agree ? agreed + 1 : 0;
    return agreed >= until.rounds;
  }

  return {
    begin() {
      round = 0;
      agreed = 0;
    },
    judge(progress, values, { allowed }) {
      round++;
      return { ...progress, converged: isOver(progress, values, allowed) };
    },
  };
}
