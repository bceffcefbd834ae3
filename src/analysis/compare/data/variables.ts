/**
 * Variables: the properties in which samples differ. Rows, lines, panels and choices are identified solely by these
 * variables.
 */

import { formatCount, splitCamelCase } from '../../../base/text/index.ts';
import { FAULT_COLUMNS } from '../../../simulator/model/faults/fault-list.ts';
import { termOf, textsOfColumn } from '../../../simulator/model/setting-texts.ts';
import type { Cell, ColumnSpec } from '../../answer/answer.ts';
import { EMPTY_CELL, settingAmount, textCell, type Unit } from '../../answer/format.ts';
import { columnName } from './parse-statistic.ts';
import { hasOneDraw, type Sample } from './samples.ts';

/** A value of a variable. */
export type Level = number | string;

/**
 * Values keyed by variable name. A variable is absent where it does not apply; for example, the algorithm `default` has
 * no `factor`.
 */
export type Levels = Readonly<Record<string, Level>>;

/** A property in which samples differ: a setting, a field of a setting, a parameter, or a property of the graph. */
export interface Variable {
  /** The column name: "fan_out". */
  readonly name: string;
  /** The display name: "fan-out". */
  readonly label: string;
  /** Samples are ranked against each other only if all variables in which they differ have the role `compared`. */
  readonly role: 'graph' | 'fault' | 'condition' | 'compared';
  /** Set for a condition that only tells repeated simulations of one experiment apart, such as the seed. */
  readonly isReplicate?: true;
  /** Set for a duration that the other variables determine, as they do its default. It names no row. */
  readonly isDerived?: true;
  /** Sorted, so that a line's position and color do not depend on the order in which runs were loaded. */
  readonly levels: readonly Level[];
  readonly isNumeric: boolean;
  /** The unit of the numeric levels, if they have one. `name` ends with the unit, but `label` does not. */
  readonly unit?: Unit;
  /** What the numeric levels count, if the label does not say it: "round". */
  readonly noun?: string;
  /** For the levels that stand for tables, schedules or defaults, the names that people know them by. */
  readonly texts?: Readonly<Record<string, string>>;
  /** Whether this variable is the node count of timed runs. */
  readonly isNetworkSize?: true;
  /** The name of a fault, such as "crash", if this variable says whether that fault is present and how large it is. */
  readonly fault?: string;
}

/** A sample together with its value of each variable. */
export interface PlacedSample {
  readonly sample: Sample;
  readonly levels: Levels;
  /** Like `levels`, but including the design's `shared` and `following` variables. */
  readonly allLevels: Levels;
}

/**
 * The experimental design of a set of samples: the variables in which they differ. Any two samples that ran on the same
 * graph differ in at least one variable.
 */
export interface Design {
  readonly variables: readonly Variable[];
  readonly placed: readonly PlacedSample[];
  /** The variables that have the same value in all samples to which they apply. */
  readonly shared: readonly Variable[];
  /**
   * For timed runs: the variables whose values are determined by the protocol or by other variables, such as a
   * protocol's warm-up.
   */
  readonly following: readonly Variable[];
}

/** A graph measure, with its values keyed by graph hash. */
export interface MeasuredGraphs {
  readonly name: string;
  readonly values: ReadonlyMap<string | null, number | null>;
}

/** Returns the display name of the variable with this column name. The form of the web UI shows the same one. */
export function labelVariable(name: string): string {
  return termOf(name) ?? name.replaceAll('_', ' ');
}

/** Checks whether a name that the user wrote is this variable's column name or its label. */
export function matchesName({ name, label }: Variable, written: string): boolean {
  const wanted = columnName(written).replace(/^faults_/, '');
  return wanted === name || wanted === label.replaceAll(' ', '_');
}

/** Returns the parameters keyed by their column names. */
export function namedLevels(parameters: Readonly<Record<string, Level | boolean>>): Levels {
  return Object.fromEntries(
    Object.entries(parameters).map(([name, value]) => [
      splitCamelCase(name, '_'),
      typeof value === 'boolean' ? String(value) : value,
    ]),
  );
}

