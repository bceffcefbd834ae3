/** The flags that set the fields of a Simulation. They are derived from the `SETTINGS` table. */

import { type Command, InvalidArgumentError, Option } from 'commander';
import * as z from 'zod';
import { isList } from '../../../base/schema/index.ts';
import type { Settings } from '../../../base/schema/record.ts';
import { toRecord } from '../../../base/schema/record.ts';
import { toBoolean } from '../../../base/text/index.ts';
import { expandRange, splitValues } from '../../../simulator/model/notation/lists.ts';
import { toFlag } from '../../../simulator/model/notation/to-flags.ts';
import {
  formatSettingHelp,
  namesWhere,
  SETTINGS,
  type Setting,
  type SettingName,
  settingsWhere,
  unwrapSchema,
} from '../../../simulator/model/settings.ts';
import { splitLatencies } from '../../../simulator/model/time/latency-list.ts';
import { parseParameterValue } from '../../../strategies/parameters.ts';
import { TOPICS, type Topic } from '../program/help/topics.ts';
import { FAULT_FLAGS, toFaults } from './fault-flags.ts';
import { listFlag, numberFlag, toNumber } from './flags.ts';

/**
 * The flags for Simulation settings, as commander parses them. A flag that was given several values is an array. Only
 * their syntax has been checked: `parseRequest` validates the values.
 */
export interface SettingFlags
  extends Readonly<Partial<Record<Exclude<SettingName, 'algorithm' | 'communities'>, unknown>>> {
  readonly algorithm?: readonly string[];
  readonly parameter?: Record<string, (number | string)[]>;
  /** It is split at commas later, because it may be the name of a file or attribute that contains a comma. */
  readonly communities?: string;
}

/** The syntax, help text and parser of a flag. */
type Flag = readonly [flag: string, help: string, parse: (text: string, before: never) => unknown];

/** The flags that need a special syntax, because the value of their setting is not a single word or number. */
const SYNTAX: Readonly<Partial<Record<SettingName, readonly Flag[]>>> = {
  algorithm: [['--strategy, --algorithm <a,b,…>', formatSettingHelp(SETTINGS.algorithm), listFlag]],
  parameters: [
    [
      '--parameter <name=x,…>',
      'parameter of a custom strategy, or of a broadcast or membership protocol',
      parameterFlag,
    ],
  ],
  interest: [
    [
      '--interest <after,by,k>',
      'when a node stops spreading a rumor: "feedback,counter,2" stops after 2 exchanges in a row with nodes that already knew the rumor; "blind,counter,2" stops after any 2 exchanges; "feedback,coin,2" stops with probability 1/2 after each exchange with a node that already knew the rumor; "blind,coin,2" stops with probability 1/2 after any exchange (one rule only; default: never)',
      interestFlag,
    ],
  ],
  clock: [
    [
      '--clock <rate>',
      'with --schedule asynchronous, the rate at which each node takes turns: 1 gives every node one turn per round on average; "degree" uses the degree of each node as its rate; any other name, such as "speed", takes the rate from the node attribute of that name (default: 1)',
      String,
    ],
  ],
  // These flags cover only some of the faults that a Simulation resource can describe.
  faults: FAULT_FLAGS.map(([flag, help, parse]) => [flag, help, repeatable(listParser(parse))]),
  until: [
    [
      '--until <rule>',
      'when a run ends: the rule "all" waits until every node agrees, including nodes that are down; rounds=3 waits until the nodes agree for 3 rounds in a row; coverage=0.99 waits until that share of the nodes has the final value; fixed=50 stops after 50 rounds (default: when all running nodes agree)',
      listParser(untilFlag),
    ],
  ],
  latency: [['--latency <delay>', flagHelp(SETTINGS.latency), listParser(String, splitLatencies)]],
  source: [['--source <nodes>', flagHelp(SETTINGS.source), String]],
  communities: [
    [
      '--communities <which>',
      'how to assign nodes to communities: "louvain" detects the communities; "planted" uses the communities that are stored with the graph; a file, such as groups.csv, lists the community of each node; any other name, such as "club", groups the nodes by the attribute of that name (default: louvain)',
      String,
    ],
  ],
};

const WITH_FLAGS = settingsWhere(({ flag }) => flag !== null);

const FLAGS = new Map(
  WITH_FLAGS.flatMap(([name, setting]) => SYNTAX[name] ?? [plainFlag(name, setting)]).map(
    (flag) => [new Option(flag[0]).attributeName(), flag],
  ),
);

/** The attribute names under which commander stores the setting flags. */
export const SETTING_FLAGS = [...FLAGS.keys()];

/** The settings to show under each help topic. A setting that is not listed here appears under the topic `runs`. */
const SETTINGS_BY_TOPIC: Readonly<Partial<Record<Topic, readonly SettingName[]>>> = {
  graphs: ['nodes', 'peers', 'nodeTable', 'connect', 'orderNodes', 'communities'],
  algorithms: [
    'algorithm',
    'factor',
    'favor',
    'priorPartnerFactor',
    'weightingParamA',
    'measureDecimals',
  ],
  messages: [
    'protocol',
    'preset',
    'parameters',
    'aggregate',
    'fanOut',
    'interest',
    'beta',
    'gamma',
    'schedule',
    'clock',
    'runningFor',
    'period',
  ],
  values: ['start', 'source', 'sources', 'redraw', 'randomInitialization'],
  faults: ['faults'],
  network: namesWhere(({ topic }) => topic === 'network'),
  workload: namesWhere(({ topic }) => topic === 'workload'),
  output: ['visualize'],
};

