import { gexfBytes } from '../../../simulation/pictures/limits.ts';
import { historyOf, type SimulationPlan } from '../../../simulation/plan/index.ts';
import type { RunFlags } from '../flags/run-flags.ts';

const LARGE_OUTPUT = 1e9;
/** Assumptions for the size of histories: bytes per value, and rounds per run. */
const BYTES_A_VALUE = 17;
const ROUNDS_A_RUN = 30;

/** Prints the estimated size of histories and GEXF files if it is large. */
export function warnOfSize(
  plans: readonly SimulationPlan[],
  flags: RunFlags,
  notice: (text: string) => void,
): void {
  let histories = 0;
  let gexf = 0;
  for (const plan of plans) {
    for (const { source } of plan.graphs) {
      const rounds = ROUNDS_A_RUN * plan.executions.length * plan.spec.repetitions;
      if (historyOf(plan, flags.history ?? null) === 'rounds')
        histories += source.graph.nodeCount * BYTES_A_VALUE * rounds;
      if (plan.spec.visualize) gexf += gexfBytes(source.graph) * rounds;
    }
  }
  const say = (what: string, bytes: number, less: string) => {
    if (bytes < LARGE_OUTPUT) return;
    notice(
      `the ${what} will take about ${(bytes / 1e9).toFixed(1)} GB, assuming ${ROUNDS_A_RUN} rounds per run; ${less}`,
    );
  };
  say('histories', histories, 'use --history changes or none to store less');
  say('GEXF files', gexf, 'use --visualize false to write none');
}
