import { useMemo, useState } from 'preact/hooks';
import type { ListStrategiesResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useServer } from '../../calls/server.ts';
import { nameText } from '../../simulation-titles.ts';
import { TokenField } from '../../token-field.tsx';
import { Algorithms, ParameterFields } from './algorithms.tsx';
import { type Asked, useCheck, useSubmit } from './check.ts';
import { commandsOf, graphFile } from './command.ts';
import { Equivalent } from './equivalent.tsx';
import { Field, Folded, SchemaField } from './field.tsx';
import { type Form, type GraphChoice, graphParam, isApplicable, MAIN_FIELDS } from './form.ts';
import { generatedResource } from './graph/generated.ts';
import { GraphField, Sliders } from './graph/graph-field.tsx';
import type { GraphOptions } from './graph/graph-options.ts';
import { GraphPreview, usePreview } from './graph/preview.tsx';
import { type FileReading, ReadingFields, useReading } from './graph/reading-fields.tsx';
import { ControlField, Intents } from './intents-view.tsx';
import { headingOf, labelOf } from './labels.ts';
import { Outcome } from './outcome.tsx';
import { placed } from './problems.ts';
import {
  DEFAULT_REPETITIONS,
  FORM_FILE,
  type Known,
  type Resource,
  resourcesOf,
  yamlOf,
} from './resources.ts';
import { formFields, propertiesOf } from './schema.ts';
import type { Given } from './use-contents.ts';

/** The form, the simulations that it would start, and the equivalent command and file. */
export function FormView({
  form,
  onChange,
  strategies,
  given,
  options,
}: {
  form: Form;
  onChange: (changes: Partial<Form>) => void;
  strategies: ListStrategiesResponse;
  given: readonly Given[];
  options: GraphOptions;
}) {
  const { value: server } = useServer();
  const [token, setToken] = useState('');
  const { isStarting, refusalOf, start } = useSubmit(token);
  const known = useMemo(() => knownOf(strategies), [strategies]);
  const { resources, problems } = useMemo(() => resourcesOf(form, known), [form, known]);
  const { graph } = form;
  const graphText = graph === null ? '' : graphParam(graph);
  const yaml = useMemo(
    () =>
      yamlOf(graph?.kind === 'generated' ? [generatedResource(graph), ...resources] : resources),
    [graphText, resources],
  );
  const isFilledIn = problems.length === 0 && graph !== null;
  const mayStart = server?.mayStart ?? false;
  const reading = useReading(graph, given);
  const asked = useMemo(() => askedOf(form, yaml, reading), [graphText, yaml, reading]);
  const checked = useCheck(mayStart && isFilledIn ? asked : null, token);
  const preview = usePreview(graph, reading.files, mayStart, token);
  const further = Object.keys(known.spec).filter((field) => !MAIN_FIELDS.includes(field));
  const shown = refusalOf(asked) ?? checked;
  const parameters = Object.assign({}, ...form.algorithms.map((name) => known.parameters[name]));
  const ofStrategies = ['algorithm', ...Object.keys(parameters).map((name) => `parameter.${name}`)];
  const fields = ['graph', 'name', ...MAIN_FIELDS, ...further, ...ofStrategies];
  const { beside, others } = placed(shown.problems, fields);
  const problemOf = (field: string) =>
    [...problems, ...beside].find((problem) => problem.field === field)?.text;

  const schemaField = (field: string) =>
    known.spec[field] !== undefined &&
    isApplicable(field, form) && (
      <SchemaField
        key={field}
        name={field}
        schema={known.spec[field]}
        value={form.fields[field] ?? ''}
        usual={USUAL[field]}
        problem={problemOf(field)}
        onInput={(text) => onChange({ fields: { ...form.fields, [field]: text } })}
      />
    );

  return (
    <form
      class="start"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        if (mayStart && isFilledIn && !isStarting) void start(asked);
      }}
    >
      <div class="asked">
        <Intents form={form} known={known} onChange={onChange} />
        <div class="step">
          <GraphField
            options={options}
            chosen={graph}
            problem={problemOf('graph')}
            onChange={(chosen) => onChange({ graph: chosen })}
          />
          {graph?.kind === 'generated' && (
            <Sliders graph={graph} onChange={(changed) => onChange({ graph: changed })} />
          )}
        </div>
      </div>
      <GraphPreview name={graph?.name ?? ''} preview={preview} />
      <div class="filled">
        <ReadingFields
          reading={reading}
          schema={strategies.readingSchema}
          problems={shown.problems}
        />
        <Folded
          title="Strategies"
          says={form.algorithms.map(nameText).join(', ') || 'none'}
          isOpen={ofStrategies.some(problemOf)}
        >
          <Algorithms
            strategies={strategies.strategies}
            chosen={form.algorithms}
            problem={problemOf('algorithm')}
            onChange={(algorithms) => onChange({ algorithms })}
          />
          <ParameterFields
            form={form}
            known={known}
            problemOf={problemOf}
            onChange={(changed) => onChange({ parameters: changed })}
          />
        </Folded>
        <div class="fields">{MAIN_FIELDS.map(schemaField)}</div>
        {resources.some(({ spec }) => spec.faults !== undefined) && (
          <ControlField form={form} onChange={onChange} />
        )}
        <Folded
          title="More settings"
          says={further
            .filter((field) => form.fields[field])
            .map(labelOf)
            .join(', ')}
          isOpen={['name', ...further].some(problemOf)}
        >
          <div class="fields">
            <Field
              label="Name"
              help="Name of the results. The name of the strategy is appended."
              problem={problemOf('name')}
            >
              {(described) => (
                <input
                  {...described}
                  type="text"
                  autocomplete="off"
                  spellcheck={false}
                  placeholder={graph?.name ?? ''}
                  value={form.name}
                  onInput={({ currentTarget }) => onChange({ name: currentTarget.value })}
                />
              )}
            </Field>
            {further.filter((field) => headingOf(field) === '').map(schemaField)}
          </div>
          {[...Map.groupBy(further.filter(headingOf), headingOf)].map(([heading, some]) => (
            <fieldset key={heading}>
              <legend>{heading}</legend>
              <div class="fields">{some.map(schemaField)}</div>
            </fieldset>
          ))}
        </Folded>
      </div>
      <section class="result" aria-label="Summary">
        {server !== undefined && !mayStart && (
          <p class="notice">
            This server is read-only. To run these simulations elsewhere, use the command or the
            file below.
          </p>
        )}
        <TokenField onChange={setToken} />
        {/* The button is placed above the content whose height changes during typing, so that it does not move just before a click. */}
        {mayStart && (
          <p>
            <button type="submit" class="main" disabled={!isFilledIn || isStarting}>
              {isStarting ? 'Starting…' : 'Start'}
            </button>
          </p>
        )}
        <Outcome
          checked={shown}
          problems={others}
          unfinished={problems.length + beside.length > 0}
        />
        {isFilledIn && (
          <>
            <CommandLine resources={resources} graph={graph} name={form.name} reading={reading} />
            <Equivalent title="YAML file" text={yaml} file={FORM_FILE} />
          </>
        )}
      </section>
    </form>
  );
}

