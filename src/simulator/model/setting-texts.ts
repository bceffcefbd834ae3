/** How settings are presented to people. The web UI's first chunk includes this module, so it must not import zod. */

import { splitCamelCase } from '../../base/text/index.ts';
import { SETTING_TEXTS } from './setting-texts.gen.ts';

/** The texts of a setting, or of one of its parts, in the form. They are generated apart, to keep the first chunk small. */
export interface FormTexts {
  /** Its label. Default: its term or the words of its path, capitalized. */
  readonly label?: string;
  /** Its hint, if `help` is written for authors of YAML files. */
  readonly hint?: string;
}

/** The part of a setting's declaration that says how to present it. */
export interface SettingTexts extends FormTexts {
  /** Its name in the form, in titles and in comparisons, such as "MTU". Default: the words of its name. */
  readonly term?: string;
  /** The help topic and the section of the form of a timed setting. `gossip fuzz` accepts all of the network. */
  readonly topic?: 'network' | 'workload';
  /**
   * When and where a title mentions the setting. Default: at its end, and only if simulations differ in the setting.
   * - `notable`: at any value but the default, even if all simulations have that value, and in the order of the table
   * - a number: the same, but before the notable settings, and in ascending order
   * - `minor`: only if two titles would otherwise be the same
   */
  readonly placeInTitles?: 'notable' | number | 'minor';
  /**
   * What a title says about a value. `{}` stands for the value, and a noun in braces for a count of that noun: "at most
   * {round}" gives "at most 5 rounds". Default: the term, the value and its unit.
   */
  readonly phrase?: string;
  /** The phrases of single values, which replace `phrase`. */
  readonly valuePhrases?: Readonly<Record<string, string>>;
  /** What a title says if a simulation lacks the setting and others have it, such as "no MTU". */
  readonly absentText?: string;
}

/** The texts of a setting, with the names under which they are looked up. */
export interface NamedTexts extends Omit<SettingTexts, keyof FormTexts> {
  readonly name: string;
  /** Its result column. A parameter of strategies has its name here, as in the fields of a simulation. */
  readonly column: string;
}

/** The schedule of a running cluster, for people. Data says `shuffled`, which otherwise means a new order in each round. */
export const KEPT_ORDER = 'shuffled once per run';

const ALL: readonly NamedTexts[] = SETTING_TEXTS;

/** The columns of the settings whose place in titles is a number, in that order. */
export const LEADING_COLUMNS: readonly string[] = ALL.filter(
  ({ placeInTitles }) => typeof placeInTitles === 'number',
)
  .sort((first, second) => Number(first.placeInTitles) - Number(second.placeInTitles))
  .map(({ column }) => column);

/** Returns the columns of the settings that have this place in titles. */
export function listColumnsAt(place: 'notable' | 'minor'): string[] {
  return ALL.filter(({ placeInTitles }) => placeInTitles === place).map(({ column }) => column);
}

/** Returns the texts of the setting with this name, such as `itemSize`. */
export function textsOfSetting(name: string): NamedTexts | undefined {
  return ALL.find((texts) => texts.name === name);
}

/** Returns the texts of the setting with this result column, such as `item_bytes`. */
export function textsOfColumn(column: string): NamedTexts | undefined {
  return ALL.find((texts) => texts.column === column);
}

const TERMS = new Map(
  ALL.flatMap(({ name, column, term }) =>
    [name, splitCamelCase(name, '_'), column].map((key) => [key, term]),
  ),
);

/** Returns the declared term of the setting with this name or column: "fan-out" for `fanOut` and `fan_out`. */
export function termOf(name: string): string | undefined {
  return TERMS.get(name);
}