/** Returns only the levels of the given variables. */
export function pick(levels: Levels, variables: readonly Variable[]): Levels {
  return Object.fromEntries(
    variables.flatMap(({ name }) => (Object.hasOwn(levels, name) ? [[name, levels[name]]] : [])),
  );
}

/** A group of samples that have the same levels of the variables passed to `splitBy`. */
export interface Split {
  readonly levels: Levels;
  readonly placed: readonly PlacedSample[];
}

/**
 * Groups samples by the given variables, and sorts the groups by their levels. If a variable does not apply to a
 * sample, the sample is added to the groups of all levels of that variable. For example, when grouping by crash round,
 * every group gets the runs without a crash as its control.
 */
export function splitBy(placed: readonly PlacedSample[], variables: readonly Variable[]): Split[] {
  const groups = [
    ...Map.groupBy(placed, ({ levels }) => JSON.stringify(pick(levels, variables))).values(),
  ].map((members) => ({ levels: pick(members[0].levels, variables), placed: members }));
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

/**
 * Splits the variables into two lists. `compared` distinguishes the competing combinations, and `ofPlaces`
 * distinguishes the cases in which they compete. A categorical `by` variable, such as the protocol, can be in
 * `compared`. A numeric `by` variable is never in `compared`, because the question is then how the outcome changes with
 * that variable, not which value is best.
 */
export function splitRoles({ variables }: Design, by: Variable | null) {
  const compared = variables.filter(
    (variable) => variable.role === 'compared' && !(variable === by && by.isNumeric),
  );
  return { compared, ofPlaces: variables.filter((variable) => !compared.includes(variable)) };
}

/**
 * Returns the variables without the replicates whose runs are interchangeable. Those of different seeds are not if each
 * seed fixes another start or graph.
 */
export function withoutReplicates({ variables, placed }: Design): Variable[] {
  const fixesDraw = placed.some(({ sample }) => hasOneDraw(sample));
  return variables.filter(
    ({ isReplicate, name }) => !isReplicate || (fixesDraw && name.endsWith('seed')),
  );
}

/** Returns the variables that sentences name. */
export function withoutDerived(variables: readonly Variable[]): Variable[] {
  return variables.filter(({ isDerived }) => !isDerived);
}

/** Returns a comparator that sorts by the level order of the given variables. Earlier variables take precedence. */
export function byLevels(variables: readonly Variable[]) {
  return (split: Pick<Split, 'levels'>, other: Pick<Split, 'levels'>): number =>
    variables
      .map(
        ({ name, levels }) =>
          levels.indexOf(split.levels[name]) - levels.indexOf(other.levels[name]),
      )
      .find((difference) => difference !== 0) ?? 0;
}

/** Returns the samples of a split. */
export function samplesIn({ placed }: Split): Sample[] {
  return placed.map(({ sample }) => sample);
}

/** The variables whose levels are shown without the variable's name. */
const UNLABELED_VARIABLES = ['algorithm', 'protocol', 'family', 'graph', 'folder'];

/** Formats a level for use in a sentence, such as "push", "fan-out 2" or "no churn". */
export function levelText(variable: Variable, level: Level): string {
  const { name, label } = variable;
  if (name === 'interest') return level === 'no' ? 'no loss of interest' : 'loss of interest';
  if (FAULT_COLUMNS.includes(name)) return level === 'no' ? `no ${label}` : label;
  if (name === 'fault_schedule')
    return level === 'none' ? 'no schedule of faults' : levelValue(level, variable);
  if (name === 'measurement' && level === 'none') return 'simulated runs';
  if (name === 'running_for' && level === 'none') return textsOfColumn(name)!.absentText!;
  if (variable.isNetworkSize) return `${level} nodes`;
  const value = levelValue(level, variable);
  return UNLABELED_VARIABLES.includes(name) ? value : `${label} ${value}`;
}

/** Returns a level without the name of its variable: "700ms". */
export function levelValue(level: Level, { unit, noun, texts = {} }: Variable): string {
  if (typeof level !== 'number') return Object.hasOwn(texts, level) ? texts[level] : level;
  if (noun !== undefined) return formatCount(level, noun);
  return unit === undefined ? `${Number(level.toPrecision(6))}` : settingAmount(level, unit);
}

/** Returns the table column that shows each row's level of a variable. */
export function variableColumn(variable: Variable): ColumnSpec<Pick<PlacedSample, 'levels'>> {
  const { name, label, unit } = variable;
  const cell = (level?: Level): Cell =>
    level === undefined ? EMPTY_CELL : textCell(levelValue(level, variable), [], level);
  return {
    id: name,
    label,
    ...(unit && { unit }),
    type: 'name',
    priority: 1,
    cell: ({ levels }) => cell(levels[name]),
  };
}

/** Formats each level with `levelText`, in the order of `variables`. */
export function levelTexts(levels: Levels, variables: readonly Variable[]): string[] {
  return variables.flatMap((variable) =>
    Object.hasOwn(levels, variable.name) ? levelText(variable, levels[variable.name]) : [],
  );
}

/** Formats levels as a comma-separated list, such as "push, fan-out 2". */
export function levelsText(levels: Levels, variables: readonly Variable[]): string {
  return levelTexts(levels, variables).join(', ');
}

/**
 * Formats levels as a phrase that names the graph and the conditions, such as "on karate with loss 0.1". Empty if there
 * are no levels.
 */
export function placeText(levels: Levels, variables: readonly Variable[]): string {
  const [graph, other] = [true, false].map((isGraph) =>
    levelsText(
      levels,
      withoutDerived(variables).filter(({ role }) => (role === 'graph') === isGraph),
    ),
  );
  const preposition = other.startsWith('running for ') ? 'after' : 'with';
  return `${graph && `on ${graph}`} ${other && `${preposition} ${other}`}`.trim();
}

/**
 * Formats levels as a name, such as "push (fan-out 2)". All levels after the first go in parentheses, so the name is
 * unambiguous in a comma-separated list.
 */
export function nameText(levels: Levels, variables: readonly Variable[]): string {
  const [first = '', ...rest] = levelTexts(levels, withoutDerived(variables));
  return textCell(first, rest).text;
}

/** Formats levels as a phrase that can follow a value: "with flood", "without loss" or "on karate". */
export function withText(levels: Levels, given: readonly Variable[]): string {
  const variables = withoutDerived(given);
  const [variable, ...others] = variables.filter(({ name }) => Object.hasOwn(levels, name));
  if (variable === undefined) return variables.map(({ label }) => `without ${label}`).join(', ');
  const level = levels[variable.name];
  if (others.length > 0) {
    if (UNLABELED_VARIABLES.includes(variable.name)) return `with ${nameText(levels, variables)}`;
    // The fields of one fault name it once: "with rolling restart down 5s and wait 10s".
    const [first, ...more] = levelTexts(levels, variables);
    const fault = FAULT_COLUMNS.map((name) => `${name.replaceAll('_', ' ')} `).find((name) =>
      first.startsWith(name),
    );
    return `with ${[first, ...more.map((text) => text.replace(fault ?? '', ''))].join(' and ')}`;
  }
  if (level === 0 && variable.fault) return `without ${variable.fault.replaceAll('_', ' ')}`;
  if (level !== 'true' && level !== 'false') return placeText(levels, variables);
  const option = variable.name === 'rolling_restart_leave' ? 'leaves' : variable.label;
  return `${level === 'true' ? 'with' : 'without'} ${option}`;
}

/**
 * Returns the lowest and the highest level of a fault variable. The effect of the fault is measured as a ratio between
 * these two levels.
 */
export function extremeLevels({ levels, isNumeric }: Variable): [Level, Level] {
  return isNumeric ? [levels[0], levels.at(-1)!] : ['no', 'yes'];
}
