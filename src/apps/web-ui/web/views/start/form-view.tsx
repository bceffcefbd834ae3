import { useMemo, useState } from 'preact/hooks';
import type { ListStrategiesResponse } from '../../../../../base/gen/gossip/v1/simulation_pb.ts';
import { useServer } from '../../calls/server.ts';
import { findApplicable, listProtocols, type Offer, parseOffer } from './applicable.ts';
import { type RequestFile, type StartRequest, useSubmission } from './check.ts';
import { formatCommand, graphFile } from './command.ts';
import { Equivalent } from './equivalent.tsx';
import { FORM_FILE, type Form, type GraphChoice, NO_GRAPH, splitList, withGraph } from './form.ts';
import { GraphField, Sliders } from './graph/graph-field.tsx';
import { type GraphOptions, graphOrFirst } from './graph/graph-options.ts';
import { GraphPreview, usePreview } from './graph/preview.tsx';
import { type FileReading, ReadingFields, useReading } from './graph/reading-fields.tsx';
import { StartButton } from './outcome.tsx';
import { partitionProblems } from './problems.ts';
import { QuestionField } from './question-field.tsx';
import { BEST, findQuestion, withQuestion } from './questions.ts';
import { createSearchSettings, listSearchDefaults, restrictToSearch } from './search.ts';
import { listControls } from './sections.ts';
import { SettingFields } from './setting-fields.tsx';
import { createFormSettings, type FormSettings } from './settings.ts';
import type { OpenedFile } from './use-contents.ts';

/** The tables that were uploaded since the page was loaded. Later forms can name them again. */
let uploaded: readonly RequestFile[] = [];

/** Shows the form for new simulations, a summary of what it would start, and the equivalent command and YAML file. */
export function FormView({
  typed,
  seed,
  onChange,
  strategies,
  given,
  options,
}: {
  /** What the user has entered. */
  typed: Form;
  /** The seed to use if the user enters none. */
  seed: string;
  onChange: (changes: Partial<Form>) => void;
  strategies: ListStrategiesResponse;
  given: readonly OpenedFile[];
  options: GraphOptions;
}) {
  const { value: server } = useServer();
  const [tables, setTables] = useState(uploaded);
  const offer = useMemo(() => parseOffer(strategies), [strategies]);
  const question = findQuestion(typed, offer);
  // An edit fixes the question. If it still followed from the settings, the controls would move while the user types.
  const edit = (changes: Partial<Form>) => onChange({ question: question.name, ...changes });
  const graph = chooseGraph(typed, offer, options);
  const isSearch = question === BEST;
  const defaults = listDefaults(typed, isSearch, seed);
  const entered = Object.entries(typed.fields).filter(([, text]) => text.trim() !== '');
  const form = { ...typed, graph, fields: { ...defaults, ...Object.fromEntries(entered) } };
  const allApplicable = findApplicable(form, offer);
  const applicable = isSearch ? restrictToSearch(allApplicable) : allApplicable;
  const reading = useReading(form, given);
  const graphsInFile = given.find(({ name }) => name === reading.files[0]?.name)?.contents.graphs
    .length;
  const made = isSearch
    ? createSearchSettings(form, applicable)
    : createFormSettings(form, applicable, graphsInFile);
  const startRequest = useMemo(
    () => ({ ...createStartRequest(graph, made, reading, tables), isSearch }),
    [JSON.stringify([graph, made, isSearch]), reading, tables],
  );
  const isFilledIn = made.problems.length === 0 && graph !== null;
  const mayStart = server?.mayStart ?? false;
  const submission = useSubmission(mayStart && isFilledIn ? startRequest : null);
  const preview = usePreview(graph, reading.files, mayStart);
  const shown = submission.checked;
  const fields = ['graph', ...listControls(applicable)];
  const { beside, others } = partitionProblems(
    [...made.problems, ...shown.problems],
    Object.fromEntries(fields.map((field) => [field, typed.fields[field] ?? ''])),
  );
  const problemOf = (field: string) => beside.find((problem) => problem.field === field)?.text;
  const lostFile =
    graph === null && typed.graph !== null
      ? `The file of ${typed.graph.name} is no longer open. Open it again, or select another graph.`
      : undefined;
  function keep(table: RequestFile) {
    uploaded = [...uploaded.filter(({ name }) => name !== table.name), table];
    setTables(uploaded);
  }

  return (
    <form
      class="start"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        void submission.start();
      }}
    >
      <div>
        <div class="step">
          <GraphField
            options={options}
            chosen={graph}
            problem={lostFile ?? problemOf('graph')}
            onChange={(chosen) => onChange(withGraph(chosen))}
          />
          {graph?.kind === 'generated' && (
            <Sliders graph={graph} onChange={(changed) => onChange({ graph: changed })} />
          )}
          <ReadingFields
            reading={reading}
            schema={strategies.readingSchema}
            problems={shown.problems}
            onChange={(texts) => onChange({ reading: texts })}
          />
        </div>
        <QuestionField
          chosen={question}
          onChange={(chosen) => onChange(withQuestion(typed, chosen))}
        />
        <SettingFields
          key={question.name}
          form={typed}
          question={question}
          applicable={applicable}
          defaults={defaults}
          offer={offer}
          regions={strategies.regions}
          problemOf={problemOf}
          onChange={edit}
          onTable={keep}
        />
      </div>
      <div>
        <GraphPreview name={graph?.name ?? ''} preview={preview} />
        <section class="result" aria-label="Summary">
          <StartButton
            submission={submission}
            problems={others}
            unfinished={beside.length > 0}
            canStart={isFilledIn}
          />
          {isFilledIn && beside.length === 0 && (
            <CommandLine
              verb={isSearch ? 'best' : 'run'}
              graph={graph}
              made={made}
              reading={reading}
              resources={shown.answer?.resources}
            />
          )}
        </section>
      </div>
    </form>
  );
}

