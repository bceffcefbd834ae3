import { wordsOf } from '../base/errors/index.ts';
import { type SettingName, type SimulationSpec, settingsWhere } from './settings.ts';

/** Settings and their fields as single values, by the names of their columns: `fan_out`, `loss`, `crash_share`. */
export type SettingValues = Readonly<Record<string, number | string>>;

/** Settings that are part of the graph or of its start values, choose the runs, or do not affect them. */
const LEFT_OUT: readonly SettingName[] = [
  ...(['orderNodes', 'connect', 'randomInitialization', 'seed', 'repetitions'] as const),
  ...(['visualize', 'simulationProperties'] as const),
];
/** Parameters belong to executions. */
const PLAYED = settingsWhere(({ role }) => role !== 'parameter').filter(
  ([name]) => !LEFT_OUT.includes(name),
);

/**
 * Returns the settings of a spec with their defaults, and nested ones field by field. Leaves out what does not apply,
 * such as `source` without a rumor, and the fields of a fault that the spec does not have; `loss` is always there.
 */
export function settingValues(spec: Partial<SimulationSpec>): SettingValues {
  const isSource = spec.start === 'source';
  const filled: Record<string, unknown> = {
    ...Object.fromEntries(PLAYED.map(([name, setting]) => [name, spec[name] ?? setting.default])),
    source: isSource ? String(spec.source ?? 'random') : undefined,
    ...(!isSource && { sources: undefined }),
    ...(spec.aggregate !== 'mean' && { tolerance: undefined }),
    ...(spec.schedule !== 'asynchronous' && { clock: undefined }),
  };
  const { faults: _, ...settings } = filled;
  return Object.fromEntries(
    fieldsOf({ ...settings, ...spec.faults, loss: spec.faults?.loss ?? 0 }, ''),
  );
}

function fieldsOf(fields: object, prefix: string): [string, number | string][] {
  return Object.entries(fields).flatMap(([field, value]): [string, number | string][] => {
    const name = prefix + wordsOf(field, '_');
    if (value === undefined) return [];
    if (Array.isArray(value)) return [[name, value.join(' ')]];
    if (typeof value === 'object') return fieldsOf(value, `${name}_`);
    return [[name, typeof value === 'number' ? value : String(value)]];
  });
}
