/**
 * Turns a form into the settings of a request, and into the command with the same effect. Both are built from the same
 * values in one pass. What no flag can express goes into a YAML file that both use.
 */
import { stringify } from 'yaml';
import { toFlag } from '../../../../../base/errors/index.ts';
import { nameProblem } from '../../../../../graph/formats/name.ts';
import { splitLatencies } from '../../../../../model/time/latency-list.ts';
import type { Applicable } from './applicable.ts';
import { type Fields, formatFlagValue } from './command.ts';
import { CONTROL, type Form, splitList } from './form.ts';
import { generatedResource } from './graph/generated.ts';
import { type FieldSchema, parseList, parseValue, type Value } from './schema.ts';

/** A validation error in a form field. */
export interface FieldProblem {
  /** `graph`, `name`, `algorithm`, a field of the Simulation spec, or `parameter.<name>`. */
  readonly field: string;
  readonly text: string;
}

/** What a form starts. */
export interface FormSettings {
  /** The object for StartSimulationsRequest.settings. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** The same settings as arguments of `gossip run`. */
  readonly flags: readonly string[];
  /** The content of `FORM_FILE`, or an empty string if no file is needed. */
  readonly yaml: string;
  readonly problems: readonly FieldProblem[];
}

/** The name of the form's YAML file. */
export const FORM_FILE = 'form.yaml';
/** The strategy parameters that are top-level fields of the spec. All other parameters go under `spec.parameters`. */
export const SPEC_PARAMETERS = ['factor', 'priorPartnerFactor', 'weightingParamA', 'favor'];
/** The server's limit on the combinations of listed values. */
const MAX_COMBINATIONS = 256;

/**
 * Returns what a form starts.
 *
 * @param graphsInFile how many graphs the file of the selected graph has
 */
export function createFormSettings(
  form: Form,
  applicable: Applicable,
  graphsInFile = 1,
): FormSettings {
  const problems = checkChoices(form, applicable);
  const parse = (field: string, schema: FieldSchema, text = '') => {
    const parsed = text.trim() === '' ? { value: [] } : parseField(field, schema, text);
    if ('problem' in parsed) problems.push({ field, text: parsed.problem });
    return 'value' in parsed ? parsed.value : [];
  };
  const given = Object.entries(applicable.fields)
    .map(([field, schema]) => [field, parse(field, schema, form.fields[field])] as const)
    .filter(([, values]) => values.length > 0);
  const count = given.reduce((product, [, { length }]) => product * length, 1);
  if (count > MAX_COMBINATIONS) {
    const [field] = given.findLast(([, { length }]) => length > 1)!;
    const text = `The lists have ${count} combinations. Enter at most ${MAX_COMBINATIONS}, or use the command gossip run.`;
    return { settings: {}, flags: [], yaml: '', problems: [...problems, { field, text }] };
  }

  const settings: Record<string, unknown> = {};
  const flags: string[] = [];
  const add = (path: string, value: unknown, texts: readonly unknown[] = [value].flat()) => {
    settings[path] = value;
    flags.push(toFlag(path.replace('faults.', '')), texts.join());
  };
  const inFile: [path: string, values: unknown[]][] = [];
  for (const [path, group] of Map.groupBy(given, ([field]) => /^(faults\.)?\w+/.exec(field)![0])) {
    const isNested = group[0][0] !== path;
    const combinations = isNested
      ? combine(group.map(([field, list]) => [field.slice(path.length + 1), list]))
      : [];
    const values = isNested ? combinations.map(nest) : group[0][1];
    const texts: readonly unknown[] = isNested
      ? combinations.map((fields) => formatFlagValue(path, fields))
      : values;
    // A flag would add its fault to the control too.
    const isControlled = form.fields[CONTROL] && path.startsWith('faults.');
    if (isControlled || texts.includes(null)) inFile.push([path, values]);
    else add(path, values.length === 1 ? values[0] : values, texts);
  }
  if (applicable.usesAlgorithm) add('algorithm', form.algorithms);
  const parameters: Record<string, Value[]> = {};
  for (const [name, { schema }] of applicable.parameters) {
    const values = parse(`parameter.${name}`, schema, form.parameters[name]);
    if (values.length === 0) continue;
    if (SPEC_PARAMETERS.includes(name)) add(name, schema['x-list'] ? values : values[0]);
    else parameters[name] = values;
  }
  for (const [name, values] of Object.entries(parameters))
    flags.push('--parameter', `${name}=${values}`);

  const needsFile = inFile.length > 0 || graphsInFile > 1 || form.graph?.kind === 'generated';
  if (!needsFile && form.name.trim() !== '') add('name', form.name.trim());
  const [nodes] = [settings.nodes].flat();
  if (needsFile && 'nodes' in applicable.fields && nodes === undefined)
    problems.push({
      field: 'nodes',
      text: "With these faults, also enter the table's number of nodes.",
    });
  const yaml = needsFile ? formatFile(form, combine(inFile), nodes) : '';
  return { settings: { ...settings, parameters }, flags, yaml, problems };
}

