/**
 * Resolves the workload and duration of a timed protocol. Explicit settings take precedence over the protocol's
 * defaults, which take precedence over the global defaults.
 */

import * as z from 'zod';
import {
  type GossipError,
  inputError,
  type Message,
  msg,
  setting,
} from '../../../base/errors/index.ts';
import { amountText, durationText, microseconds, sizeInBytes } from '../../../base/schema/units.ts';
import { MAX_EXECUTIONS } from '../../../strategies/parameters.ts';
import { hasNewAddress, listFaults } from '../../model/faults/fault-list.ts';
import { DEFAULT_GRACE } from '../../model/faults/settings.ts';
import type { LoadedProtocol, TimedProtocol } from '../../model/protocols/index.ts';
import { TYPICAL_PROTOCOLS } from '../../model/protocols/protocols.ts';
import { parseTimedValues, timedExecutions } from '../../model/protocols/timed-parameters.ts';
import {
  isMembership,
  type MembershipProtocol,
  resolveVariant,
  type TimedDefaults,
  type TimedValues,
  type Variant,
} from '../../model/protocols/timed-protocol.ts';
import { SETTINGS, type SimulationSpec } from '../../model/settings.ts';
import {
  DEFAULT_ITEM_BYTES,
  DEFAULT_TAIL_MS,
  MAX_ITEMS,
  MAX_TIME_MICROS,
  MTU_RANGE,
} from '../../model/time/settings.ts';
import { withoutAliases } from './executions.ts';
import { faultTimes } from './fault-times.ts';

const DEFAULTS: Required<Pick<TimedDefaults, 'items' | 'itemBytes' | 'streamTimeout'>> = {
  items: SETTINGS.items.assumed,
  itemBytes: DEFAULT_ITEM_BYTES,
  streamTimeout: microseconds(SETTINGS.streamTimeout.assumed) / 1000,
};
/** After this multiple of the mean recovery time, 95% of the crashed nodes have recovered. */
const RECOVERIES = 3;
/** Multiplies `afterFaults` after a new address: peers may have to detect a failure, forget the node, and meet it again. */
const ADDRESS_RECOVERIES = 5;
/**
 * By default, publishing continues after a fault, unless that takes more items than the longest run has at the default
 * interval. Such a fault counts as missed, so that nothing passes.
 */
const MAX_ITEMS_BEFORE_FAULT = MAX_TIME_MICROS / microseconds(SETTINGS.itemInterval.assumed);

/** Creates an error about a field of the spec. The field name is not prepended, so `message` must mention it. */
export function specError(field: string, message: Message): GossipError {
  return inputError(message, { field: `spec.${field}` });
}

const range = (min: number, max: number, schema = z.int) => {
  const error = `it must be ${schema === z.int ? 'an integer' : 'milliseconds'} from ${min} to ${max}`;
  return schema(error).min(min, error).max(max, error).optional();
};
/**
 * The schema of a protocol's default times that have no upper limit. The protocol computes these times from parameters
 * that may be large. A time that is too large is therefore accepted here, and later clamped to the maximum run
 * duration.
 */
const anyTime = z.number('it must be milliseconds').min(0, 'it must be at least 0').optional();
const defaultsShape = z.strictObject(
  {
    items: range(0, MAX_ITEMS),
    itemBytes: range(1, 2 ** 30),
    streamTimeout: range(0.001, MAX_TIME_MICROS / 1000, z.number as never),
    mtu: range(MTU_RANGE.least, MTU_RANGE.most),
    warmUp: anyTime,
    afterFaults: anyTime,
  },
  'it must be an object with only these fields: items, itemBytes, streamTimeout, mtu, warmUp and afterFaults',
);

/** Returns the maximum of each field. An absent field counts as the global default. */
function maxDefaults(all: readonly TimedDefaults[]): TimedDefaults {
  const fields = ['items', 'itemBytes', 'streamTimeout', 'mtu', 'warmUp', 'afterFaults'] as const;
  const fallback: TimedDefaults = DEFAULTS;
  return Object.fromEntries(
    fields.flatMap((field) => {
      const values = all.flatMap((defaults) => defaults[field] ?? fallback[field] ?? []);
      return values.length === 0 ? [] : [[field, values.reduce((a, b) => Math.max(a, b))]];
    }),
  );
}

/** Returns the values of a timed protocol's parameters in each of a spec's executions. */
function listValues(
  loaded: LoadedProtocol,
  { preset, parameters }: Pick<SimulationSpec, 'preset' | 'parameters'>,
): TimedValues[] {
  const protocol = loaded.protocol as TimedProtocol;
  const given = withoutAliases(parameters, loaded);
  const executions = timedExecutions({ ...loaded, protocol }, preset, given, MAX_EXECUTIONS);
  return executions.map((execution) => parseTimedValues(protocol, execution));
}

