/**
 * Describes the available strategies and protocols, for the commands `gossip strategies` and `gossip protocols` and for
 * the manual.
 */

import { GossipError, type Message, msg, withPlace } from '../../../base/errors/index.ts';
import { isModuleFile } from '../../../base/plugins/index.ts';
import { amountText, durationText } from '../../../base/schema/units.ts';
import type { LoadedProtocol } from '../../../simulator/model/protocols/index.ts';
import type { Protocol } from '../../../simulator/model/protocols/protocol.ts';
import { writtenValue } from '../../../simulator/model/protocols/timed-parameters.ts';
import {
  isMembership,
  isTimedProtocol,
  type TimedDefaults,
  type TimedParameter,
  type TimedProtocol,
} from '../../../simulator/model/protocols/timed-protocol.ts';
import { DEFAULT_MTU } from '../../../simulator/model/time/settings.ts';
import { resolveProtocolDefaults } from '../../../simulator/plan/model/workload.ts';
import { openProtocols, openStrategies } from '../../../simulator/plugins/index.ts';
import {
  type DescribedStrategy,
  describeStrategy,
  type ParameterSchema,
} from '../../../strategies/index.ts';

/** An algorithm, as `gossip strategies --format json` prints it. */
export type StrategyRow = Omit<DescribedStrategy, 'memory'>;

/** Returns the built-in algorithms, and the algorithms that the custom strategies in these folders define. */
export function listStrategies(folders: readonly string[]): Promise<StrategyRow[]> {
  const strategies = openStrategies(folders);
  return Promise.all(
    strategies.names().map(async (name) => {
      const { memory: _, ...row } = await describeStrategy(strategies, name);
      return row;
    }),
  );
}

/** Returns the strategies among these algorithms that have no versions with memory. */
export function listWithoutMemory(algorithms: readonly StrategyRow[]): string[] {
  const names = algorithms.map(({ name }) => name);
  return names.filter((name) => !name.endsWith('_memory') && !names.includes(`${name}_memory`));
}

/** Formats a parameter of a strategy with its bounds and its default: "factor > 0 (1.5)". */
export function describeStrategyParameter([name, schema]: [string, ParameterSchema]): string {
  if (schema.type === 'string') return `${name} ${schema.enum.join('|')} (${schema.default})`;
  const low =
    schema.exclusiveMinimum !== undefined ? `> ${schema.exclusiveMinimum}` : schema.minimum;
  const bounds = schema.maximum === undefined ? low : `${low}..${schema.maximum}`;
  return bounds === undefined
    ? `${name} (${schema.default})`
    : `${name} ${bounds} (${schema.default})`;
}

/** The optional features of a protocol, and the flags that enable them. */
const FEATURES = {
  synchronous: '--schedule synchronous',
  fanOut: '--fan-out',
  interest: '--interest',
} as const;

/**
 * Returns the built-in protocols and the custom ones in these folders. A .wasm file that is not a working program is
 * left out with a warning, because it may be a library that a script loads.
 */
export async function listProtocols(
  folders: readonly string[],
  warn: (text: Message) => void = () => {},
): Promise<ProtocolRow[]> {
  const protocols = openProtocols(folders);
  const rows: ProtocolRow[] = [];
  for (const name of protocols.names()) {
    try {
      rows.push(describeProtocol(await protocols.load(name)));
    } catch (error) {
      if (!(error instanceof GossipError && isModuleFile(protocols.fileOf(name)))) throw error;
      warn(msg`${name} is not listed: ${withPlace(error)}`);
    }
  }
  return rows;
}

function describeProtocol(loaded: LoadedProtocol): ProtocolRow {
  const { name, protocol } = loaded;
  if (isTimedProtocol(protocol)) return timedRow(loaded, protocol);
  const { summary, speakers, aggregates, keepsMean = false, supports } = protocol;
  return { name, summary, speakers, aggregates, keepsMean, supports };
}

/** Returns the aggregates that an exchange protocol computes, and the flags that it supports. */
export function describeFeatures({ aggregates, keepsMean, supports }: ProtocolRow): {
  computed: string[];
  features: string[];
} {
  return {
    computed: aggregates.map((aggregate) =>
      aggregate === 'mean' && !keepsMean ? 'mean (approx.)' : aggregate,
    ),
    features: (['synchronous', 'fanOut', 'interest'] as const)
      .filter((feature) => supports[feature])
      .map((feature) => FEATURES[feature]),
  };
}