function checkChoices(
  { graph, name, algorithms }: Form,
  { usesAlgorithm }: Applicable,
): FieldProblem[] {
  const wrongName = name.trim() && nameProblem(name.trim());
  return [
    { field: 'graph', text: graph === null && 'Choose a graph.' },
    {
      field: 'algorithm',
      text: usesAlgorithm && algorithms.length === 0 && 'Choose at least one strategy.',
    },
    { field: 'name', text: wrongName && `The name ${wrongName}.` },
  ].filter((problem): problem is FieldProblem => Boolean(problem.text));
}

/** Parses the values of a field in the same way as its flag does. */
function parseField(
  field: string,
  schema: FieldSchema,
  text: string,
): ReturnType<typeof parseList> {
  if (field === 'latency') return { value: splitLatencies(text).filter(Boolean) };
  // Commas separate the names of several sources, unless each item is a selection such as class=home.
  const isList =
    field === 'source' ? splitList(text).every((item) => item.includes('=')) : schema['x-list'];
  const parsed = isList ? parseList(schema, text) : parseValue(schema, text);
  if ('problem' in parsed) return parsed;
  // Times of faults, node ids and parameters are numbers or text.
  const mayBeNumber = schema.type === undefined && field.includes('.');
  const toValue = (value: Value) =>
    mayBeNumber && `${Number(value)}` === value ? Number(value) : value;
  return { value: [parsed.value].flat().map(toValue) };
}

/** Returns all combinations of one value from each list. */
function combine(
  lists: readonly (readonly [name: string, values: readonly unknown[]])[],
): Fields[] {
  return lists.reduce<Fields[]>(
    (all, [name, values]) =>
      all.flatMap((some) => values.map((value) => ({ ...some, [name]: value }))),
    [{}],
  );
}

/** Converts dotted names to nested objects. */
function nest(fields: Fields): Fields {
  const nested: Record<string, unknown> = {};
  for (const [path, value] of Object.entries(fields)) {
    const [name, inner] = path.split('.');
    nested[name] = inner === undefined ? value : { ...(nested[name] as object), [inner]: value };
  }
  return nested;
}

/** Returns a YAML file with a generated graph, the control, and one Simulation for each combination. */
function formatFile(
  { graph, name: typed, fields }: Form,
  combinations: readonly Fields[],
  nodes: unknown,
): string {
  const name = typed.trim() || graph?.name || 'gossip';
  const subject = graph?.name
    ? { graphSelector: { matchLabels: { name: graph.name } } }
    : { nodes };
  const specs = combinations.map(nest);
  const named = specs.map(
    (spec, at) => [specs.length > 1 ? `${name}-${at + 1}` : name, spec] as const,
  );
  if (fields[CONTROL] && specs[0].faults)
    named.unshift([`${name}-no-faults`, { ...specs[0], faults: undefined }]);
  const resources = named.map(([name, spec]) => ({
    apiVersion: 'gossip.io/v1',
    kind: 'Simulation',
    metadata: { name },
    spec: { ...subject, ...spec },
  }));
  const graphs = graph?.kind === 'generated' ? [generatedResource(graph)] : [];
  return [...graphs, ...resources]
    .map((resource) => stringify(resource, { lineWidth: 0 }))
    .join('---\n');
}
