/** Everything in which samples differ. Lines, panels and choices are identified by these variables, and by nothing else. */

import { wordsOf } from '../../../base/errors/index.ts';
import { AMOUNTS, faultSpec } from '../../../model/faults/fault-spec.ts';
import { numberOf, settingsWhere } from '../../../model/settings.ts';
import { ADDED_PARAMETERS } from '../../../simulation/plan/rules.ts';
import type { ComparedGraph } from '../compared-graph.ts';
import { type Conditions, conditionsKey, cutOffRuleOf } from '../conditions.ts';
import { haveSameDraws, isSameRun } from '../contrast.ts';
import { measurementOf } from '../late-runs.ts';
import type { Sample } from '../samples.ts';
import { settingAmount, type Unit } from '../texts/amounts.ts';
import { columnName } from './statistic.ts';

/** A value of a variable. */
export type Level = number | string;

/** Values by the names of their variables. A variable is absent where it does not apply, as `factor` for `default`. */
export type Levels = Readonly<Record<string, Level>>;

/** Something in which samples differ: a setting or its field, a parameter, or a property of the graph. */
export interface Variable {
  /** The name of its column: "fan_out". */
  readonly name: string;
  /** Its name in texts: "fan-out". */
  readonly label: string;
  /** Samples compete with each other if they differ only in variables that are `compared`. */
  readonly role: 'graph' | 'fault' | 'condition' | 'compared';
  /** Sorted, so that a line has the same place and color however the runs were found. */
  readonly levels: readonly Level[];
  readonly isNumeric: boolean;
  /** The unit of the numbers among its levels, if they are amounts. Its name ends in it, but not its label. */
  readonly unit?: Unit;
  /** Whether it is the number of nodes of runs in time. */
  readonly isNetworkSize?: true;
  /** The fault, such as "crash", if this variable says whether there is one and how much of it. */
  readonly fault?: string;
}

/** A sample with its values of the variables. */
export interface Placed {
  readonly sample: Sample;
  readonly levels: Levels;
}

/** The variables of some samples. Samples with the same levels are on different graphs. */
export interface Design {
  readonly variables: readonly Variable[];
  readonly placed: readonly Placed[];
  /** What has the same value wherever it applies. */
  readonly shared: readonly Variable[];
  /** In time, what differs only as the protocol or other variables do, such as a protocol's warm-up. */
  readonly following: readonly Variable[];
}

/** A measure of graphs, with its values by the hashes of the graphs. */
export interface MeasuredGraphs {
  readonly name: string;
  readonly values: ReadonlyMap<string | null, number | null>;
}

const FAULTS = Object.keys(faultSpec.shape);
const CONDITIONS = settingsWhere(({ role }) => role === 'condition').map(([name]) =>
  columnName(name),
);

/**
 * Finds the variables of samples.
 *
 * @param graphs what tells graphs apart: their family with its parameters, so that graphs that differ only in their seed
 *   have the same levels; their name; or their family and a measure
 * @param asked names that users gave. These variables follow no others.
 */