/** Shows the command lines that are equivalent to the form. */
function CommandLine({
  resources,
  graph,
  name,
  reading,
}: {
  resources: readonly Resource[];
  graph: GraphChoice;
  name: string;
  reading: FileReading;
}) {
  const file = reading.files.at(0)?.name ?? graphFile(graph);
  const commands = commandsOf(resources, graph, name.trim() || graph.name, file);
  return (
    <Equivalent
      title="Command line"
      text={commands.map((command) => `${command} ${reading.flags}`.trim()).join('\n')}
      note={
        graph.kind === 'stored'
          ? `Replace ${graph.name}.yaml with the path of the graph file.`
          : graph.kind === 'generated'
            ? `Download ${FORM_FILE} first. It contains the graph.`
            : undefined
      }
    />
  );
}

/** Defaults that the spec's schema does not contain. */
const USUAL: Readonly<Record<string, string>> = {
  repetitions: `${DEFAULT_REPETITIONS}`,
  seed: 'random',
  maxRounds: '10000',
  source: 'random',
  sources: '1',
  protocol: 'push-pull',
  fanOut: '1',
  'interest.k': '',
  'until.rounds': '1',
};

function knownOf({ strategies, specSchema }: ListStrategiesResponse): Known {
  const parameters = strategies.map(({ name, parametersSchema }) => [
    name,
    propertiesOf(parametersSchema),
  ]);
  const { algorithm: _, favor: __, ...spec } = formFields(propertiesOf(specSchema));
  return { spec, parameters: Object.fromEntries(parameters) };
}

function askedOf({ graph }: Form, yaml: string, { files }: FileReading): Asked {
  const form = { name: FORM_FILE, content: new TextEncoder().encode(yaml) };
  return {
    files: [...files, form],
    examples: graph?.kind === 'example' ? [graph.name] : [],
    graphs: graph?.kind === 'stored' ? [{ folder: graph.folder, graph: graph.name }] : [],
  };
}
