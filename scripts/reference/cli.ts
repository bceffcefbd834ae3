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

/** The parameters of a graph family define it, so a family describes them itself, even if an earlier one has them too. */
const FAMILY_GROUP = 'Parameters';
/** The flags of a smaller group are named one by one. */
const MIN_GROUP_FLAGS = 5;
/** If more than this share of some flags or commands is meant, the page names the exceptions. */
const MOST = 0.75;
/** A shorter description is repeated, because a link to it would be as long. */
const MIN_LINKED_LENGTH = 80;
const LINKS_PER_LINE = 4;
/** The end of a description that gives the default, after any choices. */
const DEFAULT = / \([^()]*default: .*\)$/;

/** Short descriptions of the flags whose values another page explains. Their defaults still come from the help. */
const EXPLAINED_ELSEWHERE: Record<string, string> = {
  'gossip run --node-table':
    'a file with a [table of node attributes](../guides/networks.md#node-tables), also in study files; without a graph, it defines the nodes',
  'gossip run --connect':
    'how to handle a [disconnected graph](../guides/graphs.md#connected-components)',
  'gossip run --communities':
    'where the [communities](../guides/graphs.md#communities) come from: "louvain", "planted", a file or a node attribute',
  'gossip run --interest':
    '[when a node stops](../concepts/rounds.md#losing-interest) spreading a rumor, such as feedback,counter,2',
  'gossip run --crash':
    '[stop nodes](../concepts/faults.md#kinds-of-faults): 0.1@5 stops a tenth of them in round 5, and 3@10s-15s stops 3 until 15s; they keep their state',
  'gossip run --partition':
    '[disconnect some nodes](../concepts/faults.md#partitions) from the rest, as in 0.5@5-25 or 0.5@10s-40s',
  'gossip run --pause':
    '[freeze nodes](../concepts/faults.md#pauses-and-slow-nodes): once with 3@5-25 or 3@10s-15s, or for 2s about every 30s with 3:2s/30s',
  'gossip run --slow':
    'let nodes [handle messages late](../concepts/faults.md#pauses-and-slow-nodes), as in 4:2s or 4:2s@10s-40s',
  'gossip run --join':
    '[start nodes late](../concepts/faults.md#joins), without known peers, as in 10@30s, or one by one with 10@30s-60s',
  'gossip run --leave':
    'let nodes [leave gracefully](../concepts/faults.md#leaves), as in 3@10s:grace=5s; with 3@10s-15s, they start again without their state',
  'gossip run --mtu':
    'the largest IP packet, from 68B to 64KiB, or "none"; a larger datagram is split into [fragments](../concepts/time.md#fragments)',
  'gossip run --streams': 'the transport model for [streams](../concepts/time.md#streams)',
  'gossip run --source':
    'the nodes that know a rumor first, or that publish the items: [names](../guides/networks.md#name-nodes), a [selection](../guides/networks.md#select-nodes), "random" or "max-degree"',
  'gossip run --input-format': 'the [format](input-files.md#graph-formats) of the file',
  'gossip run --save-latency':
    'write the [latencies that live runs measured](../guides/networks.md#measured-latencies) to this CSV file',
  'gossip run --trace-all':
    'add [further events](results.md#message-traces) to the file of --trace; --check implies this',
  'gossip run --visualize': 'write [pictures](results.md#pictures) of each run',
  'gossip run --overlay':
    'with the protocol hyparview, write the [final overlay](protocol-models.md#overlay-files) of the first run to this file',
  'gossip run --churn':
    'crash and restart nodes [repeatedly](../concepts/faults.md#kinds-of-faults): with 0.1:5/50, a tenth of them are down for 5 rounds and up for 50, on average',
  'gossip run --restart':
    'crash nodes and restart them without their state, as in 1@10s-15s, optionally at a [new address](../concepts/faults.md#new-addresses)',
  'gossip run --latency':
    'the one-way delay of a message, in [one of several forms](../guides/networks.md#forms-of-latency)',
  'gossip run --read-interval':
    'for a program, the longest time between an event of a node and the [read](../guides/programs.md#reads) that finds its new items; 0ms reads after every event, and "end" makes only final reads',
  'gossip run --check':
    'check a [property](../guides/fuzzing.md#properties) of the final state of each run: delivery, recovery, views',
  'gossip compare --require':
    'find the cheapest combination that meets this [limit](../guides/comparisons.md#find-the-cheapest-setting-that-is-good-enough); repeat the flag for several limits',
  'gossip compare --outcome':
    'the [outcome](outcomes.md) to compare; for a quantile over the runs instead of the mean, append :median or :p90',
};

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
    listCommands(commands),
    ...OUTPUT_FILES,
    ...commands.flatMap((command) => commandBlocks(command, 'gossip', listed)),
  ];
}

