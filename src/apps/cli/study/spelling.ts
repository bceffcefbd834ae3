import { type Spelling, spellYaml } from '../../../base/errors/index.ts';
import { READING_FIELDS } from '../../../graph/formats/index.ts';
import { STUDY_FIELDS } from '../../../simulator/studies/spec.ts';
import { spellFieldsOrFlags } from '../flags/spelling.ts';

/** The fields of a study file, and of its entries in `graphs`. */
const FIELDS = new Set([...STUDY_FIELDS, ...READING_FIELDS, 'values']);

/** Like `spellStudy`, but spells the given fields as flags, because a flag overrides the file. */
export function spellStudyWith(flags: readonly string[]): Spelling {
  const inFile = FIELDS.difference(new Set(flags));
  return spellFieldsOrFlags((path) => inFile.has(path.split('.')[0]), spellYaml);
}

/** Spells the fields of a study file as YAML, and the other options of `gossip study`, such as `jobs`, as flags. */
export const spellStudy = spellStudyWith([]);
