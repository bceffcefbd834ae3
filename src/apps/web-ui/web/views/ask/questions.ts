/** Defines the questions: their settings, and the simulations that answer them. */

import type { UnknownRecord } from '../../../../../base/schema/record.ts';
import { SETTINGS as SCUTTLEBUTT } from '../../../../../simulator/model/protocols/builtin/scuttlebutt/parameters.ts';
import { SETTINGS as SWIM } from '../../../../../simulator/model/protocols/builtin/swim/parameters.ts';
import { MAX_DATAGRAM_BYTES } from '../../../../../simulator/model/time/settings.ts';
import type { TimedOptions } from '../../../../library/options.ts';
import {
  BROADCAST_CHARTS,
  type Chart,
  CRASH_CHARTS,
  CRASH_COMPARED,
  withoutSuspicions,
} from './outcome-charts.ts';
import {
  type QuestionInput,
  resolveValues,
  type Setting,
  type Values,
  valueText,
} from './question-input.ts';
import type { Side } from './run-timed.ts';

/** The simulations to run for the settings that the user has chosen. */
export interface Lineup {
  readonly sides: readonly Side[];
  readonly charts: readonly Chart[];
  /**
   * Describes how the second simulation differs from the first, such as "a mesh of 4 instead of 8". Set only if two
   * values of a setting are compared.
   */
  readonly change?: string;
}

/** A question that is answered by simulations in the browser. */
export interface Question {
  readonly settings: readonly Setting[];
  /** Example settings to start from, as a map from link text to URL query string. */
  readonly examples: Readonly<Record<string, string>>;
  /** Returns the simulations (sides) to run for these setting values, one per protocol. */
  sides(values: Values, isCompared: boolean): Side[];
  /** Returns the charts for these simulations. */
  charts(sides: readonly Side[]): readonly Chart[];
  /** Returns notes on what is simulated, and on what the results do not account for. */
  notes(sides: readonly Side[]): string[];
}

const nodes = (defaultValue: number): Setting => ({
  name: 'nodes',
  label: 'Nodes',
  phrase: '# nodes',
  defaultValue,
  stops: [5, 10, 20, 30, 50, 100, 200, 300, 500, 750, 1000, 1500, 2000],
});
const latency = (defaultValue: number): Setting => ({
  name: 'latency',
  label: 'Latency, one way',
  phrase: 'a latency of #',
  unit: 'ms',
  defaultValue,
  stops: [0.1, 0.5, 1, 2, 5, 10, 20, 30, 50, 75, 100, 150, 200, 300, 500],
});
const LOSS: Setting = {
  name: 'loss',
  label: 'Lost messages',
  phrase: '# loss',
  unit: '%',
  defaultValue: 0,
  stops: [0, 0.5, 1, 2, 5, 10, 15, 20, 30, 40, 50],
};

function toNetworkOptions({ nodes, latency, loss }: Values, faults?: TimedOptions['faults']) {
  const all = { ...(loss !== 0 && { loss: Number((Number(loss) / 100).toFixed(5)) }), ...faults };
  return {
    nodes: Number(nodes),
    latency: `${latency}ms`,
    ...(Object.keys(all).length > 0 && { faults: all }),
  };
}

const PRESET_PARAMETERS = ['probeInterval', 'probeTimeout', 'suspicionMult'] as const;

function presetValue(name: (typeof PRESET_PARAMETERS)[number], { preset }: Values): number {
  const presets: Readonly<Record<string, UnknownRecord>> = SWIM.presets;
  return Number(presets[preset]?.[name] ?? SWIM.parameters[name].default);
}

/** Without a preset, the question is about SWIM. */
const protocolOf = ({ preset }: Values): string =>
  Object.hasOwn(SCUTTLEBUTT.presets, preset) ? 'scuttlebutt' : 'swim';

/** Whether the user can tune this protocol. Two presets are compared unmodified. */
const isTunable = (protocol: string, { given, other }: QuestionInput): boolean =>
  other?.name !== 'preset' && protocolOf(given) === protocol;

/** Creates a setting whose default value comes from the selected SWIM preset. */
const presetSetting = (name: (typeof PRESET_PARAMETERS)[number]) => ({
  name,
  defaultValue: (before: Values) => presetValue(name, before),
  matters: (input: QuestionInput) => isTunable('swim', input),
});

