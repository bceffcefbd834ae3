import type { Settings } from '../../../base/schema/record.ts';
import { toRecord } from '../../../base/schema/record.ts';

/** The fields that give the size of a fault. */
export const AMOUNTS = ['share', 'count', 'rate', 'probability'];

/** Whether a fault has the size 0, so that it has no effect. In a list, it is the control. */
export function isControl(fault: unknown): boolean {
  return fault === 0 || AMOUNTS.some((amount) => toRecord(fault)[amount] === 0);
}

/** Removes the faults of size 0, and a schedule without other entries. A loss of 0 is kept: it is part of the id. */
export function withoutControls({ schedule, ...singles }: Settings): Settings {
  const entries = ((schedule ?? []) as Settings[]).filter(
    (entry) => !Object.values(entry).some(isControl),
  );
  const faults = Object.entries(singles).filter(
    ([kind, fault]) => kind === 'loss' || !isControl(fault),
  );
  return { ...Object.fromEntries(faults), ...(entries.length > 0 && { schedule: entries }) };
}
