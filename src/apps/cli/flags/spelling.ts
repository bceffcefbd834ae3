import { type Spelling, spellResource } from '../../../base/errors/index.ts';
import { SETTINGS } from '../../../model/settings.ts';
import type { SimulationSource } from '../../../simulation/requests/index.ts';
import { flattenPaths } from '../../../simulation/requests/lists.ts';
import { spellFlag, toFlag } from '../../../simulation/requests/to-flags.ts';

/** The place of a Simulation that flags define. Messages need not name it. */
export const COMMAND_LINE = '';

/**
 * Spells the settings of a Simulation where the user would change them: in its file if it has one, unless a flag
 * overrides the setting.
 */
export function spellFor(simulation: SimulationSource | null, flags: object): Spelling {
  if (simulation === null || simulation.place === COMMAND_LINE) return spellFlag;
  const given = Object.keys(flags).map(toFlag);
  const isInFile = (path: string) =>
    Object.hasOwn(SETTINGS, path.split('.')[0]) && !given.includes(toFlag(path));
  return (setting) => {
    const paths = typeof setting === 'string' ? [setting] : Object.keys(flattenPaths(setting));
    return paths.every(isInFile) ? spellResource(setting) : spellFlag(setting);
  };
}
