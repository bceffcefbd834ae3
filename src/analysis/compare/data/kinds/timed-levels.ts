/**
 * Converts the settings and parameters of timed samples to variables: their values, their defaults, and the
 * dependencies between them.
 */

import { splitCamelCase } from '../../../../base/text/index.ts';
import { FAULT_COLUMNS } from '../../../../simulator/model/faults/fault-list.ts';
import { textsOfColumn } from '../../../../simulator/model/setting-texts.ts';
import { SETTINGS, toNumericColumn } from '../../../../simulator/model/settings.ts';
import { DEFAULT_PERIODS, DEFAULT_TAIL_MS } from '../../../../simulator/model/time/settings.ts';
import { ADDED_PARAMETERS, hasFormerWindows } from '../../../../simulator/plan/rules.ts';
import type { Timed } from '../../../../simulator/record/timed-outcomes.ts';
import { settingAmount } from '../../../answer/format.ts';
import { isDetermined } from '../determined.ts';
import { measurementOf } from '../late-runs.ts';
import { columnName } from '../parse-statistic.ts';
import type { Sample } from '../samples.ts';
import {
  type Design,
  type Level,
  type Levels,
  matchesName,
  namedLevels,
  pick,
  type Variable,
} from '../variables.ts';
import type { Kind } from './kind.ts';
import { listRulesLevels } from './rules-levels.ts';

/** Implements Kind.readLevels. */
export const readLevels: Kind['readLevels'] = (samples, requestedNames) => ({
  settings: withCounts(readTimedSettings(samples), samples, requestedNames),
  parameters: withAddedParameters(samples).map(readTimedParameters),
});

/** Implements Kind.defaultsOf. For a protocol without a description, only the general defaults are known. */
export function resolveTimedDefaults({ timedKind, settings, conditions }: Timed<Sample>): Levels {
  const { isBroadcast, description: { defaults, defaultItemBytes } = {} } = timedKind;
  const { items, item_interval_ms: interval, period_ms: period, peers } = settings;
  const all = {
    ...readTimedParameters(defaults?.parameters ?? {}),
    preset: 'default',
    ...((isBroadcast || conditions.isNetwork) && { start: 'source' }),
    // In a small network, the default is that every node has all other nodes as peers.
    peers: peers === conditions.nodes! - 1 && peers < SETTINGS.peers.assumed ? peers : undefined,
    items: defaults?.items,
    item_bytes: defaultItemBytes,
    stream_timeout_ms: defaults?.streamTimeout,
    warm_up_ms: defaults?.warmUp ?? 0,
    max_duration_ms: isBroadcast
      ? Number(items) * Number(interval) + DEFAULT_TAIL_MS
      : DEFAULT_PERIODS * Number(period),
  };
  return Object.fromEntries(
    Object.entries(all).flatMap(([name, level]) => (level === undefined ? [] : [[name, level]])),
  );
}

/**
 * Returns the settings of timed samples. If an absent setting implies a value, such as an unlimited upload rate, that
 * value is filled in explicitly.
 */
function readTimedSettings(samples: readonly Sample[]): Record<string, Level>[] {
  const has = (name: string) => samples.some(({ settings }) => name in settings);
  const [hasTexts, hasUpload, hasUplink, hasPreset] = [
    'latency',
    'upload_mbit',
    'uplink',
    'preset',
  ].map(has);
  const [hasRates, hasTable] = ['upload', 'node_table'].map(has);
  const hasReads = ['read_interval', 'read_interval_ms'].some(has);
  const hasLive = samples.some(({ timedKind }) => timedKind?.isLive);
  const hasStagger = has('rolling_restart_stagger_ms');
  const hasItems = has('items');
  const rules = listRulesLevels(samples);
  return samples.map(({ algorithm, settings, timedKind }, index) => {
    const {
      latency,
      latency_ms,
      live: _,
      measurement: __,
      upload,
      read_interval,
      ...others
    } = settings;
    return {
      protocol: settings.protocol,
      algorithm,
      ...(hasPreset && timedKind?.isBroadcast && { preset: settings.preset ?? 'default' }),
      ...(hasTexts
        ? { latency: latency ?? settingAmount(Number(latency_ms), 'ms') }
        : { latency_ms }),
      ...((hasUpload || hasRates) && { upload_mbit: upload ?? 'unlimited' }),
      ...(hasTable && { node_table: 'none' }),
      ...(hasUplink && { uplink: 'fair' }),
      ...(hasReads && { read_interval_ms: read_interval ?? 0 }),
      // An exchange protocol spreads one item, so it is comparable only with broadcasts of one item.
      ...(hasItems && !timedKind?.isBroadcast && { items: 1 }),
      ...others,
      ...(hasStagger &&
        'rolling_restart_at_ms' in settings && {
          rolling_restart_stagger_ms: settings.rolling_restart_stagger_ms ?? 0,
        }),
      ...rules[index],
      ...(hasLive && { measurement: timedKind?.isLive ? measurementOf({ settings }) : 'none' }),
    };
  });
}

