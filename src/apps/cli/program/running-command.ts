/** The command that is running, so that what it advises fits it. */
import type { Command } from 'commander';
import type { Spelling } from '../../../base/errors/index.ts';
import { flattenPaths } from '../../../simulator/model/notation/lists.ts';
import { HAS_FLAG } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { spellFlag, toFlag } from '../../../simulator/model/notation/to-flags.ts';

/** The flags that define a simulation although they are no settings of it. */
export const DEFINING_FLAGS = ['values', 'name', 'sample', 'history'] as const;

/** The other flags that messages of shared code name, by the command that has them all. */
const OWNERS: Readonly<Record<string, readonly string[]>> = {
  'gossip run': ['exact', 'jobs', 'check', 'resume', 'deployment', 'nodesPerHost'],
  'gossip compare': ['outcome', 'require', 'minimize'],
};

let running: Command | null = null;

/** Records the parsed command that is about to run, or null after its end. */
export function setRunningCommand(command: Command | null): void {
  running = command;
}

/** Returns the paths of the settings that a message names. */
export function listPaths(setting: Parameters<Spelling>[0]): string[] {
  return typeof setting === 'string' ? [setting] : Object.keys(flattenPaths(setting));
}

/** Returns where a setting can be changed, or undefined if the running command takes its flag. */
function findElsewhere(path: string): string | undefined {
  if (running === null) return;
  const [name] = path.split('.');
  const isDefining = Object.hasOwn(HAS_FLAG, name) || DEFINING_FLAGS.some((flag) => flag === name);
  const given = running.opts();
  if (isDefining && given.from !== undefined) return 'the original command';
  // These have no flag of their own.
  if (HAS_FLAG[name] === false || /^faults(\.schedule)?$/.test(path)) return;
  const option = running.options.find(({ long }) => long === toFlag(path));
  // A hidden flag takes only its default.
  if (option && (!option.hidden || option.attributeName() in given)) return;
  if (isDefining) return 'gossip run';
  return Object.keys(OWNERS).find((owner) => OWNERS[owner].includes(name));
}

/** Spells settings as flags. One that the running command would refuse comes with the command that takes it. */
export const spellForCommand: Spelling = (setting, entry) => {
  const place = listPaths(setting).map(findElsewhere).find(Boolean);
  return `${spellFlag(setting, entry)}${place === undefined ? '' : ` in ${place}`}`;
};
spellForCommand.refuses = (setting) => listPaths(setting).some(findElsewhere);
