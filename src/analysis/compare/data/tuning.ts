/** Finds the parameters that no column shows, although a row cannot be told from the untuned algorithm without them. */
import { PARAMETER_DEFAULTS } from '../../../model/setting-defaults.gen.ts';
import { type Levels, namedLevels } from './variables.ts';

const DEFAULTS = Object.entries(namedLevels(PARAMETER_DEFAULTS));

/**
 * Returns the parameters of a row that differ from their defaults, such as "factor 3". Leaves out those that vary among
 * the rows that have them, which are variables, and those that all rows share.
 *
 * @param all the levels of all rows, with the shared ones
 */
export function listTuning(row: Levels, all: readonly Levels[]): string[] {
  return DEFAULTS.flatMap(([name, standard]) => {
    if (row[name] === undefined || row[name] === standard) return [];
    const others = all.filter((levels) => levels[name] !== row[name]);
    if (others.length === 0 || others.some((levels) => name in levels)) return [];
    return `${name.replaceAll('_', ' ')} ${row[name]}`;
  });
}
