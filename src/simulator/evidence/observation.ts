/** What `evidence.ts` needs to know of runs, whether from their rows or from their traces. Times are as in timeline.ts. */
import type { Ending } from './ending.ts';
import type { FaultWindow, Occurrence, Scenario } from './timeline.ts';
import type { Evidence } from './verdict.ts';

/** What is known of a finished run. A count is absent if it is unknown, or no part of the question. */
export interface ObservedRun extends Partial<Pick<Evidence, 'deliveries' | 'excused' | 'views'>> {
  /** When the run ended, or its last round. */
  readonly end: number;
  readonly ending: Ending;
  /**
   * Returns until when the owed items that were published before `time` were on their way; -Infinity if there are none.
   * Absent if a fault only has to happen, as for a question about views.
   */
  spreadsUntil?(time: number, fault: FaultWindow): number;
  /** Whether a program with only final reads left one unanswered, so that its items are unknown. */
  readonly lacksReply?: boolean;
  /** When each of `faultWindows` stopped nodes. A stored row does not tell. */
  readonly stops?: readonly (readonly Occurrence[] | undefined)[];
}

/** The runs of one execution. */
export interface Observation extends Scenario {
  readonly runs: readonly ObservedRun[];
  /** How many further runs did not finish. */
  readonly unfinished?: number;
  /** Whether the question is about the state in which runs end, as every check is. */
  readonly isAboutEnd?: boolean;
  /** The bad ends that the user's limits accept. Absent for a check, which has no limits. */
  readonly accepts?: Partial<Ending>;
  /** Whether only the items after the faults are owed. */
  readonly isAfterFaults?: boolean;
}
