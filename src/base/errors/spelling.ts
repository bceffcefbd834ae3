/** The spellings of settings in code and in YAML. The spellings for flags and for the web UI are with their syntax. */

import type { Settings } from '../schema/record.ts';
import type { Spelling } from './message.ts';

/** Spells settings as options of the library: `"maxRounds"`, `{ start: 'source' }`. */
export const spellOption: Spelling = (setting, entry) =>
  typeof setting === 'string'
    ? formatPath(setting, entry, quoteString)
    : formatValue(setting, quoteString);

/** Spells settings as top-level fields of a YAML file, such as a study: `"maxRounds"`, `"start: source"`. */
export const spellYaml: Spelling = (setting, entry) =>
  typeof setting === 'string'
    ? formatPath(setting, entry, quoteIfNeeded)
    : formatFields(setting, quoteIfNeeded)
        .map((field) => `"${field}"`)
        .join(' and ');

/** Spells settings as fields of a resource: `spec.maxRounds`, `"start: source"`. */
export const spellResource: Spelling = (setting) => {
  if (typeof setting !== 'string') return spellYaml(setting);
  return setting === 'name' ? 'metadata.name' : `spec.${setting}`;
};

type Quote = (text: string) => string;

const quoteString: Quote = (text) => (/['\\\n]/.test(text) ? JSON.stringify(text) : `'${text}'`);

/** Leaves out the quotes if YAML still reads the text as a string. */
const quoteIfNeeded: Quote = (text) =>
  /^\w[\w.=+/-]*$/.test(text) && !/^([\d.e+-]+|0[xo].*|true|false|null)$/i.test(text)
    ? text
    : quoteString(text);

/** An index alone may not identify an entry, because a sweep can leave out the entries before it. */
function formatPath(path: string, entry: unknown, quote: Quote): string {
  return entry === undefined ? `"${path}"` : `"${path}" in ${formatValue(entry, quote)}`;
}

function formatFields(fields: Settings, quote: Quote): string[] {
  return Object.entries(fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}: ${formatValue(value, quote)}`);
}

function formatValue(value: unknown, quote: Quote): string {
  if (typeof value === 'string') return quote(value);
  if (Array.isArray(value)) return `[${value.map((item) => formatValue(item, quote)).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  return `{ ${formatFields(value as Settings, quote).join(', ')} }`;
}