export function designOf(
  given: readonly Sample[],
  graphs: 'family' | 'graph' | MeasuredGraphs = 'family',
  asked: readonly string[] = [],
): Design {
  const samples = withoutContained(given);
  const isTimed = samples[0]?.conditions.isTimed === true;
  const cells = samples.map((): Record<string, Level> => ({}));
  const found = new Map<string, Pick<Variable, 'role' | 'fault'>>();
  /** Adds variables. A name that is taken gets a prefix. */
  function add(all: readonly Levels[], roleOf: (name: string) => Variable['role'], prefix = '') {
    for (const name of new Set(all.flatMap(Object.keys))) {
      const own = found.has(name) ? `${prefix}_${name}` : name;
      found.set(own, { role: roleOf(name) });
      for (const [index, levels] of all.entries())
        if (Object.hasOwn(levels, name)) cells[index][own] = levels[name];
    }
  }
  const settings = isTimed
    ? withCounts(settingsInTime(samples), samples, asked)
    : samples.map(({ algorithm, settings }) => ({ algorithm, ...settings }));
  const markers = [...FAULTS, 'interest', 'until'].map((group) => [group, mark(settings, group)]);
  add(settings, roleOfSetting);
  for (const [group, name] of markers)
    if (name !== null && FAULTS.includes(group!)) found.set(name, { role: 'fault', fault: group! });
  add(
    isTimed
      ? withAddedParameters(samples).map(parametersInTime)
      : samples.map(({ parameterValues }) => named(parameterValues)),
    () => 'compared',
    'parameter',
  );
  add(graphLevels(samples, graphs), () => 'graph', 'graph');
  // Simulations of earlier versions have the same settings, but other rounds.
  const rules = samples.map(({ conditions }) => cutOffRuleOf(conditions.fields));
  if (rules.includes('end') && rules.includes('go on')) {
    add(
      rules.map((rule): Levels => (rule === null ? {} : { cut_off_runs: rule })),
      () => 'condition',
    );
  }
  // Separate commands draw their own seeds, which alone should not split a line.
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
  const all = [...found].map(([name, kind]): Variable => {
    const levels = [...new Set(cells.flatMap((one) => one[name] ?? []))];
    const isNumeric = levels.every((level) => typeof level === 'number');
    levels.sort(inOrder);
    const label = name === 'fan_out' ? 'fan-out' : name.replaceAll('_', ' ');
    return { name, label, ...kind, levels, isNumeric, ...(isTimed && amountOfName(name)) };
  });
  const varying = all.filter(({ levels }) => levels.length > 1);
  const following = isTimed ? followingOf(varying, cells, asked, haveViews(samples)) : [];
  const variables = varying.filter((one) => !following.includes(one));
  return {
    variables,
    placed: samples.map((sample, index) => ({ sample, levels: pick(cells[index], variables) })),
    shared: all.filter(({ levels }) => levels.length === 1),
    following,
  };
}

/** Returns the design of the rows of some tables. */
export function designIn(tables: readonly ComparedGraph[], graphs?: 'family' | 'graph'): Design {
  return designOf(
    tables.flatMap(({ rows, conditions }) => rows.map((row) => ({ ...row, conditions, runs: [] }))),
    graphs,
  );
}

/** Returns the settings of samples in time, with a value wherever an absent one means something. */
function settingsInTime(samples: readonly Sample[]): Record<string, Level>[] {
  const has = (name: string) => samples.some(({ settings }) => name in settings);
  const [hasTexts, hasUpload, hasUplink, hasPreset] = [
    'latency',
    'upload_mbit',
    'uplink',
    'preset',
  ].map(has);
  const [hasRates, hasTable] = ['upload', 'node_table'].map(has);
  const hasLive = samples.some(({ timedKind }) => timedKind?.isLive);
  const latest = Math.max(...new Set(samples.map(({ settings }) => Number(settings.rules))));
  return samples.map(({ algorithm, settings, timedKind, correctedIn = Infinity }) => {
    const { latency, latency_ms, live: _, measurement: __, upload, ...others } = settings;
    return {
      ...{ protocol: settings.protocol, algorithm },
      ...(hasPreset && timedKind?.isBroadcast && { preset: settings.preset ?? 'default' }),
      ...(hasTexts
        ? { latency: latency ?? settingAmount(Number(latency_ms), 'ms') }
        : { latency_ms }),
      ...((hasUpload || hasRates) && { upload_mbit: upload ?? 'unlimited' }),
      ...(hasTable && { node_table: 'none' }),
      ...(hasUplink && { uplink: 'fair' }),
      ...others,
      // Runs are also those of each later revision that corrected nothing of theirs.
      ...(latest > 1 && { rules: Math.min(latest, correctedIn - 1) }),
      ...(hasLive && { measurement: timedKind?.isLive ? measurementOf({ settings }) : 'none' }),
    };
  });
}

const haveViews = (samples: readonly Sample[]) => samples.some(({ timedKind }) => timedKind?.views);

