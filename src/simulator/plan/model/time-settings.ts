/**
 * Determines whether a simulation is round-based or timed, which settings each mode allows, and the defaults of timed
 * simulations.
 */

import { type Message, msg, offer, setting } from '../../../base/errors/index.ts';
import {
  amountText,
  durationText,
  microseconds,
  parseAmount,
  sizeInBytes,
} from '../../../base/schema/units.ts';
import type { LoadedStrategy, Parameters } from '../../../strategies/index.ts';
import { checkFault, hasNewAddress, listFaults } from '../../model/faults/fault-list.ts';
import { findTimedOnlyFault } from '../../model/faults/fault-spec.ts';
import type { LoadedProtocol, TimedProtocol } from '../../model/protocols/index.ts';
import { isProgram } from '../../model/protocols/program-context.ts';
import { TYPICAL_PROTOCOLS } from '../../model/protocols/protocols.ts';
import { parseTimedValues } from '../../model/protocols/timed-parameters.ts';
import { isMembership, isTimedProtocol } from '../../model/protocols/timed-protocol.ts';
import {
  appliesIn,
  type Mode,
  SETTINGS,
  type Setting,
  type SimulationSpec,
  settingsWhere,
} from '../../model/settings.ts';
import {
  DEFAULT_ITEM_BYTES,
  DEFAULT_PERIODS,
  type Latency,
  MAX_DATAGRAM_BYTES,
  MAX_LIVE_MESSAGE_BYTES,
  MAX_TIME_MICROS,
  type TimeSettings,
} from '../../model/time/settings.ts';
import type { TimedKind } from '../../record/timed-outcomes.ts';
import {
  ADDED_PARAMETERS,
  CORRECTIONS,
  hasFormerWindows,
  hasLateResets,
  hasRandomPhases,
  hasTcpPreset,
  ignoresMtu,
} from '../rules.ts';
import { toCodeOrigin } from './behavior.ts';
import { faultTimes } from './fault-times.ts';
import { latestFault, resolveProtocolDefaults, resolveWorkload, specError } from './workload.ts';

interface Planned {
  readonly spec: SimulationSpec;
  readonly protocol: LoadedProtocol;
  readonly timedKind?: TimedKind;
  readonly rules: number;
  readonly runGraphs?: number;
  readonly limitsDatagrams?: true;
}

/** The default latency for a broadcast protocol, except in live runs. */
export const DEFAULT_LATENCY = '50ms';
const MAKE_TIMED_OR = offer`make the simulation timed by adding ${{ latency: DEFAULT_LATENCY }}, or `;
const DEFAULT_ITEM_SIZE = amountText(DEFAULT_ITEM_BYTES, 'size');
/** Maximum item size in a live run, in bytes. It leaves room in a message for the protocol's overhead. */
const MAX_LIVE_ITEM_BYTES = MAX_LIVE_MESSAGE_BYTES - 1024;

/**
 * Returns how a spec runs with the given protocol: in rounds, as timed exchanges or as timed broadcasts. The spec need
 * not be planned yet.
 */
export function inferModeWith(
  spec: Partial<SimulationSpec>,
  protocol: LoadedProtocol['protocol'],
): Mode {
  if (isTimedProtocol(protocol)) return 'broadcasts';
  const hasTimedSetting = spec.live || (spec.latency ?? spec.regions ?? spec.period) !== undefined;
  return hasTimedSetting ? 'exchanges' : 'rounds';
}

/**
 * Fills in the defaults of a timed simulation. The spec is unchanged if it is round-based, or if it already sets all
 * fields that have such defaults.
 *
 * @throws GossipError `input` if a setting does not apply to the protocol, or the times are inconsistent
 */
