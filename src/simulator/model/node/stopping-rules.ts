import type { HostConfiguration } from '../configuration.ts';
import { spread } from './aggregate.ts';
import { createCutOff, type RunState } from './cut-off.ts';
import type { Progress } from './progress.ts';

/** Applies the stopping rules to a run. */
export interface StoppingRules {
  begin(): void;
  /**
   * Applies the configured stopping rules, and returns the updated progress. Call this once per round.
   *
   * @param progress the progress according to the default rule, which ends a run when all running nodes agree
   */
  judge(progress: Progress, state: RunState): Progress;
}

/** Creates the stopping rules of a configuration. Returns null if only the default rule applies. */
export function createStoppingRules(configuration: HostConfiguration): StoppingRules | null {
  const { until, aggregate, endsCutOff } = configuration;
  if (until === undefined && !endsCutOff) return null;
  const cutOff = endsCutOff && until?.kind !== 'rounds' ? createCutOff(configuration) : null;
  let round = 0;
  /** The number of consecutive rounds in which the nodes have agreed. */
  let agreed = 0;

  function hasConverged({ converged, holding }: Progress, { values, beginning }: RunState) {
    if (until === undefined) return converged;
    if (until.kind === 'rounds') return round >= until.rounds;
    if (until.kind === 'coverage') return holding / values.length >= until.share;
    const tolerance = aggregate === 'mean' ? beginning.allowed : 0;
    const agree = until.among === 'up' ? converged : spread(values) <= tolerance;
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
      const converged = hasConverged(progress, state);
      const nodes = converged || cutOff === null ? 0 : cutOff.count(state);
      return nodes === 0 ? { ...progress, converged } : { ...progress, converged, cutOff: nodes };
    },
  };
}
