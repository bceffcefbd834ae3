import { Argument, type Command, Option } from 'commander';
import { GossipError, inputError } from '../../../base/errors/index.ts';
import { decodeText, formatCount, quoted, visibleLine } from '../../../base/text/index.ts';
import type { EntryChange, EntryInfo } from '../../../client/index.ts';
import { MAX_VALUE_BYTES } from '../../../member/store/requests.ts';
import { allowEmpty } from '../flags/validate-flags.ts';
import { FORCE_FLAG } from '../output/protection.ts';
import { DocumentedCommand } from '../program/help/documented-command.ts';
import { withInterruption } from '../terminal/interruption.ts';
import { createPrinter, notice, printAll } from '../terminal/print.ts';
import {
  type ClientFlags,
  clientOptions,
  createFormatOption,
  type FormatFlags,
  openClient,
  openCurrentClient,
} from './client-flags.ts';
import { readAtMost } from './read-at-most.ts';

/** The exit codes of `get`, by which a script can tell a missing key from an outage. */
const MISSING = 1;
const UNDECIDED = 3;
/** A longer value would make every line of a table as long. */
const MAX_CELL_LENGTH = 100;

type Done = (code: number) => void;
type PrefixFlags = FormatFlags & { readonly prefix?: string };

/** Creates `gossip kv` and its subcommands. */
export function kvCommand(done: Done): Command {
  const command = new DocumentedCommand('kv')
    .summary('read, write, watch and back up the entries of a running cluster')
    .description(
      'read, write, watch and back up the entries of a running cluster\n\nIf the node requires a token, set GOSSIP_TOKEN.',
    )
    .examples('gossip kv put flags/dark on', 'gossip kv get flags/dark', 'gossip kv list flags/');
  const commands = [
    putCommand(),
    getCommand(done),
    deleteCommand(),
    listCommand(),
    watchCommand(done),
  ];
  for (const subcommand of [...commands, exportCommand(), importCommand()])
    command.addCommand(clientOptions(subcommand));
  return command;
}

function putCommand(): Command {
  const description =
    'the text; with -, standard input without its last line break. If it begins with -, write -- before it';
  return new DocumentedCommand('put')
    .description('write a value under a key')
    .argument('<key>', 'the key')
    .addArgument(allowEmpty(new Argument('<value>', description)))
    .option(
      '--ttl <duration>',
      'time after which the entry vanishes, such as 30s or 5m (default: never)',
    )
    .examples('gossip kv put flags/dark on', 'gossip kv put draining/web1 yes --ttl 5m')
    .action(async (key: string, value: string, flags: ClientFlags & { ttl?: string }) => {
      const client = await openClient(flags);
      await client.put(key, value === '-' ? await readValue() : value, { ttl: flags.ttl });
    });
}

/** It drops the line break that `echo` and `get` add. */
async function readValue(): Promise<string> {
  // A byte order mark and a line break may come on top.
  const bytes = await readAtMost(process.stdin, MAX_VALUE_BYTES + 5);
  if (bytes !== null) return decodeText('standard input', bytes).replace(/\r?\n$/, '');
  throw inputError(
    `standard input is too long: shorten the value to ${formatCount(MAX_VALUE_BYTES, 'byte')}`,
  );
}

function getCommand(done: Done): Command {
  return new DocumentedCommand('get')
    .summary('print the value of a key')
    .description(
      'print the value of a key, and a line break\n\nThe exit code is 1 if the key has no value, and 3 if no node has answered.',
    )
    .argument('<key>', 'the key')
    .examples('gossip kv get flags/dark')
    .action(async (key: string, flags: ClientFlags) => {
      const client = await openClient(flags);
      try {
        const value = await client.get(key);
        if (value !== undefined) return await printAll([`${value}\n`]);
        notice(`there is no entry ${quoted(key)}`);
        done(MISSING);
      } catch (error) {
        if (!(error instanceof GossipError) || error.code === 'input') throw error;
        notice(error.message);
        done(UNDECIDED);
      }
    });
}

function deleteCommand(): Command {
  return new DocumentedCommand('delete')
    .description('delete a key, or the keys with a prefix')
    .argument('[key]', 'the key; it need not exist')
    .addOption(allowEmpty(new Option('--prefix <prefix>', 'delete the keys that begin with this')))
    .option('--all', 'delete every key')
    .examples('gossip kv delete flags/dark', 'gossip kv delete --prefix flags/')
    .action(async (key: string | undefined, flags: PrefixFlags & { all?: boolean }) => {
      const { prefix, all } = flags;
      if (key !== undefined && (prefix !== undefined || all))
        throw inputError(
          `a key cannot be combined with ${all ? '--all' : '--prefix'}: remove one of them`,
        );
      if (key === undefined && !prefix && !all)
        throw inputError(
          'the key or the prefix is missing: give a key or --prefix, or add --all to delete every key',
        );
      await (await openClient(flags)).delete(key ?? { prefix, all });
    });
}

