/** Treats the single faults of a spec and the entries of its schedule alike. The web UI uses this file: no zod. */
import { checkEntry } from '../../../base/errors/index.ts';
import { microseconds } from '../../../base/schema/units.ts';
import { splitCamelCase } from '../../../base/text/index.ts';
import type { FaultSpec, ScheduleEntry } from './fault-spec.ts';

/** The kinds of faults that affect some of the nodes. Do not reorder them: a single fault's draws depend on its place. */
export const NODE_FAULTS = [
  'crash',
  'churn',
  'partition',
  'pause',
  'restart',
  'slow',
  'join',
  'leave',
  'rollingRestart',
] as const;

/** The prefixes of the columns of those faults. */
export const FAULT_COLUMNS: readonly string[] = NODE_FAULTS.map((kind) =>
  splitCamelCase(kind, '_'),
);

/** The kinds of entries of a schedule. `loss` is a burst. */
export type FaultKind = keyof ScheduleEntry;

/** The fields of a kind of fault. */
export type FaultOf<Kind extends FaultKind> = NonNullable<ScheduleEntry[Kind]>;

/** A fault, with its path in the spec: `faults.crash`, or `faults.schedule[2].crash`. */
export type ListedFault = {
  [Kind in FaultKind]: {
    readonly kind: Kind;
    readonly fault: FaultOf<Kind>;
    readonly path: string;
    readonly isScheduled: boolean;
  };
}[FaultKind];

/** Lists all faults other than steady loss: first the single ones, and then the entries of the schedule. */
export function listFaults(faults: FaultSpec = {}): ListedFault[] {
  const singles = NODE_FAULTS.map((kind) => [kind, faults[kind], 'faults'] as const);
  const entries = (faults.schedule ?? []).flatMap((entry, index) =>
    Object.entries(entry).map(
      ([kind, fault]) => [kind, fault, `faults.schedule[${index}]`] as const,
    ),
  );
  return [...singles, ...entries]
    .filter(([, fault]) => fault !== undefined)
    .map(
      ([kind, fault, parent]) =>
        ({
          kind,
          fault,
          path: `${parent}.${kind}`,
          isScheduled: parent !== 'faults',
        }) as ListedFault,
    );
}

/** Whether the nodes of a fault leave gracefully. */
export function isLeave({ kind, fault }: ListedFault): boolean {
  return kind === 'leave' || (kind === 'rollingRestart' && fault.leave);
}

/** Whether the nodes of a fault come back without their state. */
export function isAmnesia({ kind, fault }: ListedFault): boolean {
  if (kind === 'crash' || kind === 'churn') return fault.amnesia === true;
  return kind === 'leave'
    ? fault.until !== undefined
    : kind === 'restart' || kind === 'rollingRestart';
}

/** Whether the nodes of a fault come back with a new address. */
export function hasNewAddress({ fault }: ListedFault): boolean {
  return 'address' in fault && fault.address === 'new';
}

/** Whether the nodes of a fault join late, or stop and come back. */
export function isReturning(listed: ListedFault): boolean {
  const { kind, fault } = listed;
  if (kind === 'crash') return (fault.until ?? fault.recover) !== undefined;
  return kind === 'join' || kind === 'churn' || isAmnesia(listed);
}

/** Returns the result of `make` for a fault. If the fault is an entry of a schedule, an error names that entry. */
export function checkFault<T>(listed: ListedFault, make: () => T): T {
  return listed.isScheduled ? checkEntry(listed.fault, make) : make();
}

/** Returns the faults with the fields that `change` returns for each of them, added, replaced or, if undefined, removed. */
export function changeFaults(
  faults: FaultSpec | undefined,
  change: (listed: ListedFault) => object | undefined,
): FaultSpec | undefined {
  if (faults === undefined) return undefined;
  const singles: FaultSpec = { ...faults };
  const schedule: ScheduleEntry[] = [];
  for (const listed of listFaults(faults)) {
    const fields = Object.entries({ ...listed.fault, ...checkFault(listed, () => change(listed)) });
    const changed = {
      [listed.kind]: Object.fromEntries(fields.filter(([, value]) => value !== undefined)),
    };
    if (listed.isScheduled) schedule.push(changed);
    else Object.assign(singles, changed);
  }
  return faults.schedule === undefined ? singles : { ...singles, schedule };
}

/**
 * Returns a text that is the same for equal faults. Random draws are keyed by it, so it must stay stable. It leaves out
 * the count that planning adds to a selection by attribute. It also leaves out `address` and `stagger`, so that a sweep
 * over them affects the same nodes.
 */
export function faultKey({ kind, fault }: ListedFault): string {
  const count = 'where' in fault && fault.where ? { count: undefined } : {};
  return JSON.stringify([kind, { ...fault, ...count, address: undefined, stagger: undefined }]);
}

/** Returns the entries of a schedule in the order of their starts. The order in which they were written is ignored. */
export function sortEntries(faults: FaultSpec | undefined): ListedFault[] {
  return listFaults(faults)
    .filter(({ isScheduled }) => isScheduled)
    .map((listed) => {
      const { at, from = '0s' } = listed.fault as { at?: string; from?: string };
      return { listed, start: microseconds(at ?? from), key: faultKey(listed) };
    })
    .sort((a, b) => a.start - b.start || Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ listed }) => listed);
}