/** Whether runs have a congestion window that their small messages bypass, because they predate its correction. */
export function ranWithFormerWindows({ streams, rules = 1 }: Levels): boolean {
  return hasFormerWindows(streams, Number(rules));
}

const haveViews = (samples: readonly Sample[]) => samples.some(({ timedKind }) => timedKind?.views);

/**
 * The size of a fault can be given as a share of the nodes or as a node count. If samples of membership protocols use
 * both forms, converts the shares to counts, so that the size is a single variable.
 *
 * Shares are kept if the user asked for the share variable by name, if the samples differ in node count, or if
 * converting would make samples indistinguishable.
 */
function withCounts(
  all: Record<string, Level>[],
  samples: readonly Sample[],
  requestedNames: readonly string[],
): Record<string, Level>[] {
  const [nodes, ...others] = new Set(samples.map(({ conditions }) => conditions.nodes));
  // Convert only for membership protocols. For other protocols, existing programs depend on the current columns.
  if (!haveViews(samples) || !nodes || others.length > 0) return all;
  const toNodeCount = (share: Level) => Math.round(Number(share) * nodes);
  for (const [count, share] of FAULT_COLUMNS.map((fault) => [`${fault}_count`, `${fault}_share`])) {
    const [counts, shares] = [count, share].map((name) => [
      ...new Set(all.flatMap((levels) => levels[name] ?? [])),
    ]);
    const amounts = [...counts, ...shares.map(toNodeCount)];
    const isRequested = requestedNames.some((name) => columnName(name).endsWith(share));
    if (counts.length === 0 || isRequested || new Set(amounts).size < amounts.length) continue;
    for (const levels of all.filter((sampleLevels) => share in sampleLevels)) {
      levels[count] = toNodeCount(levels[share]);
      delete levels[share];
    }
  }
  return all;
}

/**
 * Returns the parameters of each sample. A sample lacks those that did not exist when it was stored, and optional ones
 * at their defaults. If another sample of its protocol has them, they are filled in: otherwise the two would appear to
 * have the same value.
 */
function withAddedParameters(samples: readonly Sample[]): Sample['parameterValues'][] {
  const names = new Map(
    Array.from(
      Map.groupBy(samples, ({ settings }) => settings.protocol),
      ([protocol, group]) => [
        protocol,
        new Set(group.flatMap(({ parameterValues }) => Object.keys(parameterValues))),
      ],
    ),
  );
  return samples.map(({ parameterValues, settings, timedKind }) => {
    const all = { ...parameterValues };
    const implied = { ...timedKind?.description?.defaults?.parameters, ...ADDED_PARAMETERS };
    for (const [name, value] of Object.entries(implied))
      if (names.get(settings.protocol)!.has(name)) all[name] ??= value;
    return all;
  });
}

/** Like `namedLevels`, but converts durations to numbers under names such as `heartbeat_ms`. */
function readTimedParameters(parameters: Sample['parameterValues']): Levels {
  return Object.fromEntries(
    Object.entries(namedLevels(parameters)).map(
      ([name, value]) => toNumericColumn(name, { dimension: 'duration' }, value) ?? [name, value],
    ),
  );
}

