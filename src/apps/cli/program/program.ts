import { type Command, CommanderError } from 'commander';
import { GossipError, MAX_ERRORS, withPlace } from '../../../base/errors/index.ts';
import { VERSION } from '../../../base/runtime/index.ts';
import { addFlagValidation } from '../flags/validate-flags.ts';
import { notice } from '../terminal/print.ts';
import { makeOutputVisible } from '../terminal/visible-output.ts';
import { DocumentedCommand } from './help/documented-command.ts';
import { TOPICS_SECTION } from './help/topics.ts';
import { describeUsageError, UsageError } from './help/usage-error.ts';
import { setRunningCommand } from './running-command.ts';

/** Exit codes: 0 success, 1 a run or a write failed, 2 invalid input, 3 undecided, 130 interrupted. */
const FAILED = 1;
const BAD_INPUT = 2;

/**
 * Loads the module of a command, and resolves to a function that creates the command. When the command has run, it
 * passes its exit code to `done`.
 */
type Load = () => Promise<(done: (code: number) => void) => Command>;

/** Commands by name. */
export type Commands = Readonly<Record<string, Load>>;

/**
 * Runs one command line and returns the exit code. Prints errors to standard error.
 *
 * @param args the command line without the program's name
 * @param groups the headings of the help, each with the names of its commands
 * @param prepare gets the parsed command before it runs
 */
export async function runProgram(
  commands: Commands,
  args: readonly string[],
  groups: Readonly<Record<string, readonly string[]>> = {},
  prepare: (command: Command) => void = () => {},
): Promise<number> {
  makeOutputVisible();
  let code = 0;
  const done = (result: number) => {
    code = result;
  };
  const program = await createProgram(commands, args[0], groups, done);
  program.hook('preAction', (_, command) => {
    setRunningCommand({ command, args });
    prepare(command);
  });
  try {
    await program.parseAsync(args, { from: 'user' });
    return code;
  } catch (error) {
    if (error instanceof UsageError) {
      const loadCommands = async () => (await createProgram(commands, '', groups, done)).commands;
      notice(await describeUsageError(error, loadCommands));
      return BAD_INPUT;
    }
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : BAD_INPUT;
    if (error instanceof GossipError) {
      const errors = [error, ...error.others];
      for (const problem of errors.slice(0, MAX_ERRORS)) notice(withPlace(problem));
      if (errors.length > MAX_ERRORS) notice(`only the first ${MAX_ERRORS} problems are shown`);
      // A full disk has the code `input` only so that nothing retries the write.
      return error.code === 'input' && error.reason !== 'StorageFull' ? BAD_INPUT : FAILED;
    }
    console.error(error);
    return FAILED;
  } finally {
    setRunningCommand(null);
  }
}

/**
 * Creates the commander program. If `commandName` is a known command, only that command is loaded. Otherwise, all
 * commands are loaded.
 */
export async function createProgram(
  commands: Commands,
  commandName: string,
  groups: Readonly<Record<string, readonly string[]>>,
  done: (code: number) => void,
): Promise<Command> {
  const program = new DocumentedCommand('gossip')
    .description('Runs gossip node services, and simulates gossip protocols on your network.')
    .examples(
      'gossip run graph.txt --deployment node-services',
      'gossip run --nodes 200 --protocol gossipsub --loss 0,0.1',
    )
    .version(VERSION.gossip)
    // List commands without their arguments, so that each fits on one line.
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .exitOverride()
    // A command and its subcommands may have options with the same name.
    .enablePositionalOptions()
    .showSuggestionAfterError(false);
  if (Object.keys(groups).length > 0) program.addHelpText('after', `\n${TOPICS_SECTION}`);
  for (const name of Object.hasOwn(commands, commandName) ? [commandName] : Object.keys(commands)) {
    const create = await commands[name]();
    const group = Object.keys(groups).find((heading) => groups[heading].includes(name));
    program.addCommand(create(done).helpGroup(group ?? ''));
  }
  for (const command of program.commands) applySharedSettings(command, program);
  throwUsageErrors(program);
  return program;
}

/** Adds the settings that all commands share to a command and its subcommands. */
function applySharedSettings(command: Command, from: Command): void {
  command.copyInheritedSettings(from);
  addFlagValidation(command);
  for (const parameter of [...command.options, ...command.registeredArguments]) {
    // By default, commander prints string defaults in quotes.
    if (parameter.defaultValue !== undefined)
      parameter.defaultValueDescription ??= `${parameter.defaultValue}`;
  }
  throwUsageErrors(command);
  for (const child of command.commands) applySharedSettings(child, command);
}

/** Makes a command throw a UsageError instead of printing commander's message. */
function throwUsageErrors(command: Command): void {
  command.configureOutput({
    outputError(text) {
      throw new UsageError(command, text);
    },
  });
}
