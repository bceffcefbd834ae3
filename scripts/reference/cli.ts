/** The reference of the command line, from the commands that parse it. */
import type { Command } from 'commander';
import { COMMANDS } from '../../src/apps/cli/main.ts';
import { createProgram } from '../../src/apps/cli/program/program.ts';
import { code, sentence, table, text } from './markdown.ts';

/** A flag as the help of one command shows it. */
interface Flag {
  readonly command: string;
  /** The heading of its group, or '' for none. */
  readonly group: string;
  readonly name: string;
  readonly syntax: string;
  readonly meaning: string;
}

/** The parameters of a graph family define it, so each family lists all of its own. */
const REPEATED_GROUP = 'Parameters';
/** The flags of a smaller group are named one by one. */
const MIN_GROUP_FLAGS = 5;

const OUTPUT_FILES = [
  '## Output files',
  'A file or folder appears whole or not at all. Other files in a folder stay, and a replaced file keeps its permissions. Devices and\npipes, such as `/dev/stdout`, are written directly.',
  table(
    ['if the file exists, and', 'it is'],
    [
      ['has the same bytes', 'left as it is'],
      ['is an input of the command, under any name', 'never replaced'],
      [
        'is empty, or is an earlier output of the same kind: a report, page, figure, table, archive, trace, log or overlay',
        'replaced',
      ],
      [
        'is anything else, such as a graph, a study, a certificate or a file of `gossip configure`',
        'replaced only with `--force`',
      ],
    ],
  ),
  'Gossip recognizes an earlier output by a mark in the file, which for CSV is its leading columns. Any other column could be yours, so a CSV file\nalso needs `--force` if it would lose one. Rows and cells that you have edited are replaced.',
];

/** Returns the blocks of the page. */
export async function cliPage(): Promise<string[]> {
  const { commands } = await createProgram(COMMANDS, '', {}, () => {});
  const listed: Flag[] = [];
  return [
    '# Command line',
    'This page lists every command and flag of [`gossip`](../start/install.md). A flag that several commands share is described under the\nfirst of them. In a terminal, `-h` prints examples and the common flags, and `--help` prints all flags. `gossip help TOPIC` prints one\ngroup of flags, such as `faults`, or names the pages about a word, such as `swim`.',
    'Commands exit with 0 on success, 1 if a run, a write, a check or a limit failed, 2 for invalid input, 3 if a check or a limit is undecided, and 130 after Ctrl-C.',
    table(
      ['command', 'purpose'],
      commands.map((command) => [
        link(`gossip ${command.name()}`),
        text(command.description().split('\n')[0]),
      ]),
    ),
    ...OUTPUT_FILES,
    ...commands.flatMap((command) => commandBlocks(command, 'gossip', listed)),
  ];
}

function link(path: string): string {
  return `[${code(path)}](#${path.replaceAll(' ', '-')})`;
}

function listFlags(command: Command, path: string): Flag[] {
  const help = command.createHelp();
  return help
    .visibleOptions(command)
    .filter((option) => option.long !== '--help')
    .map((option) => ({
      command: path,
      group: option.helpGroupHeading?.replace(/:$/, '') ?? '',
      name: option.long ?? option.flags,
      syntax: option.flags,
      meaning: help.optionDescription(option),
    }));
}

function findFlag(flags: readonly Flag[], wanted: Flag): Flag | undefined {
  return flags.find(
    ({ syntax, meaning }) => syntax === wanted.syntax && meaning === wanted.meaning,
  );
}

/** Lists the flags that all subcommands of a command take. */
function listCommonFlags(command: Command, path: string): Flag[] {
  const [first = [], ...others] = command.commands.map((child) => listFlags(child, path));
  return first.filter((flag) => others.every((flags) => findFlag(flags, flag)));
}

/**
 * @param listed the flags that the page has described so far, to which this adds
 * @param inherited the flags that the parent's section describes for all its subcommands
 */
function commandBlocks(
  command: Command,
  parent: string,
  listed: Flag[],
  inherited: readonly Flag[] = [],
): string[] {
  const path = `${parent} ${command.name()}`;
  const help = command.createHelp();
  const [summary, ...details] = command.description().split('\n\n');
  const flags = listFlags(command, path).filter((flag) => !findFlag(inherited, flag));
  const common = command.commands.length > 1 ? listCommonFlags(command, path) : [];
  return [
    `${command.parent?.parent ? '###' : '##'} ${path}`,
    command.usage() === '[options]' ? '' : code(`${path} ${command.usage()}`),
    sentence(summary),
    ...details.map(text),
    table(
      ['argument', 'meaning'],
      command.registeredArguments.map((argument) => [
        code(argument.name()),
        text(help.argumentDescription(argument)),
      ]),
    ),
    ...flagBlocks(flags, listed),
    common.length > 0 ? 'Each subcommand below also takes these flags:' : '',
    ...flagBlocks(common, listed),
    ...command.commands.flatMap((child) => commandBlocks(child, path, listed, common)),
  ];
}

/** Describes the flags that are not yet in `listed`, and adds them to it. Links to the others. */
function flagBlocks(flags: readonly Flag[], listed: Flag[]): string[] {
  const added: Flag[] = [];
  const shared: Flag[] = [];
  for (const flag of flags) {
    const earlier = findFlag(listed, flag);
    if (earlier && flag.group !== REPEATED_GROUP) shared.push(earlier);
    else added.push(flag);
  }
  listed.push(...added);
  const tables = [...Map.groupBy(added, ({ group }) => group)].flatMap(([group, members]) => [
    group && `**${text(group)}**`,
    table(
      ['flag', 'meaning'],
      members.map(({ syntax, meaning }) => [code(syntax), text(meaning)]),
    ),
  ]);
  const links = [...Map.groupBy(shared, ({ command }) => command)].map(([command, members]) => {
    const described = listed.filter((flag) => flag.command === command);
    return `As in ${link(command)}: ${nameFlags(members, described)}.`;
  });
  return [...tables, ...links];
}

/** Names some of the flags in a command's tables. A large table that they fill goes by its heading. */
function nameFlags(flags: readonly Flag[], described: readonly Flag[]): string {
  const headings: string[] = [];
  const names: string[] = [];
  for (const [group, members] of Map.groupBy(flags, (flag) => flag.group)) {
    const isWhole = members.length === described.filter((flag) => flag.group === group).length;
    if (group && isWhole && members.length >= MIN_GROUP_FLAGS)
      headings.push(`**${text(group.replace(/ \(.*/, ''))}**`);
    else names.push(...members.map(({ name }) => code(name)));
  }
  const groups = headings.length > 0 ? `the flags under ${headings.join(', ')}` : '';
  return [groups, names.join(', ')].filter(Boolean).join('; ');
}
