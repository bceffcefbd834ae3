import type { Settings } from '../../../../../base/schema/record.ts';
import { flattenPaths } from '../../../../../simulator/model/notation/lists.ts';
import { SETTING_DEFAULTS } from '../../../../../simulator/model/notation/setting-defaults.gen.ts';
import { toFlags } from '../../../../../simulator/model/notation/to-flags.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import { placeLink } from '../../place.ts';
import { formatCommand } from '../start/command.ts';
import type { Lineup } from './questions.ts';

/** Returns the shell commands that reproduce a lineup's results. */
export function formatLineupCommands(lineup: Lineup): string[] {
  return listCommandOptions(lineup).map((options) =>
    formatCommand('run', [], toFlags(options).flags),
  );
}

/** Returns a link to the form New simulation for each of those commands. */
export function listFormLinks(lineup: Lineup): string[] {
  return listCommandOptions(lineup).map(({ parameters, ...options }) => {
    const fields = Object.entries(flattenPaths({ ...options, parameter: parameters }));
    return placeLink(
      'start',
      Object.fromEntries(fields.map(([path, value]) => [path, `${value}`])),
    );
  });
}

/**
 * Returns the options of each command.
 *
 * If two values of a setting are compared, each value gets its own command. A single command with a list of both values
 * would run both simulations with the warm-up and duration that the slower simulation needs. The command's runs would
 * then differ from the runs that the web UI shows.
 */
function listCommandOptions({ sides, change }: Lineup): Settings[] {
  const all = sides.map(({ options }) => ({ ...options }));
  if (change !== undefined || all.length === 1) return all;
  // Use one command with a list of protocols. Given such a list, `gossip run` passes each protocol only the options
  // that the protocol uses. The command also configures push-pull to spread a rumor, so the option `start`
  // can be left out.
  const { start: _, ...shared }: TimedOptions = Object.assign({}, ...all);
  const protocols = all.map(({ protocol }) => protocol);
  // Beside push-pull, the command would otherwise give the other protocols a single item.
  const items = protocols.includes('push-pull') ? Number(SETTING_DEFAULTS.items) : undefined;
  return [{ items, ...shared, protocol: protocols }];
}
