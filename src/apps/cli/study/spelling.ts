import { type Spelling, spellYaml } from '../../../base/errors/index.ts';
import { READING_FIELDS } from '../../../graph/formats/index.ts';
import { spellFlag } from '../../../simulation/requests/to-flags.ts';
import { STUDY_FIELDS } from './spec.ts';

/** The fields of a study file, and of its entries in `graphs`. */
const FIELDS = new Set([...STUDY_FIELDS, ...READING_FIELDS, 'values']);

/** Like `spellStudy`, but spells the given fields as flags, because a flag overrides the file. */
export function spellStudyWith(flags: readonly string[]): Spelling {
  const isInFile = (name: string) => FIELDS.has(name) && !flags.includes(name);
  return (setting) => {
    const names = typeof setting === 'string' ? [setting.split('.')[0]] : Object.keys(setting);
    return names.every(isInFile) ? spellYaml(setting) : spellFlag(setting);
  };
}

/** Spells the fields of a study file as YAML, and the other options of `gossip study`, such as `jobs`, as flags. */
export const spellStudy = spellStudyWith([]);
