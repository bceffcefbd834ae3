import { useId } from 'preact/hooks';
import type { StrategyChoice } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { humanizeText, nameText } from '../../simulation-titles.ts';
import { algorithmGroups } from './algorithm-groups.ts';
import { SchemaField } from './field.tsx';
import type { Form } from './form.ts';
import { sentence } from './labels.ts';
import type { FormSchemas } from './resources.ts';
import { describeSchemaBounds, type FieldSchema } from './schema.ts';

const MEMORIES = [
  ['plain', 'no memory'],
  ['memory', 'memory'],
  ['complexMemory', 'complex memory'],
] as const;

/** Selects algorithms. Each selected algorithm runs as a separate simulation. */
export function Algorithms({
  strategies,
  chosen,
  problem,
  onChange,
}: {
  strategies: readonly StrategyChoice[];
  chosen: readonly string[];
  problem?: string;
  onChange: (chosen: string[]) => void;
}) {
  const id = useId();
  const change = (name: string, isChosen: boolean) => {
    const others = chosen.filter((other) => other !== name);
    onChange(isChosen ? [...others, name] : others);
  };
  return (
    <fieldset class="algorithms" aria-describedby={`${id}-help ${id}-problem`}>
      <legend>Strategies</legend>
      <p id={`${id}-help`} class="quiet">
        A strategy determines how a node selects its partner. Each strategy runs as a separate
        simulation with the same seed, so you can compare them. With memory, a neighbor is less
        likely to be selected after the first exchange. With complex memory, the probability drops
        after every exchange, and is reset when the node's value changes.
      </p>
      <p id={`${id}-problem`} class="wrong" aria-live="polite">
        {problem}
      </p>
      <ul>
        {algorithmGroups(strategies).map((group) => (
          <li key={group.name}>
            <p>
              <b>
                <bdi title={group.name}>{nameText(group.name)}</bdi>
              </b>{' '}
              <span class="quiet">
                {humanizeText(group.summary).replaceAll('`', '')}; nodes need to know {group.knows}
              </span>
            </p>
            <p class="row">
              {MEMORIES.map(([memory, title]) => {
                const name = group[memory];
                return (
                  name !== null && (
                    <label key={memory} class="check">
                      <input
                        type="checkbox"
                        checked={chosen.includes(name)}
                        aria-invalid={problem !== undefined}
                        onChange={({ currentTarget }) => change(name, currentTarget.checked)}
                      />
                      <span class="unseen">{nameText(group.name)}, </span>
                      {title}
                    </label>
                  )
                );
              })}
            </p>
          </li>
        ))}
      </ul>
    </fieldset>
  );
}

/**
 * Inputs for the parameters of the selected algorithms. If several algorithms have a parameter with the same name, they
 * share one input.
 */
export function ParameterFields({
  form,
  known,
  findProblem,
  onChange,
}: {
  form: Form;
  known: FormSchemas;
  findProblem: (field: string) => string | undefined;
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
        Enter one value, or a list of values to try, such as 0.25, 0.5. Each combination runs as a
        separate execution.
      </p>
      <div class="fields">
        {[...users].map(([name, { schema, of }]) => (
          <SchemaField
            key={name}
            name={name}
            // Render enums as text inputs, because the user may enter a list of values to sweep, which a dropdown
            // cannot hold. `favor` keeps its dropdown, because it accepts only a single value.
            schema={name === 'favor' ? schema : { ...schema, enum: undefined }}
            value={parameters[name] ?? ''}
            problem={findProblem(`parameter.${name}`)}
            help={formatParameterHelp(name, schema, of.length < algorithms.length ? of : [])}
            onInput={(text) => onChange({ ...parameters, [name]: text })}
          />
        ))}
      </div>
    </fieldset>
  );
}

function formatParameterHelp(name: string, schema: FieldSchema, usedBy: readonly string[]): string {
  const words =
    schema.enum !== undefined && name !== 'favor' ? `one of ${schema.enum.join(', ')}` : '';
  const limits = words || describeSchemaBounds(schema);
  const users = usedBy.length === 0 ? '' : `for ${usedBy.map(nameText).join(', ')}`;
  return [schema.description ?? '', limits, users].filter(Boolean).map(sentence).join(' ');
}
