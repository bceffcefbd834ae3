import type { AcceptedGraph } from '../objects/index.ts';

/** The result of checking a Simulation: what will be played, or why it is refused. */
export type Acceptance =
  | {
      readonly accepted: true;
      readonly graphs: readonly AcceptedGraph[];
      /** Number of runs on all graphs; null if only the runner knows. */
      readonly runs: number | null;
      /** Returns the folder of the results for a seed; null if only the runner knows. */
      readonly folder: ((seed: number) => string) | null;
      /** A summary of what is played, with warnings. */
      readonly message: string;
    }
  | { readonly accepted: false; readonly reason: string; readonly message: string };