/**
 * With membership, replaces the shares of a fault with counts if other samples have counts, so that its amount is one variable. Shares stay
 * if they were asked for, if the numbers of nodes differ, or if they alone tell samples apart.
 */
function withCounts(
  all: Record<string, Level>[],
  samples: readonly Sample[],
  asked: readonly string[],
): Record<string, Level>[] {
  const [nodes, ...others] = new Set(samples.map(({ conditions }) => conditions.nodes));
  // Programs read the columns that other protocols have always had.
  if (!haveViews(samples) || !nodes || others.length > 0) return all;
  const countOf = (share: Level) => Math.round(Number(share) * nodes);
  for (const [count, share] of FAULTS.map((fault) => [`${fault}_count`, `${fault}_share`])) {
    const [counts, shares] = [count, share].map((name) => [
      ...new Set(all.flatMap((levels) => levels[name] ?? [])),
    ]);
    const amounts = [...counts, ...shares.map(countOf)];
    const isAsked = asked.some((name) => columnName(name).endsWith(share));
    if (counts.length === 0 || isAsked || new Set(amounts).size < amounts.length) continue;
    for (const levels of all.filter((one) => share in one)) {
      levels[count] = countOf(levels[share]);
      delete levels[share];
    }
  }
  return all;
}

/** Returns the parameters of samples. One from before its protocol gained a parameter must not seem to share a later value. */
function withAddedParameters(samples: readonly Sample[]): Sample['parameterValues'][] {
  const all = samples.map(({ parameterValues }) => ({ ...parameterValues }));
  for (const [name, value] of Object.entries(ADDED_PARAMETERS)) {
    const later = samples.filter(({ parameterValues }) => name in parameterValues);
    const protocols = new Set(later.map(({ settings }) => settings.protocol));
    for (const [index, { settings }] of samples.entries())
      if (protocols.has(settings.protocol)) all[index][name] ??= value;
  }
  return all;
}

/** Returns parameters like `named`, and durations as numbers: `heartbeat_ms`. */
function parametersInTime(parameters: Sample['parameterValues']): Levels {
  return Object.fromEntries(
    Object.entries(named(parameters)).map(
      ([name, value]) => numberOf(name, { dimension: 'duration' }, value) ?? [name, value],
    ),
  );
}

function amountOfName(name: string): Partial<Variable> | null {
  if (name === 'nodes') return { isNetworkSize: true };
  if (name === 'item_bytes') return { label: 'item size', unit: 'bytes' };
  if (name === 'max_duration_ms') return { label: 'duration', unit: 'ms' };
  const [, stem, unit] = /^(.+)_(ms|mbit)$/.exec(name) ?? [];
  return stem ? { label: stem.replaceAll('_', ' '), unit: unit === 'ms' ? 'ms' : 'Mbit' } : null;
}

/** Checks whether a variable has a name that a user wrote. That of an amount needs no unit. */
export function isCalled({ name, label, unit }: Variable, written: string): boolean {
  const wanted = columnName(written).replace(/^faults_/, '');
  return wanted === name || (unit !== undefined && wanted === label.replaceAll(' ', '_'));
}

/** Checks whether a variable in time is one of the conditions that all rows of a table share. */
export function isOfNetwork({ name, role }: Variable): boolean {
  // A parameter of a custom protocol may have this name too.
  if (name === 'uplink') return role === 'condition';
  return role === 'graph' || role === 'fault' || OF_NETWORK.test(name);
}

/**
 * Splits the variables of a design in time into those that tell tables apart, and those that tell rows apart. Each
 * workload has its own table, unless exchanges are compared too: they have none, so no table would be theirs.
 */
export function rolesInTime({ variables, placed }: Design) {
  const hasWorkloads = placed.every(({ sample }) => sample.timedKind?.isBroadcast);
  const given = variables.filter(
    (one) => isOfNetwork(one) || (hasWorkloads && /^(items|item_interval_ms)$/.test(one.name)),
  );
  return { given, compared: variables.filter((one) => !given.includes(one)) };
}