export function withTime(
  spec: SimulationSpec,
  loaded: LoadedProtocol,
  algorithm: LoadedStrategy,
): SimulationSpec {
  const { name, protocol } = loaded;
  const mode = inferModeWith(spec, protocol);
  if (spec.measurement !== undefined && !spec.live) {
    throw specError(
      'measurement',
      msg`${setting('measurement')} applies only to live runs: add ${setting({ live: true })}, or remove it`,
    );
  }
  for (const [field, declared] of settingsWhere((candidate) => !appliesIn(candidate, mode))) {
    if (spec[field] === undefined) continue;
    const defaultValue = declared.default ?? declared.schema.safeParse(undefined).data;
    if (JSON.stringify(spec[field]) === JSON.stringify(defaultValue)) continue;
    throw specError(field, describeInapplicableSetting(field, declared, mode, name));
  }
  checkFaultUnits(spec, mode);
  if (mode === 'rounds') return spec;
  checkAddresses(spec, loaded);
  const modeSettings =
    mode === 'broadcasts'
      ? resolveBroadcastSettings(spec, loaded, algorithm)
      : resolveExchangeSettings(spec);
  const timed = {
    ...spec,
    itemSize: spec.itemSize ?? DEFAULT_ITEM_SIZE,
    ...modeSettings,
  };
  if (spec.live && sizeInBytes(timed.itemSize!) > MAX_LIVE_ITEM_BYTES) {
    const maxItemSize = amountText(MAX_LIVE_ITEM_BYTES, 'size');
    throw specError(
      'itemSize',
      msg`${setting('itemSize')} is ${timed.itemSize!}, but a message in a live run is limited to ${amountText(MAX_LIVE_MESSAGE_BYTES, 'size')}, including its header: lower the item size (${setting({ itemSize: maxItemSize })}), or remove ${setting('live')} to simulate in memory`,
    );
  }
  return timed;
}

/**
 * Returns whether the datagrams of a new simulation are limited to what UDP can carry.
 *
 * @throws GossipError `input` if they are, and an exchange protocol would have to send larger ones
 */
export function checkDatagramLimit(spec: SimulationSpec, loaded: LoadedProtocol): boolean {
  if ((spec.mtu ?? 'none') === 'none' || hasTcpPreset({ spec, protocol: loaded })) return false;
  if (isTimedProtocol(loaded.protocol) || sizeInBytes(spec.itemSize!) <= MAX_DATAGRAM_BYTES)
    return true;
  const maxItemSize = amountText(MAX_DATAGRAM_BYTES, 'size');
  throw specError(
    'itemSize',
    msg`${setting('itemSize')} is ${spec.itemSize!}, but ${loaded.name} sends an item in one datagram, and UDP carries at most ${maxItemSize}: lower the item size (${setting({ itemSize: maxItemSize })}), choose a protocol that uses streams (${setting({ protocol: TYPICAL_PROTOCOLS.broadcast })}), or allow datagrams of any size (${setting({ mtu: 'none' })})`,
  );
}

function describeInapplicableSetting(
  field: string,
  declared: Setting,
  mode: Mode,
  protocol: string,
): Message {
  if (mode === 'rounds' && appliesIn(declared, 'exchanges')) {
    return msg`${setting(field)} has no meaning in a round-based simulation: ${MAKE_TIMED_OR}remove it`;
  }
  if (appliesIn(declared, 'broadcasts')) {
    return msg`${setting(field)} has no meaning for the exchange protocol ${protocol}: choose a broadcast protocol (${setting({ protocol: TYPICAL_PROTOCOLS.broadcast })}), or remove it`;
  }
  return mode === 'broadcasts'
    ? msg`${setting(field)} has no meaning for the broadcast protocol ${protocol}: remove it`
    : msg`${setting(field)} applies only to round-based simulations, but this simulation is timed: remove it`;
}

/**
 * Rejects fault times in the wrong unit: round-based simulations need rounds, and timed simulations need durations.
 * Also rejects timed-only faults in a round-based simulation.
 */
export function checkFaultUnits({ faults }: SimulationSpec, mode: Mode): void {
  const path = mode === 'rounds' ? findTimedOnlyFault(faults) : undefined;
  if (path !== undefined) {
    const field = `faults.${path.join('.')}`;
    // One flag sets all fields of a fault, so the field's name alone would rule out the whole fault.
    const kind = path.length > 1 ? `: this kind of ${path[0]}` : '';
    const fix =
      path[0] === 'schedule'
        ? 'use at most one fault of each kind'
        : msg`remove ${setting(`faults.${path[0]}`)}`;
    throw specError(
      field,
      msg`${setting(field)}${kind} has no meaning in a round-based simulation: ${MAKE_TIMED_OR}${fix}`,
    );
  }
  for (const { listed, field, value } of faultTimes({ faults })) {
    if ((typeof value === 'number') === (mode === 'rounds')) continue;
    const problem =
      mode === 'rounds'
        ? msg`${setting(field)}: ${value} is a duration, but the simulation runs in rounds: write a number of rounds${offer`, or make the simulation timed by adding ${{ latency: DEFAULT_LATENCY }}`}`
        : msg`${setting(field)}: ${value} has no unit, but the simulation is timed: add a unit, as in ${value}s`;
    checkFault(listed, () => {
      throw specError(field, problem);
    });
  }
}

