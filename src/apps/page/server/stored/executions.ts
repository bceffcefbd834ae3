import { parametersText } from '../../../../analysis/compare/index.ts';
import type { StoredSimulation } from '../../../../analysis/results/index.ts';
import type { PartialRunRow } from '../../../../simulation/storage/index.ts';

/** The parameters that the published system stores with each run. */
type StoredParameters = Pick<
  PartialRunRow,
  'factor' | 'prior_partner_factor' | 'weighting_param_a'
>;

/** Returns the parameters of an execution (from 1) in the manifest; null if there is no manifest or execution. */
export function parametersOf({ manifest }: StoredSimulation, execution: number): string | null {
  const parameters = manifest?.executions[execution - 1];
  return parameters === undefined ? null : parametersText(parameters);
}

/** Returns the parameters of an execution from one of its runs. */
export function parametersOfRun(row: StoredParameters): string {
  const { factor, prior_partner_factor, weighting_param_a } = row;
  const named = {
    factor,
    priorPartnerFactor: prior_partner_factor,
    weightingParamA: weighting_param_a,
  };
  const known = Object.entries(named).filter(([, value]) => value !== null);
  return parametersText(Object.fromEntries(known) as Record<string, number>);
}
