import { type Spelling, spellResource } from '../../../base/errors/index.ts';
import { HAS_FLAG } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { SimulationSource } from '../../../simulator/requests/index.ts';
import { listPaths, spellForCommand } from '../program/running-command.ts';

/** The place of a Simulation that flags define. Messages need not name it. */
export const COMMAND_LINE = '';

/**
 * Spells the settings of a Simulation where the user would change them: in its file if it has one, unless a flag
 * overrides the setting.
 */
export function spellFor(simulation: SimulationSource | null, flags: object): Spelling {
  if (simulation === null || simulation.place === COMMAND_LINE) return spellForCommand;
  const given = Object.keys(flags).map(toFlag);
  const spell = spellFieldsOrFlags(
    (path) => Object.hasOwn(HAS_FLAG, path.split('.')[0]) && !given.includes(toFlag(path)),
    spellResource,
  );
  // A command that lacks the flag of a setting cannot use its field either.
  return Object.assign(spell, { refuses: spellForCommand.refuses });
}

/** Spells the settings that belong in a file with `spell`, and all others as flags. */
export function spellFieldsOrFlags(isField: (path: string) => boolean, spell: Spelling): Spelling {
  return (setting, entry) =>
    (listPaths(setting).every(isField) ? spell : spellForCommand)(setting, entry);
}