/**
 * Adds the setting flags that belong to a help topic. Options that the caller adds afterwards appear under the same
 * topic.
 *
 * @param only the attribute names of the flags that the command has, such as `fanOut` and `loss`
 * @param help by the same names, for flags that mean something else than in `gossip run`
 */
export function settingOptions(
  command: Command,
  topic: Topic,
  only: readonly string[] = SETTING_FLAGS,
  help: Readonly<Record<string, string>> = {},
): Command {
  const listed = Object.values(SETTINGS_BY_TOPIC).flat();
  const names =
    SETTINGS_BY_TOPIC[topic] ??
    WITH_FLAGS.map(([name]) => name).filter((name) => !listed.includes(name));
  command.optionsGroup(TOPICS[topic]);
  for (const name of names.flatMap(listAttributeNames))
    if (only.includes(name)) command.addOption(createSettingOption(name, help[name]));
  return command;
}

/** Creates the setting flag with this attribute name. */
export function createSettingOption(name: string, ownHelp?: string): Option {
  const [flag, help, parse] = FLAGS.get(name)!;
  return new Option(flag, ownHelp ?? help).argParser(parse as (text: string) => unknown);
}

/** Converts the flags to the settings of a request. It is the inverse of `toFlags`. */
export function toSettings(flags: SettingFlags): Settings {
  const given = SETTING_FLAGS.map((name): [string, unknown] => [
    name,
    toRecord(flags)[name],
  ]).filter(([, value]) => value !== undefined);
  const faultFlags = listAttributeNames('faults');
  const { faults, others = [] } = Object.groupBy(given, ([name]) =>
    faultFlags.includes(name) ? 'faults' : 'others',
  );
  return {
    ...Object.fromEntries(
      others.map(([name, value]) => [name === 'parameter' ? 'parameters' : name, value]),
    ),
    ...(faults && { faults: toFaults(Object.fromEntries(faults) as Record<string, unknown[]>) }),
  };
}

/** Returns the attribute names under which commander stores the flags of a setting. */
export function listAttributeNames(setting: SettingName): string[] {
  return SYNTAX[setting]?.map(([flag]) => new Option(flag).attributeName()) ?? [setting];
}

function flagHelp(setting: Setting): string {
  return formatSettingHelp(setting).replace(/^with (\w+): /, 'with --$1 ');
}

/** Derives a flag from the schema of a setting. */
function plainFlag(name: string, setting: Setting): Flag {
  const values = unwrapSchema(setting);
  const flag = (value: string) => `${toFlag(name)} <${setting.flag ?? value}>`;
  const help = flagHelp(setting);
  if (values instanceof z.ZodEnum) {
    const words = values.options.map(String);
    return [
      flag(name[0]),
      help.replace(/\(default: /, `(${words.join(', ')}; default: `),
      Object.assign(listParser(String), { words }),
    ];
  }
  if (values instanceof z.ZodBoolean)
    return [`${toFlag(name)} [boolean]`, help, listParser(toBoolean)];
  if (isList(values)) return [flag('x,…'), help, sweepFlag];
  if (values instanceof z.ZodNumber)
    return [flag(values.isInt ? 'n' : 'x'), help, listParser(toNumber)];
  return [flag(setting.dimension ?? 'name'), help, listParser(String)];
}

/**
 * Returns a parser for a comma-separated list. For a single item, the parser returns the value itself instead of an
 * array.
 */
function listParser(
  parse: (text: string) => unknown,
  split: (text: string) => string[] = splitValues,
) {
  return (text: string): unknown => {
    const items = split(text);
    if (items.includes(''))
      throw new InvalidArgumentError('It has an empty item: remove the extra comma.');
    return items.length === 1 ? parse(items[0]) : items.map((item) => parse(item));
  };
}

/** Returns a parser that collects the value of each occurrence of a flag. */
function repeatable(parse: (text: string) => unknown) {
  const collect = (text: string, before: readonly unknown[] = []) => [...before, parse(text)];
  return Object.assign(collect, { isRepeatable: true });
}

/** Parses the values of a strategy parameter. Repeating the flag appends to the list. */
function sweepFlag(text: string, before: readonly unknown[] = []): unknown[] {
  return [...before, ...splitValues(text).map(toNumber)];
}

/** Parses name=value[,value…] into a record of lists. Repeating the flag appends to the lists. */
function parameterFlag(
  text: string,
  before: Record<string, (number | string)[]> = {},
): Record<string, (number | string)[]> {
  const [name, values, ...others] = text.split('=');
  if (!name || !values || others.length > 0) {
    throw new InvalidArgumentError('It must be name=value or name=value,value.');
  }
  const more = splitValues(values).map(parseParameterValue);
  return { ...before, [name]: [...(Object.hasOwn(before, name) ? before[name] : []), ...more] };
}

/** Parses a value of the form after,by,k. The schema of the spec validates `after` and `by`. */
function interestFlag(text: string): { after: string; by: string; k: number } {
  const [after, by, k, ...others] = text.split(',').map((part) => part.trim());
  if (!k || others.length > 0 || expandRange(k) !== null) {
    throw new InvalidArgumentError(
      'It must have three parts, such as feedback,counter,2. To compare several rules, write a study file with a setting such as "interest: {k: 1..4}".',
    );
  }
  return { after, by, k: Number(k) };
}

function untilFlag(text: string): Record<string, number | string> {
  if (text === 'all' || text === 'up') return { among: text };
  const [, name, value] = /^(rounds|coverage|fixed)=([\d.]+)$/.exec(text.trim()) ?? [];
  if (value !== undefined) return { [name]: numberFlag(value) };
  throw new InvalidArgumentError('It must be all, rounds=3, coverage=0.99 or fixed=50.');
}
