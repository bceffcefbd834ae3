import type { Sample } from '../samples.ts';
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

/** Returns the outcome that a question about these samples has by default. */
export function defaultOutcome(samples: readonly Sample[]): string {
  const has = (setting: string) => samples.some(({ settings }) => setting in settings);
  // Rounds are uninformative if runs end before all nodes have the value, or after a fixed number of rounds.
  if (has('interest_k')) return 'residue';
  return has('until_fixed') ? 'reached' : kindOf(samples[0]).speedOf(samples);
}
