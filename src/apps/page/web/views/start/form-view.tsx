import { useMemo, useState } from 'preact/hooks';
import type { ListStrategiesResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useServer } from '../../calls/server.ts';
import { nameText } from '../../simulation-titles.ts';
import { TokenField } from '../../token-field.tsx';
import { Algorithms, ParameterFields } from './algorithms.tsx';
import { type StartRequest, useCheck, useSubmit } from './check.ts';
import { formatRunCommands, graphFile } from './command.ts';
import { Equivalent } from './equivalent.tsx';
import { CollapsibleSection, Field, SchemaField } from './field.tsx';
import { type Form, type GraphChoice, graphParam, isApplicable, MAIN_FIELDS } from './form.ts';
import { generatedResource } from './graph/generated.ts';
import { GraphField, Sliders } from './graph/graph-field.tsx';
import type { GraphOptions } from './graph/graph-options.ts';
import { GraphPreview, usePreview } from './graph/preview.tsx';
import { type FileReading, ReadingFields, useReading } from './graph/reading-fields.tsx';
import { ControlField, Intents } from './intents-view.tsx';
import { headingOf, labelOf } from './labels.ts';
import { Outcome } from './outcome.tsx';
import { partitionProblems } from './problems.ts';
import {
  createFormResources,
  DEFAULT_REPETITIONS,
  FORM_FILE,
  type FormSchemas,
  formatResourcesAsYaml,
  type Resource,
} from './resources.ts';
import { formFields, parseSchemaProperties } from './schema.ts';
import type { OpenedFile } from './use-contents.ts';

/** Shows the form for new simulations, a summary of what it would start, and the equivalent command and YAML file. */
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
  given: readonly OpenedFile[];
  options: GraphOptions;
}) {
  const { value: server } = useServer();
  const [token, setToken] = useState('');
  const { isStarting, getRejection, start } = useSubmit(token);
  const known = useMemo(() => parseSchemas(strategies), [strategies]);
  const { resources, problems } = useMemo(() => createFormResources(form, known), [form, known]);
  const { graph } = form;
  const graphText = graph === null ? '' : graphParam(graph);
  const yaml = useMemo(
    () =>
      formatResourcesAsYaml(
        graph?.kind === 'generated' ? [generatedResource(graph), ...resources] : resources,
      ),
    [graphText, resources],
  );
  const isFilledIn = problems.length === 0 && graph !== null;
  const mayStart = server?.mayStart ?? false;
  const reading = useReading(graph, given);
  const startRequest = useMemo(
    () => createStartRequest(form, yaml, reading),
    [graphText, yaml, reading],
  );
  const checked = useCheck(mayStart && isFilledIn ? startRequest : null, token);
  const preview = usePreview(graph, reading.files, mayStart, token);
  const advancedFields = Object.keys(known.spec).filter((field) => !MAIN_FIELDS.includes(field));
  const shown = getRejection(startRequest) ?? checked;
  const parameters = Object.assign({}, ...form.algorithms.map((name) => known.parameters[name]));
  const strategyFields = [
    'algorithm',
    ...Object.keys(parameters).map((name) => `parameter.${name}`),
  ];
  const fields = ['graph', 'name', ...MAIN_FIELDS, ...advancedFields, ...strategyFields];
  const { beside, others } = partitionProblems(shown.problems, fields);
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
        defaultValue={FORM_DEFAULTS[field]}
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
        if (mayStart && isFilledIn && !isStarting) void start(startRequest);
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
        <CollapsibleSection
          title="Strategies"
          says={form.algorithms.map(nameText).join(', ') || 'none'}
          isOpen={strategyFields.some(problemOf)}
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
            findProblem={problemOf}
            onChange={(changed) => onChange({ parameters: changed })}
          />
        </CollapsibleSection>
        <div class="fields">{MAIN_FIELDS.map(schemaField)}</div>
        {resources.some(({ spec }) => spec.faults !== undefined) && (
          <ControlField form={form} onChange={onChange} />
        )}
        <CollapsibleSection
          title="More settings"
          says={advancedFields
            .filter((field) => form.fields[field])
            .map(labelOf)
            .join(', ')}
          isOpen={['name', ...advancedFields].some(problemOf)}
        >
          <div class="fields">
            <Field
              label="Name"
              help="The name under which the results are stored. The strategy's name is appended to this name."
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
            {advancedFields.filter((field) => headingOf(field) === '').map(schemaField)}
          </div>
          {[...Map.groupBy(advancedFields.filter(headingOf), headingOf)].map(
            ([heading, sectionFields]) => (
              <fieldset key={heading}>
                <legend>{heading}</legend>
                <div class="fields">{sectionFields.map(schemaField)}</div>
              </fieldset>
            ),
          )}
        </CollapsibleSection>
      </div>
      <section class="result" aria-label="Summary">
        {server !== undefined && !mayStart && (
          <p class="notice">
            This server is read-only. To run these simulations elsewhere, use the command or the
            file below.
          </p>
        )}
        <TokenField onChange={setToken} />
        {/* Keep the button above the summary, which changes height during typing and would move the button. */}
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
  const commands = formatRunCommands(resources, graph, name.trim() || graph.name, file);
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

/** The default values to display for fields whose defaults are not in the schema of the Simulation spec. */
const FORM_DEFAULTS: Readonly<Record<string, string>> = {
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

function parseSchemas({ strategies, specSchema }: ListStrategiesResponse): FormSchemas {
  const parameters = strategies.map(({ name, parametersSchema }) => [
    name,
    parseSchemaProperties(parametersSchema),
  ]);
  const { algorithm: _, favor: __, ...spec } = formFields(parseSchemaProperties(specSchema));
  return { spec, parameters: Object.fromEntries(parameters) };
}

function createStartRequest({ graph }: Form, yaml: string, { files }: FileReading): StartRequest {
  const form = { name: FORM_FILE, content: new TextEncoder().encode(yaml) };
  return {
    files: [...files, form],
    examples: graph?.kind === 'example' ? [graph.name] : [],
    graphs: graph?.kind === 'stored' ? [{ folder: graph.folder, graph: graph.name }] : [],
  };
}