function prefixOptions(command: DocumentedCommand): DocumentedCommand {
  return command
    .addArgument(
      allowEmpty(new Argument('[prefix]', 'only the keys that begin with this (default: all)')),
    )
    .option('--prefix <prefix>', 'the same as the argument')
    .addOption(createFormatOption());
}

function choosePrefix(argument: string | undefined, { prefix }: PrefixFlags): string | undefined {
  if (argument === undefined || prefix === undefined) return argument ?? prefix;
  throw inputError('the prefix is given twice: remove the argument or --prefix');
}

function listCommand(): Command {
  return prefixOptions(new DocumentedCommand('list'))
    .summary('list entries')
    .description(
      `list entries, in the order of their keys\n\nThe table shows the first ${MAX_CELL_LENGTH} characters of each key and value, and JSON shows all.`,
    )
    .examples('gossip kv list flags/', 'gossip kv list --format json')
    .action(async (prefix: string | undefined, flags: PrefixFlags) => {
      const entries = await (await openClient(flags)).listEntries(choosePrefix(prefix, flags));
      if (flags.format === 'json') console.log(JSON.stringify(entries, null, 2));
      else if (entries.length > 0) console.log(await formatEntries(entries));
    });
}

async function formatEntries(entries: readonly EntryInfo[]): Promise<string> {
  const { plainTable } = await import('../terminal/table.ts');
  const lifetimes = (['ttl', 'owner'] as const).filter((name) =>
    entries.some((entry) => entry[name]),
  );
  const columns = ['key', 'value', ...lifetimes] as const;
  const toCell = (text: string) =>
    visibleLine(text.length > MAX_CELL_LENGTH ? `${text.slice(0, MAX_CELL_LENGTH)}…` : text);
  return plainTable(
    columns,
    entries.map((entry) => columns.map((name) => toCell(entry[name]))),
    [],
  );
}

function watchCommand(done: Done): Command {
  return prefixOptions(new DocumentedCommand('watch'))
    .summary('print entries, and then each change')
    .description(
      'print entries, and then each change, until Ctrl-C\n\nIt reconnects by itself, and then prints only what has changed. In JSON, each line is an object, whose value is null for a delete.',
    )
    .examples('gossip kv watch flags/', 'gossip kv watch services/ --format json')
    .action(async (prefix: string | undefined, flags: PrefixFlags) => {
      const client = await openClient(flags);
      const { gone, print } = createPrinter();
      async function printChanges(interrupted: AbortSignal): Promise<number> {
        const signal = AbortSignal.any([interrupted, gone]);
        for await (const change of client.watch(choosePrefix(prefix, flags), { signal }))
          await print(`${formatChange(change, flags.format)}\n`);
        interrupted.throwIfAborted();
        return 0;
      }
      done(await withInterruption(printChanges));
    });
}

function formatChange({ key, value }: EntryChange, format: FormatFlags['format']): string {
  if (format === 'json') return JSON.stringify({ key, value: value ?? null });
  return visibleLine(value === undefined ? `delete ${key}` : `put ${key} ${value}`);
}

function exportCommand(): Command {
  return new DocumentedCommand('export')
    .summary('write a backup of the entries')
    .description(
      'write a backup of the entries, without those that have a TTL or an owner\n\nWrites that arrive meanwhile may be in it only in part.',
    )
    .option('--output <file>', 'write to this file instead of printing; only you can read it')
    .option('--prefix <prefix>', 'only the keys that begin with this (default: all)')
    .option(...FORCE_FLAG)
    .examples(
      'gossip kv export --output backup.json',
      'gossip kv export --prefix flags/ --output flags.json',
    )
    .action(async (flags: PrefixFlags & { output?: string }) => {
      const { exportEntries } = await import('./backup.ts');
      await exportEntries(await openCurrentClient(flags), flags);
    });
}

function importCommand(): Command {
  return new DocumentedCommand('import')
    .summary('put the entries of a backup')
    .description(
      'put the entries of a backup\n\nIt checks the whole file first, and then writes in batches. If it is interrupted, repeat it.',
    )
    .argument('<file>', 'a file of gossip kv export, or - for standard input')
    .option(
      '--prefix <prefix>',
      'only the keys that begin with this (default: the prefix of the export)',
    )
    .option(
      '--prune',
      'also delete the keys with that prefix that the file lacks, except those with a TTL or an owner',
    )
    .examples(
      'gossip kv import backup.json',
      '# Roll back.',
      'gossip kv import backup.json --prune',
    )
    .action(async (file: string, flags: PrefixFlags & { prune?: boolean }) => {
      const { importEntries } = await import('./backup.ts');
      await importEntries(await openCurrentClient(flags), file, flags);
    });
}