/** Returns the texts that the form uses for empty fields. */
function listDefaults({ fields }: Form, isSearch: boolean, seed: string): Record<string, string> {
  return {
    ...(isSearch && listSearchDefaults(fields)),
    repetitions: '30',
    seed,
    nodes: fields.nodeTable ? '' : '100',
    beta: '0.2',
    gamma: '0.4',
  };
}

/** Broadcast and membership protocols need no graph, so they get one only if the user selects it. */
function chooseGraph(form: Form, offer: Offer, options: GraphOptions): GraphChoice | null {
  const isOptional =
    form.fields.nodes || listProtocols(form, offer).some(({ kind }) => kind !== 'exchange');
  return form.graph === null && isOptional ? NO_GRAPH : graphOrFirst(form.graph, options);
}

/** Shows the command line that is equivalent to the form, and the file that it needs or that can replace it. */
function CommandLine({
  verb,
  graph,
  made: { settings, flags, yaml },
  reading,
  resources,
}: {
  verb: 'run' | 'best';
  graph: GraphChoice;
  made: FormSettings;
  reading: FileReading;
  /** The simulations as a YAML file. */
  resources?: string;
}) {
  const hasFile = graph.kind !== 'none' && graph.kind !== 'generated';
  const files = hasFile ? [reading.files.at(0)?.name ?? graphFile(graph)] : [];
  // The command would name the simulation after the file, which for a Graph resource can differ from its name.
  const isRenamed =
    graph.kind === 'file' && !yaml && !settings.name && !files[0].startsWith(`${graph.name}.`);
  const command = formatCommand(
    verb,
    [...files, ...(yaml ? [FORM_FILE] : [])],
    [...flags, ...(isRenamed ? ['--name', graph.name] : [])],
  );
  const notes = [
    graph.kind === 'stored' && `Replace ${graph.name}.yaml with the path of the graph file.`,
    yaml && `Download ${FORM_FILE} first. It has what flags cannot express.`,
  ];
  return (
    <>
      <Equivalent
        title="Command line"
        text={`${command} ${reading.flags}`.trim()}
        note={notes.filter(Boolean).join(' ')}
      />
      {yaml && <Equivalent title={FORM_FILE} text={yaml} file={FORM_FILE} />}
      {!yaml && resources && (
        <Equivalent title="YAML file" text={resources} file="simulations.yaml" />
      )}
    </>
  );
}

function createStartRequest(
  graph: GraphChoice | null,
  { settings, yaml }: FormSettings,
  { files }: FileReading,
  tables: readonly RequestFile[],
): StartRequest {
  const named = splitList(`${settings.latency},${settings.nodeTable}`);
  return {
    files: [
      ...files,
      ...(yaml ? [{ name: FORM_FILE, content: new TextEncoder().encode(yaml) }] : []),
    ],
    examples: graph?.kind === 'example' ? [graph.name] : [],
    graphs: graph?.kind === 'stored' ? [{ folder: graph.folder, graph: graph.name }] : [],
    settings: JSON.stringify(settings),
    tables: tables.filter(({ name }) => named.includes(name)),
  };
}
