import { sentence } from '../../../labels.ts';
import { nameText } from '../../../simulation-titles.ts';
import { SchemaField } from '../field.tsx';
import { describeSchemaBounds, type FieldSchema } from '../schema.ts';

/** How many of the algorithms and protocols that have a parameter its help names. */
const MAX_NAMED = 4;

/** The input for a parameter. The selected protocols and algorithms that have it share one input. */
export function ParameterField({
  schema,
  of,
  hasPreset,
  ...input
}: {
  name: string;
  schema: FieldSchema;
  /** The protocols and algorithms that have the parameter. */
  of: readonly string[];
  hasPreset: boolean;
  value: string;
  problem?: string;
  onInput: (text: string) => void;
}) {
  return (
    <SchemaField
      {...input}
      // A dropdown cannot hold a list of values to sweep.
      schema={schema['x-list'] ? { ...schema, enum: undefined } : schema}
      // The server sends only the names of presets, so the schema's default may not be what an empty field means.
      defaultValue={
        hasPreset && schema.default !== undefined
          ? `${schema.default}, unless the preset sets it`
          : undefined
      }
      help={formatParameterHelp(schema, of)}
    />
  );
}

function formatParameterHelp(schema: FieldSchema, usedBy: readonly string[]): string {
  const limits =
    schema.enum && schema['x-list']
      ? `one of ${schema.enum.join(', ')}`
      : describeSchemaBounds(schema);
  const named = usedBy.slice(0, MAX_NAMED).map(nameText).join(', ');
  const users =
    usedBy.length > MAX_NAMED ? `${named} and ${usedBy.length - MAX_NAMED} more` : named;
  return [schema.description ?? '', limits, `for ${users}`].filter(Boolean).map(sentence).join(' ');
}