const OF_NETWORK =
  /^(latency(_ms)?|latency_unit|round_trip|node_table|jitter_ms|upload_mbit|item_bytes|aggregate|tolerance|rules|measurement)$/;

/**
 * Returns the variables whose levels follow from those of earlier ones. Specs in time have all their defaults filled in,
 * and these depend on the protocol, its preset and each other.
 */
function followingOf(
  varying: readonly Variable[],
  cells: readonly Levels[],
  asked: readonly string[],
  hasViews: boolean,
): Variable[] {
  const isFree = (one: Variable) =>
    /^(protocol|algorithm|preset|streams)$/.test(one.name) ||
    asked.some((name) => isCalled(one, name));
  const leading = varying.filter((one) => isFree(one) && !isOfNetwork(one));
  const following: Variable[] = [];
  const isDuration = ({ name }: Variable) => name === 'max_duration_ms';
  const hasFaults = cells.some((levels) =>
    Object.keys(levels).some((name) => /_(at|from)_ms$/.test(name)),
  );
  // The default duration follows from most other settings, also from those after it. So do the warm-up of
  // membership, and the items that span a fault.
  const turnOf = (one: Variable) =>
    isDuration(one)
      ? 2
      : +((hasViews && one.name === 'warm_up_ms') || (hasFaults && one.name === 'items'));
  for (const one of varying.toSorted((a, b) => turnOf(a) - turnOf(b))) {
    if (isFree(one) || isOfNetwork(one) || /^(seed|folder|execution)$/.test(one.name)) continue;
    // Durations and items reach beyond the latest fault, and few nodes have fewer peers.
    const given = varying.filter(({ role }) =>
      isDuration(one) || (hasFaults && one.name === 'items')
        ? role === 'fault'
        : role === 'graph' && one.name === 'peers',
    );
    const groups = Map.groupBy(
      cells.filter((levels) => one.name in levels),
      (levels) => JSON.stringify(pick(levels, [...leading, ...given])),
    );
    const follows = [...groups.values()].every((same) =>
      same.every((levels) => levels[one.name] === same[0][one.name]),
    );
    (follows ? following : leading).push(one);
  }
  return following;
}

/** Levels that stand for a control come first. */
const FIRST: readonly Level[] = ['no', 'none', 'default'];

function inOrder(one: Level, other: Level): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  return (
    Number(FIRST.includes(other)) - Number(FIRST.includes(one)) ||
    String(one).localeCompare(String(other), 'en', { numeric: true })
  );
}

/** Leaves out samples whose runs are also the first runs of another, as after a study was played with more repetitions. */
function withoutContained(samples: readonly Sample[]): Sample[] {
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
  if (FAULTS.some(isOf)) return 'fault';
  const others = ['item_bytes', 'item_interval', 'items', 'max_rounds', 'rules', 'measurement'];
  return [...CONDITIONS, ...others].some(isOf) ? 'condition' : 'compared';
}

/**
 * Completes the fields of a nested setting that only some samples have, so that these differ in a value and not just in
 * what applies. Returns the field that says whether a sample has the setting; null if none has it.
 */
function mark(all: readonly Record<string, Level>[], group: string): string | null {
  if (all.some((levels) => group in levels)) return group;
  const fieldsOf = (levels: Levels) =>
    Object.keys(levels).filter((name) => name.startsWith(`${group}_`));
  // Without a rule of its own, a run still ends somehow.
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
  const twins = Map.groupBy(all, ({ graph, origin }) => JSON.stringify(origin ?? graph));
  /** Returns what tells a graph from others with its name or its origin; empty if there are none. */
  const variantOf = ({ graph, origin, sha256, connection }: Conditions) => {
    const others = twins
      .get(JSON.stringify(origin ?? graph))!
      .filter((one) => one.sha256 !== sha256);
    if (others.length === 0) return '';
    const isPart = others.every((one) => one.connection?.played !== connection?.played);
    return isPart ? PARTS[connection?.played ?? 'all'] : (sha256?.slice(0, 8) ?? 'no hash');
  };
  const byName = Map.groupBy(all, ({ graph }) => graph);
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
      ...named({ ...parameters, ...(near && { [`near_${near.measure}`]: near.value }) }),
    };
  });
}

