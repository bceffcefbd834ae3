/**
 * The single place that determines how rows differ, based on their typed settings, parameters and graphs. For lists of
 * whole simulations, see fields.ts.
 */

import { AMOUNTS } from '../../../../simulator/model/notation/amounts.ts';
import { appliesIn, type Mode, settingsWhere } from '../../../../simulator/model/settings.ts';
import { nameTables } from '../../../../simulator/model/table-names.ts';
import { type Conditions, conditionsKey, inferCutOffRule } from '../conditions.ts';
import { haveSameDraws, isSameRun } from '../contrast.ts';
import { isDetermined } from '../determined.ts';
import { kindOf } from '../kinds/index.ts';
import { columnName } from '../parse-statistic.ts';
import { findDraw, type Sample } from '../samples.ts';
import {
  type Design,
  type Level,
  type Levels,
  labelVariable,
  type MeasuredGraphs,
  matchesName,
  namedLevels,
  pick,
  type Variable,
} from '../variables.ts';
import { describeDefault } from './defaults.ts';
import { FAULT_FIELDS, REPLICATE, roleOfColumn, type VariableRole } from './roles.ts';
import { completeSchedules } from './schedules.ts';

/** The settings whose absence means that they do not apply, for example because no latency is read from a file. */
const CONDITIONAL = [
  'tolerance',
  'preset',
  'roundTrip',
  'latencyUnit',
  'latencyColumn',
  'latency',
  'beta',
  'gamma',
];
/** The settings that have no value unless the user gives one. */
const OPTIONAL = settingsWhere(
  (setting) => (setting.default ?? setting.assumed) === undefined,
).filter(([name]) => !CONDITIONAL.includes(name));

/**
 * Finds the variables in which samples differ, and the values that they share. `samples` must not be empty, and must be
 * either all round-based or all timed.
 *
 * @param graphs how to tell graphs apart. `family` uses their family and parameters, so graphs that differ only in
 * their seed are pooled. `graph` uses their name. A `MeasuredGraphs` object uses their family and that measure.
 * @param requestedNames variable names that the user specified. These variables are never treated as dependent on other
 * variables.
 */
export function distinguish(
  samples: readonly Sample[],
  graphs: 'family' | 'graph' | MeasuredGraphs = 'family',
  requestedNames: readonly string[] = [],
): Design {
  const kind = kindOf(samples[0]);
  const cells = samples.map((): Record<string, Level> => ({}));
  const found = new Map<string, VariableRole>();
  /**
   * Registers the variables in `all`, which has one entry per sample. A variable whose name is already taken is renamed
   * to `<prefix>_<name>`.
   */
  function add(all: readonly Levels[], roleOf: (name: string) => VariableRole, prefix = '') {
    for (const name of new Set(all.flatMap(Object.keys))) {
      const uniqueName = found.has(name) ? `${prefix}_${name}` : name;
      found.set(uniqueName, roleOf(name));
      for (const [index, levels] of all.entries())
        if (Object.hasOwn(levels, name)) cells[index][uniqueName] = levels[name];
    }
  }
  const { settings, parameters } = kind.readLevels(samples, requestedNames);
  const schedules = completeSchedules(settings);
  const markers = [...FAULT_FIELDS, 'interest', 'until'].map((group) => [
    group,
    completeNestedSetting(settings, group),
  ]);
  completeOptionalSettings(settings, samples.map(kind.modeOf));
  // Where nothing is drawn, `redraw` has no effect, and so tells no rows apart.
  for (const [index, sample] of samples.entries())
    if (findDraw(sample) === null) delete settings[index].redraw;
  add(settings, roleOfColumn);
  for (const [group, name] of markers)
    if (name !== null && FAULT_FIELDS.includes(group!))
      found.set(name, { role: 'fault', fault: group! });
  add(parameters, () => ({ role: 'compared' }), 'parameter');
  add(graphLevels(samples, graphs), () => ({ role: 'graph' }), 'graph');
  // Earlier versions of Gossip let runs continue after nodes were permanently cut off. Such runs have different round
  // counts despite equal settings, so treat this behavior as a variable.
  const rules = samples.map(({ conditions }) => inferCutOffRule(conditions.fields));
  if (rules.includes('end') && rules.includes('go on')) {
    add(
      rules.map((rule): Levels => (rule === null ? {} : { cut_off_runs: rule })),
      () => ({ role: 'condition' }),
    );
  }
  // Each command draws a new seed, but a different seed alone should not split a plotted line in two. So add the
  // variables `seed`, `folder` and `execution` one at a time, and stop as soon as all samples can be told apart.
  for (const name of ['seed', 'folder', 'execution'] as const) {
    const keys = samples.map(({ conditions: { graph, sha256 } }, index) =>
      JSON.stringify([sha256 ?? graph, cells[index]]),
    );
    if (new Set(keys).size === keys.length) break;
    add(
      samples.map((sample) => ({ [name]: String(sample[name] ?? 'unknown') })),
      () => REPLICATE,
      'simulation',
    );
  }
  const tables = nameTables(samples.map(({ inputs }) => inputs?.files));
  const all = [...found].map(([name, role]): Variable => {
    const levels = [...new Set(cells.flatMap((sampleLevels) => sampleLevels[name] ?? []))];
    const isNumeric = levels.every((level) => typeof level === 'number');
    levels.sort(compareLevels);
    const label = labelVariable(name);
    const named = [...tables, ...schedules].filter(([level]) => levels.includes(level));
    const unset = describeDefault(name, cells);
    if (unset !== undefined) named.push(['none', unset]);
    const texts = named.length > 0 && { texts: Object.fromEntries(named) };
    const shown = kind.describeVariable(name, cells);
    return { name, label, ...role, levels, isNumeric, ...texts, ...shown };
  });
  const varying = all.filter(({ levels }) => levels.length > 1);
  const following = kind.findFollowing(varying, cells, requestedNames, samples);
  const free = varying.filter((variable) => !following.includes(variable));
  const causes = free.filter(({ role }) => role !== 'condition');
  const isDerived = (variable: Variable) =>
    variable.name === 'max_duration_ms' &&
    !requestedNames.some((name) => matchesName(variable, name)) &&
    isDetermined(
      cells,
      (levels) => levels[variable.name],
      (levels) => JSON.stringify(pick(levels, causes)),
    );
  const variables = free.map(
    (variable): Variable => (isDerived(variable) ? { ...variable, isDerived: true } : variable),
  );
  return {
    variables,
    placed: samples.map((sample, index) => ({
      sample,
      levels: pick(cells[index], variables),
      allLevels: cells[index],
    })),
    shared: all.filter(({ levels }) => levels.length === 1),
    following,
  };
}

