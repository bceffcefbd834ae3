import type { Command, Option } from 'commander';

/**
 * Lists a command and its subcommands, with their aliases, flags and arguments, also hidden ones. Each entry is one thing
 * that a caller may write, so a flag that accepts more gains entries and loses none.
 *
 * @param before the words that call the command's parent
 */
export function listCommand(command: Command, before: readonly string[] = []): string[] {
  const words = [...before, command.name()];
  const path = words.join(' ');
  // Only the help knows --help and the command `help`.
  const help = command.createHelp();
  const options = new Set([...command.options, ...help.visibleOptions(command)]);
  const hasHelp = help.visibleCommands(command).some((child) => !command.commands.includes(child));
  const { _defaultCommandName: fallback } = command as { _defaultCommandName?: string | null };
  return [
    ...[command.name(), ...command.aliases()].map(
      (name) => `command ${[...before, name].join(' ')}`,
    ),
    ...(hasHelp ? [`command ${path} help`] : []),
    ...(fallback ? [`command ${path} ${fallback} (default)`] : []),
    ...[...options].flatMap(formsOf).map((form) => `flag ${path} ${form}`),
    // Callers do not write the name of an argument, so it may change.
    ...command.registeredArguments.flatMap(({ required, variadic, argChoices = [] }, index) =>
      [
        '',
        ...(required ? [] : [' (optional)']),
        ...(variadic ? [' (several)'] : []),
        ...argChoices.map((word) => ` ${word}`),
      ].map((form) => `argument ${path} #${index + 1}${form}`),
    ),
    ...command.commands.flatMap((child) => listCommand(child, words)),
  ];
}

function formsOf({
  short,
  long,
  required,
  optional,
  variadic,
  argChoices,
  parseArg,
}: Option): string[] {
  const choices =
    argChoices ?? (parseArg as { words?: readonly string[] } | undefined)?.words ?? [];
  const values = [
    ...(required ? [] : ['']),
    ...(required || optional ? [' <value>'] : []),
    ...(variadic ? [' <value> (several)'] : []),
    ...choices.map((word) => ` ${word}`),
  ];
  return [short, long].flatMap((name) =>
    name === undefined ? [] : values.map((value) => name + value),
  );
}