/** Returns declarations that cover all of a spec's executions: all their counters, and the lowest of their limits. */
export function mergeVariants(loaded: LoadedProtocol, spec: SimulationSpec): Required<Variant> {
  const protocol = loaded.protocol as TimedProtocol;
  const all = isMembership(protocol) && protocol.whenEnabled ? listValues(loaded, spec) : [{}];
  return all
    .map((values) => resolveVariant(protocol, values))
    .reduce((a, b) => ({
      counters: { ...a.counters, ...b.counters },
      peakCounters: [...new Set([...a.peakCounters, ...b.peakCounters])],
      mostItemBytes: Math.min(a.mostItemBytes, b.mostItemBytes),
      supersedes: a.supersedes || b.supersedes,
    }));
}

/**
 * Returns a timed protocol's default workload and timing. If the defaults differ between the spec's executions, each
 * field has its largest value.
 *
 * @throws GossipError `input` if a parameter is invalid, or the protocol's `defaults` function fails
 */
export function resolveProtocolDefaults(
  loaded: LoadedProtocol,
  spec: Pick<SimulationSpec, 'preset' | 'parameters' | 'faults'>,
): TimedDefaults {
  const protocol = loaded.protocol as TimedProtocol;
  if (!isMembership(protocol))
    return {
      ...DEFAULTS,
      streamTimeout: protocol.libraryLimits?.streamTimeout ?? DEFAULTS.streamTimeout,
    };
  const { file } = loaded;
  const minDefaults = { afterFaults: DEFAULT_TAIL_MS };
  if (protocol.defaults === undefined) return { ...DEFAULTS, ...minDefaults };
  const all = listValues(loaded, spec).map((values) => {
    let returned: unknown;
    try {
      returned = protocol.defaults!(values, spec.preset);
    } catch (cause) {
      throw inputError(`${file}: defaults() threw ${cause}`, { cause });
    }
    const { data, error } = defaultsShape.safeParse(returned);
    if (error !== undefined) {
      const [{ path, message }] = error.issues;
      throw inputError(
        `${file}: defaults() returned an invalid ${String(path[0] ?? 'value')}: ${message}`,
      );
    }
    return data;
  });
  const defaults = { ...minDefaults, ...maxDefaults(all) };
  if (listFaults(spec.faults).some(hasNewAddress)) defaults.afterFaults *= ADDRESS_RECOVERIES;
  return defaults;
}

/**
 * Returns the item and timing settings for a timed protocol. If there are no items, the settings that apply only to
 * items are undefined.
 *
 * @throws GossipError `input` if the settings conflict with each other or with the protocol
 */
