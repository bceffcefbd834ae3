import { toRecord } from '../../../base/schema/record.ts';
import type { TimedProtocol } from './timed-protocol.ts';

/** Returns a human-readable name for a timer; see `Drawing.timerName`. */
export function describeTimer({ drawing }: Pick<TimedProtocol, 'drawing'>, timer: unknown): string {
  const name = drawing?.timerName?.(timer) ?? toRecord(timer).kind ?? timer;
  return typeof name === 'string' ? name : 'timer';
}
