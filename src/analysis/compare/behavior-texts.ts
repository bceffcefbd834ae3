import { wordsOf } from '../../base/errors/index.ts';
import { type SimulationSpec, settingsWhere, settingText } from '../../model/settings.ts';

/** The settings that comparisons compare, such as the protocol, as texts by readable name. */
export type BehaviorTexts = Readonly<Record<string, string>>;

const COMPARED = settingsWhere(({ role }) => role === 'compared');

/** Returns the compared settings of a spec, with the defaults. */
export function behaviorTexts(spec: Partial<SimulationSpec>): BehaviorTexts {
  return Object.fromEntries(
    COMPARED.map(([name, setting]) => [wordsOf(name, '-'), settingText(setting, spec[name])]),
  );
}

/** What nodes do by default. */
export const PLAIN_TEXTS = behaviorTexts({});

/** Checks whether nodes only do the plain exchange, so that their messages follow from the rounds. */
export function isPlain(behavior: BehaviorTexts): boolean {
  return Object.entries(PLAIN_TEXTS).every(([name, usual]) => behavior[name] === usual);
}