function listCommands(commands: readonly Command[]): string {
  const links = commands.map((command, index) => {
    const space = index % LINKS_PER_LINE === 0 ? '\n' : ' ';
    return `${space}[${code(command.name())}](#gossip-${command.name()})`;
  });
  return `The commands are:${links.join(',')}.`;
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

/** Lists the parameters that most graph families take, each with a sentence that names the other families. */
function listCommonParameters(command: Command, path: string): { flag: Flag; note: string }[] {
  const families = command.commands.map((child) => ({
    name: child.name(),
    flags: listFlags(child, path).filter(({ group }) => group === FAMILY_GROUP),
  }));
  return (families[0]?.flags ?? []).flatMap((flag) => {
    const others = families.filter(({ flags }) => !findFlag(flags, flag));
    if (others.length === 0 || 1 - others.length / families.length <= MOST) return [];
    const names = others.map(({ name }) => code(name)).join(', ');
    return {
      flag,
      note: `All families except ${names} take ${code(flag.syntax)}, the ${text(flag.meaning)}.`,
    };
  });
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
  const parameters = listCommonParameters(command, path);
  const passedOn = [...common, ...parameters.map(({ flag }) => flag)];
  const argumentRows = command.registeredArguments.map((argument) => [
    code(argument.name()),
    text(help.argumentDescription(argument)),
  ]);
  return [
    `${command.parent?.parent ? '###' : '##'} ${path}`,
    argumentRows.length > 0
      ? code(`${path} ${command.usage().replace(/\[(options|command)\] /g, '')}`)
      : '',
    sentence(summary),
    ...details.map(text),
    ...flagBlocks(flags, listed, argumentRows),
    common.length > 0 ? 'Each subcommand below also takes these flags:' : '',
    ...flagBlocks(common, listed),
    ...parameters.map(({ note }) => note),
    ...command.commands.flatMap((child) => commandBlocks(child, path, listed, passedOn)),
  ];
}

/**
 * Describes the arguments and the flags that are not yet in `listed`, and adds these flags to it. Links to the others.
 * A group has a heading only under the first command that has it.
 */
function flagBlocks(
  flags: readonly Flag[],
  listed: Flag[],
  argumentRows: readonly string[][] = [],
): string[] {
  const added: Flag[] = [];
  const shared: Flag[] = [];
  for (const flag of flags) {
    const earlier = findFlag(listed, flag);
    if (flag.group === FAMILY_GROUP) added.push({ ...flag, group: '' });
    else if (earlier) shared.push(earlier);
    else if (listed.some(({ group }) => group === flag.group)) added.push({ ...flag, group: '' });
    else added.push(flag);
  }
  const rowsOf = (members: readonly Flag[]) =>
    members.map((flag) => [code(flag.syntax), describeFlag(flag, listed)]);
  const ungrouped = added.filter(({ group }) => group === '');
  const groups = Map.groupBy(
    added.filter(({ group }) => group !== ''),
    ({ group }) => group,
  );
  const tables = [
    table(
      [argumentRows.length > 0 ? 'argument' : 'flag', 'meaning'],
      [...argumentRows, ...rowsOf(ungrouped)],
    ),
    ...[...groups].flatMap(([group, members]) => [
      `**${text(group)}**`,
      table(['flag', 'meaning'], rowsOf(members)),
    ]),
  ];
  const links = [...Map.groupBy(shared, ({ command }) => command)].map(([command, members]) => {
    const described = listed.filter((flag) => flag.command === command);
    const absent = described.filter((flag) => !flags.some(({ name }) => name === flag.name));
    // Any later command also has flags that its tables lack, so "all" would be ambiguous.
    const isMost =
      command === listed[0].command &&
      absent.length > 0 &&
      members.length / described.length > MOST;
    const names = isMost
      ? `all other flags, except ${nameFlags(absent, described)}`
      : nameFlags(members, described);
    return `As in ${link(command)}: ${names}.`;
  });
  listed.push(...added);
  return [...tables, ...links];
}

/** Returns a flag's description. If it differs from an earlier one only in its default, links to that one. */
function describeFlag({ command, name, syntax, meaning }: Flag, listed: readonly Flag[]): string {
  const [fallback = ''] = DEFAULT.exec(meaning) ?? [];
  const short = EXPLAINED_ELSEWHERE[`${command} ${name}`];
  if (short) return `${short}${text(fallback)}`;
  const purpose = meaning.replace(DEFAULT, '');
  const earlier = listed.find(
    (flag) => flag.syntax === syntax && flag.meaning.replace(DEFAULT, '') === purpose,
  );
  if (!earlier || !fallback || purpose.length < MIN_LINKED_LENGTH) return text(meaning);
  return `as in ${link(earlier.command)}${text(fallback)}`;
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
