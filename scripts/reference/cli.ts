/** The reference of the command line, from the commands that parse it. */
import type { Command, Option } from 'commander';
import { COMMANDS } from '../../src/apps/cli/main.ts';
import { createProgram } from '../../src/apps/cli/program.ts';
import { code, sentence, table, text } from './markdown.ts';

/** A group of at least this many flags is listed once, and linked from the other commands that have it. */
const MIN_SHARED_FLAGS = 5;

/** Returns the blocks of the page. */
export async function cliPage(): Promise<string[]> {
  const { commands } = await createProgram(COMMANDS, '', {}, () => {});
  const listedAt = new Map<string, string>();
  return [
    '# Command line',
    'This page lists every command and flag of `gossip`. To get the command, see [Install](../start/install.md). In a terminal, `-h`\nprints examples and the common flags, and `--help` prints all flags. `gossip help TOPIC` prints one group of flags, such as\n`faults`.',
    'Commands exit with 0 on success, 1 if a run, a write or a check failed, 2 for invalid input, 3 if a check is undecided, and 130 after Ctrl-C.',
    table(
      ['command', 'purpose'],
      commands.map((command) => [
        link(`gossip ${command.name()}`),
        text(command.description().split('\n')[0]),
      ]),
    ),
    ...commands.flatMap((command) => commandBlocks(command, 'gossip', listedAt)),
  ];
}

function link(path: string): string {
  return `[${code(path)}](#${path.replaceAll(' ', '-')})`;
}

/** @param listedAt the first command with each row of a table of flags */
function commandBlocks(command: Command, parent: string, listedAt: Map<string, string>): string[] {
  const path = `${parent} ${command.name()}`;
  const help = command.createHelp();
  const [summary, ...details] = command.description().split('\n\n');
  const groups = Map.groupBy(
    help.visibleOptions(command).filter((option) => option.long !== '--help'),
    (option: Option) => option.helpGroupHeading ?? '',
  );
  const flagBlocks = [...groups].flatMap(([heading, options]) => {
    const rows = options.map((option) => [
      code(option.flags),
      text(help.optionDescription(option)),
    ]);
    const keyOf = (row: readonly string[]) => JSON.stringify([heading, row]);
    const first = listedAt.get(keyOf(rows[0]));
    const shared = rows.filter((row) => first !== undefined && listedAt.get(keyOf(row)) === first);
    const isLinked = shared.length >= MIN_SHARED_FLAGS;
    const listed = isLinked ? rows.filter((row) => !shared.includes(row)) : rows;
    for (const row of listed) if (!listedAt.has(keyOf(row))) listedAt.set(keyOf(row), path);
    const names = shared.map(([flags]) => flags.replace(/ [<[].*`$/, '`')).join(', ');
    return [
      heading && `**${text(heading.replace(/:$/, ''))}**`,
      isLinked ? `As in ${link(first!)}: ${names}.` : '',
      table(['flag', 'meaning'], listed),
    ];
  });
  return [
    `${command.parent?.parent ? '###' : '##'} ${path}`,
    code(`${path} ${command.usage()}`),
    sentence(summary),
    ...details.map(text),
    table(
      ['argument', 'meaning'],
      command.registeredArguments.map((argument) => [
        code(argument.name()),
        text(help.argumentDescription(argument)),
      ]),
    ),
    ...flagBlocks,
    ...command.commands.flatMap((child) => commandBlocks(child, path, listedAt)),
  ];
}
