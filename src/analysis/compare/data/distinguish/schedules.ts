import { describeEntries } from '../../../../simulator/model/settings.ts';
import type { Level } from '../variables.ts';

/** Returns the JSON of each entry of a schedule, given the JSON of the whole. */
const splitEntries = (schedule: string): string[] =>
  JSON.parse(schedule).map((entry: object) => JSON.stringify(entry));

/**
 * Gives the level `none` to the samples without a schedule of faults, if others have one, and returns a text for each
 * schedule. If schedules differ, the texts list only the entries in which they do. The others become the shared setting
 * `shared_fault_schedule`. Modifies `all`.
 */
export function completeSchedules(all: readonly Record<string, Level>[]): Map<string, string> {
  if (!all.some((levels) => 'fault_schedule' in levels)) return new Map();
  for (const levels of all) levels.fault_schedule ??= 'none';
  const schedules = [...new Set(all.map((levels) => String(levels.fault_schedule)))];
  const entries = schedules.map(
    (schedule) => new Set(schedule === 'none' ? [] : splitEntries(schedule)),
  );
  const shared =
    entries.length > 1 ? entries.reduce((some, own) => some.intersection(own)) : new Set<string>();
  const describe = (keys: Set<string>) => describeEntries([...keys].map((key) => JSON.parse(key)));
  if (shared.size > 0) for (const levels of all) levels.shared_fault_schedule = describe(shared);
  return new Map(
    schedules
      .map((schedule, index): [string, string] => [
        schedule,
        describe(entries[index].difference(shared)) || 'no other faults',
      ])
      .filter(([schedule]) => schedule !== 'none'),
  );
}
