/**
 * Writes the types of the library's options from the table of settings: `npm run generate`. With --check, fails if they
 * are out of date. They are written out because the package's types must not need zod.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { z } from 'zod';
import { FIELDS } from '../src/apps/library/check-options.ts';
import { helpOf, SETTINGS, valuesOf } from '../src/model/settings.ts';

type Schema = z.core.JSONSchema.JSONSchema;

const FILE = new URL('../src/apps/library/settings.gen.ts', import.meta.url);

function typeOf(schema: Schema, indent: string): string {
  const { type, anyOf, items, properties = {}, required = [] } = schema;
  const words = schema.enum ?? (schema.const === undefined ? null : [schema.const]);
  if (words !== null) return words.map((word) => JSON.stringify(word)).join(' | ');
  if (anyOf !== undefined) return anyOf.map((one) => typeOf(one, indent)).join(' | ');
  if (type === 'array') {
    // One value is a list of one.
    const item = typeOf(items as Schema, indent);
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

const fields = FIELDS.map((name): [string, Schema] => {
  const schema = z.toJSONSchema(valuesOf(SETTINGS[name]), { io: 'input' });
  const values = name === 'source' ? { type: 'array' as const, items: schema } : schema;
  return [name, { ...values, description: helpOf(SETTINGS[name]) }];
});
const text = `// Generated from src/model/settings.ts by \`npm run generate\`. Do not edit.

/** The options of \`simulate\` that are settings of a Simulation. */
export interface SettingOptions ${typeOf({ type: 'object', properties: Object.fromEntries(fields) }, '')}
`;

if (!process.argv.includes('--check')) writeFileSync(FILE, text);
else if (readFileSync(FILE, 'utf8') !== text) {
  console.error("The library's options are out of date: run npm run generate");
  process.exitCode = 1;
}