/** Rejects a new address if the protocol would ignore it, and so would seem to cope with it. */
function checkAddresses({ faults }: SimulationSpec, { name, protocol }: LoadedProtocol): void {
  const listed = listFaults(faults).find(hasNewAddress);
  if (listed === undefined || (isMembership(protocol) && protocol.membership.addresses)) return;
  checkFault(listed, () => {
    throw specError(
      `${listed.path}.address`,
      msg`${setting(listed.path)} gives nodes a new address, but ${name} does not model addresses: remove the option "address", or choose a protocol that does (${setting({ protocol: TYPICAL_PROTOCOLS.fullViews })})`,
    );
  });
}

function resolveBroadcastSettings(
  spec: SimulationSpec,
  loaded: LoadedProtocol,
  algorithm: LoadedStrategy,
): Partial<SimulationSpec> {
  const { name } = loaded;
  const { picks } = loaded.protocol as TimedProtocol;
  if (!picks && algorithm.name !== 'default') {
    throw specError(
      'algorithm',
      msg`${setting('algorithm')} has no meaning for ${name}, which does not use a strategy to pick partners: remove it`,
    );
  }
  if (algorithm.strategy.learning !== undefined) {
    throw specError(
      'algorithm',
      msg`${algorithm.name} learns from pairwise exchanges, but the broadcast protocol ${name} has no exchanges: choose another algorithm, such as ${setting({ algorithm: 'default' })}`,
    );
  }
  if ((spec.start ?? 'source') !== 'source') {
    // Start values imply `start: values`, so the user may not have written the setting.
    const values = spec.start === 'values' ? ' and any start values' : '';
    throw specError(
      'start',
      msg`${setting({ start: spec.start })} has no meaning for the broadcast protocol ${name}, whose nodes publish items: remove it${values}; to select the publishing nodes, use ${setting('source')}`,
    );
  }
  if (isMembership(loaded.protocol)) rejectEdgeSettings(spec, name);
  const obstacle = spec.redraw === 'run' && explainOneGraph(spec, [algorithm]);
  if (obstacle) {
    throw specError(
      'redraw',
      msg`${setting({ redraw: 'run' })} would draw a graph for each run of ${name}, but ${obstacle}: remove it`,
    );
  }
  return {
    start: 'source',
    ...resolveWorkload(spec, loaded, resolveProtocolDefaults(loaded, spec)),
    latency: spec.latency ?? (spec.live ? '0ms' : DEFAULT_LATENCY),
  };
}

/**
 * Returns why the runs of a broadcast with these algorithms cannot each draw a graph, or null if they can.
 *
 * @param spec its `peers` must be resolved
 */
export function explainOneGraph(
  { peers, live }: SimulationSpec,
  algorithms: readonly LoadedStrategy[],
): string | null {
  if (peers === undefined) return 'its edges are not random, and each run draws its sources anyway';
  if (live) return 'live runs share one graph';
  const weighing = algorithms.find(({ base, sha256 }) => base !== 'default' || sha256 !== null);
  return weighing ? `${weighing.name} computes its weights for one graph` : null;
}

/**
 * Checks a setting for a protocol that ignores the graph's edges. If the value depends on edges, returns the fix to
 * suggest in the error. Otherwise returns undefined.
 */
function fixWithoutEdges(field: string, value: unknown): Message | undefined {
  if (field === 'peers' && value !== undefined) return 'remove it';
  if (field === 'connect' && value === 'edges') return 'remove it';
  if (field === 'source' && value === 'max-degree')
    return msg`name a node, or use ${setting({ source: 'random' })}`;
  return undefined;
}