/** Like `distinguish`, for a table in which each graph has separate rows. */
export function distinguishRows(samples: readonly Sample[]): Design {
  const isNetwork = samples.every(({ conditions }) => conditions.isNetwork);
  return distinguish(samples, isNetwork ? 'family' : 'graph');
}

/** Levels that denote a control group. They are sorted before all other levels. */
const CONTROL_LEVELS: readonly Level[] = ['no', 'none', 'default'];

function compareLevels(level: Level, other: Level): number {
  if (typeof level === 'number' && typeof other === 'number') return level - other;
  return (
    Number(CONTROL_LEVELS.includes(other)) - Number(CONTROL_LEVELS.includes(level)) ||
    String(level).localeCompare(String(other), 'en', { numeric: true })
  );
}

/**
 * Removes each sample whose runs are a prefix of another sample's runs. This happens when a study is rerun with more
 * repetitions, by a version that records more outcomes, or under corrected rules that leave its runs unchanged.
 */
export function withoutContained(samples: readonly Sample[]): Sample[] {
  const sampleKey = ({ conditions, algorithm, parameters, settings, seed }: Sample) =>
    JSON.stringify([
      conditionsKey({ ...conditions, fields: { ...conditions.fields, rules: '' } }),
      algorithm,
      parameters,
      { ...settings, rules: undefined },
      seed,
    ]);
  const rulesOf = ({ settings }: Sample) => Number(settings.rules ?? 1);
  const contains = (larger: Sample, sample: Sample) =>
    (larger.correctedIn ?? Infinity) >= (sample.correctedIn ?? Infinity) &&
    haveSameDraws(sample, larger) &&
    sample.runs.every((run, at) => isSameRun(run, larger.runs[at]));
  const kept = [...Map.groupBy(samples, sampleKey).values()].flatMap((same) =>
    same
      .toSorted((a, b) => b.runs.length - a.runs.length || rulesOf(b) - rulesOf(a))
      .filter((sample, at, all) => !all.slice(0, at).some((larger) => contains(larger, sample))),
  );
  const isKept = new Set(kept);
  return samples.filter((sample) => isKept.has(sample));
}

/**
 * Gives the level `none` to the samples that lack an optional setting which others have. Otherwise, the setting would
 * seem to be shared. Modifies `all`.
 */
