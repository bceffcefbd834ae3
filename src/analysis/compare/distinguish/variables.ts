/** Everything in which samples differ. Rows, lines, panels and choices are identified by these variables, and by nothing else. */

import { wordsOf } from '../../../base/errors/index.ts';
import type { Cell, ColumnOf } from '../../answer/answer.ts';
import { EMPTY_CELL, settingAmount, textCell, type Unit } from '../../answer/format.ts';
import { FAULTS } from '../../results/faults.ts';
import type { Sample } from '../samples.ts';
import { columnName } from '../statistic.ts';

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
  /** Also those that are shared, or follow others. */
  readonly allLevels: Levels;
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

/** Checks whether a variable has a name that a user wrote. That of an amount needs no unit. */
export function isCalled({ name, label, unit }: Variable, written: string): boolean {
  const wanted = columnName(written).replace(/^faults_/, '');
  return wanted === name || (unit !== undefined && wanted === label.replaceAll(' ', '_'));
}

/** Returns parameters under the names of their columns. */
export function namedLevels(parameters: Readonly<Record<string, Level | boolean>>): Levels {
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
  if (FAULTS.some((fault) => fault === name)) return level === 'no' ? `no ${label}` : label;
  if (name === 'measurement' && level === 'none') return 'simulated runs';
  if (variable.isNetworkSize) return `${level} nodes`;
  const value = levelValue(level, variable);
  return PLAIN.includes(name) ? value : `${label} ${value}`;
}

/** Returns a level without the name of its variable: "700ms". */
export function levelValue(level: Level, { unit }: Variable): string {
  if (typeof level !== 'number') return level;
  return unit === undefined ? `${Number(level.toPrecision(6))}` : settingAmount(level, unit);
}

/** Returns the column of a variable, for rows that have levels. */
export function variableColumn(variable: Variable): ColumnOf<Pick<Placed, 'levels'>> {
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

/** Returns each level in words, in the order of the variables. */
export function levelTexts(levels: Levels, variables: readonly Variable[]): string[] {
  return variables.flatMap((variable) =>
    Object.hasOwn(levels, variable.name) ? levelText(variable, levels[variable.name]) : [],
  );
}

/** Returns levels in words: "push, fan-out 2". */
export function levelsText(levels: Levels, variables: readonly Variable[]): string {
  return levelTexts(levels, variables).join(', ');
}

/** Returns "on ba with loss 0.1"; empty without levels. */
export function placeText(levels: Levels, variables: readonly Variable[]): string {
  const [graph, other] = [true, false].map((isGraph) =>
    levelsText(
      levels,
      variables.filter(({ role }) => (role === 'graph') === isGraph),
    ),
  );
  return `${graph && `on ${graph}`} ${other && `with ${other}`}`.trim();
}

/** Returns "push (fan-out 2)", which can stand in a list of names. */
export function nameText(levels: Levels, variables: readonly Variable[]): string {
  const [first = '', ...rest] = levelTexts(levels, variables);
  return textCell(first, rest).text;
}

/** Returns the levels of a fault that a ratio compares: the lowest and the highest. */
export function endsOf({ levels, isNumeric }: Variable): [Level, Level] {
  return isNumeric ? [levels[0], levels.at(-1)!] : ['no', 'yes'];
}
