import type { SimulationSpec } from '../../../simulation/plan/index.ts';
import type { RunRow } from '../../../simulation/storage/index.ts';

/** A fault that began after some runs had ended, so that it had no effect on them. */
export interface LateFault {
  /** Its field in `faults`. */
  readonly fault: 'crash' | 'partition' | 'pause';
  /** The round in which it begins. */
  readonly round: number;
  /** Number of runs that ended before this round, at least 1. */
  readonly runs: number;
}

/** Returns the faults that began too late for some of the runs. */
export function lateFaultsOf(
  { crash, partition, pause }: NonNullable<SimulationSpec['faults']> = {},
  runs: readonly Pick<RunRow, 'num_rounds'>[],
): LateFault[] {
  const rounds = { crash: crash?.at, partition: partition?.from, pause: pause?.from };
  return Object.entries(rounds).flatMap(([fault, round]) => {
    if (round === undefined) return [];
    const late = runs.filter(({ num_rounds }) => num_rounds < round).length;
    return late === 0 ? [] : [{ fault: fault as LateFault['fault'], round, runs: late }];
  });
}
