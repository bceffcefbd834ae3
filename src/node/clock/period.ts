import { inputError } from '../../base/errors/index.ts';
import { parseAmount } from '../../base/schema/units.ts';
import type { Strategy } from '../../strategies/strategy.ts';
import type { NodeServiceOptions } from '../options.ts';

/** The period of a node whose turns the embedding program starts. */
export const MANUAL = 'manual';
/** What `parsePeriod` accepts, for messages. */
export const PERIOD_RANGE = 'a duration from 10ms to 1h, such as 200ms';

const MIN_PERIOD_MS = 10;
const MAX_PERIOD_MS = 3_600_000;

/** Returns the time between the turns of a node, in milliseconds, or null unless the text is within `PERIOD_RANGE`. */
export function parsePeriod(text: string): number | null {
  const period = (parseAmount(text, 'duration') ?? 0) / 1000;
  return period >= MIN_PERIOD_MS && period <= MAX_PERIOD_MS ? period : null;
}

/** Returns a warning if an algorithm follows a timetable, which nodes with a period cannot. */
export function warnOfTimetable(name: string, { measures }: Pick<Strategy, 'measures'>): string[] {
  if (!measures.includes('plannedRounds')) return [];
  return [
    `${name} has no plan for nodes on their own clocks: a timetable covers only the first turns, in an order that a runner keeps; choose another algorithm, such as overdue_reach`,
  ];
}

/** Throws GossipError `input` if the period is `manual`. It is for entries that have no program to start the turns. */
export function rejectManualPeriod({ period, nameOption = String }: NodeServiceOptions): void {
  if (period !== MANUAL) return;
  throw inputError(
    `${nameOption('period')} is ${MANUAL}, which needs a program that embeds the node and calls gossip(): set it to ${PERIOD_RANGE}`,
  );
}