const CRASH: Question = {
  settings: [
    nodes(100),
    latency(1),
    LOSS,
    {
      name: 'preset',
      label: 'Preset',
      phrase: 'the preset #',
      defaultValue: 'lan',
      choices: {
        lan: 'LAN',
        wan: 'WAN',
        local: 'Local',
        'consul-lan': 'Consul LAN',
        'consul-wan': 'Consul WAN',
        quickwit: 'Quickwit',
        cassandra: 'Cassandra',
      },
      resets: [...PRESET_PARAMETERS, 'threshold'],
    },
    {
      ...presetSetting('probeInterval'),
      label: 'Probe interval',
      phrase: 'a probe every #',
      unit: 'ms',
      stops: [200, 300, 500, 750, 1000, 1500, 2000, 3000, 5000, 10_000],
    },
    {
      ...presetSetting('probeTimeout'),
      label: 'Probe timeout',
      phrase: 'a probe timeout of #',
      unit: 'ms',
      stops: [50, 100, 200, 300, 500, 750, 1000, 2000, 3000, 5000],
    },
    {
      ...presetSetting('suspicionMult'),
      label: 'Suspicion multiplier',
      phrase: 'a suspicion multiplier of #',
      stops: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10],
    },
    {
      name: 'threshold',
      label: 'Phi threshold',
      phrase: 'a phi threshold of #',
      defaultValue: SCUTTLEBUTT.parameters.threshold.default,
      stops: [1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 14, 16],
      matters: (input) => isTunable('scuttlebutt', input),
    },
  ],
  examples: {
    '500 nodes': 'nodes=500',
    'WAN instead of LAN': 'latency=50&preset=lan,wan',
    'Shorter suspicion on a lossy network': 'nodes=30&loss=30&suspicionMult=4,1',
    'SWIM or Scuttlebutt?': 'nodes=32&loss=10&preset=lan,quickwit',
    'A lower phi threshold': 'nodes=32&loss=10&preset=quickwit&threshold=8,4',
  },
  sides(values) {
    const changed = PRESET_PARAMETERS.filter((name) => values[name] !== presetValue(name, values));
    const parameters = Object.fromEntries(
      changed.map((name) => [name, name === 'suspicionMult' ? values[name] : `${values[name]}ms`]),
    );
    if (values.threshold !== SCUTTLEBUTT.parameters.threshold.default)
      parameters.threshold = values.threshold;
    const network = toNetworkOptions(values, { crash: { count: 1, at: '10s' } });
    const preset = `${values.preset}`;
    const protocol = protocolOf(values);
    const options = { protocol, ...network, preset, parameters, repetitions: 20, seed: 1 };
    return [{ label: protocol === 'swim' ? 'SWIM' : 'Scuttlebutt', options }];
  },
  charts(sides) {
    const charts = sides.length > 1 ? CRASH_COMPARED : CRASH_CHARTS;
    return sides.every(({ options }) => options.protocol === 'swim')
      ? charts
      : withoutSuspicions(charts);
  },
  notes(sides) {
    const uses = (name: string): boolean =>
      sides.some(({ options }) => options.protocol === name || options.preset === name);
    return [
      'In each run, one node crashes.',
      uses('swim') && 'SWIM runs as implemented in the memberlist library.',
      uses('scuttlebutt') &&
        'Scuttlebutt has no suspicions: each node judges the heartbeats of the others with a phi accrual detector.',
      uses('quickwit') &&
        'Quickwit uses the chitchat library. Its datagrams travel in fragments of up to 1,500 bytes. The loss applies to each fragment, and a datagram arrives only if all of them do.',
      uses('cassandra') &&
        'Cassandra gossips over TCP, which retransmits lost packets. Retransmissions take time, but are not included in the byte counts.',
      'Losses are independent of each other. In a real network, bursts of loss and overloaded nodes cause more false alarms. Byte counts exclude transport headers and assume no compression.',
    ].filter((note) => note !== false);
  },
};

const PROTOCOLS = {
  flood: 'flooding',
  gossipsub: 'gossipsub',
  plumtree: 'Plumtree',
  'push-pull': 'push-pull',
};

/** Push-pull sends an item in one datagram, whereas the others use streams. */
function canCarry(protocol: string, kilobytes: number): boolean {
  return protocol !== 'push-pull' || kilobytes * 1000 <= MAX_DATAGRAM_BYTES;
}

const choosesProtocol = ({ other }: QuestionInput) => other !== undefined && other.name !== 'mesh';