/** Implements Kind.describeVariable. */
export function describeVariable(name: string): Partial<Variable> | null {
  if (name === 'nodes') return { isNetworkSize: true };
  const setting = textsOfColumn(name);
  const term = setting && (setting.term ?? splitCamelCase(setting.name, ' '));
  if (term && name.endsWith('_bytes')) return { label: term, unit: 'bytes' };
  const [, stem, unit] = /^(.+)_(ms|mbit)$/.exec(name) ?? [];
  if (stem === undefined) return null;
  return { label: term ?? stem.replaceAll('_', ' '), unit: unit === 'ms' ? 'ms' : 'Mbit' };
}

/**
 * The conditions in which the rows of one table may differ, which the rows' names then state. They say where and when
 * nodes start, and do not change the network or the work.
 */
const ROW_CONDITIONS = /^(schedule|clock_rate|start|redraw|sources?)$/;

/** Implements Kind.tableVariables. Replicates share a table, because each command may have drawn its own seed. */
export function tableVariables({ variables }: Design): Variable[] {
  return variables.filter(
    ({ name, role, isReplicate }) =>
      role !== 'compared' && !isReplicate && !ROW_CONDITIONS.test(name),
  );
}

/**
 * Returns the dependent variables: those whose default depends on other variables, and whose value in these samples is
 * determined by them. Timed specs have all defaults filled in, so a default cannot be told from a given value. No other
 * variable is dependent, however it correlates with the others: it is either named or splits tables.
 */
export function findFollowing(
  varying: readonly Variable[],
  cells: readonly Levels[],
  requestedNames: readonly string[],
  samples: readonly Timed<Sample>[],
): Variable[] {
  const settings = new Set(samples.flatMap((sample) => Object.keys(sample.settings)));
  const isParameter = ({ name, role }: Variable) =>
    role === 'compared' && !settings.has(name) && !/^(algorithm|preset)$/.test(name);
  const isRequested = (variable: Variable) =>
    requestedNames.some((name) => matchesName(variable, name));
  const named = (pattern: RegExp) => varying.filter(({ name }) => pattern.test(name));
  const following: Variable[] = [];
  const followsFrom = ({ name }: Variable, leaders: readonly Variable[]) =>
    isDetermined(
      cells.filter((levels) => name in levels),
      (levels) => levels[name],
      (levels) => JSON.stringify(pick(levels, leaders)),
    );
  function follow(variable: Variable, leaders: readonly Variable[]): void {
    if (!isRequested(variable) && followsFrom(variable, leaders)) following.push(variable);
  }

  // A parameter follows the protocol or the preset only if it has their default. It can also follow another parameter
  // that the user changed together with it.
  const subjects = named(/^(protocol|algorithm|preset)$/);
  const parameters = varying.filter(isParameter);
  const ofProtocol = [...subjects, ...parameters.filter(isRequested)];
  const defaults = parameters.length > 0 ? samples.map(resolveTimedDefaults) : [];
  for (const parameter of parameters) {
    const { name } = parameter;
    const isDefault = cells.every((levels, at) => levels[name] === defaults[at][name]);
    if (isDefault || !followsFrom(parameter, subjects)) follow(parameter, ofProtocol);
    if (!following.includes(parameter)) ofProtocol.push(parameter);
  }
  for (const variable of named(/^(warm_up|stream_timeout)_ms$/)) follow(variable, ofProtocol);
  // Without items, their size is no part of the work, so each protocol may keep its own.
  if (samples.every(({ timedKind }) => timedKind.isWithoutItems))
    for (const variable of named(/^item_bytes$/)) follow(variable, ofProtocol);
  // A small network has fewer peers.
  for (const variable of named(/^peers$/))
    follow(
      variable,
      varying.filter(({ role }) => role === 'graph'),
    );
  // As many items are published as fit into a given duration. Otherwise, the duration follows from the items.
  const [duration] = named(/^max_duration_ms$/);
  if (duration === undefined || isRequested(duration))
    for (const variable of named(/^items$/))
      follow(variable, named(/^(max_duration|item_interval)_ms$/));
  for (const variable of named(/^read_interval_ms$/))
    follow(variable, named(/^(protocol|items|deadline_ms)$/));
  const faults = varying.filter(({ role }) => role === 'fault');
  if (duration !== undefined)
    follow(duration, [
      ...ofProtocol,
      ...faults,
      ...named(/^(items|item_interval_ms|period_ms|deadline_ms)$/),
    ]);
  return varying.filter((variable) => following.includes(variable));
}
