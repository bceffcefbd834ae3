/**
 * The labels and hints of the form. A hint is the description of its setting, unless that description is written
 * for authors of YAML files.
 */

import { capitalized } from '../../../analysis/answer/format.ts';
import { type Spelling, spellYaml } from '../../../base/errors/index.ts';
import { FORM_TEXTS } from '../../../simulator/model/form-texts.gen.ts';
import { flattenPaths } from '../../../simulator/model/notation/lists.ts';
import { HAS_FLAG } from '../../../simulator/model/notation/setting-defaults.gen.ts';
import { spellFlag } from '../../../simulator/model/notation/to-flags.ts';
import type { FormTexts } from '../../../simulator/model/setting-texts.ts';
import { fieldName } from './simulation-titles.ts';
import type { FieldSchema } from './views/start/schema.ts';

/** The texts of the controls that are no settings. A setting declares its own, and so does each of its parts. */
const CONTROL_TEXTS: Readonly<Record<string, FormTexts>> = {
  name: {
    label: 'Name',
    hint: "The name under which the results are stored. Listed values and the strategy's name are appended to it.",
  },
  // The controls of the compare view.
  outcome: { label: 'Outcome' },
  by: { label: 'Against' },
  panels: { label: 'Panels' },
  details: { label: 'Rank under each set of conditions' },
  require: { label: 'Find the cheapest setting with' },
  minimize: { label: 'Cost' },
  baseline: { label: 'Baseline' },
  // The options for reading a graph file.
  inputFormat: { label: 'Input format' },
  columns: { label: 'Columns' },
  header: { label: 'Header' },
  skipLines: { label: 'Skip lines' },
  separator: { label: 'Separator' },
  comments: { label: 'Comments' },
  missing: { label: 'Missing' },
  direction: { label: 'Direction' },
  weight: { label: 'Weight' },
};

const TEXTS = new Map(Object.entries<FormTexts>({ ...FORM_TEXTS, ...CONTROL_TEXTS }));

const UNITS = {
  duration: 'Include a unit, as in 200ms or 10s.',
  size: 'Include a unit, as in 200B or 10kB.',
  rate: 'Include a unit, as in 20Mbit.',
};

/** Returns the label of a field. If no label is defined, derives one from the name: "Item interval" for "itemInterval". */
export function labelOf(name: string): string {
  return TEXTS.get(name)?.label ?? capitalized(fieldName(name.replaceAll('.', ' ')));
}

/** Matches a path into the schedule of faults, and captures the entry's index and the rest. */
const ENTRY_PATH = /^faults\.schedule\[(\d+)](?:\.(.+))?$/;

/**
 * Spells settings as the labels of their controls: `"Round limit"`, `"Start values: source"`. A setting that has no
 * control is spelled as a flag of the command, and a field in the schedule of faults as in its YAML.
 */
export const spellLabel: Spelling = (setting, entry) => {
  const [, index, inEntry] = (typeof setting === 'string' && ENTRY_PATH.exec(setting)) || [];
  if (inEntry !== undefined) return spellYaml(inEntry, entry);
  if (index !== undefined) return `entry ${Number(index) + 1} of the schedule`;
  const given = typeof setting === 'string' ? { [setting]: undefined } : flattenPaths(setting);
  if (!Object.keys(given).every(hasControl)) return `the command's flag ${spellFlag(setting)}`;
  return Object.entries(given)
    .map(([path, value]) => {
      const label = labelOf(path.replace(/^parameters\./, ''));
      return value === undefined || path === 'faults.schedule'
        ? `"${label}"`
        : `"${label}: ${value}"`;
    })
    .join(' and ');
};

function hasControl(path: string): boolean {
  return (
    Object.hasOwn(CONTROL_TEXTS, path) || (path !== 'live' && HAS_FLAG[path.split('.')[0]] === true)
  );
}

/** Returns the hint for a field of the spec, falling back to the schema's description, and says which unit it takes. */
export function hintOf(name: string, { description = '', ...schema }: FieldSchema): string {
  const hint = TEXTS.get(name)?.hint ?? sentence(description.replace(/^timed only: /, ''));
  const unit = schema['x-duration'] ? 'Enter it in rounds.' : UNITS[schema['x-dimension']!];
  return unit === undefined || name === 'latency' ? hint : `${hint} ${unit}`;
}

/** Formats a schema description as a sentence. */
export function sentence(description: string): string {
  return capitalized(description.replaceAll('`', '').replace(/[^.]$/, '$&.'));
}
