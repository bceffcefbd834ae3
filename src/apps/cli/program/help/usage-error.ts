/**
 * Formats errors from commander's argument parser (such as an unknown flag) in the style of Gossip's other errors, and
 * adds hints.
 */
import type { Command } from 'commander';
import { nearest } from '../../../../base/text/index.ts';
import { formatCommandPath } from './documented-command.ts';

/** An invalid command line. */
export class UsageError extends Error {
  /** The command or subcommand that rejected the command line. */
  readonly command: Command;

  /** @param text commander's message */
  constructor(command: Command, text: string) {
    super(text.replace(/^error: /, '').trimEnd());
    this.command = command;
  }
}

/**
 * Returns the message of a usage error, with hints appended. For an unknown flag, the hints list the other commands
 * that accept that flag. The hints also suggest a similarly spelled flag or command, and point to --help.
 *
 * @param loadCommands loads all commands. It is slow, so it is called only for an unknown flag.
 */
export async function describeUsageError(
  { command, message }: UsageError,
  loadCommands: () => Promise<readonly Command[]>,
): Promise<string> {
  // The unknown word may have the form --factr, -factr or --factr=2.
  const [, dashes = '', word = ''] = /^unknown \w+ '(-*)([^=']*)/.exec(message) ?? [];
  const candidates = dashes === '' ? command.commands : command.options;
  const similar = nearest(
    word,
    candidates.map((candidate) => candidate.name()),
  );
  const owners = (dashes === '' ? [] : await loadCommands())
    .filter(({ options }) =>
      options.some(({ short, long, hidden }) => !hidden && [short, long].includes(dashes + word)),
    )
    .map(formatCommandPath);
  const sentence = [
    message,
    ...(owners.length === 0 ? [] : [`it is a flag of ${owners.join(', ')}`]),
    ...(similar === null ? [] : [`did you mean ${dashes && '--'}${similar}?`]),
  ].join('; ');
  return `${sentence}\n(see ${formatCommandPath(command)} --help)`;
}
