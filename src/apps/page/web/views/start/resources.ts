import { stringify } from 'yaml';
import { nameProblem } from '../../../../../graph/formats/name.ts';
import { CONTROL, type Form, isApplicable } from './form.ts';
import type { generatedResource } from './graph/generated.ts';
import type { Schemas } from './schema.ts';
import { parseList, parseValue } from './schema.ts';

/** The Graph resource for a generated graph. */
export type GeneratedResource = ReturnType<typeof generatedResource>;

/** A Simulation resource. */
export interface Resource {
  readonly apiVersion: 'gossip.io/v1';
  readonly kind: 'Simulation';
  readonly metadata: { readonly name: string };
  readonly spec: Readonly<Record<string, unknown>>;
}

/** Schemas from the server: the fields of a spec, and the parameters of each algorithm. */
export interface FormSchemas {
  readonly spec: Schemas;
  readonly parameters: Readonly<Record<string, Schemas>>;
}

/** A validation error in a form field. */
export interface FieldProblem {
  /**
   * The form field that has the error: `graph`, `name`, `algorithm`, a field of the Simulation spec, or
   * `parameter.<name>`.
   */
  readonly field: string;
  readonly text: string;
}

/** The default number of repetitions. It matches the default of the `gossip run` command. */
export const DEFAULT_REPETITIONS = 30;
/** The name of the form's YAML file. */
export const FORM_FILE = 'form.yaml';
/** The strategy parameters that are top-level fields of the spec. All other parameters go under `spec.parameters`. */
const SPEC_PARAMETERS = ['factor', 'priorPartnerFactor', 'weightingParamA', 'favor'];

/**
 * Builds one Simulation resource for each algorithm selected in the form. The resources get the same names that the
 * `gossip run` command would give them.
 */
export function createFormResources(
  form: Form,
  known: FormSchemas,
): { readonly resources: Resource[]; readonly problems: FieldProblem[] } {
  const problems: FieldProblem[] = [];
  const report = (field: string, text: string) => {
    if (!problems.some((other) => other.field === field)) problems.push({ field, text });
  };
  const { graph, algorithms } = form;
  if (graph === null) report('graph', 'Choose a graph.');
  if (algorithms.length === 0) report('algorithm', 'Choose at least one algorithm.');
  const name = form.name.trim() || (graph?.name ?? '');
  const problem = name === '' ? null : nameProblem(name);
  if (problem !== null) report('name', `The name ${problem}.`);
  const fields = parseSpecFields(form, known, report);
  const resources = algorithms.map((algorithm): Resource => {
    if (known.parameters[algorithm] === undefined)
      report('algorithm', `Unknown algorithm ${algorithm.slice(0, 80)}.`);
    return {
      apiVersion: 'gossip.io/v1',
      kind: 'Simulation',
      metadata: { name: simulationName(name, algorithm) },
      spec: {
        graphSelector: { matchLabels: { name: graph?.name ?? '' } },
        algorithm,
        ...fields,
        ...parseStrategyParameters(form, known.parameters[algorithm] ?? {}, report),
      },
    };
  });
  const controls = form.fields[CONTROL] ? resources.flatMap(removeFaults) : [];
  return { resources: [...controls, ...resources], problems };
}

/** Returns a list with a copy of the Simulation without its faults, or an empty list if it has no faults. */
function removeFaults(resource: Resource): Resource[] {
  const { faults, ...spec } = resource.spec;
  const metadata = { name: `${resource.metadata.name}-no-faults` };
  return faults === undefined ? [] : [{ ...resource, metadata, spec }];
}

/**
 * Returns the name that the `gossip run` command gives a simulation. Underscores become hyphens, because resource names
 * cannot contain underscores.
 */
function simulationName(name: string, algorithm: string): string {
  return `${name}-${algorithm.replaceAll('_', '-')}`;
}

/** Formats resources as a YAML file. */
export function formatResourcesAsYaml(
  resources: readonly (Resource | GeneratedResource)[],
): string {
  return resources.map((resource) => stringify(resource, { lineWidth: 0 })).join('---\n');
}

type ReportProblem = (field: string, text: string) => void;

function parseSpecFields(
  form: Form,
  { spec }: FormSchemas,
  report: ReportProblem,
): Record<string, unknown> {
  const fields: Record<string, unknown> = { repetitions: DEFAULT_REPETITIONS };
  for (const [field, text] of Object.entries(form.fields)) {
    if (text.trim() === '' || spec[field] === undefined || !isApplicable(field, form)) continue;
    const parsed = parseValue(spec[field], text);
    if ('problem' in parsed) report(field, parsed.problem);
    else setNested(fields, field.split('.'), parsed.value);
  }
  return fields;
}

/**
 * Sets a nested field, creating its parent objects as needed. For example, the path ["faults", "loss"] sets
 * `fields.faults.loss`.
 */
function setNested(
  fields: Record<string, unknown>,
  [name, ...rest]: string[],
  value: unknown,
): void {
  if (rest.length === 0) fields[name] = value;
  else {
    fields[name] ??= {};
    setNested(fields[name] as Record<string, unknown>, rest, value);
  }
}

function parseStrategyParameters(
  form: Form,
  schemas: Schemas,
  report: ReportProblem,
): Record<string, unknown> {
  const fields: Record<string, unknown> = {};
  const custom: Record<string, unknown> = {};
  for (const [parameter, schema] of Object.entries(schemas)) {
    const text = form.parameters[parameter] ?? '';
    if (text.trim() === '') continue;
    const isSingleValue = parameter === 'favor';
    const parsed = isSingleValue ? parseValue(schema, text) : parseList(schema, text);
    if ('problem' in parsed) report(`parameter.${parameter}`, parsed.problem);
    else if (SPEC_PARAMETERS.includes(parameter)) fields[parameter] = parsed.value;
    else custom[parameter] = parsed.value;
  }
  return Object.keys(custom).length === 0 ? fields : { ...fields, parameters: custom };
}
