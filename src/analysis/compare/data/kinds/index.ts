import { canDieOut } from '../../../../simulator/model/setting-values.ts';
import { isEpidemicRow } from '../combination.ts';
import type { DescribedSample, Sample } from '../samples.ts';
import type { Kind } from './kind.ts';
import { ROUNDS } from './rounds.ts';
import { TIMED } from './timed.ts';

/** Returns the kind of simulation of a sample, a row or a plan. Without an argument, returns the round-based kind. */
export function kindOf(simulated?: { readonly timedKind?: unknown }): Kind {
  return simulated?.timedKind === undefined ? ROUNDS : TIMED;
}

/** Returns the kind of simulation in a comparison's tables. All their rows are of the same kind. */
export function kindOfRows({
  graphs,
}: {
  readonly graphs: readonly { readonly rows: readonly { readonly timedKind?: unknown }[] }[];
}): Kind {
  return kindOf(graphs[0].rows[0]);
}

/**
 * Returns the outcome by which rumors that can die out are compared. The final size is a count, so it cannot compare
 * graphs of different sizes.
 */
export function reachOutcome(samples: readonly DescribedSample[]): 'final_size' | 'residue' {
  const { nodes } = samples[0].conditions;
  const isCounted = samples.every(
    (sample) => isEpidemicRow(sample) && sample.conditions.nodes === nodes,
  );
  return isCounted ? 'final_size' : 'residue';
}

/** Returns the outcome that a question about these samples has by default. */
export function defaultOutcome(samples: readonly Sample[]): string {
  const has = (setting: string) => samples.some(({ settings }) => setting in settings);
  // Rounds are uninformative if runs end before all nodes have the value, or after a fixed number of rounds.
  if (samples.some(({ settings }) => canDieOut(settings))) return reachOutcome(samples);
  return has('until_fixed') ? 'reached' : kindOf(samples[0]).speedOf(samples);
}
