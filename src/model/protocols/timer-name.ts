import type { TimedProtocol } from './timed-protocol.ts';

/** Returns the name of a timer for people, by Drawing.timerName. */
export function timerNameOf({ drawing }: Pick<TimedProtocol, 'drawing'>, timer: unknown): string {
  const name = drawing?.timerName?.(timer) ?? Object(timer).kind ?? timer;
  return typeof name === 'string' ? name : 'timer';
}
