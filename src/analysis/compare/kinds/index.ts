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
