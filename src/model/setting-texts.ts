/** How settings are presented to people. The web UI's first chunk includes this module, so it must not import zod. */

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
  /** Its name in titles and figures, such as "MTU". Default: the words of its name. */
  readonly term?: string;
  /** The help topic and the section of the form of a timed setting. `gossip fuzz` accepts all of the network. */
  readonly topic?: 'network' | 'workload';
  /** Whether a title mentions any value but the default, even if all simulations have that value. */
  readonly isInTitles?: true;
  /** What a title says if a simulation lacks the setting and others have it, such as "no MTU". */
  readonly absentText?: string;
}

/** The texts of a setting, with the names under which they are looked up. */
export interface NamedTexts extends Omit<SettingTexts, keyof FormTexts> {
  readonly name: string;
  readonly column: string;
}

const ALL: readonly NamedTexts[] = SETTING_TEXTS;

/** The columns of the settings that declare `isInTitles`. */
export const TITLE_COLUMNS: readonly string[] = ALL.filter(({ isInTitles }) => isInTitles).map(
  ({ column }) => column,
);

/** Returns the texts of the setting with this name, such as `itemSize`. */
export function textsOfSetting(name: string): NamedTexts | undefined {
  return ALL.find((texts) => texts.name === name);
}

/** Returns the texts of the setting with this result column, such as `item_bytes`. */
export function textsOfColumn(column: string): NamedTexts | undefined {
  return ALL.find((texts) => texts.column === column);
}
