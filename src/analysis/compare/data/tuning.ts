/** Finds the parameters that no column shows, although a row cannot be told from the untuned algorithm without them. */
import { PARAMETER_DEFAULTS } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { type Levels, labelVariable, namedLevels } from './variables.ts';

const DEFAULTS = namedLevels(PARAMETER_DEFAULTS);

/**
 * Checks whether a parameter of a row differs from its default, and no column shows it. Those that vary among the rows
 * that have them are variables instead, and those that all rows share tell no row apart.
 *
 * @param all the levels of all rows, with the shared ones
 */
export function isHiddenTuning(name: string, row: Levels, all: readonly Levels[]): boolean {
  if (!Object.hasOwn(DEFAULTS, name)) return false;
  if (row[name] === undefined || row[name] === DEFAULTS[name]) return false;
  const others = all.filter((levels) => levels[name] !== row[name]);
  return others.length > 0 && !others.some((levels) => name in levels);
}

/** Returns the tuned parameters of a row, such as "factor 3". */
export function listTuning(row: Levels, all: readonly Levels[]): string[] {
  return Object.keys(DEFAULTS)
    .filter((name) => isHiddenTuning(name, row, all))
    .map((name) => `${labelVariable(name)} ${row[name]}`);
}
