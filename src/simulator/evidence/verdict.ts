/** The result of a limit, a check or a search, and what it rests on. The library publishes these types. */

import type { Message } from '../../base/errors/index.ts';
import { formatCount } from '../../base/text/index.ts';
import { occurrenceNouns } from '../model/faults/fault-names.ts';

/** A pass, neither, or a failure. */
export type Verdict = 'meets' | 'undecided' | 'fails';

/** A reason why runs do not support a claim. Plain JSON. */
export interface Objection {
  readonly reason:
    | 'late'
    | 'not-applicable'
    | 'no-payload'
    | 'unfinished'
    | 'nothing-owed'
    | 'missed-fault'
    | 'cut-short'
    | 'bad-end'
    | 'forgotten'
    | 'growing-queues'
    | 'incomplete'
    | 'averaged'
    | 'sparse-reads'
    | 'idle'
    | 'diluted';
  /** A clause that says what went wrong in the runs. */
  readonly problem: string;
  /** A clause that says which settings to change in order to fix the problem. */
  readonly fix: Message;
  /** Set if the problem is that a cluster fell apart. */
  readonly isCollapse?: true;
}

/** An objection before its reason is attached. */
export type Problem = Omit<Objection, 'reason'>;

/** Returns the verdict of a check or a search. A violation needs no further evidence. */
export function judgeCheck(isViolated: boolean, objection: Objection | null): Verdict {
  if (isViolated) return 'fails';
  return objection === null ? 'meets' : 'undecided';
}

/** What runs have tested. Each count is a total over the runs. Plain JSON. */
export interface Evidence {
  /** The runs that had something to check. */
  readonly runs: number;
  /** The (item, node) pairs that were checked. 0 if the question is not about items, or the runs did not count them. */
  readonly deliveries: number;
  /** The pairs that a check did not demand, because their item vanished with its source. */
  readonly excused: number;
  /** The nodes whose views were checked. */
  readonly views: number;
  readonly faults: readonly FaultCount[];
  /** Further kinds of faults: steady `loss`, and those whose number depends on draws that stored runs do not record. */
  readonly uncounted: readonly string[];
}

/** How often a kind of fault was due, and how often it was applied. A fault that stops nodes counts once per node. */
export interface FaultCount {
  readonly kind: string;
  readonly scheduled: number;
  readonly applied: number;
}

/** Adds up evidence. Missing fields count as none. */
export function sumEvidence(parts: readonly Partial<Evidence>[]): Evidence {
  const sum = <Field extends string>(
    all: readonly Partial<Record<Field, number>>[],
    field: Field,
  ) => all.reduce((total, part) => total + (part[field] ?? 0), 0);
  const byKind = Map.groupBy(
    parts.flatMap(({ faults = [] }) => faults),
    ({ kind }) => kind,
  );
  return {
    runs: sum(parts, 'runs'),
    deliveries: sum(parts, 'deliveries'),
    excused: sum(parts, 'excused'),
    views: sum(parts, 'views'),
    faults: Array.from(byKind, ([kind, same]) => ({
      kind,
      scheduled: sum(same, 'scheduled'),
      applied: sum(same, 'applied'),
    })),
    uncounted: [...new Set(parts.flatMap(({ uncounted = [] }) => uncounted))],
  };
}

/** Returns a phrase such as "1,170 deliveries checked, through 12 of 12 restarts". */
export function describeEvidence({
  runs,
  deliveries,
  excused,
  views,
  faults,
  uncounted,
}: Evidence): string {
  const checked =
    deliveries > 0
      ? formatCount(deliveries, 'delivery', 'deliveries')
      : formatCount(views || runs, views > 0 ? 'view' : 'run');
  const through = [
    ...faults.map(
      ({ kind, applied, scheduled }) =>
        `${applied.toLocaleString('en-US')} of ${formatCount(scheduled, ...occurrenceNouns(kind))}`,
    ),
    ...uncounted.map((kind) =>
      kind === 'loss' ? 'random loss' : `an unknown number of ${occurrenceNouns(kind)[1]}`,
    ),
  ];
  const conditions =
    through.length > 0 ? `through ${new Intl.ListFormat('en').format(through)}` : 'without faults';
  const vanished =
    excused > 0
      ? `; ${excused.toLocaleString('en-US')} more left out, because no surviving node kept the item`
      : '';
  return `${checked} checked, ${conditions}${vanished}`;
}
