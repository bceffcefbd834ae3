import type { HostConfiguration } from '../configuration.ts';
import { spread } from './aggregate.ts';
import { createCutOff, type RunState } from './cut-off.ts';
import type { Progress } from './progress.ts';

/** Applies the rules for the end of runs. */
export interface Ending {
  begin(): void;
  /** Returns the progress after the next round. `progress` is that of the default rule. */
  judge(progress: Progress, state: RunState): Progress;
}

/** Creates the rules of a configuration; null if it has only the default rule. */
export function createEnding(configuration: HostConfiguration): Ending | null {
  const { until, aggregate, endsCutOff } = configuration;
  if (until === undefined && !endsCutOff) return null;
  const cutOff = endsCutOff && until?.kind !== 'rounds' ? createCutOff(configuration) : null;
  let round = 0;
  /** Number of rounds in a row after which nodes agreed. */
  let agreed = 0;

  function hasConverged({ converged, holding }: Progress, { values, beginning }: RunState) {
    if (until === undefined) return converged;
    if (until.kind === 'rounds') return round >= until.rounds;
    if (until.kind === 'coverage') return holding / values.length >= until.share;
    const most = aggregate === 'mean' ? beginning.allowed : 0;
    const agree = until.among === 'up' ? converged : spread(values) <= most;
    agreed = agree ? agreed + 1 : 0;
    return agreed >= until.rounds;
  }

  return {
    begin() {
      round = 0;
      agreed = 0;
      cutOff?.begin();
    },
    judge(progress, state) {
      round++;
      const { holding } = progress;
      const converged = hasConverged(progress, state);
      const nodes = converged || cutOff === null ? 0 : cutOff.count(state);
      return nodes === 0 ? { converged, holding } : { converged, holding, cutOff: nodes };
    },
  };
}
