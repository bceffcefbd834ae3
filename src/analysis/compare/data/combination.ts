/** Defines `Combination`, which identifies a row of a comparison regardless of its graph, conditions and seed. */
import { splitCamelCase } from '../../../base/text/index.ts';
import type { SettingValues } from '../../../simulator/model/setting-values.ts';
import {
  namesWhere,
  type SimulationSpec,
  settingsWhere,
  settingText,
} from '../../../simulator/model/settings.ts';
import { COMPARED_INPUTS } from './inputs.ts';

/** The values of the settings under comparison, such as the protocol, as strings keyed by readable name. */
export type BehaviorTexts = Readonly<Record<string, string>>;

/** An algorithm with its parameters and settings. */
export interface Combination {
  readonly algorithm: string;
  /** Parameters as text: "factor=1.5 favor=inside". */
  readonly parameters: string;
  /** The settings that determine what nodes do in an exchange, such as the protocol and the fan-out. */
  readonly behavior: BehaviorTexts;
  /** All settings that apply to the runs, plus the version of the simulation rules. */
  readonly settings: SettingValues;
  /**
   * Set only in timed comparisons: the protocol, followed by what distinguishes this row from the others, as in
   * "gossipsub (d 8)".
   */
  readonly name?: string;
}

const COMPARED = settingsWhere(({ role }) => role === 'compared');
/** Every row's JSON and CSV has these settings. The others appear only where they are set. */
const ALWAYS_SHOWN: readonly string[] = ['protocol', 'fanOut', 'interest'];
const OTHERS = namesWhere(({ role }) => role === 'tuning' || role === 'setup');

/**
 * Returns a grouping key. Two rows get the same key if they differ in nothing but their graph, their conditions or
 * their seed.
 */
export function combinationKey(row: Combination): string {
  if (row.name !== undefined) return row.name;
  const inputs = Object.entries(row.settings).filter(([name]) => COMPARED_INPUTS.test(name));
  const others = [...otherSettings(row), ...inputs];
  return JSON.stringify([row.algorithm, row.parameters, row.behavior, others]);
}

/** Returns the algorithm or the protocol of a row. */
export function subjectOf(
  row: Pick<Combination, 'algorithm' | 'behavior'>,
  subject: 'algorithm' | 'protocol',
): string {
  return subject === 'algorithm' ? row.algorithm : row.behavior.protocol;
}

/** Whether a row's protocol is the built-in sir, si or cascade. */
export function isEpidemicRow({ behavior }: Pick<Combination, 'behavior'>): boolean {
  return 'beta' in behavior;
}

/** Returns what names a row. An epidemic has no algorithm to choose, so its protocol names it. */
export function namingSubject(
  row: Pick<Combination, 'behavior'>,
  subject: 'algorithm' | 'protocol',
): typeof subject {
  return isEpidemicRow(row) ? 'protocol' : subject;
}

/** Returns the settings with the role `tuning` or `setup`, such as `communities`, as pairs of readable name and value. */
function otherSettings({ settings }: Combination): [name: string, value: string][] {
  return OTHERS.flatMap((name): [string, string][] => {
    const value = settings[splitCamelCase(name, '_')];
    return value === undefined ? [] : [[splitCamelCase(name, ' '), String(value)]];
  });
}

/** Returns the settings with the role `compared`, such as the protocol, with defaults filled in. */
export function behaviorTexts(spec: Partial<SimulationSpec>): BehaviorTexts {
  const shown = COMPARED.filter(
    ([name]) => ALWAYS_SHOWN.includes(name) || spec[name] !== undefined,
  );
  return Object.fromEntries(
    shown.map(([name, setting]) => [splitCamelCase(name, '-'), settingText(setting, spec[name])]),
  );
}

/**
 * The default values of the settings with the role `compared`. An exchange with these values is called the plain
 * exchange.
 */
export const PLAIN_TEXTS = behaviorTexts({});

/** Checks whether nodes do the plain exchange, in which the number of messages follows from the number of rounds. */
export function isPlain(behavior: BehaviorTexts): boolean {
  return Object.entries(PLAIN_TEXTS).every(
    ([name, defaultValue]) => behavior[name] === defaultValue,
  );
}
