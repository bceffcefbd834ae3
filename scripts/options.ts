/**
 * Writes the types of the library's options, and the defaults and texts of settings, from the table of settings: `npm run generate`. With
 * --check, fails if they are out of date. They are written out because the package's types and the web UI's first chunk must
 * not need zod.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import * as z from 'zod';
import { LIBRARY_SETTINGS } from '../src/apps/library/check-options.ts';
import { splitCamelCase } from '../src/base/text/index.ts';
import { partsOf, textsOfPart } from '../src/simulator/model/setting-parts.ts';
import type { FormTexts } from '../src/simulator/model/setting-texts.ts';
import { defaultValues } from '../src/simulator/model/setting-values.ts';
import {
  formatSettingHelp,
  namesWhere,
  SETTINGS,
  settingsWhere,
  toNumericColumn,
  unwrapSchema,
} from '../src/simulator/model/settings.ts';
import { LISTABLE_SETTINGS } from '../src/simulator/requests/parse-request.ts';
import { priorPartnerFactor } from '../src/strategies/algorithms.ts';
import { BUILTIN_STRATEGIES } from '../src/strategies/builtin-strategies.gen.ts';

type Schema = z.core.JSONSchema.JSONSchema;

function typeOf(schema: Schema, indent: string): string {
  const { type, anyOf, items, properties = {}, required = [] } = schema;
  const words = schema.enum ?? (schema.const === undefined ? null : [schema.const]);
  if (words !== null) return words.map((word) => JSON.stringify(word)).join(' | ');
  if (anyOf !== undefined) return anyOf.map((one) => typeOf(one, indent)).join(' | ');
  if (type === 'array') {
    // One value is a list of one.
    const item = typeOf(items as Schema, indent);
    if ((items as Schema).type === 'object') return `readonly ${item}[]`;
    return `${item} | readonly (${item})[]`;
  }
  if (type !== 'object') return type === 'integer' ? 'number' : String(type);
  const inner = `${indent}  `;
  const fields = Object.entries(properties as Record<string, Schema>).map(([name, field]) => {
    const usual = field.default === undefined ? '' : ` (default: ${field.default})`;
    const mark = required.includes(name) ? '' : '?';
    return `${inner}/** ${field.description}${usual} */\n${inner}readonly ${name}${mark}: ${typeOf(field, inner)};\n`;
  });
  return `{\n${fields.join('')}${indent}}`;
}

/** Returns the lines of form-texts.gen.ts for a setting or a part, and for all parts within it. */
function listFormTexts(path: string, schema: z.ZodType, { label, hint }: FormTexts = {}): string[] {
  const inner = Object.entries(partsOf(schema)).flatMap(([name, part]) =>
    listFormTexts(`${path}.${name}`, part, textsOfPart(part)),
  );
  if (label === undefined && hint === undefined) return inner;
  return [`  '${path}': ${JSON.stringify({ label, hint })},\n`, ...inner];
}

// options.ts declares these two, because their types are wider than those of a spec.
const generated = LIBRARY_SETTINGS.filter((name) => name !== 'algorithm' && name !== 'parameters');
const fields = generated.map((name): [string, Schema] => {
  const schema = z.toJSONSchema(unwrapSchema(SETTINGS[name]), { io: 'input' });
  const values = name === 'source' ? { type: 'array' as const, items: schema } : schema;
  return [name, { ...values, description: formatSettingHelp(SETTINGS[name]) }];
});
// A field has no text for a feature that is off or unlimited.
const defaults = Object.entries(defaultValues())
  .filter(([, value]) => value !== 'false' && value !== 'unlimited')
  .map(([name, value]) => `  ${name}: '${value}',\n`);
const texts = settingsWhere(() => true).flatMap(([name, setting]) => {
  const { term, topic, placeInTitles, phrase, valuePhrases, absentText } = setting;
  const declared = { term, topic, placeInTitles, phrase, valuePhrases, absentText };
  if (Object.values(declared).every((value) => value === undefined)) return [];
  const plainColumn = setting.role === 'parameter' ? name : splitCamelCase(name, '_');
  const column = toNumericColumn(name, setting, '0')?.[0] ?? setting.column ?? plainColumn;
  return `  ${JSON.stringify({ name, column, ...declared })},\n`;
});
const formTexts = settingsWhere(() => true).flatMap(([name, setting]) =>
  listFormTexts(name, setting.schema, setting),
);
const network = namesWhere(({ topic }) => topic === 'network').map((name) => `  '${name}',\n`);
const parameterDefaults = new Map([['priorPartnerFactor', priorPartnerFactor.default]]);
for (const { parameters = {} } of Object.values(BUILTIN_STRATEGIES)) {
  for (const [name, { default: value }] of Object.entries(parameters)) {
    if ((parameterDefaults.get(name) ?? value) !== value)
      throw new Error(`the built-in strategies have different defaults for ${name}: rename one`);
    parameterDefaults.set(name, value);
  }
}

const FILES = {
  'simulator/model/setting-texts.gen.ts': `/** How the settings are presented: see setting-texts.ts. */
export const SETTING_TEXTS = [
${texts.join('')}] as const;
`,
  'simulator/model/form-texts.gen.ts': `/** The labels and hints of settings and their parts, by path: see setting-texts.ts. */
export const FORM_TEXTS = {
${formTexts.join('')}};
`,
  'apps/library/settings.gen.ts': `/** The options of \`simulate\` that are settings of a Simulation. */
export interface SettingOptions ${typeOf({ type: 'object', properties: Object.fromEntries(fields) }, '')}

/** The settings of which a comparison can have several values. */
export type ListedSetting =
${LISTABLE_SETTINGS.map((name) => `  | '${name}'`).join('\n')};
`,
  'simulator/model/notation/setting-defaults.gen.ts': `/** The defaults of settings as texts, by the names of their columns. */
export const SETTING_DEFAULTS: Readonly<Record<string, string>> = {
${defaults.join('')}};

/** Whether each setting of a Simulation has a flag. */
export const HAS_FLAG: Readonly<Record<string, boolean>> = {
${settingsWhere(() => true)
  .map(([name, { flag }]) => `  ${name}: ${flag !== null},\n`)
  .join('')}};

/** The defaults of the parameters of the built-in algorithms. */
export const PARAMETER_DEFAULTS: Readonly<Record<string, number | string>> = {
${Array.from(parameterDefaults, ([name, value]) => `  ${name}: ${JSON.stringify(value).replaceAll('"', "'")},\n`).join('')}};

/** The settings of the network of a timed simulation. */
export const NETWORK_SETTINGS = [
${network.join('')}] as const;
`,
};

for (const [path, content] of Object.entries(FILES)) {
  const file = new URL(`../src/${path}`, import.meta.url);
  const text = `// Generated from src/simulator/model/settings.ts by \`npm run generate\`. Do not edit.\n\n${content}`;
  if (!process.argv.includes('--check')) writeFileSync(file, text);
  else if (readFileSync(file, 'utf8') !== text) {
    console.error(`src/${path} is out of date: run npm run generate`);
    process.exitCode = 1;
  }
}