function completeOptionalSettings(
  all: readonly Record<string, Level>[],
  modes: readonly Mode[],
): void {
  const names = [...new Set(all.flatMap(Object.keys))];
  for (const [field, setting] of OPTIONAL) {
    const column = setting.column ?? columnName(field);
    const name = names.find((other) => other.replace(/_(ms|bytes|mbit)$/, '') === column);
    if (name === undefined) continue;
    for (const [index, mode] of modes.entries()) {
      if (appliesIn(setting, mode)) all[index][name] ??= 'none';
    }
  }
}

/**
 * Completes a nested setting, such as `crash`, that only some samples have. Missing fields get placeholder values, so
 * that samples differ in a value and not merely in which fields exist. Modifies `all`.
 *
 * Returns the name of the field that shows whether a sample has the setting, or null if there is no such field.
 */
function completeNestedSetting(
  all: readonly Record<string, Level>[],
  group: string,
): string | null {
  if (all.some((levels) => group in levels)) return group;
  const listGroupFields = (levels: Levels) =>
    Object.keys(levels).filter((name) => name.startsWith(`${group}_`));
  // Every sample counts as having `until`, because a run without an explicit end rule uses the default rule.
  const having = all.filter((levels) => group === 'until' || listGroupFields(levels).length > 0);
  const fields = new Set(having.flatMap(listGroupFields));
  if (fields.size === 0) return null;
  const amounts = AMOUNTS.map((field) => `${group}_${field}`).filter((name) =>
    having.every((levels) => name in levels),
  );
  const amount =
    amounts.find((name) => having.some((levels) => levels[name] !== having[0][name])) ?? amounts[0];
  for (const levels of having) for (const name of fields) levels[name] ??= 'none';
  if (amount === undefined && having.length === all.length) return null;
  for (const levels of all) {
    if (amount !== undefined) levels[amount] ??= 0;
    else levels[group] = having.includes(levels) ? 'yes' : 'no';
  }
  return amount ?? group;
}

const COMPONENT_LABELS = {
  all: 'all parts',
  largest: 'largest part',
  source: "source's part",
  joined: 'parts joined',
};

function graphLevels(
  samples: readonly Sample[],
  graphs: 'family' | 'graph' | MeasuredGraphs,
): Levels[] {
  const all = samples.map(({ conditions }) => conditions);
  if (graphs === 'family' && all.every(({ isNetwork }) => isNetwork))
    return all.map(({ nodes }) => ({ nodes: nodes! }));
  // Deduplicate first: a sweep has thousands of samples on only a few graphs.
  const distinct = [
    ...new Map(
      all.map((conditions) => [
        JSON.stringify([conditions.graph, conditions.sha256, conditions.origin]),
        conditions,
      ]),
    ).values(),
  ];
  const twins = Map.groupBy(distinct, ({ graph, origin }) => JSON.stringify(origin ?? graph));
  /**
   * Returns a label that distinguishes a graph from other graphs with the same name or origin. Empty if there are no
   * such graphs.
   */
  const describeVariant = ({ graph, origin, sha256, connection }: Conditions) => {
    const others = twins
      .get(JSON.stringify(origin ?? graph))!
      .filter((twin) => twin.sha256 !== sha256);
    if (others.length === 0) return '';
    const differsInComponent = others.every(
      (twin) => twin.connection?.played !== connection?.played,
    );
    return differsInComponent
      ? COMPONENT_LABELS[connection?.played ?? 'all']
      : (sha256?.slice(0, 8) ?? 'no hash');
  };
  const byName = Map.groupBy(distinct, ({ graph }) => graph);
  const formatGraphName = (conditions: Conditions) =>
    byName.get(conditions.graph)!.some(({ sha256 }) => sha256 !== conditions.sha256)
      ? `${conditions.graph} (${describeVariant(conditions) || (conditions.sha256?.slice(0, 8) ?? 'no hash')})`
      : conditions.graph;
  const hasFamilies = all.some(({ origin }) => origin !== undefined);
  return all.map((conditions): Levels => {
    const { origin, sha256 } = conditions;
    if (typeof graphs === 'object')
      return { family: origin?.family ?? 'files', [graphs.name]: graphs.values.get(sha256)! };
    if (graphs === 'graph' || !hasFamilies) return { graph: formatGraphName(conditions) };
    if (origin === undefined) return { family: formatGraphName(conditions) };
    const { family, parameters, near } = origin;
    const variant = describeVariant(conditions);
    return {
      family: variant ? `${family} (${variant})` : family,
      connect: origin.connect,
      ...namedLevels({ ...parameters, ...(near && { [`near_${near.measure}`]: near.value }) }),
    };
  });
}
