import { useId } from 'preact/hooks';
import type { StrategyChoice } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { sentence } from '../../labels.ts';
import { humanizeText, nameText } from '../../simulation-titles.ts';
import { algorithmGroups } from './algorithm-groups.ts';
import type { Applicable } from './applicable.ts';
import { SchemaField } from './field.tsx';
import type { Form } from './form.ts';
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

/** Inputs for the parameters of the selected protocols and algorithms. Those with the same name share one input. */
export function ParameterFields({
  form: { parameters, fields },
  applicable,
  findProblem,
  onChange,
}: {
  form: Form;
  applicable: Applicable;
  findProblem: (field: string) => string | undefined;
  onChange: (parameters: Record<string, string>) => void;
}) {
  return (
    <div class="fields">
      {[...applicable.parameters].map(([name, { schema, of }]) => (
        <SchemaField
          key={name}
          name={name}
          // A dropdown cannot hold a list of values to sweep.
          schema={schema['x-list'] ? { ...schema, enum: undefined } : schema}
          // The server sends only the names of presets, so the schema's default may not be what an empty field means.
          defaultValue={
            fields.preset && schema.default !== undefined
              ? `${schema.default}, unless the preset sets it`
              : undefined
          }
          value={parameters[name] ?? ''}
          problem={findProblem(`parameter.${name}`)}
          help={formatParameterHelp(schema, of)}
          onInput={(text) => onChange({ ...parameters, [name]: text })}
        />
      ))}
    </div>
  );
}

function formatParameterHelp(schema: FieldSchema, usedBy: readonly string[]): string {
  const limits =
    schema.enum && schema['x-list']
      ? `one of ${schema.enum.join(', ')}`
      : describeSchemaBounds(schema);
  return [schema.description ?? '', limits, `for ${usedBy.map(nameText).join(', ')}`]
    .filter(Boolean)
    .map(sentence)
    .join(' ');
}