function rejectEdgeSettings(spec: SimulationSpec, protocol: string): void {
  for (const [field, value] of Object.entries(spec)) {
    const fix = fixWithoutEdges(field, value);
    if (fix === undefined) continue;
    throw specError(
      field,
      msg`${setting({ [field]: value })} has no meaning for ${protocol}, whose nodes find their peers themselves and ignore the graph's edges: ${fix}`,
    );
  }
}

function resolveExchangeSettings(spec: SimulationSpec): Partial<SimulationSpec> {
  const { schedule, latency = '0ms', period = SETTINGS.period.assumed, warmUp = '0ms' } = spec;
  if (schedule !== 'ascending' && schedule !== 'asynchronous') {
    throw specError(
      'schedule',
      msg`${setting({ schedule })} has no meaning in a timed simulation: remove it to get one turn per period, or choose exponentially distributed times between turns (${setting({ schedule: 'asynchronous' })})`,
    );
  }
  const limit = Math.min(
    MAX_TIME_MICROS,
    latestFault(spec) + DEFAULT_PERIODS * microseconds(period),
  );
  const hasSource = (spec.source ?? spec.sources) !== undefined;
  return {
    latency,
    period,
    warmUp,
    duration: spec.duration ?? durationText(limit),
    ...(spec.start === undefined && hasSource && { start: 'source' }),
  };
}

/** Checks whether the spec can use `start: source` as its default. */
export function canStartAtSource(spec: Partial<SimulationSpec>): boolean {
  return spec.aggregate !== 'mean' && (spec.start ?? spec.randomInitialization) === undefined;
}

/** The network settings that depend on the graph. */
interface GraphNetwork {
  readonly latency: Latency;
  /** Each node's upload rate, in bits per second. Present only with the setting `upload: nodes`. */
  readonly uploads?: Float64Array;
  /** Whether the graph is complete with implicit edges: all nodes are neighbors, but no edges are stored. */
  readonly isComplete: boolean;
}

/** Returns the settings of a timed execution. */
export function createTimeSettings(
  { spec, protocol: loaded, timedKind, rules, runGraphs, limitsDatagrams }: Planned,
  execution: Parameters,
  { latency, uploads, isComplete }: GraphNetwork,
): TimeSettings {
  const { protocol } = loaded;
  const time = (text = '0ms') => microseconds(text);
  const { mtu = 'none' } = ignoresMtu({ spec, protocol: loaded }, rules) ? {} : spec;
  return {
    network: {
      latency,
      jitter: time(spec.jitter),
      upload: uploads ?? (spec.upload === undefined ? null : parseAmount(spec.upload, 'rate')),
      ...(spec.uplink && { uplink: spec.uplink }),
      ...(mtu !== 'none' && { mtu: sizeInBytes(mtu) }),
      ...(limitsDatagrams && { limitsDatagrams }),
      streams: spec.streams ?? SETTINGS.streams.default,
      streamTimeout: time(spec.streamTimeout),
      ...(hasFormerWindows(spec.streams, rules) && { hasFormerWindows: true }),
    },
    workload: isTimedProtocol(protocol)
      ? {
          kind: 'broadcast',
          protocol: toCodeOrigin(loaded),
          parameters: {
            ...parseTimedValues(protocol, { ...ADDED_PARAMETERS, ...execution }),
            ...(hasRandomPhases(spec, rules) && { hasRandomPhases: true }),
          },
          ...(spec.live && { counters: Object.keys(timedKind!.counters) }),
          items: spec.items!,
          interval: time(spec.itemInterval),
        }
      : { kind: 'exchanges', period: time(spec.period), isComplete },
    itemBytes: sizeInBytes(spec.itemSize!),
    warmUp: time(spec.warmUp),
    duration: time(spec.duration),
    ...(spec.deadline && { deadline: time(spec.deadline) }),
    ...(spec.readInterval === 'end'
      ? { readInterval: time(spec.duration), hasFinalReads: true }
      : spec.readInterval && { readInterval: time(spec.readInterval) }),
    ...(runGraphs && { drawnPeers: spec.peers }),
    ...(spec.live && { isLive: true }),
    ...(hasLateResets({ spec, timedKind }, rules) && { hasLateResets: true }),
    ...(isProgram(protocol) &&
      rules < CORRECTIONS.programs.revision && { hasFormerPrograms: true }),
  };
}
