import { SchemaField } from './field.tsx';
import type { Form } from './form.ts';
import type { Known } from './resources.ts';
import { boundsOf, type FieldSchema } from './schema.ts';

/** Inputs for the parameters of the selected algorithms. Algorithms share parameters of the same name. */
export function ParameterFields({
  form,
  known,
  problemOf,
  onChange,
}: {
  form: Form;
  known: Known;
  problemOf: (field: string) => string | undefined;
  onChange: (parameters: Record<string, string>) => void;
}) {
  const { algorithms, parameters } = form;
  const users = new Map<string, { schema: FieldSchema; of: string[] }>();
  for (const algorithm of algorithms) {
    for (const [name, schema] of Object.entries(known.parameters[algorithm] ?? {})) {
      const user = users.get(name) ?? { schema, of: [] };
      user.of.push(algorithm);
      users.set(name, user);
    }
  }
  if (users.size === 0) return null;
  return (
    <fieldset>
      <legend>Parameters</legend>
      <p class="quiet">
        Enter one value, or a list to sweep, such as 0.25, 0.5. Each combination runs as a separate
        execution.
      </p>
      <div class="fields">
        {[...users].map(([name, { schema, of }]) => (
          <SchemaField
            key={name}
            name={name}
            // A selection cannot sweep several values. Only favor has a single value.
            schema={name === 'favor' ? schema : { ...schema, enum: undefined }}
            value={parameters[name] ?? ''}
            problem={problemOf(`parameter.${name}`)}
            help={helpOf(name, schema, of.length < algorithms.length ? of : [])}
            onInput={(text) => onChange({ ...parameters, [name]: text })}
          />
        ))}
      </div>
    </fieldset>
  );
}

function helpOf(name: string, schema: FieldSchema, of: readonly string[]): string {
  const words = schema.enum !== undefined && name !== 'favor' ? schema.enum.join(', ') : '';
  const limits = words || boundsOf(schema);
  return [
    schema.description ?? '',
    limits === '' ? '' : `; ${limits}`,
    of.length === 0 ? '' : `. For ${of.join(', ')}`,
  ].join('');
}
