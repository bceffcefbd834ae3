import { stringify } from 'yaml';
import { nameProblem } from '../../../../../graph/formats/name.ts';
import { CONTROL, type Form, isApplicable } from './form.ts';
import type { generatedResource } from './graph/generated.ts';
import type { Schemas } from './schema.ts';
import { parseList, parseValue } from './schema.ts';

/** A Graph resource of a generated graph. */
export type GeneratedResource = ReturnType<typeof generatedResource>;

/** A Simulation resource. */
export interface Resource {
  readonly apiVersion: 'gossip.io/v1';
  readonly kind: 'Simulation';
  readonly metadata: { readonly name: string };
  readonly spec: Readonly<Record<string, unknown>>;
}

/** Schemas from the server: the fields of a spec, and the parameters of each algorithm. */
export interface Known {
  readonly spec: Schemas;
  readonly parameters: Readonly<Record<string, Schemas>>;
}

/** A problem of a form field. */
export interface FieldProblem {
  /** `graph`, `name`, `algorithm`, a field of the spec, or `parameter.<name>`. */
  readonly field: string;
  readonly text: string;
}

/** The default number of repetitions, the same as that of `gossip run`. */
export const DEFAULT_REPETITIONS = 30;
/** The name of the form's YAML file. */
export const FORM_FILE = 'form.yaml';
/** Parameters that are fields of the spec. All others are below `parameters`. */
const SPEC_PARAMETERS = ['factor', 'priorPartnerFactor', 'weightingParamA', 'favor'];

/** Returns the Simulations of a form: one per algorithm, with the names that `gossip run` gives. */
export function resourcesOf(
  form: Form,
  known: Known,
): { readonly resources: Resource[]; readonly problems: FieldProblem[] } {
  const problems: FieldProblem[] = [];
  const note = (field: string, text: string) => {
    if (!problems.some((other) => other.field === field)) problems.push({ field, text });
  };
  const { graph, algorithms } = form;
  if (graph === null) note('graph', 'Choose a graph.');
  if (algorithms.length === 0) note('algorithm', 'Choose at least one algorithm.');
  const name = form.name.trim() || (graph?.name ?? '');
  const problem = name === '' ? null : nameProblem(name);
  if (problem !== null) note('name', `It ${problem}.`);
  const fields = fieldsOf(form, known, note);
  const resources = algorithms.map((algorithm): Resource => {
    if (known.parameters[algorithm] === undefined)
      note('algorithm', `Unknown algorithm ${algorithm.slice(0, 80)}.`);
    return {
      apiVersion: 'gossip.io/v1',
      kind: 'Simulation',
      metadata: { name: simulationName(name, algorithm) },
      spec: {
        graphSelector: { matchLabels: { name: graph?.name ?? '' } },
        algorithm,
        ...fields,
        ...parametersOf(form, known.parameters[algorithm] ?? {}, note),
      },
    };
  });
  const controls = form.fields[CONTROL] ? resources.flatMap(removeFaults) : [];
  return { resources: [...controls, ...resources], problems };
}

/** Returns the same Simulation without its faults; none if it has no faults. */
function removeFaults(resource: Resource): Resource[] {
  const { faults, ...spec } = resource.spec;
  const metadata = { name: `${resource.metadata.name}-no-faults` };
  return faults === undefined ? [] : [{ ...resource, metadata, spec }];
}

/** Returns the name that `gossip run` gives a simulation. Names of resources cannot contain "_". */
function simulationName(name: string, algorithm: string): string {
  return `${name}-${algorithm.replaceAll('_', '-')}`;
}

/** Formats resources as a YAML file. */
export function yamlOf(resources: readonly (Resource | GeneratedResource)[]): string {
  return resources.map((resource) => stringify(resource, { lineWidth: 0 })).join('---\n');
}

type Note = (field: string, text: string) => void;

function fieldsOf(form: Form, { spec }: Known, note: Note): Record<string, unknown> {
  const fields: Record<string, unknown> = { repetitions: DEFAULT_REPETITIONS };
  for (const [field, text] of Object.entries(form.fields)) {
    if (text.trim() === '' || spec[field] === undefined || !isApplicable(field, form)) continue;
    const parsed = parseValue(spec[field], text);
    if ('problem' in parsed) note(field, parsed.problem);
    else put(fields, field.split('.'), parsed.value);
  }
  return fields;
}

/** Sets a field, and creates the objects around it: "faults.loss" is the field `loss` of `faults`. */
function put(fields: Record<string, unknown>, [name, ...below]: string[], value: unknown): void {
  if (below.length === 0) fields[name] = value;
  else {
    fields[name] ??= {};
    put(fields[name] as Record<string, unknown>, below, value);
  }
}

function parametersOf(form: Form, schemas: Schemas, note: Note): Record<string, unknown> {
  const fields: Record<string, unknown> = {};
  const own: Record<string, unknown> = {};
  for (const [parameter, schema] of Object.entries(schemas)) {
    const text = form.parameters[parameter] ?? '';
    if (text.trim() === '') continue;
    const isWord = parameter === 'favor';
    const parsed = isWord ? parseValue(schema, text) : parseList(schema, text);
    if ('problem' in parsed) note(`parameter.${parameter}`, parsed.problem);
    else if (SPEC_PARAMETERS.includes(parameter)) fields[parameter] = parsed.value;
    else own[parameter] = parsed.value;
  }
  return Object.keys(own).length === 0 ? fields : { ...fields, parameters: own };
}
