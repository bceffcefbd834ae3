import { type Spelling, spellResource } from '../../../base/errors/index.ts';
import { HAS_FLAG } from '../../../model/setting-defaults.gen.ts';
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
  return spellFieldsOrFlags(
    (path) => Object.hasOwn(HAS_FLAG, path.split('.')[0]) && !given.includes(toFlag(path)),
    spellResource,
  );
}

/** Spells the settings that belong in a file with `spell`, and all others as flags. */
export function spellFieldsOrFlags(isField: (path: string) => boolean, spell: Spelling): Spelling {
  return (setting, entry) => {
    const paths = typeof setting === 'string' ? [setting] : Object.keys(flattenPaths(setting));
    return paths.every(isField) ? spell(setting, entry) : spellFlag(setting, entry);
  };
}
