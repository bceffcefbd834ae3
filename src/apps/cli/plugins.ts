/** `gossip strategies` and `gossip protocols`, which list what can be named and check a custom file. */
import { Command } from 'commander';
import { CHECK_LIMIT } from '../../base/plugins/index.ts';
import { amountText, durationText } from '../../base/schema/units.ts';
import type { LoadedProtocol } from '../../model/protocols/index.ts';
import type { Protocol } from '../../model/protocols/protocol.ts';
import { writtenValue } from '../../model/protocols/timed-parameters.ts';
import {
  isMembership,
  isTimedProtocol,
  type TimedDefaults,
  type TimedParameter,
  type TimedProtocol,
} from '../../model/protocols/timed-protocol.ts';
import { describeStrategy, type ParameterSchema } from '../../model/strategies/index.ts';
import { defaultsOf } from '../../simulation/plan/model/workload-of.ts';
import {
  checkProtocolFile,
  checkStrategyFile,
  openProtocols,
  openStrategies,
} from '../../simulation/plugins/index.ts';
import {
  type CodeFlags,
  codeFolders,
  PROTOCOLS_FLAG,
  STRATEGIES_FLAG,
} from './flags/code-folders.ts';
import { createChoiceOption, formatExamples } from './flags/flags.ts';
import { boxedTable, wrap } from './terminal/table.ts';

/** What differs between the commands. A Row is an entry of the list, as it is printed in JSON. */
interface PluginCommand<Row> {
  readonly name: string;
  readonly help: Readonly<Record<'command' | 'list' | 'check' | 'file' | 'exampleFile', string>>;
  readonly folderFlag: readonly [flags: string, description: string];
  list(flags: CodeFlags): Promise<Row>[];
  readonly tables: readonly {
    /** The width of each column in characters, by its heading. */
    readonly columns: Readonly<Record<string, number>>;
    /** Returns null for a row of another table. */
    cellsOf(row: Row): string[] | null;
    /** Follows the table. */
    readonly note?: string;
  }[];
  /** Returns a line for each broken rule. */
  check(file: string): Promise<{ readonly line: string; readonly isHarmless?: boolean }[]>;
}

/** Creates `gossip strategies` and `gossip strategies check FILE`. */
export function strategiesCommand(done: (code: number) => void): Command {
  return createCommand(done, {
    name: 'strategies',
    help: {
      command: 'list all algorithms, or check a custom strategy',
      list: 'list all algorithms with their parameters and what each node must know',
      check:
        'check that a strategy gives every neighbor a finite, non-negative and reproducible weight',
      file: 'strategy file (.ts, .js)',
      exampleFile: 'strategies/low_degree.ts',
    },
    folderFlag: STRATEGIES_FLAG,
    list(flags) {
      const strategies = openStrategies(codeFolders(flags).strategies);
      return strategies.names().map(async (name) => {
        const { memory: _, ...row } = await describeStrategy(strategies, name);
        return row;
      });
    },
    tables: [
      {
        columns: {
          algorithm: 52,
          'what it does': 44,
          'each node must know': 14,
          'parameters (default)': 34,
        },
        cellsOf: ({ name, summary, knows, parameters }) => [
          name,
          summary,
          knows,
          Object.entries(parameters).map(describe).join('\n'),
        ],
      },
    ],
    check: async (file) =>
      (await checkStrategyFile(file)).map(({ check, message, view }) => ({
        line: `${check}: ${message} (${view})`,
      })),
  });
}

function describe([name, schema]: [string, ParameterSchema]): string {
  if (schema.type === 'string') return `${name} ${schema.enum.join('|')} (${schema.default})`;
  const low =
    schema.exclusiveMinimum !== undefined ? `> ${schema.exclusiveMinimum}` : schema.minimum;
  const bounds = schema.maximum === undefined ? low : `${low}..${schema.maximum}`;
  return bounds === undefined
    ? `${name} (${schema.default})`
    : `${name} ${bounds} (${schema.default})`;
}

/** What a protocol can support, as on the command line. */
const FEATURES = {
  synchronous: '--schedule synchronous',
  fanOut: '--fan-out',
  interest: '--interest',
} as const;