/**
 * One protocol in the output of `gossip protocols`. The fields `speakers`, `aggregates` and `supports` only apply to
 * exchange protocols. For a timed protocol, `speakers` is null, `aggregates` is empty, and all fields of `supports` are
 * false.
 */
export interface ProtocolRow
  extends Pick<Protocol, 'summary' | 'aggregates' | 'keepsMean' | 'supports'> {
  readonly name: string;
  readonly speakers: Protocol['speakers'] | null;
  /** Present only for a timed protocol. All durations in it are in milliseconds. */
  readonly timed?: Required<
    Pick<TimedProtocol, 'parameters' | 'presets' | 'warmUp' | 'kinds' | 'counters'>
  > & {
    /**
     * Present only for a membership protocol. `views` says whether each node tracks all other nodes or only some.
     * `defaults` are the default settings if no preset is chosen, and `presetDefaults` are the default settings for
     * each preset.
     */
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
  const defaults = (preset?: string) => resolveProtocolDefaults(loaded, { preset, parameters: {} });
  const membership = !isMembership(protocol)
    ? undefined
    : {
        views: protocol.membership.views,
        defaults: defaults(),
        presetDefaults: Object.fromEntries(
          Object.keys(presets).map((preset) => [preset, defaults(preset)]),
        ),
      };
  return {
    name: loaded.name,
    summary,
    speakers: null,
    aggregates: [],
    keepsMean: false,
    supports: { synchronous: false, fanOut: false, interest: false },
    timed: { parameters, presets, warmUp, kinds, counters, membership },
  };
}

/** Returns the description of a parameter, followed by any aliases that the description does not already mention. */
function describeParameter({ description, aliases = [] }: TimedParameter): string {
  const words = description.split(/\W+/);
  const others = aliases.filter((alias) => !words.includes(alias));
  return others.length === 0 ? description : `${description}; also called ${others.join(', ')}`;
}

/**
 * The configurable settings of a timed protocol, as text. Values are written as the user would type them on the command
 * line.
 */
export interface DescribedSettings {
  readonly parameters: readonly (readonly [setting: string, meaning: string])[];
  readonly presets: readonly (readonly [flag: string, values: string])[];
  /** The default values that a membership protocol sets for flags such as --warm-up. Empty for other protocols. */
  readonly flags: string;
}

/** Describes the parameters, the presets and the defaults of a timed protocol. */
export function describeSettings(timed: NonNullable<ProtocolRow['timed']>): DescribedSettings {
  const { parameters, presets, warmUp, membership } = timed;
  const setting = (name: string, value: number | boolean) =>
    `${name}=${writtenValue(parameters[name], value)}`;
  const defaults = defaultTexts(warmUp, membership?.defaults);
  return {
    parameters: Object.entries(parameters).map(([name, parameter]) => [
      setting(name, parameter.default),
      describeParameter(parameter),
    ]),
    presets: Object.entries(presets).map(([preset, values]) => {
      const settings = Object.entries(values).map(([name, value]) => setting(name, value!));
      const flags = defaultTexts(warmUp, membership?.presetDefaults[preset]);
      const changes = [settings.join(' '), ...flags.filter((flag) => !defaults.includes(flag))];
      return [`--preset ${preset}`, changes.filter(Boolean).join(', ') || 'the defaults'];
    }),
    flags: defaults.filter((flag) => flag !== mtuText(DEFAULT_MTU)).join(', '),
  };
}

const mtuText = (bytes: number) => `--mtu ${amountText(bytes, 'size')}`;
const timeText = (milliseconds: number) => durationText(milliseconds * 1000);

function defaultTexts(warmUp: number, defaults?: TimedDefaults): string[] {
  if (defaults === undefined) return [];
  const { items, itemBytes, streamTimeout, afterFaults } = defaults as Required<TimedDefaults>;
  return [
    `--warm-up ${timeText(defaults.warmUp ?? warmUp)}`,
    `--items ${items}`,
    `--item-size ${amountText(itemBytes, 'size')}`,
    `--stream-timeout ${timeText(streamTimeout)}`,
    mtuText(defaults.mtu ?? DEFAULT_MTU),
    `--duration until at least ${timeText(afterFaults)} after the last fault`,
  ];
}
