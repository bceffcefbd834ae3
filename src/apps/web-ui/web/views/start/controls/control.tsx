import type { ComponentChildren } from 'preact';
import type { Applicable, Offer } from '../applicable.ts';
import type { RequestFile } from '../check.ts';
import { Pills, SchemaField } from '../field.tsx';
import { type Form, PARAMETER, splitList, textOf, withText } from '../form.ts';
import { BEST, type Question } from '../questions.ts';
import { SCHEDULE } from '../schedule.ts';
import { Algorithms } from './algorithms.tsx';
import { ParameterField } from './parameter-field.tsx';
import { Protocols } from './protocols.tsx';
import { RunningClusterChoice } from './running-cluster.tsx';
import { ScheduleField } from './schedule-field.tsx';
import { Regions, TableButton } from './tables.tsx';

/** What all controls of a form share. */
export interface ControlProps {
  readonly form: Form;
  readonly question: Question;
  readonly applicable: Applicable;
  /** The values that the form uses for some empty fields. */
  readonly defaults: Readonly<Record<string, string>>;
  readonly offer: Offer;
  readonly regions: readonly string[];
  readonly problemOf: (name: string) => string | undefined;
  readonly onChange: (changes: Partial<Form>) => void;
  readonly onTable: (table: RequestFile) => void;
}

/** The control for one setting. `name` is one of `listControls`. */
export function Control({ name, ...props }: ControlProps & { name: string }) {
  const { form, question, applicable, defaults, offer, regions, onChange, onTable } = props;
  const problem = props.problemOf(name);
  const value = textOf(form, name);
  const onInput = (text: string) => onChange(withText(form, name, text));
  const input = { value, problem, onInput };
  const field = (below?: ComponentChildren) => (
    <div>
      <SchemaField
        {...input}
        {...question.texts?.[name]}
        name={name}
        schema={applicable.fields[name] ?? {}}
        // Setting any field of `interest` turns it on, so the default of `k` is not what an empty field means.
        defaultValue={name === 'interest.k' ? '' : defaults[name]}
      />
      {below}
    </div>
  );
  const upload = (label: string) => (
    <TableButton
      label={label}
      onRead={(table) => {
        onTable(table);
        onInput(table.name);
      }}
    />
  );

  if (name.startsWith(PARAMETER)) {
    const parameter = name.slice(PARAMETER.length);
    return (
      <ParameterField
        {...input}
        {...applicable.parameters.get(parameter)!}
        name={parameter}
        hasPreset={Boolean(form.fields.preset)}
      />
    );
  }
  if (question === BEST && name === 'start')
    return (
      <>
        <RunningClusterChoice
          isRunning={'runningFor' in defaults}
          onChange={(fields) => onChange({ fields: { ...form.fields, ...fields } })}
        />
        {field()}
      </>
    );
  switch (name) {
    case 'algorithm':
      return (
        <Algorithms
          offer={offer}
          chosen={form.algorithms}
          problem={problem}
          onChange={(algorithms) => onChange({ algorithms })}
        />
      );
    case 'protocol':
      return (
        <Protocols
          form={form}
          offer={offer}
          kind={question.kind}
          problem={problem}
          onChange={onChange}
        />
      );
    case 'preset': {
      const offered = applicable.protocols.flatMap(({ presets }) => presets);
      const chosen = splitList(value);
      return (
        <div class="step">
          <Pills
            legend="Presets of parameters"
            options={[...new Set([...offered, ...chosen])].map((preset) => [preset, preset])}
            chosen={chosen}
            onChange={(presets) => onInput(presets.join())}
          />
          <p class="wrong">{problem}</p>
        </div>
      );
    }
    case SCHEDULE:
      return <ScheduleField {...input} />;
    case 'nodeTable':
      return field(upload('Upload a node table…'));
    case 'latency':
      return (
        <>
          {field(upload('Upload a latency table…'))}
          <Regions names={regions} text={value} onInput={onInput} />
        </>
      );
    default:
      return field();
  }
}
