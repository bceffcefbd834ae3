import { toRecord } from '../../base/schema/record.ts';

/** The fields that give the size of a fault. */
export const AMOUNTS = ['share', 'count', 'rate'];

/** Whether a fault has the size 0, so that it affects no node. In a list, it is the control. */
export function isControl(fault: unknown): boolean {
  return fault === 0 || AMOUNTS.some((amount) => toRecord(fault)[amount] === 0);
}
