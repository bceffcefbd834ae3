import { wordsOf } from '../base/errors/index.ts';
import {
  appliesIn,
  defaultOf,
  modeOf,
  numberOf,
  SETTINGS,
  type SettingName,
  type SimulationSpec,
  settingsWhere,
} from './settings.ts';

/** Settings and their fields as single values, by the names of their columns: `fan_out`, `loss`, `crash_share`. */
export type SettingValues = Readonly<Record<string, number | string>>;

/** Settings that are part of the graph or of its start values, choose the runs, or do not affect them. */
const LEFT_OUT: readonly SettingName[] = [
  ...(['orderNodes', 'connect', 'randomInitialization', 'seed', 'repetitions'] as const),
  ...(['visualize', 'simulationProperties', 'nodes', 'regions'] as const),
];
/** Parameters belong to executions. */
const PLAYED = settingsWhere(({ role }) => role !== 'parameter').filter(
  ([name]) => !LEFT_OUT.includes(name),
);

/**
 * Returns the settings of a spec with their defaults, and nested ones field by field. Leaves out what does not apply,
 * such as `source` without a rumor, and the fields of a fault that the spec does not have; `loss` is always there.
 * An amount is a number whose name has the unit: `jitter_ms`, `crash_at_ms`. So is a constant latency; any other is the
 * text `latency`.
 */
export function settingValues(spec: Partial<SimulationSpec>): SettingValues {
  const isSource = spec.start === 'source' && spec.items !== 0;
  const mode = modeOf(spec);
  const values = PLAYED.filter(([, setting]) => appliesIn(setting, mode)).map(([name, setting]) => {
    const value = spec[name] ?? setting.default;
    return numberOf(name, setting, value) ?? [name, value];
  });
  const filled: Record<string, unknown> = {
    ...Object.fromEntries(values),
    source: isSource ? String(spec.source ?? 'random') : undefined,
    // One uplink for all is the number upload_mbit, and absent if it is unlimited.
    upload: spec.upload === 'nodes' ? spec.upload : undefined,
    nodeTable: spec.nodeTable && SETTINGS.nodeTable.text(spec.nodeTable),
    uplink: spec.uplink,
    ...(!spec.live && { live: undefined }),
    ...(!isSource && { sources: undefined }),
    ...(spec.aggregate !== 'mean' && { tolerance: undefined }),
    ...(spec.schedule !== 'asynchronous' && { clock: undefined }),
  };
  const { faults: _, ...settings } = filled;
  return Object.fromEntries(
    fieldsOf({ ...settings, ...spec.faults, loss: spec.faults?.loss ?? 0 }, ''),
  );
}

/** Returns the defaults of all settings that have one, like `settingValues`. */
export function defaultValues(): SettingValues {
  const values = settingsWhere(() => true)
    .filter(([name]) => !LEFT_OUT.includes(name))
    .map(([name, setting]) => {
      const value = defaultOf(setting);
      return numberOf(name, setting, value) ?? [name, value];
    });
  return Object.fromEntries(fieldsOf({ ...Object.fromEntries(values), loss: 0 }, ''));
}

/** The fields of faults that are rounds, or durations. */
const TIMES = ['at', 'from', 'until', 'recover', 'mean', 'length', 'every', 'delay', 'over'];

function fieldsOf(fields: object, prefix: string): [string, number | string][] {
  return Object.entries(fields).flatMap(([field, value]): [string, number | string][] => {
    const name = prefix + wordsOf(field, '_');
    if (value === undefined) return [];
    if (Array.isArray(value)) return [[name, value.join(' ')]];
    if (typeof value === 'object') return fieldsOf(value, `${name}_`);
    const time = TIMES.includes(field) ? numberOf(name, { dimension: 'duration' }, value) : null;
    return [time ?? [name, typeof value === 'number' ? value : String(value)]];
  });
}
