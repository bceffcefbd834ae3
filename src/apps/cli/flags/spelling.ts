import { type Spelling, spellResource } from '../../../base/errors/index.ts';
import { flattenPaths } from '../../../simulator/model/notation/lists.ts';
import { HAS_FLAG } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { spellFlag, toFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { SimulationSource } from '../../../simulator/requests/index.ts';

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
