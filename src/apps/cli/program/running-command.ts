/** The command that is running, so that what it advises fits it. */
import type { Command } from 'commander';
import type { Spelling } from '../../../base/errors/index.ts';
import { shellWord } from '../../../base/text/index.ts';
import { flattenPaths } from '../../../simulator/model/notation/lists.ts';
import { HAS_FLAG } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { spellFlag, toFlag } from '../../../simulator/model/notation/to-flags.ts';
import { codeArguments, readCodeVariables } from '../flags/code-folders.ts';

/** The flags that define a simulation although they are no settings of it. */
export const DEFINING_FLAGS = ['values', 'name', 'sample', 'history'] as const;

/** The other flags that messages of shared code name, by the command that has them all. */
const OWNERS: Readonly<Record<string, readonly string[]>> = {
  'gossip run': ['exact', 'jobs', 'check', 'resume', 'deployment', 'nodesPerHost'],
  'gossip compare': ['outcome', 'require', 'minimize'],
};

let running: { readonly command: Command; readonly args: readonly string[] } | null = null;

/** Records the parsed command that is about to run, with its arguments, or null after its end. */
export function setRunningCommand(next: typeof running): void {
  running = next;
}

/**
 * Returns a shell command that repeats the running one with further flags, and with what it took from variables.
 *
 * @param program the words that start Gossip
 * @param show returns an argument or a folder as it may be shown
 */
export function formatRunningCommand(
  program: readonly string[],
  further: readonly string[],
  show = (word: string): string => word,
): string {
  const { command, args } = running!;
  const { flags, prefix } = readCodeVariables(command.opts(), show);
  // After "--", flags would be taken for paths.
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const all = args.toSpliced(end, 0, ...codeArguments(flags), ...further).map(show);
  return prefix + [...program, ...all].map(shellWord).join(' ');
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
  const given = running.command.opts();
  if (isDefining && given.from !== undefined) return 'the original command';
  // These have no flag of their own.
  if (HAS_FLAG[name] === false || /^faults(\.schedule)?$/.test(path)) return;
  const option = running.command.options.find(({ long }) => long === toFlag(path));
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
