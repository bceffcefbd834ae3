/** The single place that determines how rows differ, based on their typed settings, parameters and graphs. */

import { AMOUNTS, faultSpec } from '../../../model/faults/fault-spec.ts';
import { settingsWhere } from '../../../model/settings.ts';
import { type Conditions, conditionsKey, cutOffRuleOf } from '../conditions.ts';
import { haveSameDraws, isSameRun } from '../contrast.ts';
import { kindOf } from '../kinds/index.ts';
import type { Sample } from '../samples.ts';
import { columnName } from '../statistic.ts';
import {
  type Design,
  type Level,
  type Levels,
  type MeasuredGraphs,
  namedLevels,
  pick,
  type Variable,
} from './variables.ts';

/** The fields of `faults` in a spec, including `loss`. */
const FAULT_FIELDS = Object.keys(faultSpec.shape);
const CONDITIONS = settingsWhere(({ role }) => role === 'condition').map(([name]) =>
  columnName(name),
);

/**
 * Finds the variables in which samples differ, and the values that they share. `samples` must not be empty, and must be
 * either all round-based or all timed.
 *
 * @param graphs how to distinguish graphs: by family and parameters (`family`), so that graphs that differ only in
 * their seed have the same levels; by name (`graph`); or by family and a measure
 * @param asked variable names that the user specified. These variables are never treated as dependent on other
 * variables.
 */
export function distinguish(
  samples: readonly Sample[],
  graphs: 'family' | 'graph' | MeasuredGraphs = 'family',
  asked: readonly string[] = [],
): Design {
  const kind = kindOf(samples[0]);
  const cells = samples.map((): Record<string, Level> => ({}));
  const found = new Map<string, Pick<Variable, 'role' | 'fault'>>();
  /** Adds variables. A name that is already in use gets `prefix`. */
  function add(all: readonly Levels[], roleOf: (name: string) => Variable['role'], prefix = '') {
    for (const name of new Set(all.flatMap(Object.keys))) {
      const own = found.has(name) ? `${prefix}_${name}` : name;
      found.set(own, { role: roleOf(name) });
      for (const [index, levels] of all.entries())
        if (Object.hasOwn(levels, name)) cells[index][own] = levels[name];
    }
  }
  const { settings, parameters } = kind.readLevels(samples, asked);
  const markers = [...FAULT_FIELDS, 'interest', 'until'].map((group) => [
    group,
    mark(settings, group),
  ]);
  add(settings, roleOfSetting);
  for (const [group, name] of markers)
    if (name !== null && FAULT_FIELDS.includes(group!))
      found.set(name, { role: 'fault', fault: group! });
  add(parameters, () => 'compared', 'parameter');
  add(graphLevels(samples, graphs), () => 'graph', 'graph');
  // Earlier versions let cut-off runs continue, so their simulations have different round counts despite equal
  // settings.
  const rules = samples.map(({ conditions }) => cutOffRuleOf(conditions.fields));
  if (rules.includes('end') && rules.includes('go on')) {
    add(
      rules.map((rule): Levels => (rule === null ? {} : { cut_off_runs: rule })),
      () => 'condition',
    );
  }
  // Each command draws a new seed, which alone should not split a line. Add these variables only while some samples are
  // otherwise indistinguishable.
  for (const name of ['seed', 'folder', 'execution'] as const) {
    const keys = samples.map(({ conditions: { graph, sha256 } }, index) =>
      JSON.stringify([sha256 ?? graph, cells[index]]),
    );
    if (new Set(keys).size === keys.length) break;
    add(
      samples.map((sample) => ({ [name]: String(sample[name] ?? 'unknown') })),
      () => 'compared',
      'simulation',
    );
  }
  const all = [...found].map(([name, role]): Variable => {
    const levels = [...new Set(cells.flatMap((one) => one[name] ?? []))];
    const isNumeric = levels.every((level) => typeof level === 'number');
    levels.sort(inOrder);
    const label = name === 'fan_out' ? 'fan-out' : name.replaceAll('_', ' ');
    return { name, label, ...role, levels, isNumeric, ...kind.describeVariable(name) };
  });
  const varying = all.filter(({ levels }) => levels.length > 1);
  const following = kind.findFollowing(varying, cells, asked, samples);
  const variables = varying.filter((one) => !following.includes(one));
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

/** Levels that represent a control sort first. */
const FIRST: readonly Level[] = ['no', 'none', 'default'];

function inOrder(one: Level, other: Level): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  return (
    Number(FIRST.includes(other)) - Number(FIRST.includes(one)) ||
    String(one).localeCompare(String(other), 'en', { numeric: true })
  );
}