/** The characters in a line about a timed protocol. */
const TIMED_WIDTH = 96;

/** Creates `gossip protocols` and `gossip protocols check FILE`. */
export function protocolsCommand(done: (code: number) => void): Command {
  return createCommand(done, {
    name: 'protocols',
    help: {
      command: 'list all protocols, or check a custom one',
      list: 'list all protocols with what they compute and support, or their parameters and presets',
      check: 'play a protocol on small graphs, and name the rules that it breaks',
      file: 'protocol file (.ts, .js)',
      exampleFile: 'protocols/hear-twice.ts',
    },
    folderFlag: PROTOCOLS_FLAG,
    list(flags) {
      const protocols = openProtocols(codeFolders(flags).protocols);
      return protocols.names().map(async (name): Promise<ProtocolRow> => {
        const loaded = await protocols.load(name);
        const { protocol } = loaded;
        if (isTimedProtocol(protocol)) return timedRow(loaded, protocol);
        const { summary, speakers, aggregates, keepsMean = false, supports } = protocol;
        return { name, summary, speakers, aggregates, keepsMean, supports };
      });
    },
    tables: [
      {
        columns: { protocol: 24, 'what it does': 50, computes: 20, supports: 26 },
        cellsOf({ name, summary, aggregates, keepsMean, supports, timed }) {
          if (timed) return null;
          const computed = aggregates.map((aggregate) =>
            aggregate === 'mean' && !keepsMean ? 'mean (about)' : aggregate,
          );
          const features = (['synchronous', 'fanOut', 'interest'] as const)
            .filter((feature) => supports[feature])
            .map((feature) => FEATURES[feature]);
          return [name, summary, computed.join('\n'), features.join('\n')];
        },
      },
      {
        columns: {
          'timed protocol': 24,
          'what it does; its parameters with their defaults; its presets': TIMED_WIDTH + 2,
        },
        cellsOf: ({ name, summary, timed }) =>
          timed && !timed.membership ? [name, [summary, ...timedLines(timed)].join('\n')] : null,
      },
      {
        columns: {
          'membership protocol': 24,
          'what it does; its parameters with their defaults; its presets; its defaults of flags':
            TIMED_WIDTH + 2,
        },
        cellsOf: ({ name, summary, timed }) =>
          timed?.membership ? [name, [summary, ...timedLines(timed)].join('\n')] : null,
        note: 'A broadcast protocol runs on top of a membership protocol with +, as in --protocol plumtree+hyparview. It has the\nparameters of both.',
      },
    ],
    check: async (file) =>
      (await checkProtocolFile(file)).map(({ check, message, testCase, ...more }) => ({
        ...more,
        line: `${check}: ${message} (${testCase})`,
      })),
  });
}

/** An entry of `gossip protocols`. A timed protocol has no speakers, and computes and supports nothing of exchanges. */
interface ProtocolRow extends Pick<Protocol, 'summary' | 'aggregates' | 'keepsMean' | 'supports'> {
  readonly name: string;
  readonly speakers: Protocol['speakers'] | null;
  /** Durations are in milliseconds. */
  readonly timed?: Required<
    Pick<TimedProtocol, 'parameters' | 'presets' | 'warmUp' | 'kinds' | 'counters'>
  > & {
    /** Only for a membership protocol: its views, and its defaults without a preset and with each. */
    readonly membership?: {
      readonly views: 'full' | 'partial';
      readonly defaults: TimedDefaults;
      readonly presetDefaults: Readonly<Record<string, TimedDefaults>>;
    };
  };
}

function timedRow(loaded: LoadedProtocol, protocol: TimedProtocol): ProtocolRow {
  const {
    summary,
    parameters = {},
    presets = {},
    warmUp = 0,
    kinds = [],
    counters = {},
  } = protocol;
  const defaults = (preset?: string) => defaultsOf(loaded, { preset, parameters: {} });
  const membership = !isMembership(protocol)
    ? undefined
    : {
        views: protocol.membership.views,
        defaults: defaults(),
        presetDefaults: Object.fromEntries(Object.keys(presets).map((one) => [one, defaults(one)])),
      };
  return {
    ...{ name: loaded.name, summary, speakers: null, aggregates: [], keepsMean: false },
    supports: { synchronous: false, fanOut: false, interest: false },
    timed: { parameters, presets, warmUp, kinds, counters, membership },
  };
}