/** Returns parameters under the names of their columns. */
function named(parameters: Readonly<Record<string, Level | boolean>>): Levels {
  return Object.fromEntries(
    Object.entries(parameters).map(([name, value]) => [
      wordsOf(name, '_'),
      typeof value === 'boolean' ? String(value) : value,
    ]),
  );
}

/** Returns the levels of these variables. */
export function pick(levels: Levels, variables: readonly Variable[]): Levels {
  return Object.fromEntries(
    variables.flatMap(({ name }) => (Object.hasOwn(levels, name) ? [[name, levels[name]]] : [])),
  );
}

/** The samples that have the same levels of some variables. */
export interface Split {
  readonly levels: Levels;
  readonly placed: readonly Placed[];
}

/**
 * Splits samples by some variables, in the order of their levels. A sample to which a variable does not apply belongs to
 * all its levels: the runs without a crash are the control for each round of the crash.
 */
export function splitBy(placed: readonly Placed[], variables: readonly Variable[]): Split[] {
  const groups = [
    ...Map.groupBy(placed, ({ levels }) => JSON.stringify(pick(levels, variables))).values(),
  ].map((some) => ({ levels: pick(some[0].levels, variables), placed: some }));
  const partial = groups.filter(({ levels }) => Object.keys(levels).length < variables.length);
  const isWithin = (part: Split, whole: Split) =>
    part !== whole &&
    Object.entries(part.levels).every(([name, level]) => whole.levels[name] === level);
  return groups
    .filter((group) => !partial.includes(group) || !groups.some((whole) => isWithin(group, whole)))
    .map((whole) => ({
      levels: whole.levels,
      placed: [whole, ...partial.filter((part) => isWithin(part, whole))].flatMap(
        (group) => group.placed,
      ),
    }))
    .sort(byLevels(variables));
}

/** Returns a comparator for the order of the levels of some variables. The first variable decides first. */
export function byLevels(variables: readonly Variable[]) {
  return (one: Pick<Split, 'levels'>, other: Pick<Split, 'levels'>): number =>
    variables
      .map(
        ({ name, levels }) => levels.indexOf(one.levels[name]) - levels.indexOf(other.levels[name]),
      )
      .find((difference) => difference !== 0) ?? 0;
}

/** Returns the samples of a split. */
export function samplesIn({ placed }: Split): Sample[] {
  return placed.map(({ sample }) => sample);
}

/** The variables whose levels need no name. */
const PLAIN = ['algorithm', 'protocol', 'family', 'graph', 'folder'];

/** Returns a level in words: "push", "fan-out 2", "no churn". */
export function levelText(variable: Variable, level: Level): string {
  const { name, label } = variable;
  if (name === 'interest') return level === 'no' ? 'no loss of interest' : 'loss of interest';
  if (FAULTS.includes(name) && name !== 'loss') return level === 'no' ? `no ${label}` : label;
  if (name === 'measurement' && level === 'none') return 'simulated runs';
  if (variable.isNetworkSize) return `${level} nodes`;
  const value = levelCell(level, variable);
  return PLAIN.includes(name) ? value : `${label} ${value}`;
}

/** Returns a level of a variable as the cell of a table. */
export function levelCell(level: Level | undefined, { unit }: Variable): string {
  if (typeof level !== 'number') return level ?? '-';
  return unit === undefined ? `${Number(level.toPrecision(6))}` : settingAmount(level, unit);
}

/** Returns levels in words, in the order of the variables: "push, fan-out 2". */
export function levelsText(levels: Levels, variables: readonly Variable[]): string {
  return variables
    .flatMap((one) => (Object.hasOwn(levels, one.name) ? levelText(one, levels[one.name]) : []))
    .join(', ');
}
