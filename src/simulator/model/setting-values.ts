import { splitCamelCase } from '../../base/text/index.ts';
import {
  appliesIn,
  hasRandomEdges,
  inferMode,
  resolveDefault,
  SETTINGS,
  type SettingName,
  type SimulationSpec,
  settingsWhere,
  toNumericColumn,
} from './settings.ts';

/** Settings flattened to scalar values, keyed by column name: `fan_out`, `loss`, `crash_share`. */
export type SettingValues = Readonly<Record<string, number | string>>;

/**
 * The settings that `settingValues` leaves out. They fall into three groups: settings that describe the graph or its
 * start values, settings that only select which runs are simulated, and settings that have no effect on the runs.
 */
const OMITTED_SETTINGS: readonly SettingName[] = [
  ...(['orderNodes', 'connect', 'randomInitialization', 'seed', 'repetitions'] as const),
  ...(['visualize', 'simulationProperties', 'nodes', 'regions'] as const),
];
/** The settings to include. Parameters are excluded because they belong to individual executions. */
const INCLUDED_SETTINGS = settingsWhere(({ role }) => role !== 'parameter').filter(
  ([name]) => !OMITTED_SETTINGS.includes(name),
);

/**
 * Converts the settings of a spec to a flat map of scalar values. Defaults are filled in, and each field of a nested
 * setting gets its own entry.
 *
 * Settings that do not apply are omitted, such as `source` if there is no rumor. Faults that the spec does not use are
 * omitted too, except for `loss`, which is always included. A schedule of faults is one entry, `fault_schedule`, as JSON.
 *
 * A quantity with a unit becomes a number, and the unit is appended to the key: `jitter_ms`, `crash_at_ms`. A constant
 * latency is converted in the same way. Any other latency stays a string, under the key `latency`.
 */
export function settingValues(spec: Partial<SimulationSpec>): SettingValues {
  const isSource = spec.start === 'source' && spec.items !== 0;
  const mode = inferMode(spec);
  const values = INCLUDED_SETTINGS.filter(([, setting]) => appliesIn(setting, mode)).map(
    ([name, setting]) => {
      const value = spec[name] ?? setting.default;
      return toNumericColumn(name, setting, value) ?? [name, value];
    },
  );
  const filled: Record<string, unknown> = {
    ...Object.fromEntries(values),
    source: isSource ? String(spec.source ?? 'random') : undefined,
    // The key `upload` is only used for `upload: nodes`, which gives each node its own rate. A single rate for all
    // nodes already appears under the key `upload_mbit`, and an unlimited rate is omitted.
    upload: spec.upload === 'nodes' ? spec.upload : undefined,
    nodeTable: spec.nodeTable && SETTINGS.nodeTable.text(spec.nodeTable),
    uplink: spec.uplink,
    // A size appears under the key `mtu_bytes`, and `none` is the same network as no value.
    mtu: undefined,
    ...(!spec.live && { live: undefined }),
    ...(mode === 'broadcasts' && !hasRandomEdges(spec) && { redraw: undefined }),
    ...(!isSource && { sources: undefined }),
    ...(spec.aggregate !== 'mean' && { tolerance: undefined }),
    ...(spec.schedule !== 'asynchronous' && { clock: undefined }),
  };
  const { faults: _, ...settings } = filled;
  const { schedule, ...faults } = spec.faults ?? {};
  const faultSchedule = schedule && JSON.stringify(schedule);
  return Object.fromEntries(
    flattenFields({ ...settings, ...faults, loss: faults.loss ?? 0, faultSchedule }, ''),
  );
}

/** Whether nodes with these settings stop spreading a rumor, so that a run can end before all nodes have it. */
export function canDieOut({ interest_k, gamma }: SettingValues): boolean {
  return Boolean(interest_k || gamma);
}

/** Returns the default of every setting that has one, in the format of `settingValues`. */
export function defaultValues(): SettingValues {
  const values = settingsWhere(() => true)
    .filter(([name]) => !OMITTED_SETTINGS.includes(name))
    .map(([name, setting]) => {
      const value = resolveDefault(setting);
      return toNumericColumn(name, setting, value) ?? [name, value];
    });
  return Object.fromEntries(flattenFields({ ...Object.fromEntries(values), loss: 0 }, ''));
}

/** The fault fields that hold either a number of rounds or a duration. */
const TIMES = [
  'at',
  'from',
  'until',
  'recover',
  'mean',
  'length',
  'every',
  'delay',
  'over',
  'grace',
  'down',
  'wait',
  'stagger',
];

function flattenFields(fields: object, prefix: string): [string, number | string][] {
  return Object.entries(fields).flatMap(([field, value]): [string, number | string][] => {
    const name = prefix + splitCamelCase(field, '_');
    if (value === undefined) return [];
    if (Array.isArray(value)) return [[name, value.join(' ')]];
    if (typeof value === 'object') return flattenFields(value, `${name}_`);
    const time = TIMES.includes(field)
      ? toNumericColumn(name, { dimension: 'duration' }, value)
      : null;
    return [time ?? [name, typeof value === 'number' ? value : String(value)]];
  });
}
