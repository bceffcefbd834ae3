/** What a row of a comparison is, apart from its graph, its conditions and its seed. */
import { wordsOf } from '../../base/errors/index.ts';
import type { SettingValues } from '../../model/setting-values.ts';
import {
  appliesIn,
  type SimulationSpec,
  settingsWhere,
  settingText,
} from '../../model/settings.ts';

/** The settings that comparisons compare, such as the protocol, as texts by readable name. */
export type BehaviorTexts = Readonly<Record<string, string>>;

/** An algorithm with its parameters and settings. */
export interface Combination {
  readonly algorithm: string;
  /** Parameters as text: "factor=1.5 favor=inside". */
  readonly parameters: string;
  /** What nodes do in an exchange. */
  readonly behavior: BehaviorTexts;
  /** All settings that apply to its runs, and the version of the rules. */
  readonly settings: SettingValues;
  /** Only in a comparison in time: the protocol, and what tells the row from others: "gossipsub (d 8)". */
  readonly name?: string;
}

const COMPARED = settingsWhere(({ role }) => role === 'compared');
const OTHERS = settingsWhere(({ role }) => role === 'other').map(([name]) => name);

/** Returns a key that is equal for rows that differ at most in their graph, their conditions and their seed. */
export function combinationOf(row: Combination): string {
  if (row.name !== undefined) return row.name;
  return JSON.stringify([row.algorithm, row.parameters, row.behavior, otherSettings(row)]);
}

/** Returns the algorithm or the protocol of a row. */
export function subjectOf(
  row: Pick<Combination, 'algorithm' | 'behavior'>,
  subject: 'algorithm' | 'protocol',
): string {
  return subject === 'algorithm' ? row.algorithm : row.behavior.protocol;
}

/** Returns the settings that are neither conditions nor behavior, such as `communities`, by readable name. */
function otherSettings({ settings }: Combination): [name: string, value: string][] {
  return OTHERS.flatMap((name): [string, string][] => {
    const value = settings[wordsOf(name, '_')];
    return value === undefined ? [] : [[wordsOf(name, ' '), String(value)]];
  });
}

/** Returns the compared settings of a spec, with the defaults. */
export function behaviorTexts(spec: Partial<SimulationSpec>): BehaviorTexts {
  const shown = COMPARED.filter(
    ([name, one]) => appliesIn(one, 'rounds') || spec[name] !== undefined,
  );
  return Object.fromEntries(
    shown.map(([name, setting]) => [wordsOf(name, '-'), settingText(setting, spec[name])]),
  );
}

/** What nodes do by default. */
export const PLAIN_TEXTS = behaviorTexts({});

/** Checks whether nodes only do the plain exchange, so that their messages follow from the rounds. */
export function isPlain(behavior: BehaviorTexts): boolean {
  return Object.entries(PLAIN_TEXTS).every(([name, usual]) => behavior[name] === usual);
}
