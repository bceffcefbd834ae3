import type { Kind } from './kind.ts';
import { ROUNDS } from './rounds.ts';
import { TIMED } from './timed.ts';

/** Returns the kind of a sample, a row or a plan; without one, that of rounds. */
export function kindOf(simulated?: { readonly timedKind?: unknown }): Kind {
  return simulated?.timedKind === undefined ? ROUNDS : TIMED;
}
