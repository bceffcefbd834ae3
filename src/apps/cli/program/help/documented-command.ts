/**
 * Provides two levels of help: `-h` prints a short help that fits on one screen, and `--help` prints everything. Both
 * begin with examples.
 */
import { Command, type Help, type HelpContext } from 'commander';

/** Maximum number of lines that `-h` prints. */
export const MAX_SHORT_HELP_LINES = 50;

type Item = readonly [term: string, description: string];

/** What `-h` shows in place of the complete list of flags. */
export interface ShortHelp {
  /** The most used flags, such as `--seed`, each with a brief description. */
  readonly flags: Readonly<Record<string, string>>;
  /** Sections below the flags, already formatted. */
  readonly sections?: readonly string[];
}

/** A command with examples and a short help. */
export class DocumentedCommand extends Command {
  /**
   * The lines of the examples. Each is either a complete command line, or a comment that begins with `#` and describes
   * the next line.
   */
  exampleLines: readonly string[] = [];
  #shortHelp: ShortHelp | undefined;

  /** Sets the examples. */
  examples(...lines: readonly string[]): this {
    this.exampleLines = lines;
    return this;
  }

  /**
   * Sets what `-h` shows. If this is never called and the complete help is too long, `-h` lists all flags and truncates
   * each description to one line.
   */
  shortHelp(help: ShortHelp): this {
    this.#shortHelp = help;
    return this;
  }

  override createCommand(name?: string): DocumentedCommand {
    return new DocumentedCommand(name);
  }

  override helpInformation(context?: HelpContext): string {
    const [usage, ...blocks] = super.helpInformation(context).split('\n\n');
    const firstList = blocks.findIndex((block) => /^\S.*:\n {2}/.test(block));
    const examples =
      this.exampleLines.length === 0 ? [] : [['Examples:', ...this.exampleLines].join('\n  ')];
    const complete = [usage, ...blocks.toSpliced(firstList, 0, ...examples)].join('\n\n');
    const isShort = this.args.includes('-h') && !this.args.includes('--help');
    if (!isShort || complete.split('\n').length <= MAX_SHORT_HELP_LINES) return complete;

    const help = createHelp(this);
    const flags = help.visibleOptions(this).flatMap((option) => {
      const text = this.#shortHelp ? this.#shortHelp.flags[option.long!] : option.description;
      return text === undefined ? [] : [[option.flags, text] as const];
    });
    const commands = this.commands.map(
      (command) => [command.name(), help.subcommandDescription(command)] as const,
    );
    const name = formatCommandPath(this);
    return `${[
      usage,
      blocks[0],
      ...examples,
      formatList(help, this.#shortHelp ? 'Common flags:' : 'Options:', truncate(flags)),
      formatList(help, 'Commands:', truncate(commands)),
      ...(this.#shortHelp?.sections ?? []),
      `Run ${name} --help for all flags and their details.`,
    ]
      .filter((block) => block !== '')
      .join('\n\n')}\n`;
  }
}

/** Returns commander's formatter for a command, set to the width of the terminal. */
export function createHelp(command: Command): Help {
  const help = command.createHelp();
  help.prepareContext({ helpWidth: process.stdout.isTTY ? process.stdout.columns : undefined });
  return help;
}

/** Formats terms and their descriptions in two columns below a heading. Returns an empty string if there are none. */
export function formatList(help: Help, heading: string, items: readonly Item[]): string {
  const width = Math.max(...items.map(([term]) => term.length));
  const lines = items.map(([term, text]) => help.formatItem(term, width, text, help));
  return items.length === 0 ? '' : [heading, ...lines].join('\n');
}

/** Returns the full invocation of a command, such as "gossip results export". */
export function formatCommandPath(command: Command): string {
  return command.parent === null
    ? command.name()
    : `${formatCommandPath(command.parent)} ${command.name()}`;
}

/** Truncates each description at a word boundary, so that it fits on one line of 80 columns with its term. */
function truncate(items: readonly Item[]): Item[] {
  const room = 76 - Math.max(...items.map(([term]) => term.length));
  return items.map(([term, text]) => [
    term,
    text.length <= room ? text : text.slice(0, room - 1).replace(/\W*\s\S*$/, ' …'),
  ]);
}
