import { InvalidArgumentError } from 'commander';
import { durationText } from '../../../base/schema/units.ts';
import { PERIOD_RANGE, parsePeriod } from '../../../node/clock/period.ts';

/** Parses the --period of node services. Returns its canonical form, which needs no quotes in any file. */
export function parsePeriodFlag(text: string): string {
  const period = parsePeriod(text);
  if (period === null) throw new InvalidArgumentError(`It must be ${PERIOD_RANGE}.`);
  return durationText(period * 1000);
}