const BROADCAST: Question = {
  settings: [
    {
      name: 'protocol',
      label: 'Protocol',
      defaultValue: 'gossipsub',
      choices: PROTOCOLS,
      matters: choosesProtocol,
    },
    nodes(100),
    latency(50),
    LOSS,
    {
      name: 'size',
      label: 'Item size',
      phrase: 'items of #',
      unit: 'kB',
      defaultValue: 1,
      stops: [0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000],
    },
    {
      name: 'upload',
      label: 'Upload',
      phrase: 'an upload of #',
      unit: 'Mbit/s',
      defaultValue: 100,
      stops: [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 10_000],
    },
    {
      name: 'mesh',
      label: 'Mesh size of gossipsub',
      phrase: 'a mesh of #',
      defaultValue: 6,
      stops: [2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 14, 16],
      matters: (input) =>
        !choosesProtocol(input) || (input.given.protocol ?? 'gossipsub') === 'gossipsub',
    },
  ],
  examples: {
    'A mesh of 4 instead of 8': 'mesh=8,4',
    'Large items on slow links': 'size=200&upload=10',
    'Plumtree with and without loss': 'protocol=plumtree&loss=0,10',
  },
  sides: (values, isCompared) =>
    Object.entries(PROTOCOLS)
      .filter(([protocol]) =>
        isCompared ? protocol === values.protocol : canCarry(protocol, Number(values.size)),
      )
      .map(([protocol, label]) => ({
        label,
        isUnranked: !isCompared && protocol === 'push-pull',
        options: {
          protocol,
          ...toNetworkOptions(values),
          itemSize: `${values.size}kB`,
          upload: `${values.upload}Mbit`,
          ...(protocol === 'gossipsub' && { parameters: { d: values.mesh } }),
          // Push-pull spreads a single rumor, from a new source node in each run. The command `gossip run` uses the
          // same setup when it compares push-pull with broadcast protocols.
          ...(protocol === 'push-pull' && ({ start: 'source' } as const)),
          repetitions: 10,
          seed: 1,
        },
      })),
  charts: () => BROADCAST_CHARTS,
  notes(sides) {
    const protocols = sides.map(({ options }) => options.protocol);
    const hasStreams = protocols.some((protocol) => protocol !== 'push-pull');
    const hasLoss = sides.some(({ options }) => options.faults?.loss !== undefined);
    return [
      hasStreams &&
        'Each node is connected to up to 20 peers, over TCP with slow start. In each run, random nodes publish a total of 20 items, one every 3 s.',
      protocols.includes('plumtree') &&
        'Plumtree floods the first item in order to build its broadcast tree.',
      protocols.includes('push-pull') &&
        `${hasStreams ? 'Push-pull has a different workload, so it is not ranked' : 'With push-pull'}: each node knows all other nodes and calls one of them every 200 ms, and each run spreads a single item. Bytes are counted only until all nodes have the item, but real nodes would keep sending.`,
      hasStreams &&
        hasLoss &&
        'TCP retransmits lost packets between peers. Retransmissions take time, but are not included in the byte counts.',
      'Byte counts exclude transport headers.',
    ].filter((note) => note !== false);
  },
};

/** The questions, keyed by their names in the URL. */
export const QUESTIONS = { crash: CRASH, broadcast: BROADCAST } as const;

/**
 * Returns the simulations to run. Normally there is one for each protocol of the question. If the user compares two
 * values of a setting, there is one for each value.
 */
export function createLineup({ settings, sides, charts }: Question, input: QuestionInput): Lineup {
  const both = [resolveValues(settings, input), resolveValues(settings, input, true)];
  const setting = settings.find(({ name }) => name === input.other?.name);
  const toLineup = (all: Side[]): Lineup => ({ sides: all, charts: charts(all) });
  if (setting === undefined) return toLineup(sides(both[0], false));
  const texts = both.map((values) => valueText(setting, values[setting.name]));
  if (texts[0] === texts[1]) return toLineup(sides(both[0], true));
  const pair = both.map((values) => sides(values, true)[0]);
  if (pair[0].label !== pair[1].label) {
    const named = pair.map(({ label, options }, at) => ({
      label: `${label} (${texts[at]})`,
      options,
    }));
    return { ...toLineup(named), change: `${named[1].label} instead of ${named[0].label}` };
  }
  const phrases = texts.map((text) => setting.phrase!.replace('#', text));
  return {
    ...toLineup(
      pair.map((side, at) => ({ ...side, label: phrases[at].replace(/^(an?|the) /, '') })),
    ),
    change: `${phrases[1]} instead of ${texts[0]}`,
  };
}