export function resolveWorkload(
  spec: SimulationSpec,
  loaded: LoadedProtocol,
  defaults: TimedDefaults,
): Partial<SimulationSpec> {
  const { name, protocol } = loaded;
  const merged = { ...DEFAULTS, ...defaults };
  const {
    itemInterval = SETTINGS.itemInterval.assumed,
    itemSize = amountText(merged.itemBytes, 'size'),
  } = spec;
  const interval = microseconds(itemInterval);
  const given = spec.duration === undefined ? null : microseconds(spec.duration);
  const items = resolveItemCount(spec, defaults);
  if (items === 0 && !isMembership(protocol)) {
    throw specError(
      'items',
      msg`${setting('items')} is 0, but ${name} does nothing but spread items: raise it, or choose a membership protocol (${setting({ protocol: TYPICAL_PROTOCOLS.fullViews })})`,
    );
  }
  const { warmUp = 0 } = protocol as TimedProtocol;
  const { mostItemBytes } = mergeVariants(loaded, spec);
  if (sizeInBytes(itemSize) > mostItemBytes) {
    const maxItemSize = amountText(Math.floor(mostItemBytes), 'size');
    const [larger] =
      Object.entries((protocol as MembershipProtocol).whenEnabled ?? {}).find(
        ([, variant]) => (variant?.mostItemBytes ?? 0) > mostItemBytes,
      ) ?? [];
    throw specError(
      'itemSize',
      msg`${setting('itemSize')} is ${itemSize}, but ${name} limits items to ${maxItemSize}: lower the item size (${setting({ itemSize: maxItemSize })})${larger ? `, or set the parameter ${larger} to true` : ''}`,
    );
  }
  if (items === 0 && spec.deadline !== undefined) {
    throw specError(
      'deadline',
      msg`${setting('deadline')} applies to the delivery of items, but ${name} runs without items: add at least one (${setting({ items: 1 })}), or remove the deadline`,
    );
  }
  const tail = Math.max(DEFAULT_TAIL_MS * 1000, microseconds(spec.deadline ?? '0s'));
  const itemsDuration = items === 0 ? 1 : items * interval + tail;
  // Decide whether to extend the run by `afterFaults`. Do not extend it if there are no faults and the protocol's
  // purpose is to spread items, because idle time after the last item would lower the average traffic.
  const hasFaults = listFaults(spec.faults).length > 0;
  const waits =
    merged.afterFaults !== undefined && (hasFaults || items === 0 || merged.items === 0);
  const faultsDuration = waits
    ? Math.max(0, ...faultChanges(spec)) + merged.afterFaults! * 1000
    : 0;
  const duration = given ?? Math.max(itemsDuration, Math.min(faultsDuration, MAX_TIME_MICROS));
  const fewer = msg`lower ${setting('items')} or ${setting('itemInterval')}`;
  if (duration > MAX_TIME_MICROS) {
    throw specError(
      'items',
      msg`${items} items, one every ${itemInterval}, exceed the maximum run duration of ${MAX_TIME_MICROS / 3.6e9}h: ${fewer}`,
    );
  }
  if ((items - 1) * interval >= duration) {
    throw specError(
      'duration',
      msg`the last of ${items} items is published at ${durationText((items - 1) * interval)}, but the run ends at ${spec.duration!}: raise ${setting('duration')}, or ${fewer}`,
    );
  }
  return {
    items,
    itemSize,
    duration: durationText(duration),
    ...(items === 0 ? { source: undefined, itemInterval: undefined } : { itemInterval }),
    streamTimeout: spec.streamTimeout ?? durationText(merged.streamTimeout * 1000),
    ...(merged.mtu !== undefined && { mtu: spec.mtu ?? amountText(merged.mtu, 'size') }),
    warmUp:
      spec.warmUp ?? durationText(Math.min((merged.warmUp ?? warmUp) * 1000, MAX_TIME_MICROS)),
  };
}

/**
 * Returns the number of items. The default is the protocol's count, or fewer if that many do not fit in the duration.
 * If a fault would begin or end after the last item, the default is raised so that the protocol's count is published
 * after the fault.
 */
export function resolveItemCount(spec: SimulationSpec, defaults: TimedDefaults): number {
  if (spec.items !== undefined) return spec.items;
  const areWanted = (spec.source ?? spec.itemInterval) !== undefined;
  const count = (defaults.items ?? DEFAULTS.items) || (areWanted ? DEFAULTS.items : 0);
  const interval = microseconds(spec.itemInterval ?? SETTINGS.itemInterval.assumed);
  const duration = spec.duration === undefined ? Infinity : microseconds(spec.duration);
  const fitting = Math.min(count, Math.max(1, Math.floor(duration / interval)));
  const horizon = Math.min(duration, MAX_TIME_MICROS);
  const before = Math.max(
    0,
    ...faultChanges(spec)
      .filter((time) => time < horizon)
      .map((time) => Math.ceil(time / interval))
      .filter((items) => items <= MAX_ITEMS_BEFORE_FAULT),
  );
  if (count === 0 || before < fitting) return fitting;
  const drained = Math.floor((horizon - DEFAULT_TAIL_MS * 1000) / interval);
  return Math.max(fitting, Math.min(before + count, drained));
}

/** Returns the points in time that the fault settings specify, in microseconds. */
function faultMoments(spec: SimulationSpec): number[] {
  const named = faultTimes(spec).flatMap(({ value, role }) =>
    role === 'length' ? [] : microseconds(value),
  );
  // The time that follows any fault covers the default grace period, and the end of a leave comes after its grace period.
  const stops = listFaults(spec.faults).flatMap(({ kind, fault }) => {
    if (kind !== 'leave' || fault.until !== undefined) return [];
    const grace = microseconds(fault.grace ?? DEFAULT_GRACE);
    return grace > microseconds(DEFAULT_GRACE) ? microseconds(fault.at) + grace : [];
  });
  return [...named, ...stops];
}

/** Returns the latest point in time that the fault settings specify, in microseconds; 0 if there is none. */
export function latestFault(spec: SimulationSpec): number {
  return Math.max(0, ...faultMoments(spec));
}

/** Returns the times from `faultMoments`, and additionally the time by which most crashed nodes have recovered. */
function faultChanges(spec: SimulationSpec): number[] {
  const recoveries = listFaults(spec.faults)
    .filter((listed) => listed.kind === 'crash')
    .map(
      ({ fault: { at = '0s', recover = '0s' } }) =>
        microseconds(at) + RECOVERIES * microseconds(recover),
    );
  return [...faultMoments(spec), ...recoveries];
}