/** Returns the description of a parameter, with the aliases that it does not mention itself. */
function describeParameter({ description, aliases = [] }: TimedParameter): string {
  const words = description.split(/\W+/);
  const others = aliases.filter((alias) => !words.includes(alias));
  return others.length === 0 ? description : `${description}; also called ${others.join(', ')}`;
}

/** Returns a line for each parameter and each preset, with values as `--parameter` and the flags take them. */
function timedLines(timed: NonNullable<ProtocolRow['timed']>): string[] {
  const { parameters, presets, warmUp, membership } = timed;
  const setting = (name: string, value: number | boolean) =>
    `${name}=${writtenValue(parameters[name], value)}`;
  const usual = defaultTexts(warmUp, membership?.defaults);
  const pairs = [
    ...Object.entries(parameters).map(([name, one]) => [
      setting(name, one.default),
      describeParameter(one),
    ]),
    ...Object.entries(presets).map(([preset, values]) => [
      `--preset ${preset}`,
      [
        Object.entries(values)
          .map(([name, value]) => setting(name, value!))
          .join(' '),
        ...defaultTexts(warmUp, membership?.presetDefaults[preset]).filter(
          (one) => !usual.includes(one),
        ),
      ]
        .filter(Boolean)
        .join(', ') || 'the defaults',
    ]),
    ...(membership ? [['flags', usual.join(', ')]] : []),
  ];
  const width = Math.max(...pairs.map(([left]) => left.length));
  return pairs.flatMap(([left, right]) =>
    wrap(right, TIMED_WIDTH - width - 4)
      .split('\n')
      .map((line, index) => `  ${(index === 0 ? left : '').padEnd(width)}  ${line}`),
  );
}

const timeText = (milliseconds: number) => durationText(milliseconds * 1000);

function defaultTexts(warmUp: number, defaults?: TimedDefaults): string[] {
  if (defaults === undefined) return [];
  const { items, itemBytes, streamTimeout, afterFaults } = defaults as Required<TimedDefaults>;
  return [
    `--warm-up ${timeText(defaults.warmUp ?? warmUp)}`,
    `--items ${items}`,
    `--item-size ${amountText(itemBytes, 'size')}`,
    `--stream-timeout ${timeText(streamTimeout)}`,
    `a run lasts at least ${timeText(afterFaults)} after its last fault`,
  ];
}

function createCommand<Row>(
  done: (code: number) => void,
  { name, help, folderFlag, list, tables, check }: PluginCommand<Row>,
): Command {
  const command = new Command(name)
    .description(help.command)
    .addHelpText(
      'after',
      formatExamples(`gossip ${name}`, `gossip ${name} check ${help.exampleFile}`),
    );
  command
    .command('list', { isDefault: true })
    .description(help.list)
    .option(...folderFlag)
    .addOption(
      createChoiceOption('--format <format>', 'output format', ['table', 'json']).default('table'),
    )
    .action(async (flags: CodeFlags & { readonly format: string }) => {
      const rows = await Promise.all(list(flags));
      if (flags.format === 'json') return console.log(JSON.stringify(rows, null, 2));
      for (const { columns, cellsOf, note } of tables) {
        const body = rows.map(cellsOf).filter((cells) => cells !== null);
        console.log(boxedTable([Object.keys(columns), ...body], Object.values(columns)));
        if (note !== undefined) console.log(note);
      }
    });
  command
    .command('check')
    .argument('<file>', help.file)
    .description(`${help.check} (stops code that is stuck for ${CHECK_LIMIT} s of CPU time)`)
    .action(async (file: string) => {
      const findings = await check(file);
      for (const { line } of findings) console.log(`${file}: ${line}`);
      const isGood = findings.every(({ isHarmless }) => isHarmless);
      if (isGood) console.log(`${file}: no problems found`);
      done(isGood ? 0 : 1);
    });
  return command;
}