/**
 * Removes each sample whose runs are a prefix of another sample's runs. This happens when a study is rerun with more
 * repetitions.
 */
export function withoutContained(samples: readonly Sample[]): Sample[] {
  const keyOf = ({ conditions, algorithm, parameters, settings, seed }: Sample) =>
    JSON.stringify([conditionsKey(conditions), algorithm, parameters, settings, seed]);
  const kept = [...Map.groupBy(samples, keyOf).values()].flatMap((same) => {
    const [longest, ...others] = same.toSorted((a, b) => b.runs.length - a.runs.length);
    const isContained = (one: Sample) =>
      haveSameDraws(one, longest) && one.runs.every((run, at) => isSameRun(run, longest.runs[at]));
    return [longest, ...others.filter((one) => !isContained(one))];
  });
  const isKept = new Set(kept);
  return samples.filter((sample) => isKept.has(sample));
}

function roleOfSetting(name: string): Variable['role'] {
  const isOf = (setting: string) => name === setting || name.startsWith(`${setting}_`);
  if (FAULT_FIELDS.some(isOf)) return 'fault';
  const others = ['item_bytes', 'item_interval', 'items', 'max_rounds', 'rules', 'measurement'];
  return [...CONDITIONS, ...others].some(isOf) ? 'condition' : 'compared';
}

/**
 * Fills in the fields of a nested setting that only some samples have, so that the samples differ in a value and not
 * merely in which fields exist. Modifies `all`. Returns the field that indicates whether a sample has the setting, or
 * null if no sample has it.
 */
function mark(all: readonly Record<string, Level>[], group: string): string | null {
  if (all.some((levels) => group in levels)) return group;
  const fieldsOf = (levels: Levels) =>
    Object.keys(levels).filter((name) => name.startsWith(`${group}_`));
  // Every sample counts as having `until`, because a run without an explicit end rule uses the default rule.
  const having = all.filter((levels) => group === 'until' || fieldsOf(levels).length > 0);
  const fields = new Set(having.flatMap(fieldsOf));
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

const PARTS = {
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
      all.map((one) => [JSON.stringify([one.graph, one.sha256, one.origin]), one]),
    ).values(),
  ];
  const twins = Map.groupBy(distinct, ({ graph, origin }) => JSON.stringify(origin ?? graph));
  /**
   * Returns a label that distinguishes a graph from other graphs with the same name or origin. Empty if there are no
   * such graphs.
   */
  const variantOf = ({ graph, origin, sha256, connection }: Conditions) => {
    const others = twins
      .get(JSON.stringify(origin ?? graph))!
      .filter((one) => one.sha256 !== sha256);
    if (others.length === 0) return '';
    const isPart = others.every((one) => one.connection?.played !== connection?.played);
    return isPart ? PARTS[connection?.played ?? 'all'] : (sha256?.slice(0, 8) ?? 'no hash');
  };
  const byName = Map.groupBy(distinct, ({ graph }) => graph);
  const nameOf = (one: Conditions) =>
    byName.get(one.graph)!.some(({ sha256 }) => sha256 !== one.sha256)
      ? `${one.graph} (${variantOf(one) || (one.sha256?.slice(0, 8) ?? 'no hash')})`
      : one.graph;
  const hasFamilies = all.some(({ origin }) => origin !== undefined);
  return all.map((conditions): Levels => {
    const { origin, sha256 } = conditions;
    if (typeof graphs === 'object')
      return { family: origin?.family ?? 'files', [graphs.name]: graphs.values.get(sha256)! };
    if (graphs === 'graph' || !hasFamilies) return { graph: nameOf(conditions) };
    if (origin === undefined) return { family: nameOf(conditions) };
    const { family, parameters, near } = origin;
    const variant = variantOf(conditions);
    return {
      family: variant ? `${family} (${variant})` : family,
      connect: origin.connect,
      ...namedLevels({ ...parameters, ...(near && { [`near_${near.measure}`]: near.value }) }),
    };
  });
}
